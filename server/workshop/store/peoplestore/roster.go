package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/personname"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// planImport also returns the deleted and merged people on the roster, whom an import does not add again.
func planImport(ctx context.Context, db sqldb.Querier, w *workshop.Workshop, roster *sheet.Roster) (*sheet.Plan, []string, error) {
	people, err := records.SortedByName(records.LoadPeople(ctx, db, "workshop = ? AND trial = 0", w.ID))
	if err != nil {
		return nil, nil, err
	}
	plan, skipped := workshop.CompareRoster(people, roster)
	var members []*workshop.Learner
	err = sqldb.EntriesOf(people).Each(ctx, db, "SELECT learner FROM learner_identities WHERE "+records.IssuedByLMS+" AND learner IN {entries}",
		nil, func(l *workshop.Learner) { members = append(members, l) })
	return plan, append(skipped, workshop.MatchCourseMembers(plan, members)...), err
}

// ImportRoster plans and imports in one transaction, so that submitting a form twice adds nobody twice. It never
// removes a person or a stored identifier.
func (s *Store) ImportRoster(ctx context.Context, w *workshop.Workshop, roster *sheet.Roster) error {
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		plan, _, err := planImport(ctx, tx, w, roster)
		if err != nil {
			return err
		}
		return s.applyImport(ctx, tx, w, plan)
	})
}

func (s *Store) applyImport(ctx context.Context, tx *sql.Tx, w *workshop.Workshop, plan *sheet.Plan) error {
	for _, entry := range plan.New {
		lms, err := workshop.MergeColumns("", entry.LMS)
		if err != nil {
			return err
		}
		l := &workshop.Learner{Workshop: w.ID, Name: entry.Name, Key: entry.Key, Email: entry.Email, LMS: lms}
		if l.Group, err = workshop.CleanGroup(entry.Group); err == nil {
			_, err = s.admit(tx, l)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", entry.Name, err)
		}
	}
	regrouped := 0
	for _, c := range slices.Concat(plan.Renamed, plan.Matched, plan.Unchanged) {
		l, err := records.LoadMember(ctx, tx, w.ID, c.After.ID)
		if err != nil {
			return err
		}
		lms, err := workshop.MergeColumns(l.LMS, c.Entry.LMS)
		if err != nil {
			return err
		}
		group, err := workshop.CleanGroup(cmp.Or(c.Entry.Group, l.Group))
		if err == nil && group != l.Group {
			regrouped, err = regrouped+1, s.work.RegradePerson(tx, l.ID)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", c.After.Name, err)
		}
		// Other entries of a merged person stay unchanged, so that the merge can be undone.
		_, err = tx.Exec("UPDATE learners SET name = ?, name_key = ?, key = ?, email = ?, lms = ?, group_name = ? WHERE id = ?",
			c.After.Name, personname.Key(c.After.Name), c.After.Key, c.After.Email, lms, group, l.RosterEntry)
		if err != nil {
			return err
		}
	}
	if err := records.CheckCapacity(tx, w.ID); err != nil {
		return err
	}
	what := fmt.Sprintf("Imported a roster: %d added, %d updated", len(plan.New), len(plan.Renamed)+len(plan.Matched))
	if regrouped > 0 {
		what += fmt.Sprintf(", %d in a new group", regrouped)
	}
	return s.records.RecordChange(tx, w, what)
}

// PreviewImport returns what importing a roster would change, and names the deleted and merged people whom it skips.
func (s *Store) PreviewImport(
	ctx context.Context, w *workshop.Workshop, roster *sheet.Roster,
) (*sheet.Plan, []string, error) {
	return planImport(ctx, s.db.Read, w, roster)
}
