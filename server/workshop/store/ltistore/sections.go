package ltistore

import (
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/peoplestore"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/store/sqldb"
)

// regrouping selects the learners of the course ?1 whose sections have changed since their group was chosen.
const regrouping = `FROM lti_members WHERE course = ?1 AND learner <> '' AND sections <> grouped_by
	AND (SELECT makes_groups FROM lti_courses WHERE id = ?1) = 1`

// SetMakesGroups sets whether a course's sections become groups. Turning that off keeps the groups.
func (s *Store) SetMakesGroups(ctx context.Context, w *workshop.Workshop, c *Course, on bool) error {
	what := map[bool]string{true: "Groups follow", false: "Groups no longer follow"}[on] + " the sections of " + c.Title
	return s.records.ChangeByStaff(ctx, w.ID, func(tx *sql.Tx) error {
		if _, err := tx.Exec("UPDATE lti_courses SET makes_groups = ? WHERE id = ?", workshop.Bit(on), c.ID); err != nil {
			return err
		}
		if err := s.records.RecordChange(tx, w, what); err != nil {
			return err
		}
		return s.regroup(ctx, tx, c)
	})
}

// followSections is a change like one by staff, because a group has dates. It takes that lock only if it has work.
func (s *Store) followSections(ctx context.Context, c *Course) error {
	var due bool
	if err := s.db.Read.QueryRowContext(ctx, "SELECT count(*) > 0 "+regrouping, c.ID).Scan(&due); err != nil || !due {
		return err
	}
	return s.records.ChangeByStaff(ctx, c.Workshop, func(tx *sql.Tx) error { return s.regroup(ctx, tx, c) })
}

func (s *Store) regroup(ctx context.Context, tx *sql.Tx, c *Course) error {
	type change struct{ entry, before, after string }
	changes, err := sqldb.SelectAll(ctx, tx, func(c *change) []any { return []any{&c.entry, &c.before, &c.after} },
		"SELECT learner, grouped_by, sections "+regrouping+" ORDER BY subject", c.ID)
	if err != nil {
		return err
	}
	groups, err := peoplestore.LoadGroups(ctx, tx, c.Workshop)
	if err != nil {
		return err
	}
	var names []string
	for _, g := range groups {
		names = append(names, g.Name)
	}
	for _, one := range changes {
		l, err := records.LoadPerson(ctx, tx, one.entry)
		if err != nil {
			return err
		}
		group := l.GroupFor(one.before, one.after, names)
		if !slices.Contains(names, group) {
			names = append(names, group)
		}
		if group == l.Group {
			continue
		}
		what, err := s.people.MoveToGroup(tx, l, group)
		if err == nil {
			err = s.records.RecordChange(tx, &workshop.Workshop{ID: c.Workshop}, what+", following the LMS", l.ID)
		}
		if err != nil {
			return err
		}
	}
	_, err = tx.Exec("UPDATE lti_members SET grouped_by = sections WHERE course = ?1 AND subject IN (SELECT subject "+
		regrouping+")", c.ID)
	return err
}

// LearnerSections returns the sections of each of a course's learners for whom the LMS has named any, one per line.
func (s *Store) LearnerSections(ctx context.Context, c *Course) ([]string, error) {
	return s.db.SelectStrings(ctx, "SELECT sections FROM lti_members WHERE course = ? AND learner <> '' AND sections <> ''", c.ID)
}
