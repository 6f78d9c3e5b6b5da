package workshop

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
)

// Limits of a sealed exam.
const (
	MaxExamTasks  = 30
	MaxPoolTasks  = 40
	MaxTaskPoints = 1000
)

// Pool says where a task of a sealed exam comes from. A task that everyone gets is a pool of one.
//
// Each draw from a pool is an [Edition] whose variants are those of all the pool's tasks. It is thus an ordinary column
// of the gradebook, with the same maximum for everyone.
type Pool struct {
	ID    string     `json:"id"`
	Draw  int        `json:"draw"` // from 0
	Draws int        `json:"draws"`
	Tasks []PoolTask `json:"tasks"` // in the order of their variants
	// Conceals lists the exercises whose solutions the public site withholds during the exam.
	Conceals []string `json:"conceals,omitempty"`
}

// PoolTask is one of the exercises in a pool.
type PoolTask struct {
	Title     string   `json:"title"`
	Points    int      `json:"points"`
	Variants  int      `json:"variants"`
	Incidents []string `json:"incidents,omitempty"`
	Private   bool     `json:"private,omitempty"`
	// ActionsOnly is true if no step is checked again at the end, so that undoing the work costs nothing.
	ActionsOnly bool `json:"actionsOnly,omitempty"`
}

// TaskSource is an exercise that staff have chosen for a sealed exam.
type TaskSource struct {
	*Edition
	Private bool // it was uploaded to the workshop
}

// Composition is an addition to a sealed exam.
type Composition struct {
	Sources []TaskSource
	Draws   int // how many of them each learner gets; 0 for all
	Points  int // what each is worth; 0 for its own points, or the highest in a pool
	// CourseExam lists the tasks of the course's exam. If one is chosen, all are concealed, so that none stands out.
	CourseExam []string
}

// Items returns the tasks to add to a workshop, to be run in a lab. Their keys are random, and so reveal nothing.
func (c Composition) Items(w *Workshop, taken []string, lab string) (items []*Item, err error) {
	pools, draws := slices.Collect(slices.Chunk(c.Sources, 1)), 1
	switch n := len(c.Sources); {
	case n == 0:
		return nil, Invalid("choose or upload at least one task")
	case c.Draws > n:
		return nil, InField("draws", Invalid("you chose %s, so a learner cannot get %d", readable.Count(n, "task"), c.Draws))
	case c.Draws > 0 && n > MaxPoolTasks:
		return nil, Invalid("a pool can have at most %d tasks", MaxPoolTasks)
	case c.Draws > 0 && c.Draws < n:
		pools, draws = [][]TaskSource{c.Sources}, c.Draws
	}
	if len(w.ExamItems())+len(pools)*draws > MaxExamTasks {
		return nil, Invalid("an exam can give each learner at most %d tasks. To offer more, use a pool", MaxExamTasks)
	}
	for _, sources := range pools {
		id, title := NewID(), titleOfPool(sources, taken)
		for draw := range draws {
			e, err := c.seal(sources, Pool{ID: id, Draw: draw, Draws: draws})
			if err != nil {
				return nil, err
			}
			if e.Title = title; len(sources) > 1 {
				e.Title = fmt.Sprintf("%s, task %d", title, draw+1)
			}
			taken, items = append(taken, e.Title), append(items, ItemOf(e, lab))
		}
	}
	return items, nil
}

// CheckAgainst refuses a private task that a pool of the exam already has. The exam locks once it has begun, so a
// duplicate that goes unnoticed would stay.
func (c Composition) CheckAgainst(pool *Pool) error {
	for _, source := range c.Sources {
		same := func(t PoolTask) bool { return t.Private && t.Title == source.Title }
		if source.Private && slices.ContainsFunc(pool.Tasks, same) {
			return InField("file", Invalid("the exam already has the private task “%s”. Remove that one first, or give "+
				"the new one another title", source.Title))
		}
	}
	return nil
}

// titleOfPool returns a name for gradebooks and exports that no other task has. A private task's own title stays out of
// them.
func titleOfPool(sources []TaskSource, taken []string) string {
	name := sources[0].Title
	if len(sources) > 1 {
		name = "Pool"
	} else if sources[0].Private {
		name = "Private task"
	} else if !slices.Contains(taken, name) {
		return name
	}
	for n := 1 + Bit(name == sources[0].Title); ; n++ {
		title := fmt.Sprint(name, " ", n)
		if !slices.Contains(taken, title) && !slices.Contains(taken, title+", task 1") {
			return title
		}
	}
}

func (c Composition) seal(sources []TaskSource, pool Pool) (*Edition, error) {
	e := &Edition{ID: "exam-" + NewID()[:8], Exam: true, Points: 1, Pool: &pool}
	for _, source := range sources {
		task := PoolTask{
			Title: source.Title, Points: source.Points, Variants: len(source.Variants), Incidents: source.Incidents,
			Private: source.Private,
		}
		for _, v := range source.Variants {
			spec, err := grader.Parse(v.Spec)
			if err != nil {
				return nil, fmt.Errorf("exercise %s: %w", source.ID, err)
			} else if source.Script || spec.IsProgram() {
				return nil, Invalid("“%s” is a runbook or a programming exercise, which an exam cannot include", source.Title)
			} else if slices.ContainsFunc(spec.Steps, holdsTooLong) {
				return nil, Invalid("“%s” has a step with a hold of more than %d minutes, which an exam cannot include",
					source.Title, maxHoldMinutes)
			}
			if v, err = sealVariant(v, spec.Seal(e.ID), source.Exam); err != nil {
				return nil, err
			}
			e.Variants = append(e.Variants, v)
			task.ActionsOnly = spec.Incident == nil &&
				!slices.ContainsFunc(spec.Steps, func(s grader.Step) bool { return s.IsEndState() })
		}
		if !source.Private && slices.Contains(c.CourseExam, source.ID) {
			pool.Conceals = c.CourseExam
		}
		e.Points, e.Minutes = max(e.Points, source.Points), max(e.Minutes, source.Minutes)
		pool.Tasks = append(pool.Tasks, task)
	}
	if e.Points = cmp.Or(c.Points, e.Points); len(sources) == 1 && !sources[0].Private {
		e.Steps = sources[0].Steps
	}
	return e, nil
}

