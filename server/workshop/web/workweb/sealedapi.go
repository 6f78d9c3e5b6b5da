package workweb

import (
	"cmp"
	"net/http"
	"slices"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// runningAttempt returns the attempt in which the learner may fetch a sealed task now.
func runningAttempt(c *handler.Call, e *workshop.Edition) (it workshop.Item, attempt workshop.ExamAttempt, err error) {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return it, attempt, err
	}
	if it = w.Item(e.ID); !it.Sealed() {
		return it, attempt, handler.ErrNotAssigned
	}
	attempts, err := attemptsFor(c, e)
	if err != nil {
		return it, attempt, err
	}
	return it, attempts.Last(), handler.Forbidden(w.TaskBlocked(c.Store.Now(), c.Who.Learner, attempts))
}

func getSealedTask(c *handler.Call, e *workshop.Edition) error {
	it, attempt, err := runningAttempt(c, e)
	if err != nil {
		return err
	}
	task, variant, seed := e.ForAttempt(attempt).Drawn(attempt.ID)
	return c.JSON(http.StatusOK, handler.View{
		"id": e.ID, "lab": cmp.Or(e.CorrectedLab(variant), it.Lab), "seed": seed, "sha256": variant.SHA256, "spec": variant.Spec,
		"title": task.Title, "task": variant.Task, "explain": "", "hints": false, "solutions": false, "attempt": attempt.ID,
	})
}

// getMainRun responds with the run that the learner must continue.
func getMainRun(c *handler.Call, e *workshop.Edition) error {
	_, attempt, err := runningAttempt(c, e)
	if err != nil {
		return err
	}
	runs, err := c.Store.Work.TaskRuns(c.Ctx(), c.Who.Learner, e.ID, attempt.ID)
	if err != nil {
		return err
	}
	main := runs.Main()
	if main.Source == nil {
		return c.NoContent(http.StatusNoContent)
	}
	return c.JSON(http.StatusOK, handler.View{
		"run": main.Source.ID, "here": main.Source.Device == c.Session.Device, "over": false,
		"age": c.Store.Now().Sub(main.Source.Seen).Seconds(), "recording": main.Recording,
	})
}

// submitSealedRun stores a whole run like any other upload, because the server decides what to grade. Only the run of
// an attempt that a restore has lost is graded by itself, for staff to review.
func submitSealedRun(
	c *handler.Call, e *workshop.Edition, rec *recording.Recording, own *workshop.Variant, attempt string, stored workshop.ExamAttempts,
) error {
	if len(rec.Inputs) == 0 || workshop.CheckSealedInputs(rec.Inputs) != nil {
		return workshop.Invalid("this is not a valid run of an exam task")
	}
	l := c.Who.Learner
	if !slices.ContainsFunc(stored, func(a workshop.ExamAttempt) bool { return a.ID == attempt }) {
		if len(rec.Inputs) > workshop.MaxSealedInputs {
			return refusedUpdate(workshop.ErrRunTooLong)
		}
		upload, err := workshop.NewSealedUpload(l.EntryID(), *rec, e, own, attempt)
		if err != nil {
			return err
		}
		return submit(c, upload)
	}
	run, err := c.Store.Exams.SaveSealedRun(c.Ctx(), l, c.Session.Device, attempt, *rec)
	if err != nil {
		return refusedUpdate(err)
	}
	n := len(rec.Inputs)
	issueReceipt(c, workshop.Receipt{Kind: workshop.ReceiptInputs, ID: run, Count: n, Mark: int64(rec.Inputs[n-1].Tick)})
	return c.JSON(http.StatusAccepted, handler.View{"state": workshop.StateWaiting})
}
