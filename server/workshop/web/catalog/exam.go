package catalog

import (
	"cmp"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// CourseExam lists the tasks of the course's exam.
func CourseExam(s *handler.Server) (ids []string) {
	for _, t := range s.Tasks {
		if t.Exam && !t.Unlisted {
			ids = append(ids, t.ID)
		}
	}
	return ids
}

// FitExam returns items as a workshop can take them. If it is sealed, the exam's tasks are those that it had earlier,
// or else none: the tasks of the course's exam are public.
func FitExam(c *handler.Call, w *workshop.Workshop, items []*workshop.Item) ([]*workshop.Item, error) {
	unsealed := func(it *workshop.Item) bool { return it.Kind == workshop.ExamItem && !it.Sealed() }
	at := slices.IndexFunc(items, unsealed)
	if !w.Sealed || at < 0 {
		return items, nil
	}
	exam, err := c.Store.Workshops.SetAsideExam(c.Ctx(), w.ID)
	for _, it := range exam {
		it.Section = items[at].Section
	}
	if len(exam) == 0 {
		exam = append(exam, workshop.EmptyExam())
	}
	return slices.Insert(slices.DeleteFunc(slices.Clone(items), unsealed), at, exam...), err
}

// ExamFor returns the tasks that replace the workshop's exam if it gets these rules.
func ExamFor(c *handler.Call, rules workshop.Rules) ([]*workshop.Item, error) {
	w := c.Workshop
	if rules.Sealed == w.Sealed || !w.HasExam() {
		return nil, nil
	}
	items, err := CurrentItems(c.Server, workshop.ExamUnit, w.Item(workshop.ExamUnit).Section)
	if err != nil {
		return nil, err
	}
	return FitExam(c, &workshop.Workshop{ID: w.ID, Rules: rules}, items)
}

// defaultExamMinutes applies if neither the workshop nor the course sets a duration.
const defaultExamMinutes = 60

func ExamMinutes(s *handler.Server, w *workshop.Workshop) int {
	return cmp.Or(w.ExamMinutes, s.ExamMinutes, defaultExamMinutes)
}

// CountTakingExam counts the people whose attempt is running or paused.
func CountTakingExam(c *handler.Call) (int, error) {
	if !c.Workshop.HasExam() {
		return 0, nil
	}
	all, err := c.Store.Exams.Candidates(c.Ctx(), c.Workshop)
	return len(slices.DeleteFunc(all, func(one *workshop.Candidate) bool { return !one.Clock.InProgress() })), err
}
