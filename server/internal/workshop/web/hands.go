package web

import (
	"net/http"

	"quorumlab/server/internal/workshop"
)

func (c *call) setHand() error {
	var request struct {
		Raised  bool
		Message string
	}
	if err := c.readJSON(&request); err != nil {
		return err
	}
	message, err := workshop.CleanText("a message", request.Message, false, workshop.MaxHandLength)
	if err != nil {
		return err
	}
	if err := c.Store.Live.SetHand(c.ctx(), c.who.Learner, request.Raised, message); err != nil {
		return err
	}
	return c.getHelpStatus()
}

func (c *call) lowerLearnersHand() error {
	if err := c.Store.Live.LowerHand(c.ctx(), c.workshop, c.Param("learner")); err != nil {
		return err
	}
	if c.FormValue("from") == "board" {
		return c.redirectTo("")
	}
	return c.redirectTo("/live")
}

// lowerHandWhilePresenting is [call.lowerLearnersHand] for a script.
func (c *call) lowerHandWhilePresenting() error {
	if err := c.readJSON(&struct{}{}); err != nil {
		return err
	}
	if err := c.Store.Live.LowerHand(c.ctx(), c.workshop, c.Param("learner")); err != nil {
		return err
	}
	return c.JSON(http.StatusOK, view{})
}

// getHelpStatus responds with what a learner's header shows about live teaching.
func (c *call) getHelpStatus() error {
	c.markRoutine()
	status, err := c.Store.Live.HelpStatus(c.ctx(), c.who.Learner)
	if err != nil {
		return err
	}
	return c.JSON(http.StatusOK, status)
}
