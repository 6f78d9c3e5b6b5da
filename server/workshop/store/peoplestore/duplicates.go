// Package peoplestore admits learners, and changes their names, groups, links and identities.
package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// Duplicates returns the likely duplicates that staff have yet to resolve.
func (s *Store) Duplicates(ctx context.Context, workshopID string) ([]workshop.Duplicate, error) {
	return records.LoadDuplicates(ctx, s.db.Read, workshopID)
}

// MarkDifferent records that two people are not duplicates. They can still be merged.
func (s *Store) MarkDifferent(ctx context.Context, w *workshop.Workshop, member, other string) error {
	return s.db.TransactUsingReserve(ctx, sqldb.LockWorkshop(w.ID), func(tx *sql.Tx) error {
		pairs, err := records.LoadDuplicates(ctx, tx, w.ID)
		i := slices.IndexFunc(pairs, func(d workshop.Duplicate) bool { return d.Member.ID == member && d.Other.ID == other })
		if err != nil || i < 0 {
			return cmp.Or(err, workshop.Invalid("these two are no longer listed as likely duplicates"))
		}
		if _, err := tx.Exec("UPDATE learners SET not_same_as = not_same_as || ? WHERE id = ?", " "+other, member); err != nil {
			return err
		}
		what := "Confirmed that " + pairs[i].Member.Name + " and " + pairs[i].Other.Name + " are different people"
		return s.records.RecordChange(tx, w, what, member, other)
	})
}
