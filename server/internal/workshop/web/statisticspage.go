package web

import (
	"net/http"
	"strings"

	"quorumlab/server/internal/workshop"
)

// maxSideBySide is how many identical runs one page compares.
const maxSideBySide = 4

func (c *call) showStatistics() error {
	book, err := c.Store.Gradebook(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	stats, err := c.Store.Stats(c.ctx(), book)
	if err != nil {
		return err
	}
	same, err := c.Store.Same(c.ctx(), book)
	if err != nil {
		return err
	}
	same, pages := paginate(same, c.QueryParams())
	for i := range same {
		ids := strings.Split(same[i].Runs, ",")
		same[i].Runs = strings.Join(ids[:min(len(ids), maxSideBySide)], ",")
	}
	return c.renderInWorkshop(http.StatusOK, "statistics", view{"Stats": stats, "Same": same, "Pager": pages})
}

// compareRuns shows the commands of several runs side by side.
func (c *call) compareRuns() error {
	ids := strings.Split(c.QueryParam("runs"), ",")
	if len(ids) > maxSideBySide {
		return workshop.Invalid("you can compare at most %d runs", maxSideBySide)
	}
	var columns []view
	var rows [][]workshop.Command
	for i, id := range ids {
		run, err := c.Store.Submission(c.ctx(), c.workshop, id)
		if err != nil {
			return err
		}
		l, err := c.Store.Person(c.ctx(), run.Learner)
		if err != nil {
			return err
		}
		rec, err := c.Store.ParsedRecording(c.ctx(), c.workshop.ID, id)
		if err != nil {
			return err
		}
		columns = append(columns, view{"Run": run, "Learner": l})
		for n, line := range workshop.CommandsIn(rec) {
			if n == len(rows) {
				rows = append(rows, make([]workshop.Command, len(ids)))
			}
			rows[n][i] = line
		}
	}
	rows, pages := paginate(rows, c.QueryParams())
	return c.renderInWorkshop(http.StatusOK, "compare", view{"Columns": columns, "Rows": rows, "Pager": pages})
}
