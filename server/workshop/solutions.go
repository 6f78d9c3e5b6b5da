package workshop

import (
	"cmp"
	"time"
)

// DefaultSolutionCost is that of a new workshop. Withholding alone is not enough: a learner can view a solution after a
// pass with deductions, or after a due date that then moves or that allows late work.
const DefaultSolutionCost = 100

// SolutionDue returns when a withheld solution opens for a learner who has not passed, or zero if it never does.
func (w *Workshop) SolutionDue(it Item, l *Learner) time.Time {
	dates := w.Window(it.Section, l)
	return cmp.Or(dates.Due, dates.Closes)
}

// WithholdsSolution reports whether a learner has to pass an exercise, or wait, before they can view its solution.
// An exam has its own rules; see [Workshop.ExamSolutionsShown].
func (w *Workshop) WithholdsSolution(now time.Time, it Item, l *Learner, passed bool) bool {
	if !w.Solutions || !w.WithholdSolutions || passed || it.Kind == ExamItem || it.Kind == LessonItem {
		return false
	}
	due := w.SolutionDue(it, l)
	return due.IsZero() || !now.After(due)
}

// SolutionBlocked returns why a learner may not view the solution of an exercise or an exam task at a time, or nil.
func (w *Workshop) SolutionBlocked(now time.Time, e *Edition, l *Learner, attempts ExamAttempts, passed bool) error {
	it := w.Item(e.ID)
	switch {
	case !w.Solutions:
		return Invalid("solutions are turned off in this workshop")
	case e.Exam && w.ExamWithheld():
		return Invalid("the solution is available once staff release the exam results")
	case e.Exam && !w.ExamSolutionsShown(now, l, attempts):
		return Invalid("the solution is available after your last exam attempt")
	case e.Exam || !w.WithholdsSolution(now, it, l, passed):
		return nil
	}
	if due := w.SolutionDue(it, l); !due.IsZero() {
		return Invalid("the solution is available once you have passed this exercise, or after %s", FormatDate(due))
	}
	return Invalid("the solution is available once you have passed this exercise")
}
