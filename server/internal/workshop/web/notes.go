package web

import (
	"net/http"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/livestore"
)

// sendNote stores a note, lowers the learner's hand, or both. A note is only text: it never carries inputs.
func (c *call) sendNote() error {
	var request struct {
		ID, Message, Run string
		Tick             int
		Lower            bool
	}
	if err := c.readJSON(&request); err != nil {
		return err
	}
	message, err := workshop.CleanText("a note", request.Message, !request.Lower, workshop.MaxNoteLength)
	if err != nil {
		return err
	}
	if !workshop.BrowserID.MatchString(request.ID) || request.Run != "" && !workshop.BrowserID.MatchString(request.Run) ||
		request.Tick < 0 || request.Tick > recording.MaxTicks {
		return workshop.Invalid("a note needs an ID, and a tick within its run")
	}
	note := &livestore.Note{ID: request.ID, Message: message, Run: request.Run, Tick: request.Tick}
	if err := c.Store.Live.SendNote(c.ctx(), c.workshop, c.Param("learner"), note, request.Lower); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{})
}

func (c *call) dismissNote() error {
	if err := c.withBody(func([]byte) error { return nil }); err != nil {
		return err
	}
	if err := c.Store.Live.DismissNote(c.ctx(), c.who.Learner, c.Param("note")); err != nil {
		return err
	}
	return c.getHelpStatus()
}

// getNotedRun responds with a note and the run that it is pinned to.
func (c *call) getNotedRun() error {
	note, rec, err := c.Store.Live.NotedRun(c.ctx(), c.who.Learner, c.Param("note"))
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{"note": note, "recording": rec})
}
