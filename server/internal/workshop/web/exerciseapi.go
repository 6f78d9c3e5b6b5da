package web

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

var errNotAssigned = echo.NewHTTPError(http.StatusNotFound, "This item is not part of your workshop.")

// edition returns the workshop's version of the item in the address. It includes removed items, whose
// work is still stored. A lesson has only an ID.
func (c *call) edition() (*workshop.Edition, error) {
	key, workshopID := c.itemKey(), c.who.Learner.Workshop
	e, err := &workshop.Edition{ID: key}, error(nil)
	if id, ok := strings.CutPrefix(key, workshop.LessonPrefix); ok {
		err = c.Store.Workshops.CheckLesson(c.ctx(), workshopID, id)
	} else {
		e, err = c.Store.Records.Edition(c.ctx(), workshopID, key)
	}
	if errors.Is(err, workshop.ErrNone) {
		return nil, errNotAssigned
	}
	return e, err
}

// attemptsFor returns the learner's exam attempts if the exercise is an exam task.
func (c *call) attemptsFor(e *workshop.Edition) (workshop.ExamAttempts, error) {
	if !e.Exam {
		return nil, nil
	}
	return c.Store.Records.ExamAttempts(c.ctx(), c.who.Learner)
}

// assignment is a learner's version of an exercise.
type assignment struct {
	*workshop.Variant
	edition   *workshop.Edition
	workshop  *workshop.Workshop
	seed      uint64
	solutions bool // the learner may view the solution now
	passed    bool
}

func (c *call) assignment(e *workshop.Edition) (*assignment, error) {
	if workshop.IsLesson(e.ID) {
		return nil, errNotAssigned
	}
	w, results, err := c.learnerResults()
	if err != nil {
		return nil, err
	}
	attempts, err := c.attemptsFor(e)
	if err != nil {
		return nil, err
	}
	l, now := c.who.Learner, c.Store.Now()
	a := &assignment{edition: e, workshop: w, solutions: w.Solutions, passed: results[e.ID].State() == "passed"}
	if len(e.Incidents) > 0 {
		if err := c.Store.Work.TakeSeat(c.ctx(), l); err != nil {
			return nil, err
		}
	}
	a.Variant, a.seed = e.ForEntry(l, cmp.Or(attempts.Last().ID, l.EntryID()))
	if e.Exam {
		a.solutions, a.passed = w.ExamSolutionsShown(now, l, attempts), a.passed && !w.ExamWithheld()
	}
	return a, nil
}

// getExercise responds with the learner's version of an exercise. It omits a solution that has a cost.
func (c *call) getExercise() error {
	e, err := c.edition()
	if err != nil {
		return err
	} else if e.Pool != nil {
		return c.getSealedTask(e)
	}
	a, err := c.assignment(e)
	if err != nil {
		return err
	}
	w, id := a.workshop, a.edition.ID
	response := map[string]any{
		"id": id, "lab": cmp.Or(w.Item(id).Lab, w.Lab), "seed": a.seed, "sha256": a.SHA256, "spec": a.Spec,
		"task": a.Task, "explain": "", "hints": w.Hints, "solutions": a.solutions,
	}
	if a.solutions && w.SolutionCost == 0 {
		response["explain"], response["solution"] = a.Explain, a.Solution
	} else if a.passed {
		response["explain"] = a.Explain
	}
	return c.JSON(http.StatusOK, response)
}

// revealSolution records that the learner viewed a solution, and then responds with it.
func (c *call) revealSolution() error {
	if err := c.readJSON(&struct{}{}); err != nil {
		return err
	}
	e, err := c.edition()
	if err != nil {
		return err
	} else if e.Pool != nil {
		return workshop.Invalid("the solution of a sealed task is only in its report")
	}
	a, err := c.assignment(e)
	if err != nil {
		return err
	}
	if !a.workshop.Solutions {
		return workshop.Invalid("solutions are turned off in this workshop")
	}
	if a.edition.Exam && a.workshop.ExamWithheld() {
		return workshop.Invalid("the solution is available once staff release the exam results")
	}
	if !a.solutions {
		return workshop.Invalid("the solution is available after your last exam attempt")
	}
	if err := c.Store.Work.RecordSolutionView(c.ctx(), c.who.Learner, a.edition.ID); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]string{"solution": a.Solution})
}

// getWork responds with the learner's latest run, so that another device can continue it.
func (c *call) getWork() error {
	e, err := c.edition()
	if err != nil {
		return err
	} else if e.Pool != nil {
		return c.getMainRun(e)
	}
	attempts, err := c.attemptsFor(e)
	if err != nil {
		return err
	}
	work, rec, err := c.Store.Work.LastWork(c.ctx(), c.who.Learner.ID, e.ID, attempts.Last().ID)
	if errors.Is(err, workshop.ErrNone) {
		return c.NoContent(http.StatusNoContent)
	} else if err != nil {
		return err
	}
	_, results, err := c.learnerResults()
	if err != nil {
		return err
	}
	state := results[e.ID].State()
	return c.JSON(http.StatusOK, map[string]any{
		"run": work.ID, "here": work.Device == c.session.Device, "over": state == "passed" || state == "waiting",
		"age": c.Store.Now().Sub(work.Seen).Seconds(), "recording": rec,
	})
}

func (c *call) getDraft() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	text, err := c.Store.Work.Draft(c.ctx(), c.who.Learner, e.ID)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]string{"text": text})
}
