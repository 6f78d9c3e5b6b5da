package web

import "net/http"

func (c *call) showUngraded() error {
	runs, err := c.Store.Queue.StalledRuns(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	shown, pages := paginate(runs, c.QueryParams())
	for _, run := range shown {
		run.Title = run.Exercise // an unreadable exercise may be why the run is listed
		if e, err := c.Store.Records.Edition(c.ctx(), c.workshop.ID, run.Exercise); err == nil {
			run.Title = e.Title
		}
	}
	return c.renderInWorkshop(http.StatusOK, "ungraded", view{"Runs": shown, "Pager": pages})
}

// retryGrading queues one stalled run again, or all of them if the form names none.
func (c *call) retryGrading() error {
	id := c.FormValue("run")
	if id != "" {
		if _, err := c.Store.Work.Submission(c.ctx(), c.workshop, id); err != nil {
			return err
		}
	}
	runs, err := c.Store.Queue.StalledRuns(c.ctx(), c.workshop.ID)
	for _, run := range runs {
		if err == nil && (id == "" || id == run.ID) {
			err = c.Store.Queue.RetryRun(c.ctx(), &run.Submission)
			c.Judging.Wake()
		}
	}
	if err != nil {
		return err
	}
	return c.redirectTo("/ungraded?queued=1")
}
