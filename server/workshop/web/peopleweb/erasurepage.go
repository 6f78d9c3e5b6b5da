// Package peopleweb has the pages for learners, rosters and groups.
package peopleweb

import (
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

const BrowserKeepsRuns = " This browser keeps its saved runs and command history until you clear the site's data."

// describeErasure says what the erasure of a learner's data removes, and what it keeps.
func describeErasure(l *workshop.Learner) string {
	text := "This erases the name, runs and grades in this workshop."
	if l.OnRoster() {
		text = "This erases all runs and grades in this workshop. The entry on the instructor's roster stays, " +
			"with the number of used exam attempts."
	}
	return text + " It cannot be undone. "
}

// EraseMyData erases the learner's data or, if the workshop requires approval, requests that.
func EraseMyData(c *handler.Call) error {
	w, err := c.LearnerWorkshop()
	if err != nil {
		return err
	}
	l := c.Who.Learner
	page, needsApproval := "/my/?learner="+l.EntryID(), w.ApproveErasure && !l.Trial
	switch {
	case c.WantsConfirmation() && needsApproval:
		return c.Confirm(handler.Question{
			Title: "Ask staff to erase your data?", Yes: "Send the request", Cancel: page,
			Text: "You can keep working, and withdraw the request, until staff approve it. " + describeErasure(l) +
				handler.BackupsKeepData + BrowserKeepsRuns,
		})
	case c.WantsConfirmation():
		c.Request().PostForm.Set("erases", l.EntryID()) // tells the page to delete its copies of sent work
		return c.Confirm(handler.Question{
			Title: "Erase your data permanently?", Yes: "Erase permanently", Cancel: page,
			Text: describeErasure(l) + handler.BackupsKeepData + BrowserKeepsRuns,
		})
	case needsApproval:
		err = c.Store.Erasure.RequestErasure(c.Ctx(), l, true)
	default:
		page, err = "/join", c.Store.Erasure.EraseLearnersData(c.Ctx(), &workshop.Workshop{ID: w.ID}, l.ID)
	}
	if err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, page)
}

func WithdrawErasureRequest(c *handler.Call) error {
	if err := c.Store.Erasure.RequestErasure(c.Ctx(), c.Who.Learner, false); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?learner="+c.Who.Learner.EntryID())
}

// DecideErasure approves or declines a learner's request.
func DecideErasure(c *handler.Call) error {
	l, err := c.AddressedPerson()
	switch decision := c.FormValue("decision"); {
	case err != nil:
		return err
	case decision == "decline":
		return c.Saved(c.Store.Erasure.DeclineErasure(c.Ctx(), c.Workshop, l.ID), c.PersonPath())
	case decision != "approve":
		return workshop.Invalid("the decision must be approve or decline")
	case c.WantsConfirmation():
		return c.ConfirmAbout("Erase the data of %s?", "Erase permanently",
			describeErasure(l)+c.ErasureReach()+" Export the grades first if you must keep them.")
	}
	return c.Saved(c.Store.Erasure.EraseLearnersData(c.Ctx(), c.Workshop, l.ID), "/people")
}
