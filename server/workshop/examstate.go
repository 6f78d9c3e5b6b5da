package workshop

import (
	"slices"
	"time"
)

// ExamState is how far a workshop's exam is. The values are shown to staff and learners.
type ExamState string

// The states, in the order in which an exam passes through them.
const (
	NoExam        ExamState = ""
	DraftExam     ExamState = "Draft"
	ScheduledExam ExamState = "Scheduled" // staff have opened it for a time that has yet to come
	OpenExam      ExamState = "Open"
	ClosedExam    ExamState = "Closed"
	ReleasedExam  ExamState = "Results released"
)

// EmptyExam returns the item that adds an exam without tasks. It is never among a stored workshop's items.
func EmptyExam() *Item { return &Item{Kind: ExamItem} }

// HasExam reports whether the workshop includes the exam, which can be a draft without tasks.
func (w *Workshop) HasExam() bool { return w.ExamDraft || w.HasExamTasks() }

// HasExamTasks reports whether there is an exam to take. Pages for learners use it in place of [Workshop.HasExam].
func (w *Workshop) HasExamTasks() bool { return w.Item(ExamUnit).Kind != "" }

// Has reports whether the workshop includes a unit.
func (w *Workshop) Has(unit string) bool {
	return w.Item(unit).Kind != "" || unit == ExamUnit && w.HasExam()
}

// ExamWithheld reports whether learners may not see the exam's scores, checks and solutions yet.
func (w *Workshop) ExamWithheld() bool { return w.WithholdExam && w.ExamReleased.IsZero() }

// HideExam turns the exam into an empty draft, for someone who must learn nothing about it.
func (w *Workshop) HideExam() {
	w.ExamDraft = w.HasExam()
	w.Tasks = slices.DeleteFunc(slices.Clone(w.Tasks), func(id string) bool { return w.Item(id).Kind == ExamItem })
	w.Items = slices.DeleteFunc(slices.Clone(w.Items), func(it *Item) bool { return it.Kind == ExamItem })
}

// ExamStateFor returns the state with the dates of one person, or with everyone's if l is nil.
func (w *Workshop) ExamStateFor(now time.Time, l *Learner) ExamState {
	switch dates := w.ExamWindow(l); {
	case !w.HasExam():
		return NoExam
	case w.ExamDraft:
		return DraftExam
	case dates.Closed(now) && w.ExamWithheld():
		return ClosedExam
	case dates.Closed(now):
		return ReleasedExam
	case now.Before(dates.Opens):
		return ScheduledExam
	}
	return OpenExam
}

// ExamState returns the state that staff see. The exam is not over while it is open or scheduled for any group. An
// extension is an exception for one person, and does not change the state.
func (w *Workshop) ExamState(now time.Time) ExamState {
	states := []ExamState{w.ExamStateFor(now, nil)}
	for _, d := range w.GroupDates {
		states = append(states, w.ExamStateFor(now, &Learner{Group: d.Group}))
	}
	for _, state := range []ExamState{OpenExam, ScheduledExam} {
		if slices.Contains(states, state) {
			return state
		}
	}
	return states[0]
}

// Opened reports whether learners can start the exam, now or at its opening date.
func (s ExamState) Opened() bool { return s == OpenExam || s == ScheduledExam }
