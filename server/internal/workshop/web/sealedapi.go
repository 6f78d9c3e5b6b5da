package web

import (
	"net/http"
	"slices"

	"github.com/labstack/echo/v4"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
)

// forbidden turns a rule's refusal into status 403. It returns nil for nil.
func forbidden(why error) error {
	if why == nil {
		return nil
	}
	return echo.NewHTTPError(http.StatusForbidden, sentence(why))
}

// runningAttempt returns the attempt in which the learner may fetch a sealed task now.
func (c *call) runningAttempt(e *workshop.Edition) (it workshop.Item, attempt string, err error) {
	w, err := c.learnerWorkshop()
	if err != nil {
		return it, "", err
	}
	if it = w.Item(e.ID); !it.Sealed() {
		return it, "", errNotAssigned
	}
	attempts, err := c.attemptsFor(e)
	if err != nil {
		return it, "", err
	}
	return it, attempts.Last().ID, forbidden(w.TaskBlocked(c.Store.Now(), c.who.Learner, attempts))
}

func (c *call) getSealedTask(e *workshop.Edition) error {
	it, attempt, err := c.runningAttempt(e)
	if err != nil {
		return err
	}
	task, variant, seed := e.Drawn(attempt)
	return c.JSON(http.StatusOK, view{
		"id": e.ID, "lab": it.Lab, "seed": seed, "sha256": variant.SHA256, "spec": variant.Spec, "title": task.Title,
		"task": variant.Task, "explain": "", "hints": false, "solutions": false, "attempt": attempt,
	})
}

// getMainRun responds with the run that the learner must continue.
func (c *call) getMainRun(e *workshop.Edition) error {
	_, attempt, err := c.runningAttempt(e)
	if err != nil {
		return err
	}
	runs, err := c.Store.Work.TaskRuns(c.ctx(), c.who.Learner, e.ID, attempt)
	if err != nil {
		return err
	}
	main := runs.Main()
	if main.Source == nil {
		return c.NoContent(http.StatusNoContent)
	}
	return c.JSON(http.StatusOK, view{
		"run": main.Source.ID, "here": main.Source.Device == c.session.Device, "over": false,
		"age": c.Store.Now().Sub(main.Source.Seen).Seconds(), "recording": main.Recording,
	})
}

// submitSealedRun stores a whole run like any other upload, because the server decides what to grade. Only the run of
// an attempt that a restore has lost is graded by itself, for staff to review.
func (c *call) submitSealedRun(
	e *workshop.Edition, rec *recording.Recording, own *workshop.Variant, attempt string, stored workshop.ExamAttempts,
) error {
	if len(rec.Inputs) == 0 || workshop.CheckSealedInputs(rec.Inputs) != nil {
		return workshop.Invalid("this is not a valid run of an exam task")
	}
	l := c.who.Learner
	if !slices.ContainsFunc(stored, func(a workshop.ExamAttempt) bool { return a.ID == attempt }) {
		if len(rec.Inputs) > workshop.MaxSealedInputs {
			return refusedUpdate(workshop.ErrRunTooLong)
		}
		return c.submit(workshop.NewSealedUpload(l.EntryID(), *rec, e, own, attempt))
	}
	run, err := c.Store.Exams.SaveSealedRun(c.ctx(), l, c.session.Device, attempt, *rec)
	if err != nil {
		return refusedUpdate(err)
	}
	n := len(rec.Inputs)
	c.issueReceipt(workshop.Receipt{Kind: workshop.ReceiptInputs, ID: run, Count: n, Mark: int64(rec.Inputs[n-1].Tick)})
	return c.JSON(http.StatusAccepted, view{"state": workshop.StateWaiting})
}
