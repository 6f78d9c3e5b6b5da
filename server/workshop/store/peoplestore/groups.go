package peoplestore

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/sqldb"
)

// Group is a name that people in a workshop share, or that has dates.
type Group struct {
	Name   string
	People int
}

// Groups returns a workshop's groups, sorted by name.
func (s *Store) Groups(ctx context.Context, workshopID string) ([]*Group, error) {
	return LoadGroups(ctx, s.db.Read, workshopID)
}

func LoadGroups(ctx context.Context, db sqldb.Querier, workshopID string) ([]*Group, error) {
	return sqldb.SelectAll(ctx, db, func(g *Group) []any { return []any{&g.Name, &g.People} },
		`SELECT group_name, count(DISTINCT person) FROM (
			SELECT group_name, coalesce(nullif(merged, ''), id) AS person FROM learners WHERE workshop = ?1 AND deleted = 0
			UNION ALL SELECT group_name, NULL FROM group_dates WHERE workshop = ?1) AS named
		WHERE group_name <> '' GROUP BY group_name ORDER BY lower(group_name), group_name`, workshopID)
}

// SetGroup moves a person to a group, or to none.
func (s *Store) SetGroup(ctx context.Context, w *workshop.Workshop, id, group string) error {
	group, err := workshop.CleanGroup(group)
	if err != nil {
		return err
	}
	return s.records.ChangePerson(ctx, w, id, func(tx *sql.Tx, l *workshop.Learner) (string, error) {
		return s.MoveToGroup(tx, l, group)
	})
}

// MoveToGroup returns the text for the history.
func (s *Store) MoveToGroup(tx *sql.Tx, l *workshop.Learner, group string) (string, error) {
	if _, err := tx.Exec("UPDATE learners SET group_name = ?2 WHERE id IN "+sqldb.PersonEntries, l.ID, group); err != nil {
		return "", err
	}
	return fmt.Sprintf("Changed the group of %s from %s to %s", l.Name, cmp.Or(l.Group, "none"), cmp.Or(group, "none")),
		s.work.RegradePerson(tx, l.ID)
}

// SetGroupDates replaces a group's dates for one section. Without any date, it removes them.
func (s *Store) SetGroupDates(ctx context.Context, w *workshop.Workshop, d workshop.GroupDates) (err error) {
	if d.Group, err = workshop.CleanGroup(d.Group); err != nil {
		return err
	}
	if err := d.Check(w); err != nil {
		return err
	}
	whose := "group " + d.Group
	if d.Section != "" {
		whose += " for " + w.Section(d.Section).Title
	}
	return s.workshops.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		_, err := tx.Exec("DELETE FROM group_dates WHERE workshop = ? AND group_name = ? AND section = ?", w.ID, d.Group, d.Section)
		if err != nil || d.Window == (scoring.Window{}) {
			return "Removed the dates of " + whose, err
		}
		_, err = tx.Exec("INSERT INTO group_dates (workshop, group_name, section, opens, due, closes) VALUES (?, ?, ?, ?, ?, ?)",
			w.ID, d.Group, d.Section, sqldb.MicrosOf(d.Opens), sqldb.MicrosOf(d.Due), sqldb.MicrosOf(d.Closes))
		if err != nil {
			return "", err
		}
		return fmt.Sprintf("Saved the dates of %s (opens: %s; due: %s; closes: %s)", whose, workshop.FormatDate(d.Opens),
				workshop.FormatDate(d.Due), workshop.FormatDate(d.Closes)),
			sqldb.CheckCount(tx, workshop.MaxGroupDates,
				workshop.Invalid("a workshop can have at most %d sets of group dates", workshop.MaxGroupDates),
				"SELECT count(*) FROM group_dates WHERE workshop = ?", w.ID)
	})
}
