package workshop

import (
	"slices"
	"time"

	"quorumlab/server/internal/scoring"
)

// ExamAwaitsDates reports whether the exam came from an LMS course, and staff have yet to say when it opens. The
// dates of a copy do not count, because they were only shifted.
func (w *Workshop) ExamAwaitsDates() bool { return w.ExamUndated && w.HasExam() }

// FirstDate returns the earliest date of the workshop and its sections, or zero.
func (w *Workshop) FirstDate() time.Time {
	dates := []*time.Time{&w.Opens, &w.Due, &w.Closes}
	for _, s := range w.Sections {
		dates = append(dates, &s.Opens, &s.Due, &s.Closes)
	}
	return earliestOf(dates)
}

// ExamDates returns the dates of the exam's section.
func (w *Workshop) ExamDates() scoring.Window {
	if s := w.Section(w.Item(ExamUnit).Section); s != nil {
		return scoring.Window{Opens: s.Opens, Due: s.Due, Closes: s.Closes}
	}
	return scoring.Window{}
}

// ExamSection returns the section that gives the exam some dates. It is a new one, without an ID, unless the exam
// already has one to itself.
func (w *Workshop) ExamSection(dates scoring.Window, now time.Time) (Section, error) {
	s, id := Section{Title: "Exam"}, w.Item(ExamUnit).Section
	shares := func(it *Item) bool { return it.Section == id && it.Kind != ExamItem }
	if own := w.Section(id); own != nil && !slices.ContainsFunc(w.Items, shares) {
		s = *own
	}
	s.Opens, s.Due, s.Closes = dates.Opens, dates.Due, dates.Closes
	switch {
	case s.Opens.IsZero():
		return s, InField("opens", Invalid("enter when the exam opens, or select “Open it now”"))
	case dates.Closed(now):
		return s, InField("closes", Invalid("the closing date has already passed"))
	}
	return s, s.Check(w)
}
