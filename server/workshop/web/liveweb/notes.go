package liveweb

import (
	"net/http"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/web/handler"
)

// SendNote stores a note, lowers the learner's hand, or both. A note is only text: it never carries inputs.
func SendNote(c *handler.Call) error {
	var request struct {
		ID, Message, Run string
		Tick             int
		Lower            bool
	}
	if err := c.ReadJSON(&request); err != nil {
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
	if err := c.Store.Live.SendNote(c.Ctx(), c.Workshop, c.Param("learner"), note, request.Lower); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{})
}

func DismissNote(c *handler.Call) error {
	if err := c.WithBody(func([]byte) error { return nil }); err != nil {
		return err
	}
	if err := c.Store.Live.DismissNote(c.Ctx(), c.Who.Learner, c.Param("note")); err != nil {
		return err
	}
	return GetHelpStatus(c)
}

// GetNotedRun responds with a note and the run that it is pinned to.
func GetNotedRun(c *handler.Call) error {
	note, rec, err := c.Store.Live.NotedRun(c.Ctx(), c.Who.Learner, c.Param("note"))
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{"note": note, "recording": rec})
}
