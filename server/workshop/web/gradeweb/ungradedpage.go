package gradeweb

import (
	"net/http"

	"quorumlab/server/workshop/web/handler"
)

func ShowUngraded(c *handler.Call) error {
	runs, err := c.Store.Queue.StalledRuns(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	shown, pages := handler.Paginate(runs, c.QueryParams())
	for _, run := range shown {
		run.Title = run.Exercise // an unreadable exercise may be why the run is listed
		if e, err := c.Store.Records.Edition(c.Ctx(), c.Workshop.ID, run.Exercise); err == nil {
			run.Title = e.Title
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "ungraded", handler.View{"Runs": shown, "Pager": pages})
}

// RetryGrading queues one stalled run again, or all of them if the form names none.
func RetryGrading(c *handler.Call) error {
	id := c.FormValue("run")
	if id != "" {
		if _, err := c.Store.Work.Submission(c.Ctx(), c.Workshop, id); err != nil {
			return err
		}
	}
	runs, err := c.Store.Queue.StalledRuns(c.Ctx(), c.Workshop.ID)
	for _, run := range runs {
		if err == nil && (id == "" || id == run.ID) {
			err = c.Store.Queue.RetryRun(c.Ctx(), &run.Submission)
			c.Judging.Wake()
		}
	}
	if err != nil {
		return err
	}
	return c.RedirectTo("/ungraded?queued=1")
}
