package workshop

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/internal/readable"
)

// maxBreaks is how often one attempt can be resumed or reopened.
const maxBreaks = 200

// Kinds of exam actions, as forms name them.
const (
	PauseExam  = "pause"
	ResumeExam = "resume"
	ExtendExam = "extend"
	EndExam    = "end"
	ReopenExam = "reopen"
)

// ExamAction is a change by staff to the latest attempt of one person, of a group, or else of everyone.
type ExamAction struct {
	ID             string // an action with the same ID takes effect once; may be empty
	Kind           string
	Learner, Group string
	Minutes        int // to add when extending or reopening; negative to take added time back
}

// Check validates an action.
func (act ExamAction) Check() error {
	switch {
	case !slices.Contains([]string{PauseExam, ResumeExam, ExtendExam, EndExam, ReopenExam}, act.Kind):
		return Invalid("the change must be pause, resume, extend, end or reopen")
	case act.ID != "" && !BrowserID.MatchString(act.ID):
		return Invalid("the form is damaged. Reload the page")
	case act.Kind == ExtendExam && (act.Minutes == 0 || max(act.Minutes, -act.Minutes) > MaxExamMinutes):
		return InField("minutes", Invalid("enter 1 to %d minutes, or a negative number to take time back", MaxExamMinutes))
	case act.Kind == ReopenExam && (act.Minutes < 0 || act.Minutes > MaxExamMinutes):
		return InField("minutes", Invalid("enter 0 to %d minutes", MaxExamMinutes))
	}
	return nil
}

// ForEveryone reports whether the action names neither a person nor a group.
func (act ExamAction) ForEveryone() bool { return act.Learner == "" && act.Group == "" }

// Includes reports whether the action is meant for a person.
func (act ExamAction) Includes(l *Learner) bool {
	if act.Learner != "" {
		return slices.Contains(l.EntryIDs(), act.Learner)
	}
	return l.InGroup(act.Group)
}

// Apply changes a result of [Workshop.CurrentAttempt], or returns why the action does not apply to it.
func (act ExamAction) Apply(now time.Time, w *Workshop, l *Learner, a *ExamAttempt) error {
	added := time.Duration(act.Minutes) * time.Minute
	switch {
	case a.ID == "":
		return Invalid("%s has not started the exam", l.Name)
	case act.Kind == ReopenExam:
		return act.reopen(now, w, l, a, added)
	case !a.InProgress():
		return Invalid("the attempt of %s has ended. Reopen it instead", l.Name)
	case act.Kind == ExtendExam:
		a.Shift += added
	case act.Kind == EndExam:
		a.StopAt(now, EndedByStaff)
	case act.Kind == PauseExam && a.Reason == Paused:
		return Invalid("the attempt of %s is already paused", l.Name)
	case act.Kind == PauseExam:
		a.StopAt(now, Paused)
	case a.Reason != Paused:
		return Invalid("the attempt of %s is not paused", l.Name)
	default:
		return a.restart(now, l, 0)
	}
	return nil
}

func (act ExamAction) reopen(now time.Time, w *Workshop, l *Learner, a *ExamAttempt, added time.Duration) error {
	switch {
	case a.InProgress():
		return Invalid("the attempt of %s has not ended", l.Name)
	case a.Reason == EndedByLearner && act.Learner == "":
		return Invalid("attempts that learners ended themselves can only be reopened one by one")
	case w.ExamWindow(l).Closed(now):
		return Invalid("the exam is closed for %s. First open it again, or give them an extension",
			l.Name)
	case a.Unused(l)+added == 0:
		return InField("minutes", Invalid("%s has no time left. Enter the minutes to add", l.Name))
	}
	return a.restart(now, l, added)
}

// restart runs a stopped attempt again, for its unused time and some more.
func (a *ExamAttempt) restart(now time.Time, l *Learner, added time.Duration) error {
	if len(a.Breaks) >= maxBreaks {
		return Invalid("an attempt can be resumed or reopened at most %d times", maxBreaks)
	}
	a.Shift += now.Add(a.Unused(l) + added).Sub(a.Expires(l))
	a.Breaks, a.Stop = append(slices.Clone(a.Breaks), Break{a.Stop, now}), Stop{}
	return nil
}

// Describe returns the history entry for an action that changed the attempts of some people.
func (act ExamAction) Describe(changed []*Learner) string {
	whom := "everyone"
	if act.Group != "" {
		whom = "group " + act.Group
	}
	if whom += " (" + readable.Count(len(changed), "attempt") + ")"; act.Learner != "" {
		whom = changed[0].Name
	}
	switch {
	case act.Kind == ExtendExam && act.Minutes < 0:
		return fmt.Sprintf("Took %s off the exam for %s", readable.Count(-act.Minutes, "minute"), whom)
	case act.Kind == ExtendExam:
		return fmt.Sprintf("Added %s to the exam for %s", readable.Count(act.Minutes, "minute"), whom)
	case act.Kind == ReopenExam:
		return fmt.Sprintf("Reopened the exam for %s, with the unused time and %s", whom, readable.Count(act.Minutes, "added minute"))
	}
	return map[string]string{PauseExam: "Paused", ResumeExam: "Resumed", EndExam: "Ended"}[act.Kind] + " the exam for " + whom
}
