package workweb

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/internal/saved"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// No handler in this file checks a deadline. Work is always stored, and package scoring decides what counts.

const MaxScript = 100_000

// AppendInputs stores the new inputs of a run in progress.
func AppendInputs(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	attempts, err := attemptsFor(c, e)
	if err != nil {
		return err
	}
	have, relation := 0, workshop.Relation("")
	err = c.WithBody(func(body []byte) (err error) {
		var news workshop.News
		if json.Unmarshal(body, &news) != nil {
			return workshop.ErrInvalidUpdate
		}
		var attempt workshop.ExamAttempt
		if begun := new(recording.Recording); e.Exam && json.Unmarshal(news.Begun, begun) == nil {
			_, attempt = e.AssignedRun(begun, c.Who.Learner, attempts)
		}
		if l := c.Who.Learner; e.Pool != nil {
			have, relation, err = c.Store.Exams.AppendSealed(c.Ctx(), l, e.ID, c.Session.Device, attempt.ID, &news)
		} else {
			have, err = c.Store.Work.AppendInputs(c.Ctx(), l.EntryID(), e.ID, c.Session.Device, attempt.ID, &news)
		}
		var last recording.Input
		if n := len(news.Inputs); err == nil && n > 0 && json.Unmarshal(news.Inputs[n-1], &last) == nil {
			issueReceipt(c, workshop.Receipt{Kind: workshop.ReceiptInputs, ID: news.Run, Count: news.From + n, Mark: int64(last.Tick)})
		}
		return err
	})
	for code, conflict := range map[string]error{"device": workshop.ErrDevice, "diverged": workshop.ErrDiverged, "gap": workshop.ErrGap} {
		if errors.Is(err, conflict) {
			return c.JSON(http.StatusConflict,
				map[string]any{"code": code, "message": handler.Sentence(err), "definite": code != "gap", "have": have})
		}
	}
	if err != nil {
		return refusedUpdate(err)
	}
	response := handler.View{"have": have}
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

// SubmitRun stores a finished run for grading.
func SubmitRun(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	attempts, err := attemptsFor(c, e)
	if err != nil {
		return err
	}
	stored := attempts
	// A restore may have lost the attempt that gave the run its seed. The run then counts only if staff accept it.
	if id := c.QueryParam("attempt"); workshop.BrowserID.MatchString(id) {
		attempts = append(attempts, workshop.ExamAttempt{ID: id})
	}
	return c.WithBody(func(body []byte) error {
		rec, err := saved.Recording(bytes.NewReader(body))
		switch {
		case errors.Is(err, saved.ErrLarge):
			return handler.ErrTooLarge
		case err != nil:
			return workshop.Invalid("this is not a valid run: %v", err)
		case rec.Exercise == nil || rec.Exercise.ID != e.ID || workshop.IsLesson(e.ID):
			return workshop.Invalid("this is a run of another exercise")
		case e.Script:
			return workshop.Invalid("this exercise is a runbook, so only a script earns points")
		}
		variant, attempt := e.AssignedRun(rec, c.Who.Learner, attempts)
		if variant == nil {
			return workshop.Invalid("this run is not of your own version of the exercise. Open it from your workshop list")
		}
		if e.Pool != nil {
			return submitSealedRun(c, e, rec, variant, attempt.ID, stored)
		}
		upload, err := workshop.NewRecordingUpload(c.Who.Learner.EntryID(), rec, e, variant, attempt.ID)
		if err != nil {
			return err
		}
		return submit(c, upload)
	})
}

// SubmitScript stores a runbook, which the server runs with seeds that it chooses.
func SubmitScript(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	var request struct{ Script string }
	switch err := c.ReadJSON(&request); {
	case err != nil:
		return err
	case !e.Script:
		return workshop.Invalid("this exercise is not a runbook. Submit a run instead of a script")
	case len(request.Script) > MaxScript || strings.TrimSpace(request.Script) == "":
		return workshop.Invalid(`expected {"script": "…"} with 1 to %d bytes of text`, MaxScript)
	}
	upload, err := workshop.NewRawUpload(c.Who.Learner.EntryID(), e.ID, []byte(workshop.ScriptMark+request.Script))
	if err != nil {
		return err
	}
	return submit(c, upload)
}

func submit(c *handler.Call, run *workshop.Upload) error {
	run.DefaultLab(c.Lab)
	one, err := c.Store.Work.SubmitUpload(c.Ctx(), run)
	if errors.Is(err, workshop.ErrTries) {
		return echo.NewHTTPError(http.StatusTooManyRequests, handler.Sentence(err))
	} else if err != nil {
		return err
	}
	c.Judging.Wake()
	issueReceipt(c, workshop.Receipt{Kind: workshop.ReceiptSubmission, ID: one.ID})
	if one.State == workshop.StateFailed {
		one.State = workshop.StateWaiting // for staff to retry it
	}
	return c.JSON(http.StatusAccepted, map[string]string{"state": one.State})
}

func SaveDraft(c *handler.Call) error {
	e, err := edition(c)
	if err != nil {
		return err
	}
	var request struct {
		Text string
		Age  uint32 // seconds since the edit
	}
	switch err := c.ReadJSON(&request); {
	case err != nil:
		return err
	case workshop.IsLesson(e.ID) && request.Text != workshop.LessonOpened && request.Text != workshop.LessonRead:
		return workshop.Invalid("the progress of a lesson must be %q or %q", workshop.LessonOpened, workshop.LessonRead)
	case !workshop.IsLesson(e.ID) && !e.Script, len(request.Text) > MaxScript, strings.ContainsRune(request.Text, 0):
		return workshop.Invalid("only a runbook has a draft, which is text of at most %d bytes", MaxScript)
	}
	edited := c.Store.Now().Add(-time.Duration(request.Age) * time.Second)
	if err := c.Store.Work.SaveDraft(c.Ctx(), c.Who.Learner.EntryID(), e.ID, request.Text, edited); err != nil {
		return err
	}
	issueReceipt(c, workshop.DraftReceipt(e.ID, request.Text, edited))
	return c.JSON(http.StatusOK, map[string]bool{"saved": true})
}
