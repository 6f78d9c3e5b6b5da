package web

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/live"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/livestore"
)

// showLive shows the raised hands and the presentations.
func (c *call) showLive() error {
	all, err := c.Store.Live.Presentations(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	data := view{"Lessons": c.Lessons, "Recordings": all}
	if len(all) > 0 && all[0].Ended.IsZero() {
		shown, err := all[0].Scene()
		if err != nil {
			return err
		}
		data["Current"], data["Resume"], data["Recordings"] = all[0], c.presenterPath(all[0].ID, shown.Page), all[1:]
		data["Followers"] = c.Store.Live.Followers(all[0].ID)
	}
	if data["Hands"], err = c.Store.Live.Hands(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "live", data)
}

func (c *call) presenterPath(id, lesson string) string {
	page := "/lab/"
	if c.lessonIndex(lesson) >= 0 {
		page = "/lessons/" + lesson + "/"
	}
	return page + "?present=" + c.workshop.ID + "/" + id
}

func (c *call) startPresenting() error {
	if !c.workshop.Archived.IsZero() {
		return workshop.Invalid("this workshop is archived. Restore it under Settings first")
	}
	lesson, title := "", "Sandbox"
	if i := c.lessonIndex(c.FormValue("lesson")); i >= 0 {
		lesson, title = c.Lessons[i].ID, c.Lessons[i].Title
	}
	title, err := workshop.CleanName(cmp.Or(strings.TrimSpace(c.FormValue("title")), title))
	if err != nil {
		return workshop.InField("title", err)
	}
	running, err := c.Store.Live.RunningPresentations(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	if len(running) > 0 && c.wantsConfirmation() {
		return c.confirm(question{
			Title: "End the current presentation?", Yes: "End it and start mine", Cancel: "/live",
			Text: running[0].Presenter + " is presenting “" + running[0].Title + "”. A workshop has one presentation at a time.",
		})
	}
	id, err := c.Store.Live.StartPresentation(c.ctx(), c.workshop, title, lesson)
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, c.presenterPath(id, lesson))
}

func (c *call) endPresentation() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "End “" + p.Title + "”?", Yes: "End presentation", Cancel: "/live",
			Text: "It becomes a recording that the workshop's learners can replay. It cannot be resumed.",
		})
	}
	return c.saved(c.Store.Live.EndPresentation(c.ctx(), p.ID), "/live")
}

func (c *call) deletePresentation() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Delete the recording “" + p.Title + "”?", Yes: "Delete permanently", Cancel: "/live",
			Text: "This also deletes its questions and answers. You cannot undo it.",
		})
	}
	return c.saved(c.Store.Live.DeletePresentation(c.ctx(), c.workshop, p), "/live")
}

// streamPresentation serves followers, including staff, and with the parameter "presenter" the presenter's own view.
func (c *call) streamPresentation() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if c.workshop == nil {
		return c.stream(c.Store.Live.PresentationSource(p.ID, false), c.who.Learner.ID, live.Lifetime)
	}
	return c.stream(c.Store.Live.PresentationSource(p.ID, c.QueryParams().Has("presenter")), c.who.Instructor, live.Lifetime)
}

// getPresentationRecording responds with the parts and polls of a presentation, or with the part in the parameter "run".
func (c *call) getPresentationRecording() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if run := (live.Snapshot{Run: c.QueryParam("run")}); run.Run != "" {
		if err := c.Store.Live.PresentedRun(c.ctx(), p.ID, &run, nil); err != nil {
			return err
		}
		cues, err := c.Store.Live.PresentedCues(c.ctx(), p.ID, run.Run)
		if err != nil {
			return err
		}
		return c.JSON(http.StatusOK, view{"begun": run.Begun, "inputs": run.Inputs, "ticks": run.Tick, "cues": cues})
	}
	parts, err := c.Store.Live.PresentedParts(c.ctx(), p.ID)
	if err != nil {
		return err
	}
	polls, err := c.Store.Live.RecordedPolls(c.ctx(), p, c.workshop != nil)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{"title": p.Title, "presenter": p.Presenter, "parts": parts, "polls": polls})
}

func (c *call) answerPoll() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	var request struct{ Poll, Answer string }
	if err := c.readJSON(&request); err != nil {
		return err
	}
	answer, err := workshop.CleanText("an answer", request.Answer, true, workshop.MaxAnswerLength)
	if err != nil {
		return err
	}
	if err := c.Store.Live.AnswerPoll(c.ctx(), p, c.who.Learner, request.Poll, answer); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{})
}

// presentation returns the one in the address, if it belongs to the caller's workshop.
func (c *call) presentation() (*livestore.Presentation, error) {
	var workshopID string
	if c.workshop != nil {
		workshopID = c.workshop.ID
	} else {
		workshopID = c.who.Learner.Workshop
	}
	return c.Store.Live.Presentation(c.ctx(), workshopID, c.Param("presentation"))
}

func (c *call) updatePresentation() error {
	c.markRoutine()
	p, err := c.presentation()
	if err != nil {
		return err
	}
	var u workshop.PresenterUpdate
	if err := c.readJSON(&u); err != nil {
		return err
	}
	switch err := c.Store.Live.UpdatePresentation(c.ctx(), p, c.who.Instructor, &u); {
	case errors.Is(err, workshop.ErrGap): // for example, after the database was restored
		return c.JSON(http.StatusOK, view{"restart": true})
	case errors.Is(err, workshop.ErrPresentationEnded):
		return echo.NewHTTPError(http.StatusGone, sentence(err))
	case errors.Is(err, workshop.ErrOtherPresenter):
		return echo.NewHTTPError(http.StatusConflict, sentence(err))
	case err != nil:
		return err
	}
	return c.JSON(http.StatusOK, view{})
}
