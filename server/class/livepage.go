package class

import (
	"cmp"
	"net/http"
	"strings"

	"quorumlab/server/internal/live"
)

// livePage shows the raised hands and the presentations.
func (c *call) livePage() error {
	all, err := c.Store.presentations(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	data := view{"Lessons": c.Lessons, "Recordings": all}
	if len(all) > 0 && all[0].Ended.IsZero() {
		shown, err := all[0].scene()
		if err != nil {
			return err
		}
		data["Current"], data["Resume"], data["Recordings"] = all[0], c.presenterPath(all[0].ID, shown.Page), all[1:]
	}
	if data["Hands"], err = c.Store.hands(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.inside(http.StatusOK, "live", data)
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
		return invalid("this workshop is archived. Restore it under Settings first")
	}
	lesson, title := "", "Sandbox"
	if i := c.lessonIndex(c.FormValue("lesson")); i >= 0 {
		lesson, title = c.Lessons[i].ID, c.Lessons[i].Title
	}
	title, err := cleanName(cmp.Or(strings.TrimSpace(c.FormValue("title")), title))
	if err != nil {
		return err
	}
	running, err := c.Store.runningPresentations(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	if len(running) > 0 && c.asks() {
		return c.confirm(question{
			Title: "End the current presentation?", Yes: "End it and start mine", Cancel: "/live",
			Text: running[0].Presenter + " is presenting “" + running[0].Title + "”. A workshop has one presentation at a time.",
		})
	}
	id, err := c.Store.startPresentation(c.ctx(), c.workshop, title, lesson)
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
	if c.asks() {
		return c.confirm(question{
			Title: "End “" + p.Title + "”?", Yes: "End presentation", Cancel: "/live",
			Text: "It becomes a recording that the workshop's learners can replay. It cannot be resumed.",
		})
	}
	return c.saved(c.Store.endPresentation(c.ctx(), p.ID), "/live")
}

func (c *call) deletePresentation() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if c.asks() {
		return c.confirm(question{
			Title: "Delete the recording “" + p.Title + "”?", Yes: "Delete permanently", Cancel: "/live",
			Text: "This also deletes its questions and answers. You cannot undo it.",
		})
	}
	return c.saved(c.Store.deletePresentation(c.ctx(), c.workshop, p), "/live")
}

// streamPresentation serves followers, including staff, and with the parameter "presenter" the presenter's own view.
func (c *call) streamPresentation() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if c.workshop == nil {
		return c.stream(c.Store.presentationSource(p.ID, false), c.who.Learner.ID, live.Lifetime)
	}
	return c.stream(c.Store.presentationSource(p.ID, c.QueryParams().Has("presenter")), c.who.Instructor, live.Lifetime)
}

// presentationRecording responds with the parts and polls of a presentation, or with the part in the parameter "run".
func (c *call) presentationRecording() error {
	p, err := c.presentation()
	if err != nil {
		return err
	}
	if run := (live.Snapshot{Run: c.QueryParam("run")}); run.Run != "" {
		if err := c.Store.presentedRun(c.ctx(), p.ID, &run, nil); err != nil {
			return err
		}
		return c.JSON(http.StatusOK, view{"begun": run.Begun, "inputs": run.Inputs, "ticks": run.Tick})
	}
	parts, err := c.Store.presentedParts(c.ctx(), p.ID)
	if err != nil {
		return err
	}
	polls, err := c.Store.recordedPolls(c.ctx(), p, c.workshop != nil)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{"title": p.Title, "presenter": p.Presenter, "parts": parts, "polls": polls})
}
