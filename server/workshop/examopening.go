package workshop

import (
	"slices"
	"time"

	"quorumlab/server/workshop/scoring"
)

// ExamDates returns the dates of the exam's section.
func (w *Workshop) ExamDates() scoring.Window {
	if s := w.Section(w.Item(ExamUnit).Section); s != nil {
		return scoring.Window{Opens: s.Opens, Due: s.Due, Closes: s.Closes}
	}
	return scoring.Window{}
}

// WithOpenExam returns a copy of the workshop as it is once staff have opened the exam with some dates. A zero opening
// date means now. If the dates are new, the exam gets a section to itself, so that they affect no other item.
//
// The copy is also returned with an error about the dates, so that the form can be shown again.
func (w *Workshop) WithOpenExam(dates scoring.Window, now time.Time) (*Workshop, error) {
	opened := *w
	opened.ExamDraft, opened.ExamClosed = false, time.Time{}
	if !w.ExamState(now).Opened() { // someone who has yet to start must not learn from the reports of others
		opened.ExamReleased = time.Time{}
	}
	current := w.ExamDates()
	if dates.Opens.IsZero() && !now.Before(current.Opens) {
		dates.Opens = current.Opens
	}
	sameDates := dates.Opens.Equal(current.Opens) && dates.Due.Equal(current.Due) && dates.Closes.Equal(current.Closes)
	if !sameDates {
		opened.dateExam(dates)
	}
	if err := checkDates(dates.Opens, dates.Due, dates.Closes); err != nil {
		return &opened, err
	}
	return &opened, opened.checkOpenExam(dates, now)
}

// dateExam changes no section or item in place, because the copy shares them with the original.
func (w *Workshop) dateExam(dates scoring.Window) {
	id := w.Item(ExamUnit).Section
	shared := slices.ContainsFunc(w.Items, func(it *Item) bool { return it.Section == id && it.Kind != ExamItem })
	section := Section{ID: NewID(), Title: "Exam"}
	w.Sections = slices.Clone(w.Sections)
	if own := w.Section(id); own != nil && !shared {
		section = *own
		w.Sections[w.SectionIndex(id)] = &section
	} else {
		w.Sections = append(w.Sections, &section)
	}
	section.Opens, section.Due, section.Closes = dates.Opens, dates.Due, dates.Closes
	w.Items = slices.Clone(w.Items)
	for i, it := range w.Items {
		if it.Kind == ExamItem {
			moved := *it
			moved.Section = section.ID
			w.Items[i] = &moved
		}
	}
}

// checkOpenExam refuses an exam in which no one could earn a point. entered are the dates of the form.
func (w *Workshop) checkOpenExam(entered scoring.Window, now time.Time) error {
	dates := w.ExamWindow(nil)
	start := latest(now, dates.Opens)
	switch {
	case !w.HasExamTasks():
		return Invalid("the exam has no tasks. Add some under Content → Exam tasks")
	case entered.Closed(now):
		return InField("closes", Invalid("the closing date has already passed"))
	case dates.Closed(now):
		return Invalid("the workshop is closed, so no one could start. First open it under Settings")
	case dates.Closed(start):
		return InField("opens", Invalid("the exam would close on %s, before it opens. Move the exam's or the workshop's dates",
			FormatDate(dates.Closes)))
	case dates.Late(start) && w.Late == 0:
		return InField("due", Invalid("work is due on %s, and late work earns nothing. Enter a later due date for the exam",
			FormatDate(dates.Due)))
	}
	return nil
}

// ExamTerms is when the members of a group, or everyone else, can take the exam.
type ExamTerms struct {
	Group string
	scoring.Window
	// LastStart is the last moment at which an attempt gets its whole duration at full credit. It is zero if there is no
	// such limit.
	LastStart time.Time
	// Minutes is the most that anyone gets at full credit. It is below the duration if LastStart is too early.
	Minutes int
}

// ExamTerms returns everyone's terms for an exam with a duration, and then those of each group that has other dates.
func (w *Workshop) ExamTerms(now time.Time, minutes int) []ExamTerms {
	termsOf := func(group string) ExamTerms {
		t := ExamTerms{Group: group, Window: w.ExamWindow(&Learner{Group: group}), Minutes: minutes}
		end := t.Closes
		if w.Late < 100 {
			end = scoring.Earliest(end, t.Due)
		}
		if !end.IsZero() {
			t.LastStart = end.Add(-time.Duration(minutes) * time.Minute)
			t.Minutes = max(0, min(minutes, int(end.Sub(latest(now, t.Opens)).Minutes())))
		}
		return t
	}
	all := []ExamTerms{termsOf("")}
	for _, d := range w.GroupDates {
		listed := slices.ContainsFunc(all, func(t ExamTerms) bool { return t.Group == d.Group })
		if t := termsOf(d.Group); !listed && t.Window != all[0].Window {
			all = append(all, t)
		}
	}
	return all
}
