package gradeweb

import (
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

func ShowReview(c *handler.Call) error {
	book, err := c.Store.Grades.Gradebook(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	held, pages := handler.Paginate(book.Held(), c.QueryParams())
	return c.RenderInWorkshop(http.StatusOK, "review", handler.View{"Held": held, "Pager": pages, "Flagged": book.Flagged()})
}

// ReviewRuns accepts or declines the selected runs.
func ReviewRuns(c *handler.Call) error {
	decision, known := workshop.DecisionNames[c.FormValue("decision")]
	ids := c.Request().Form["run"]
	if !known || len(ids) == 0 {
		return workshop.Invalid("select at least one run and a decision")
	}
	page := "/review"
	for _, id := range ids {
		run, err := c.Store.Work.Submission(c.Ctx(), c.Workshop, id)
		if err != nil {
			return err
		}
		if err := c.Store.Grades.DecideRun(c.Ctx(), c.Workshop, run, decision); err != nil {
			return err
		}
		if c.FormValue("from") == "grade" {
			page = "/grades/" + run.Learner + "/" + run.Exercise
		}
	}
	return c.Saved(nil, page)
}
