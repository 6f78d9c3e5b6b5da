// Package ltistore holds LMS platforms and courses, their rosters, and the grades to send to them.
package ltistore

import (
	"cmp"
	"context"
	"database/sql"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/sqldb"
)

// MaxColumns is how many columns of one course are followed.
const MaxColumns = 3 * workshop.MaxItems

// GradeColumn is a column of an LMS gradebook that receives the grades of one unit.
type GradeColumn struct {
	ID, Item, Link string
	URL            string // empty until the line item is found or created
	Gone           bool   // it was deleted in the LMS
}

// Receives reports whether scores can be sent to the column.
func (c *GradeColumn) Receives() bool { return c.URL != "" && !c.Gone }

// GradeColumns returns the columns of a course.
func (s *Store) GradeColumns(ctx context.Context, c *Course) ([]*GradeColumn, error) {
	return loadColumns(ctx, s.db.Read, c)
}

func loadColumns(ctx context.Context, db sqldb.Querier, c *Course) ([]*GradeColumn, error) {
	return sqldb.SelectAll(ctx, db, func(g *GradeColumn) []any { return []any{&g.ID, &g.Item, &g.Link, &g.URL, &g.Gone} },
		"SELECT id, item, link, url, gone FROM lti_columns WHERE course = ? ORDER BY item, url", c.ID)
}

// recordColumn stores the line item of a launch. If the link has an item but no line item, it asks for one, unless the
// item has a column or had one: an instructor who deletes a column must not get it back.
func (s *Store) recordColumn(ctx context.Context, tx *sql.Tx, c *Course, l *lti.Launch) error {
	known, err := loadColumns(ctx, tx, c)
	if err != nil || l.IsDeepLinking() || workshop.IsLesson(l.Item()) {
		return err
	}
	column := GradeColumn{Item: cmp.Or(l.Item(), workshop.WholeWorkshop), Link: l.Link.ID, URL: l.Grades.LineItem}
	if column.URL != "" {
		return saveColumn(tx, c, known, column)
	} else if l.Item() == "" || slices.ContainsFunc(known, func(g *GradeColumn) bool { return g.Item == column.Item }) {
		return nil
	} else if err := saveColumn(tx, c, known, column); err != nil {
		return err
	}
	_, err = tx.Exec("UPDATE lti_courses SET sync_at = ? WHERE id = ?", s.db.Micros(), c.ID)
	return err
}

// saveColumn changes the column with the same URL, or the one that was waiting for it, or else adds one. After any
// change, the column's scores are calculated and sent again.
func saveColumn(tx *sql.Tx, c *Course, known []*GradeColumn, column GradeColumn) error {
	i := slices.IndexFunc(known, func(g *GradeColumn) bool { return g.URL != "" && g.URL == column.URL })
	if i < 0 {
		i = slices.IndexFunc(known, func(g *GradeColumn) bool { return !g.Receives() && g.Item == column.Item })
	}
	if column.ID = workshop.NewID(); i >= 0 {
		was := *known[i]
		column.ID = was.ID
		if *known[i] = column; was.URL == column.URL && was.Item == column.Item && was.Gone == column.Gone {
			return nil
		}
	} else if len(known) >= MaxColumns {
		return nil
	}
	_, err := tx.Exec(`INSERT INTO lti_columns (id, course, item, link, url, gone) VALUES (?1, ?2, ?3, ?4, ?5, ?6)
		ON CONFLICT (id) DO UPDATE SET item = ?3, link = ?4, url = ?5, gone = ?6`,
		column.ID, c.ID, column.Item, column.Link, column.URL, workshop.Bit(column.Gone))
	if err != nil {
		return err
	}
	if _, err := tx.Exec("UPDATE lti_scores SET state = 'held' WHERE column_id = ?", column.ID); err != nil {
		return err
	}
	_, err = tx.Exec("UPDATE lti_members SET stale = stale + 1 WHERE course = ? AND learner <> ''", c.ID)
	return err
}

// SyncColumns follows a course's complete list of line items. before are the columns from before that was requested:
// only those can be missing from it.
func (s *Store) SyncColumns(ctx context.Context, c *Course, before []*GradeColumn, listed []lti.LineItem) error {
	return s.changeCourse(ctx, c, func(tx *sql.Tx) error {
		known, err := loadColumns(ctx, tx, c)
		if err != nil {
			return err
		}
		var changes []GradeColumn
		for _, g := range before {
			if g.Receives() && !slices.ContainsFunc(listed, func(it lti.LineItem) bool { return it.URL == g.URL }) {
				changes = append(changes, GradeColumn{Item: g.Item, Link: g.Link, URL: g.URL, Gone: true})
			}
		}
		for _, it := range listed {
			// A launch says which item a link opens now, which overrides the line item's own description.
			i := slices.IndexFunc(known, func(g *GradeColumn) bool {
				return g.URL == it.URL || g.URL == "" && g.Link != "" && g.Link == it.Link
			})
			if i >= 0 {
				it.Item = known[i].Item
			}
			if it.Item != "" {
				changes = append(changes, GradeColumn{Item: it.Item, Link: it.Link, URL: it.URL})
			}
		}
		for _, column := range changes {
			if err := saveColumn(tx, c, known, column); err != nil {
				return err
			}
		}
		return nil
	})
}
