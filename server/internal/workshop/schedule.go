package workshop

import (
	"cmp"
	"errors"
	"time"

	"quorumlab/server/internal/scoring"
)

// ShiftDates moves all dates equally, so that the earliest becomes start. A zero start clears them.
func ShiftDates(dates []*time.Time, start time.Time) {
	var earliest time.Time
	for _, date := range dates {
		earliest = scoring.Earliest(earliest, *date)
	}
	for _, date := range dates {
		if start.IsZero() {
			*date = start
		} else if !date.IsZero() {
			*date = start.Add(date.Sub(earliest))
		}
	}
}

// State returns "Archived", "Not open yet" or "Closed", and "" while the workshop is open.
func (w *Workshop) State(now time.Time) string {
	switch err := w.Open(now, nil); {
	case !w.Archived.IsZero():
		return "Archived"
	case errors.Is(err, ErrEarly):
		return "Not open yet"
	case err != nil:
		return "Closed"
	}
	return ""
}

// Errors for a workshop that is not open.
var (
	ErrEarly  = Invalid("this workshop has not opened yet")
	ErrClosed = Invalid("this workshop is closed")
)

// Window returns the dates that apply to a learner, who may be nil, in a section, which may be "".
func (w *Workshop) Window(section string, l *Learner) scoring.Window {
	dates := scoring.Window{Opens: w.Opens, Due: w.Due, Closes: w.Closes}
	if w.OpenedEarly {
		dates.Opens = time.Time{}
	}
	if w.Reopened {
		dates.Closes = time.Time{}
	}
	if s := w.Section(section); s != nil {
		dates.Opens, dates.Due = latest(dates.Opens, s.Opens), cmp.Or(s.Due, dates.Due)
		dates.Closes = scoring.Earliest(dates.Closes, s.Closes)
	}
	dates.Closes = scoring.Earliest(dates.Closes, w.Closed)
	if l != nil {
		dates = dates.Extend(l.Until).Extend(l.Extensions()[section])
		if l.Trial {
			dates.Opens = time.Time{}
		}
	}
	dates.Closes = scoring.Earliest(dates.Closes, w.Archived)
	return dates
}

// Open returns nil if the workshop is open to a learner, or to everyone if l is nil.
func (w *Workshop) Open(now time.Time, l *Learner) error {
	dates := w.Window("", l)
	closed := dates.Closed(now)
	for _, s := range w.Sections {
		closed = closed && w.Window(s.ID, l).Closed(now)
	}
	switch {
	case closed || !w.Archived.IsZero():
		return ErrClosed
	case now.Before(dates.Opens):
		return ErrEarly
	}
	return nil
}

// DueFor returns a learner's due date for items outside sections, or zero.
func (w *Workshop) DueFor(l *Learner) time.Time { return w.Window("", l).Due }

// Share returns the fraction of its points that a run gets if it arrived at a time.
func (w *Workshop) Share(came, due time.Time) float64 {
	if (scoring.Window{Due: due}).Late(came) {
		return float64(w.Late) / 100
	}
	return 1
}

func checkDates(opens, due, closes time.Time) error {
	switch {
	case !due.IsZero() && !due.After(opens):
		return InField("due", Invalid("the due date must be after the opening date"))
	case !closes.IsZero() && !closes.After(opens):
		return InField("closes", Invalid("the closing date must be after the opening date"))
	case !closes.IsZero() && closes.Before(due):
		return InField("closes", Invalid("the closing date must not be before the due date"))
	}
	return nil
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
