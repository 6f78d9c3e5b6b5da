package class

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"
)

// section is a group of items, such as one week. Where it has no date, the workshop's applies.
type section struct {
	ID, Title          string
	Opens, Due, Closes time.Time
}

// sectionIndex returns -1 for items outside sections, which come first.
func (w *Workshop) sectionIndex(id string) int {
	return slices.IndexFunc(w.sections, func(s *section) bool { return s.ID == id })
}

func (w *Workshop) section(id string) *section {
	if i := w.sectionIndex(id); i >= 0 {
		return w.sections[i]
	}
	return nil
}

// check validates a section's dates within a workshop, and normalizes its title.
func (s *section) check(w *Workshop) (err error) {
	if s.Title, err = cleanName(s.Title); err != nil {
		return fmt.Errorf("section name: %w", err)
	}
	if err := checkDates(s.Opens, s.Due, s.Closes); err != nil {
		return err
	}
	if last := latest(s.Opens, latest(s.Due, s.Closes)); !w.Closes.IsZero() && last.After(w.Closes) {
		return invalid("the workshop closes earlier, on %s. Change that date in Settings first", dateText(w.Closes))
	}
	return nil
}

// saveSection stores a section at an index. A section without an ID is new.
func (s *Store) saveSection(ctx context.Context, w *Workshop, changed section, index int) error {
	if err := changed.check(w); err != nil {
		return err
	}
	if changed.ID == "" {
		changed.ID = newID()
	} else if w.section(changed.ID) == nil {
		return ErrNone
	}
	all := slices.DeleteFunc(slices.Clone(w.sections), func(s *section) bool { return s.ID == changed.ID })
	all = slices.Insert(all, max(0, min(index, len(all))), &changed)
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return fmt.Sprintf("Saved section %s (opens: %s; due: %s; closes: %s)", changed.Title,
			dateText(changed.Opens), dateText(changed.Due), dateText(changed.Closes)), writeSections(tx, w.ID, all)
	})
}

func writeSections(tx *sql.Tx, workshop string, all []*section) error {
	if len(all) > maxSections {
		return invalid("a workshop can have at most %d sections", maxSections)
	}
	for place, s := range all {
		_, err := tx.Exec(`INSERT INTO sections (id, workshop, place, title, opens, due, closes)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
			ON CONFLICT (id) DO UPDATE SET place = ?3, title = ?4, opens = ?5, due = ?6, closes = ?7`,
			s.ID, workshop, place, s.Title, microsOf(s.Opens), microsOf(s.Due), microsOf(s.Closes))
		if err != nil {
			return err
		}
	}
	return nil
}

// deleteSection deletes a section and its extensions. Its items stay in the workshop.
func (s *Store) deleteSection(ctx context.Context, w *Workshop, deleted *section) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Deleted section " + deleted.Title, execAll(tx, []string{
			"UPDATE tasks SET section = '' WHERE section = ?",
			"UPDATE readings SET section = '' WHERE section = ?",
			"DELETE FROM extensions WHERE section = ?",
			"DELETE FROM sections WHERE id = ?",
		}, deleted.ID)
	})
}
