package web

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"
)

// Section is a group of items, such as one week. Where it has no date, the workshop's applies.
type Section struct {
	ID, Title          string
	Opens, Due, Closes time.Time
}

// SectionIndex returns -1 for items outside sections, which come first.
func (w *Workshop) SectionIndex(id string) int {
	return slices.IndexFunc(w.Sections, func(s *Section) bool { return s.ID == id })
}

// Section returns the section with this ID, or nil.
func (w *Workshop) Section(id string) *Section {
	if i := w.SectionIndex(id); i >= 0 {
		return w.Sections[i]
	}
	return nil
}

// Check validates a section's dates within a workshop, and normalizes its title.
func (s *Section) Check(w *Workshop) (err error) {
	if s.Title, err = CleanName(s.Title); err != nil {
		return fmt.Errorf("section name: %w", err)
	}
	if err := checkDates(s.Opens, s.Due, s.Closes); err != nil {
		return err
	}
	if last := latest(s.Opens, latest(s.Due, s.Closes)); !w.Closes.IsZero() && last.After(w.Closes) {
		return Invalid("the workshop closes earlier, on %s. Change that date in Settings first", FormatDate(w.Closes))
	}
	return nil
}

// SaveSection stores a section at an index. A section without an ID is new.
func (s *Store) SaveSection(ctx context.Context, w *Workshop, changed Section, index int) error {
	if err := changed.Check(w); err != nil {
		return err
	}
	if changed.ID == "" {
		changed.ID = NewID()
	} else if w.Section(changed.ID) == nil {
		return ErrNone
	}
	all := slices.DeleteFunc(slices.Clone(w.Sections), func(s *Section) bool { return s.ID == changed.ID })
	all = slices.Insert(all, max(0, min(index, len(all))), &changed)
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return fmt.Sprintf("Saved section %s (opens: %s; due: %s; closes: %s)", changed.Title,
			FormatDate(changed.Opens), FormatDate(changed.Due), FormatDate(changed.Closes)), writeSections(tx, w.ID, all)
	})
}

func writeSections(tx *sql.Tx, workshopID string, all []*Section) error {
	if len(all) > MaxSections {
		return Invalid("a workshop can have at most %d sections", MaxSections)
	}
	for place, s := range all {
		_, err := tx.Exec(`INSERT INTO sections (id, workshop, place, title, opens, due, closes)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
			ON CONFLICT (id) DO UPDATE SET place = ?3, title = ?4, opens = ?5, due = ?6, closes = ?7`,
			s.ID, workshopID, place, s.Title, microsOf(s.Opens), microsOf(s.Due), microsOf(s.Closes))
		if err != nil {
			return err
		}
	}
	return nil
}

// DeleteSection deletes a section and its extensions. Its items stay in the workshop.
func (s *Store) DeleteSection(ctx context.Context, w *Workshop, deleted *Section) error {
	return s.changeWorkshop(ctx, w, func(tx *sql.Tx) (string, error) {
		return "Deleted section " + deleted.Title, execAll(tx, []string{
			"UPDATE tasks SET section = '' WHERE section = ?",
			"UPDATE readings SET section = '' WHERE section = ?",
			"DELETE FROM extensions WHERE section = ?",
			"DELETE FROM sections WHERE id = ?",
		}, deleted.ID)
	})
}
