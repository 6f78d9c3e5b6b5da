package liveweb

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/live"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// ShowLive shows the raised hands and the presentations.
func ShowLive(c *handler.Call) error {
	all, err := c.Store.Live.Presentations(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	data := handler.View{"Lessons": c.Lessons, "Recordings": all}
	if len(all) > 0 && all[0].Ended.IsZero() {
		shown, err := all[0].Scene()
		if err != nil {
			return err
		}
		data["Current"], data["Resume"], data["Recordings"] = all[0], presenterPath(c, all[0].ID, shown.Page), all[1:]
		data["Followers"] = c.Store.Live.Followers(all[0].ID)
	}
	if data["Hands"], err = c.Store.Live.Hands(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "live", data)
}

func presenterPath(c *handler.Call, id, lesson string) string {
	page := "/lab/"
	if catalog.LessonIndex(c.Server, lesson) >= 0 {
		page = "/lessons/" + lesson + "/"
	}
	return page + "?present=" + c.Workshop.ID + "/" + id
}

func StartPresenting(c *handler.Call) error {
	if !c.Workshop.Archived.IsZero() {
		return workshop.Invalid("this workshop is archived. Restore it under Settings first")
	}
	lesson, title := "", "Sandbox"
	if i := catalog.LessonIndex(c.Server, c.FormValue("lesson")); i >= 0 {
		lesson, title = c.Lessons[i].ID, c.Lessons[i].Title
	}
	title, err := workshop.CleanName(cmp.Or(strings.TrimSpace(c.FormValue("title")), title))
	if err != nil {
		return workshop.InField("title", err)
	}
	running, err := c.Store.Live.RunningPresentations(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	if len(running) > 0 && c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "End the current presentation?", Yes: "End it and start mine", Cancel: "/live",
			Text: running[0].Presenter + " is presenting “" + running[0].Title + "”. A workshop has one presentation at a time.",
		})
	}
	id, err := c.Store.Live.StartPresentation(c.Ctx(), c.Workshop, title, lesson)
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, presenterPath(c, id, lesson))
}

func EndPresentation(c *handler.Call) error {
	p, err := presentation(c)
	if err != nil {
		return err
	}
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "End “" + p.Title + "”?", Yes: "End presentation", Cancel: "/live",
			Text: "It becomes a recording that the workshop's learners can replay. It cannot be resumed.",
		})
	}
	return c.Saved(c.Store.Live.EndPresentation(c.Ctx(), p.ID), "/live")
}

func DeletePresentation(c *handler.Call) error {
	p, err := presentation(c)
	if err != nil {
		return err
	}
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Delete the recording “" + p.Title + "”?", Yes: "Delete permanently", Cancel: "/live",
			Text: "This also deletes its questions and answers. You cannot undo it.",
		})
	}
	return c.Saved(c.Store.Live.DeletePresentation(c.Ctx(), c.Workshop, p), "/live")
}

// StreamPresentation serves followers, including staff, and with the parameter "presenter" the presenter's own view.
func StreamPresentation(c *handler.Call) error {
	p, err := presentation(c)
	if err != nil {
		return err
	}
	if c.Workshop == nil {
		return stream(c, c.Store.Live.PresentationSource(p.ID, false), c.Who.Learner.ID, live.Lifetime)
	}
	return stream(c, c.Store.Live.PresentationSource(p.ID, c.QueryParams().Has("presenter")), c.Who.Instructor, live.Lifetime)
}

// GetPresentationRecording responds with the parts and polls of a presentation, or with the part in the parameter "run".
func GetPresentationRecording(c *handler.Call) error {
	p, err := presentation(c)
	if err != nil {
		return err
	}
	if run := (live.Snapshot{Run: c.QueryParam("run")}); run.Run != "" {
		if err := c.Store.Live.PresentedRun(c.Ctx(), p.ID, &run, nil); err != nil {
			return err
		}
		cues, err := c.Store.Live.PresentedCues(c.Ctx(), p.ID, run.Run)
		if err != nil {
			return err
		}
		return c.JSON(http.StatusOK, handler.View{"begun": run.Begun, "inputs": run.Inputs, "ticks": run.Tick, "cues": cues})
	}
	parts, err := c.Store.Live.PresentedParts(c.Ctx(), p.ID)
	if err != nil {
		return err
	}
	polls, err := c.Store.Live.RecordedPolls(c.Ctx(), p, c.Workshop != nil)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{"title": p.Title, "presenter": p.Presenter, "parts": parts, "polls": polls})
}

func AnswerPoll(c *handler.Call) error {
	p, err := presentation(c)
	if err != nil {
		return err
	}
	var request struct{ Poll, Answer string }
	if err := c.ReadJSON(&request); err != nil {
		return err
	}
	answer, err := workshop.CleanText("an answer", request.Answer, true, workshop.MaxAnswerLength)
	if err != nil {
		return err
	}
	if err := c.Store.Live.AnswerPoll(c.Ctx(), p, c.Who.Learner, request.Poll, answer); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{})
}

// presentation returns the one in the address, if it belongs to the caller's workshop.
func presentation(c *handler.Call) (*livestore.Presentation, error) {
	var workshopID string
	if c.Workshop != nil {
		workshopID = c.Workshop.ID
	} else {
		workshopID = c.Who.Learner.Workshop
	}
	return c.Store.Live.Presentation(c.Ctx(), workshopID, c.Param("presentation"))
}

func UpdatePresentation(c *handler.Call) error {
	c.MarkRoutine()
	p, err := presentation(c)
	if err != nil {
		return err
	}
	var u workshop.PresenterUpdate
	if err := c.ReadJSON(&u); err != nil {
		return err
	}
	switch err := c.Store.Live.UpdatePresentation(c.Ctx(), p, c.Who.Instructor, &u); {
	case errors.Is(err, workshop.ErrGap): // for example, after the database was restored
		return c.JSON(http.StatusOK, handler.View{"restart": true})
	case errors.Is(err, workshop.ErrPresentationEnded):
		return echo.NewHTTPError(http.StatusGone, handler.Sentence(err))
	case errors.Is(err, workshop.ErrOtherPresenter):
		return echo.NewHTTPError(http.StatusConflict, handler.Sentence(err))
	case err != nil:
		return err
	}
	return c.JSON(http.StatusOK, handler.View{})
}
