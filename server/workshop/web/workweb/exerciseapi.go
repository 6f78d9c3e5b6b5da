package workweb

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// edition returns the workshop's version of the item in the address. It includes removed items, whose
// work is still stored. A lesson has only an ID.
func edition(c *handler.Call) (*workshop.Edition, error) {
	key, workshopID := catalog.ItemKey(c), c.Who.Learner.Workshop
	e, err := &workshop.Edition{ID: key}, error(nil)
	if id, ok := strings.CutPrefix(key, workshop.LessonPrefix); ok {
		err = c.Store.Workshops.CheckLesson(c.Ctx(), workshopID, id)
	} else {
		e, err = c.Store.Records.CorrectedEdition(c.Ctx(), workshopID, key)
	}
	if errors.Is(err, workshop.ErrNone) {
		return nil, handler.ErrNotAssigned
	}
	return e, err
}

// attemptsFor returns the learner's exam attempts if the exercise is an exam task.
func attemptsFor(c *handler.Call, e *workshop.Edition) (workshop.ExamAttempts, error) {
	if !e.Exam {
		return nil, nil
	}
	return c.Store.Records.ExamAttempts(c.Ctx(), c.Who.Learner)
}

// assignment is a learner's version of an exercise.
type assignment struct {
	*workshop.Variant
	edition   *workshop.Edition
	workshop  *workshop.Workshop
	seed      uint64
	blocked   error // why the learner may not view the solution now
	explained bool  // the browser gets the explanation
}

func loadAssignment(c *handler.Call, e *workshop.Edition) (*assignment, error) {
	if workshop.IsLesson(e.ID) {
		return nil, handler.ErrNotAssigned
	}
	w, results, err := c.LearnerResults()
	if err != nil {
		return nil, err
	}
	if e.Exam && w.ExamDraft && !w.HasExamTasks() {
		return nil, handler.ErrNotAssigned
	}
	attempts, err := attemptsFor(c, e)
	if err != nil {
		return nil, err
	}
	l, now := c.Who.Learner, c.Store.Now()
	passed := results[e.ID].State() == "passed"
	a := &assignment{edition: e, workshop: w, blocked: w.SolutionBlocked(now, e, l, attempts, passed)}
	// Like the hints, the explanation arrives with the exercise, and the page shows it once the run has ended.
	a.explained = w.Solutions || passed
	if e.Exam {
		a.explained = a.blocked == nil && w.SolutionCost == 0 || passed && !w.ExamWithheld()
	}
	if e.DealsIncidents() {
		if err := c.Store.Work.TakeSeat(c.Ctx(), l); err != nil {
			return nil, err
		}
	}
	if number := c.QueryParam("incident"); number != "" { // a debrief is about one that has ended
		a.seed, _ = strconv.ParseUint(number, 10, 64) // no incident has the number 0
		if a.Variant = e.VariantWithSeed(l, "", a.seed); a.Variant == nil || !e.DealsIncidents() {
			return nil, workshop.ErrNone
		}
		return a, nil
	}
	a.Variant, a.seed, err = c.Store.Work.Assignment(c.Ctx(), l, e.ForAttempt(attempts.Last()), attempts.Last().ID)
	return a, err
}

// GetExercise responds with the learner's version of an exercise. Only [RevealSolution] gives out its solution.
func GetExercise(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	} else if e.Pool != nil {
		return getSealedTask(c, e)
	}
	a, err := loadAssignment(c, e)
	if err != nil {
		return err
	}
	w, id := a.workshop, a.edition.ID
	response := map[string]any{
		"id": id, "lab": cmp.Or(e.CorrectedLab(a.Variant), w.Item(id).Lab, w.Lab),
		"seed": a.seed, "sha256": a.SHA256, "spec": a.Spec,
		"task": a.Task, "explain": "", "hints": w.Hints, "solutions": a.blocked == nil,
	}
	if e.Script { // the browser tries a script with every variant
		var variants []handler.View
		for _, v := range e.Variants {
			variants = append(variants, handler.View{"sha256": v.SHA256, "spec": v.Spec})
		}
		response["variants"] = variants
	}
	if a.explained {
		response["explain"] = a.Explain
	}
	return c.JSON(http.StatusOK, response)
}

// RevealSolution records that the learner viewed a solution, and then responds with it.
func RevealSolution(c *handler.Call) error {
	if err := c.ReadJSON(&struct{}{}); err != nil {
		return err
	}
	e, err := edition(c)
	if err != nil {
		return err
	} else if e.Pool != nil {
		return workshop.Invalid("the solution of a sealed task is only in its report")
	}
	a, err := loadAssignment(c, e)
	if err != nil {
		return err
	}
	if a.blocked != nil {
		return a.blocked
	}
	if err := c.Store.Work.RecordSolutionView(c.Ctx(), c.Who.Learner, a.edition.ID); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]string{"solution": a.Solution})
}

// GetWork responds with the learner's latest run, so that another device can continue it.
func GetWork(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	} else if e.Pool != nil {
		return getMainRun(c, e)
	}
	attempts, err := attemptsFor(c, e)
	if err != nil {
		return err
	}
	work, rec, err := c.Store.Work.LastWork(c.Ctx(), c.Who.Learner.ID, e.ID, attempts.Last().ID)
	if errors.Is(err, workshop.ErrNone) {
		return c.NoContent(http.StatusNoContent)
	} else if err != nil {
		return err
	}
	_, results, err := c.LearnerResults()
	if err != nil {
		return err
	}
	state := results[e.ID].State()
	return c.JSON(http.StatusOK, map[string]any{
		"run": work.ID, "here": work.Device == c.Session.Device, "over": state == "passed" || state == "waiting",
		"age": c.Store.Now().Sub(work.Seen).Seconds(), "recording": rec,
	})
}

func GetDraft(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	text, err := c.Store.Work.Draft(c.Ctx(), c.Who.Learner, e.ID)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, map[string]string{"text": text})
}
