package web

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/saved"
)

// No handler in this file checks a deadline. Work is always stored, and package scoring decides what counts.

const maxScript = 100_000

var errTooLarge = echo.NewHTTPError(http.StatusRequestEntityTooLarge,
	fmt.Sprintf("The upload is too long. It can be at most %d MB.", recording.MaxBytes>>20))

// withBody calls do with the request's body, while that counts against the limit on large uploads.
func (c *call) withBody(do func(body []byte) error) error {
	body, release, err := c.readRun()
	if err != nil {
		return err
	}
	defer release()
	if len(body) > recording.MaxBytes {
		return errTooLarge
	}
	return do(body)
}

func (c *call) readJSON(into any) error {
	return c.withBody(func(body []byte) error {
		if err := json.Unmarshal(body, into); err != nil {
			return workshop.Invalid("the request is not valid JSON of the expected form")
		}
		return nil
	})
}

// appendInputs stores the new inputs of a run in progress.
func (c *call) appendInputs() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	attempts, err := c.attemptsFor(e)
	if err != nil {
		return err
	}
	have, relation := 0, workshop.Relation("")
	err = c.withBody(func(body []byte) (err error) {
		var news workshop.News
		if json.Unmarshal(body, &news) != nil {
			return workshop.ErrInvalidUpdate
		}
		var attempt workshop.ExamAttempt
		if begun := new(recording.Recording); e.Exam && json.Unmarshal(news.Begun, begun) == nil {
			_, attempt = e.AssignedRun(begun, c.who.Learner, attempts)
		}
		if l := c.who.Learner; e.Pool != nil {
			have, relation, err = c.Store.Exams.AppendSealed(c.ctx(), l, e.ID, c.session.Device, attempt.ID, &news)
		} else {
			have, err = c.Store.Work.AppendInputs(c.ctx(), l.EntryID(), e.ID, c.session.Device, attempt.ID, &news)
		}
		var last recording.Input
		if n := len(news.Inputs); err == nil && n > 0 && json.Unmarshal(news.Inputs[n-1], &last) == nil {
			c.issueReceipt(workshop.Receipt{Kind: workshop.ReceiptInputs, ID: news.Run, Count: news.From + n, Mark: int64(last.Tick)})
		}
		return err
	})
	for code, conflict := range map[string]error{"device": workshop.ErrDevice, "diverged": workshop.ErrDiverged, "gap": workshop.ErrGap} {
		if errors.Is(err, conflict) {
			return c.JSON(http.StatusConflict,
				map[string]any{"code": code, "message": sentence(err), "definite": code != "gap", "have": have})
		}
	}
	if err != nil {
		return refusedUpdate(err)
	}
	response := view{"have": have}
	if relation != "" {
		response["relation"] = relation
	}
	return c.JSON(http.StatusOK, response)
}

// refusedUpdate marks the errors that repeating an upload cannot fix.
func refusedUpdate(err error) error {
	for _, refusal := range []error{
		workshop.ErrInvalidUpdate, workshop.ErrRunTooLong, workshop.ErrTooManyStarts, workshop.ErrTooManyRuns,
	} {
		if errors.Is(err, refusal) {
			return workshop.Invalid("%v", err)
		}
	}
	return err
}

// submitRun stores a finished run for grading.
func (c *call) submitRun() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	attempts, err := c.attemptsFor(e)
	if err != nil {
		return err
	}
	stored := attempts
	// A restore may have lost the attempt that gave the run its seed. The run then counts only if staff accept it.
	if id := c.QueryParam("attempt"); workshop.BrowserID.MatchString(id) {
		attempts = append(attempts, workshop.ExamAttempt{ID: id})
	}
	return c.withBody(func(body []byte) error {
		rec, err := saved.Recording(bytes.NewReader(body))
		switch {
		case errors.Is(err, saved.ErrLarge):
			return errTooLarge
		case err != nil:
			return workshop.Invalid("this is not a valid run: %v", err)
		case rec.Exercise == nil || rec.Exercise.ID != e.ID || workshop.IsLesson(e.ID):
			return workshop.Invalid("this is a run of another exercise")
		case e.Script:
			return workshop.Invalid("this exercise is a runbook, so only a script earns points")
		}
		variant, attempt := e.AssignedRun(rec, c.who.Learner, attempts)
		if variant == nil {
			return workshop.Invalid("this run is not of your own version of the exercise. Open it from your workshop list")
		}
		if e.Pool != nil {
			return c.submitSealedRun(e, rec, variant, attempt.ID, stored)
		}
		return c.submit(workshop.NewRecordingUpload(c.who.Learner.EntryID(), rec, e, variant, attempt.ID))
	})
}

// submitScript stores a runbook, which the server runs with seeds that it chooses.
func (c *call) submitScript() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	var request struct{ Script string }
	switch err := c.readJSON(&request); {
	case err != nil:
		return err
	case !e.Script:
		return workshop.Invalid("this exercise is not a runbook. Submit a run instead of a script")
	case len(request.Script) > maxScript || strings.TrimSpace(request.Script) == "":
		return workshop.Invalid(`expected {"script": "…"} with 1 to %d bytes of text`, maxScript)
	}
	return c.submit(workshop.NewRawUpload(c.who.Learner.EntryID(), e.ID, []byte(workshop.ScriptMark+request.Script)))
}

func (c *call) submit(run *workshop.Upload, err error) error {
	if err != nil {
		return err
	}
	run.DefaultLab(c.Lab)
	one, err := c.Store.Work.SubmitUpload(c.ctx(), run)
	if errors.Is(err, workshop.ErrTries) {
		return echo.NewHTTPError(http.StatusTooManyRequests, sentence(err))
	} else if err != nil {
		return err
	}
	c.Judging.Wake()
	c.issueReceipt(workshop.Receipt{Kind: workshop.ReceiptSubmission, ID: one.ID})
	if one.State == workshop.StateFailed {
		one.State = workshop.StateWaiting // for staff to retry it
	}
	return c.JSON(http.StatusAccepted, map[string]string{"state": one.State})
}

func (c *call) saveDraft() error {
	e, err := c.edition()
	if err != nil {
		return err
	}
	var request struct {
		Text string
		Age  uint32 // seconds since the edit
	}
	switch err := c.readJSON(&request); {
	case err != nil:
		return err
	case workshop.IsLesson(e.ID) && request.Text != workshop.LessonOpened && request.Text != workshop.LessonRead:
		return workshop.Invalid("the progress of a lesson must be %q or %q", workshop.LessonOpened, workshop.LessonRead)
	case !workshop.IsLesson(e.ID) && !e.Script, len(request.Text) > maxScript, strings.ContainsRune(request.Text, 0):
		return workshop.Invalid("only a runbook has a draft, which is text of at most %d bytes", maxScript)
	}
	edited := c.Store.Now().Add(-time.Duration(request.Age) * time.Second)
	if err := c.Store.Work.SaveDraft(c.ctx(), c.who.Learner.EntryID(), e.ID, request.Text, edited); err != nil {
		return err
	}
	c.issueReceipt(workshop.DraftReceipt(e.ID, request.Text, edited))
	return c.JSON(http.StatusOK, map[string]bool{"saved": true})
}
