package web

import (
	"net/http"

	"quorumlab/server/internal/workshop"
)

const browserKeepsRuns = " This browser keeps its saved runs and command history until you clear the site's data."

// describeErasure says what the erasure of a learner's data removes, and what it keeps.
func describeErasure(l *workshop.Learner) string {
	text := "This erases the name, runs and grades in this workshop."
	if l.OnRoster() {
		text = "This erases all runs and grades in this workshop. The entry on the instructor's roster stays, " +
			"with the number of used exam attempts."
	}
	return text + " It cannot be undone. Copies in the server's backups stay until those are deleted."
}

// eraseMyData erases the learner's data or, if the workshop requires approval, requests that.
func (c *call) eraseMyData() error {
	w, err := c.learnerWorkshop()
	if err != nil {
		return err
	}
	l := c.who.Learner
	page, needsApproval := "/my/?learner="+l.EntryID(), w.ApproveErasure && !l.Trial
	switch {
	case c.wantsConfirmation() && needsApproval:
		return c.confirm(question{
			Title: "Ask staff to erase your data?", Yes: "Send the request", Cancel: page,
			Text: "You can keep working, and withdraw the request, until staff approve it. " + describeErasure(l) +
				browserKeepsRuns,
		})
	case c.wantsConfirmation():
		c.Request().PostForm.Set("erases", l.EntryID()) // tells the page to delete its copies of sent work
		return c.confirm(question{
			Title: "Erase your data permanently?", Yes: "Erase permanently", Cancel: page,
			Text: describeErasure(l) + browserKeepsRuns,
		})
	case needsApproval:
		err = c.Store.Erasure.RequestErasure(c.ctx(), l, true)
	default:
		page, err = "/join", c.Store.Erasure.EraseLearnersData(c.ctx(), &workshop.Workshop{ID: w.ID}, l.ID)
	}
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, page)
}

func (c *call) withdrawErasureRequest() error {
	if err := c.Store.Erasure.RequestErasure(c.ctx(), c.who.Learner, false); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.who.Learner.EntryID())
}

// decideErasure approves or declines a learner's request.
func (c *call) decideErasure() error {
	l, err := c.addressedPerson()
	switch decision := c.FormValue("decision"); {
	case err != nil:
		return err
	case decision == "decline":
		return c.saved(c.Store.Erasure.DeclineErasure(c.ctx(), c.workshop, l.ID), c.personPath())
	case decision != "approve":
		return workshop.Invalid("the decision must be approve or decline")
	case c.wantsConfirmation():
		return c.confirmAbout("Erase the data of %s?", "Erase permanently",
			describeErasure(l)+" Export the grades first if you must keep them.")
	}
	return c.saved(c.Store.Erasure.EraseLearnersData(c.ctx(), c.workshop, l.ID), "/people")
}
