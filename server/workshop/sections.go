package workshop

import (
	"fmt"
	"slices"
	"time"
)

// Section is a group of items, such as one week. Where it has no date, the workshop's applies.
type Section struct {
	ID, Title          string
	Opens, Due, Closes time.Time
	Weight             int // see [Part]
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
		return InField("title", fmt.Errorf("section name: %w", err))
	}
	if err := checkDates(s.Opens, s.Due, s.Closes); err != nil {
		return err
	}
	if last := latest(s.Opens, latest(s.Due, s.Closes)); !w.Closes.IsZero() && last.After(w.Closes) {
		field := map[time.Time]string{s.Opens: "opens", s.Due: "due", s.Closes: "closes"}[last]
		return InField(field,
			Invalid("the workshop closes earlier, on %s. Change that date in Settings first", FormatDate(w.Closes)))
	}
	return nil
}
