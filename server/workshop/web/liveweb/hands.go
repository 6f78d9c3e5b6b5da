// Package liveweb has the pages and streams of live teaching.
package liveweb

import (
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

func SetHand(c *handler.Call) error {
	var request struct {
		Raised  bool
		Message string
	}
	if err := c.ReadJSON(&request); err != nil {
		return err
	}
	message, err := workshop.CleanText("a message", request.Message, false, workshop.MaxHandLength)
	if err != nil {
		return err
	}
	if err := c.Store.Live.SetHand(c.Ctx(), c.Who.Learner, request.Raised, message); err != nil {
		return err
	}
	return GetHelpStatus(c)
}

func LowerLearnersHand(c *handler.Call) error {
	if err := c.Store.Live.LowerHand(c.Ctx(), c.Workshop, c.Param("learner")); err != nil {
		return err
	}
	if c.FormValue("from") == "board" {
		return c.RedirectTo("")
	}
	return c.RedirectTo("/live")
}

// LowerHandWhilePresenting is [LowerLearnersHand] for a script.
func LowerHandWhilePresenting(c *handler.Call) error {
	if err := c.ReadJSON(&struct{}{}); err != nil {
		return err
	}
	if err := c.Store.Live.LowerHand(c.Ctx(), c.Workshop, c.Param("learner")); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, handler.View{})
}

// GetHelpStatus responds with what a learner's header shows about live teaching.
func GetHelpStatus(c *handler.Call) error {
	c.MarkRoutine()
	status, err := c.Store.Live.HelpStatus(c.Ctx(), c.Who.Learner)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, status)
}
