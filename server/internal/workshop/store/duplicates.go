package store

import (
	"cmp"
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/internal/workshop"
)

// Duplicates returns the likely duplicates that staff have yet to resolve.
func (s *peoplestoreT) Duplicates(ctx context.Context, workshopID string) ([]workshop.Duplicate, error) {
	return loadDuplicates(ctx, s.db.read, workshopID)
}

func loadDuplicates(ctx context.Context, db querier, workshopID string) ([]workshop.Duplicate, error) {
	// Most workshops have only one kind of people, and need not load them.
	const fromLMS = "EXISTS (SELECT 1 FROM learner_identities WHERE learner = learners.id AND " + issuedByLMS + ")"
	kinds, err := selectAll(ctx, db, func(kind *bool) []any { return []any{kind} },
		"SELECT DISTINCT "+fromLMS+" FROM learners WHERE workshop = ? AND trial = 0 AND deleted = 0", workshopID)
	if err != nil || len(kinds) < 2 {
		return nil, err
	}
	people, err := loadLearners(ctx, db, workshopID)
	if err != nil {
		return nil, err
	}
	isMember := map[*workshop.Learner]bool{}
	err = entriesOf(people).each(ctx, db, "SELECT learner FROM learner_identities WHERE "+issuedByLMS+" AND learner IN {entries}",
		nil, func(l *workshop.Learner) { isMember[l] = true })
	members := slices.DeleteFunc(slices.Clone(people), func(l *workshop.Learner) bool { return !isMember[l] })
	others := slices.DeleteFunc(people, func(l *workshop.Learner) bool { return isMember[l] })
	return workshop.FindDuplicates(members, others), err
}

// MarkDifferent records that two people are not duplicates. They can still be merged.
func (s *peoplestoreT) MarkDifferent(ctx context.Context, w *workshop.Workshop, member, other string) error {
	return s.db.transactUsingReserve(ctx, lockWorkshop(w.ID), func(tx *sql.Tx) error {
		pairs, err := loadDuplicates(ctx, tx, w.ID)
		i := slices.IndexFunc(pairs, func(d workshop.Duplicate) bool { return d.Member.ID == member && d.Other.ID == other })
		if err != nil || i < 0 {
			return cmp.Or(err, workshop.Invalid("these two are no longer listed as likely duplicates"))
		}
		if _, err := tx.Exec("UPDATE learners SET not_same_as = not_same_as || ? WHERE id = ?", " "+other, member); err != nil {
			return err
		}
		what := "Confirmed that " + pairs[i].Member.Name + " and " + pairs[i].Other.Name + " are different people"
		return s.records.recordChange(tx, w, what, member, other)
	})
}
