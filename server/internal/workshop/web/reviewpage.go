package web

import (
	"net/http"

	"quorumlab/server/internal/workshop"
)

func (c *call) showReview() error {
	book, err := c.Store.Grades.Gradebook(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	held, pages := paginate(book.Held(), c.QueryParams())
	return c.renderInWorkshop(http.StatusOK, "review", view{"Held": held, "Pager": pages, "Flagged": book.Flagged()})
}

// reviewRuns accepts or declines the selected runs.
func (c *call) reviewRuns() error {
	decision, known := workshop.DecisionNames[c.FormValue("decision")]
	ids := c.Request().Form["run"]
	if !known || len(ids) == 0 {
		return workshop.Invalid("select at least one run and a decision")
	}
	page := "/review"
	for _, id := range ids {
		run, err := c.Store.Work.Submission(c.ctx(), c.workshop, id)
		if err != nil {
			return err
		}
		if err := c.Store.Grades.DecideRun(c.ctx(), c.workshop, run, decision); err != nil {
			return err
		}
		if c.FormValue("from") == "grade" {
			page = "/grades/" + run.Learner + "/" + run.Exercise
		}
	}
	return c.saved(nil, page)
}
