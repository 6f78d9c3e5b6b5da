package workshop

import (
	"cmp"
	"errors"
	"time"

	"quorumlab/server/workshop/scoring"
)

// ShiftDates moves all dates equally, so that the earliest becomes start. A zero start clears them.
func ShiftDates(dates []*time.Time, start time.Time) {
	earliest := earliestOf(dates)
	for _, date := range dates {
		if start.IsZero() {
			*date = start
		} else if !date.IsZero() {
			*date = start.Add(date.Sub(earliest))
		}
	}
}

// ShiftDays moves all dates by the same number of calendar days, so that the earliest is on day. Each keeps its time
// of day in day's time zone, even if only one of the terms has daylight saving time.
func ShiftDays(dates []*time.Time, day time.Time) {
	midnight := func(t time.Time) time.Time { return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC) }
	zone := day.Location()
	days := int((midnight(day).Unix() - midnight(earliestOf(dates).In(zone)).Unix()) / (24 * 60 * 60))
	for _, date := range dates {
		if !date.IsZero() {
			local := date.In(zone)
			*date = local.AddDate(0, 0, days)
			if date.Hour() == (local.Hour()+23)%24 { // the clocks skip this time. A deadline must not become earlier
				*date = date.Add(time.Hour)
			}
		}
	}
}

// FirstDate returns the earliest date of the workshop and its sections, or zero.
func (w *Workshop) FirstDate() time.Time {
	dates := []*time.Time{&w.Opens, &w.Due, &w.Closes}
	for _, s := range w.Sections {
		dates = append(dates, &s.Opens, &s.Due, &s.Closes)
	}
	return earliestOf(dates)
}

func earliestOf(dates []*time.Time) (earliest time.Time) {
	for _, date := range dates {
		earliest = scoring.Earliest(earliest, *date)
	}
	return earliest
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
	return w.window(section, l, w.Closed)
}

// ExamWindow returns the exam's dates for a learner, who may be nil.
func (w *Workshop) ExamWindow(l *Learner) scoring.Window {
	dates := w.window(w.Item(ExamUnit).Section, l, scoring.Earliest(w.Closed, w.ExamClosed))
	if l != nil && l.IsPreview() {
		dates.Opens = time.Time{}
	}
	return dates
}

// WindowOf returns an item's dates for a learner, who may be nil.
func (w *Workshop) WindowOf(it Item, l *Learner) scoring.Window {
	if it.Kind == ExamItem {
		return w.ExamWindow(l)
	}
	return w.Window(it.Section, l)
}

// window takes the time at which staff closed it by hand, which only an extension overrides.
func (w *Workshop) window(section string, l *Learner, closed time.Time) scoring.Window {
	dates := scoring.Window{Opens: w.Opens, Due: w.Due, Closes: w.Closes}
	if w.OpenedEarly {
		dates.Opens = time.Time{}
	}
	if w.Reopened {
		dates.Closes = time.Time{}
	}
	dates = w.forGroup(l, "", dates)
	if s := w.Section(section); s != nil {
		own := w.forGroup(l, section, scoring.Window{Opens: s.Opens, Due: s.Due, Closes: s.Closes})
		dates.Opens, dates.Due = latest(dates.Opens, own.Opens), cmp.Or(own.Due, dates.Due)
		dates.Closes = scoring.Earliest(dates.Closes, own.Closes)
	}
	dates.Closes = scoring.Earliest(dates.Closes, closed)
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