const sealedIncidentNote = "<p>In this exam, <code>lab resolve</code> only saves your diagnosis. " +
	"The repair is verified, with its reboots, after the exam ends.</p>"

// sealVariant gives a variant its sealed spec. Unless the text was written for an exam, it relies on the checklist,
// which an exam does not show, so the steps are added to it.
func sealVariant(v Variant, spec *grader.Spec, forExam bool) (Variant, error) {
	if spec.Incident != nil {
		v.Task += sealedIncidentNote
	} else if !forExam {
		order := ", in this order"
		if spec.AnyOrder || len(spec.Steps) == 1 {
			order = ""
		}
		v.Task += "<p>You earn points for the following" + order + ":</p><ol>"
		for _, step := range spec.Steps {
			v.Task += "<li>" + CodeHTML(step.Title) + "</li>"
		}
		v.Task += "</ol>"
	}
	return v.withSpec(spec)
}

// drawKeyLength is how much of an attempt's ID selects the tasks from the pools.
const drawKeyLength = 8

// NewAttemptID returns the ID of a person's next attempt, from which its seeds follow. In a sealed exam, it starts like
// the ID of their first attempt, so that they draw the same tasks: the best attempt at each draw counts.
func (w *Workshop) NewAttemptID(l *Learner, earlier ExamAttempts) string {
	if w.Sealed && len(earlier) > 0 && !l.IsPreview() {
		return earlier[0].ID[:drawKeyLength] + NewID()
	}
	return NewID()
}

// drawOrder returns the indexes of a pool's tasks in the order in which an attempt draws them.
func drawOrder(pool string, size int, attempt string) []int {
	order := make([]int, size)
	rank := func(i int) string { return Hash(fmt.Sprint(pool, attempt[:min(len(attempt), drawKeyLength)], i)) }
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return strings.Compare(rank(a), rank(b)) })
	return order
}

// Drawn returns the task, the variant and the seed that an attempt has for a draw from a pool.
func (e *Edition) Drawn(attempt string) (*PoolTask, *Variant, uint64) {
	index := drawOrder(e.Pool.ID, len(e.Pool.Tasks), attempt)[e.Pool.Draw]
	task := &e.Pool.Tasks[index]
	n, seed := exercises.Personal(e.ID, attempt, task.Variants)
	if len(task.Incidents) > 0 { // not by the seed, which would be the number of the same incident on the public site
		_, number := exercises.Personal(e.ID+" cause", attempt, 1)
		n = exercises.PickIncident(task.Incidents, number)
	}
	return task, &e.variantsOf(index)[n], seed
}

// ExamItems returns the tasks of the exam, in order.
func (w *Workshop) ExamItems() []*Item {
	return slices.DeleteFunc(slices.Clone(w.Items), func(it *Item) bool { return it.Kind != ExamItem })
}

// TaskNumber is what learners see of a sealed task's title outside their attempt.
func (w *Workshop) TaskNumber(key string) string {
	return fmt.Sprint("Task ", 1+slices.IndexFunc(w.ExamItems(), func(it *Item) bool { return it.ID == key }))
}

// TaskBlocked returns why a learner may not fetch a sealed task or its run at a time, or nil.
func (w *Workshop) TaskBlocked(now time.Time, l *Learner, attempts ExamAttempts) error {
	switch a := w.CurrentAttempt(now, l, attempts); {
	case a.Reason == Paused:
		return Invalid("the exam is paused")
	case !a.InProgress():
		return Invalid("this task is available only during your exam attempt")
	}
	return nil
}

// ReportBlocked returns why a learner may not see the reports on their exam tasks at a time, or nil.
func (w *Workshop) ReportBlocked(now time.Time, l *Learner, attempts ExamAttempts) error {
	switch {
	case w.CurrentAttempt(now, l, attempts).InProgress():
		return Invalid("reports are not available during an exam attempt")
	case w.ExamWithheld():
		return Invalid("the report is available once staff release the exam results")
	}
	return nil
}

// ExamSolutionsShown reports whether a learner may see the exam's solutions at a time.
func (w *Workshop) ExamSolutionsShown(now time.Time, l *Learner, attempts ExamAttempts) bool {
	canRetake := len(attempts) < w.AttemptLimit(l) && !w.ExamWindow(l).Closed(now)
	return w.Solutions && w.ReportBlocked(now, l, attempts) == nil && (!canRetake || w.ExamAttempts == 0 || l.Trial)
}

// maxHoldMinutes protects a task's two simulated hours: its longest hold passes whenever the learner leaves the task,
// and once more for grading.
const maxHoldMinutes = 5

func holdsTooLong(s grader.Step) bool { return s.HoldMicros > maxHoldMinutes*60_000_000 }
