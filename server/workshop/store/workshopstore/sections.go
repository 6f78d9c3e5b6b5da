package workshopstore

import (
	"context"
	"database/sql"
	"fmt"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
)

// SaveSection stores a section at an index. A section without an ID is new.
func (s *Store) SaveSection(ctx context.Context, w *workshop.Workshop, changed workshop.Section, index int) error {
	if err := changed.Check(w); err != nil {
		return err
	}
	if changed.ID == "" {
		changed.ID = workshop.NewID()
	} else if w.Section(changed.ID) == nil {
		return workshop.ErrNone
	}
	all := slices.DeleteFunc(slices.Clone(w.Sections), func(s *workshop.Section) bool { return s.ID == changed.ID })
	all = slices.Insert(all, max(0, min(index, len(all))), &changed)
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Saved section " + changed.Title + " " + DescribeDates(changed), WriteSections(tx, w.ID, all)
	})
}

func DescribeDates(s workshop.Section) string {
	return fmt.Sprintf("(opens: %s; due: %s; closes: %s)", workshop.FormatDate(s.Opens), workshop.FormatDate(s.Due),
		workshop.FormatDate(s.Closes))
}

func WriteSections(tx *sql.Tx, workshopID string, all []*workshop.Section) error {
	if len(all) > workshop.MaxSections {
		return workshop.Invalid("a workshop can have at most %d sections", workshop.MaxSections)
	}
	for place, s := range all {
		_, err := tx.Exec(`INSERT INTO sections (id, workshop, place, title, opens, due, closes, weight)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)
			ON CONFLICT (id) DO UPDATE SET place = ?3, title = ?4, opens = ?5, due = ?6, closes = ?7`,
			s.ID, workshopID, place, s.Title, sqldb.MicrosOf(s.Opens), sqldb.MicrosOf(s.Due), sqldb.MicrosOf(s.Closes), s.Weight)
		if err != nil {
			return err
		}
	}
	return nil
}

// DeleteSection deletes a section with its extensions and group dates. Its items stay in the workshop.
func (s *Store) DeleteSection(ctx context.Context, w *workshop.Workshop, deleted *workshop.Section) error {
	return s.ChangeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Deleted section " + deleted.Title, sqldb.ExecAll(tx, []string{
			"UPDATE tasks SET section = '' WHERE section = ?",
			"UPDATE readings SET section = '' WHERE section = ?",
			"DELETE FROM extensions WHERE section = ?",
			"DELETE FROM group_dates WHERE section = ?",
			"DELETE FROM sections WHERE id = ?",
		}, deleted.ID)
	})
}
