package class

import (
	"net/http"
	"strings"
)

// maxSideBySide is how many identical runs one page compares.
const maxSideBySide = 4

func (c *call) statistics() error {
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
	return c.inside(http.StatusOK, "statistics", view{"Stats": stats, "Same": same, "Pager": pages})
}

// compare shows the commands of several runs side by side.
func (c *call) compare() error {
	ids := strings.Split(c.QueryParam("runs"), ",")
	if len(ids) > maxSideBySide {
		return invalid("you can compare at most %d runs", maxSideBySide)
	}
	var columns []view
	var rows [][]command
	for i, id := range ids {
		run, err := c.Store.submission(c.ctx(), c.workshop, id)
		if err != nil {
			return err
		}
		l, err := c.Store.person(c.ctx(), run.Learner)
		if err != nil {
			return err
		}
		rec, err := c.Store.parsedRecording(c.ctx(), c.workshop.ID, id)
		if err != nil {
			return err
		}
		columns = append(columns, view{"Run": run, "Learner": l})
		for n, line := range commandsIn(rec) {
			if n == len(rows) {
				rows = append(rows, make([]command, len(ids)))
			}
			rows[n][i] = line
		}
	}
	rows, pages := paginate(rows, c.QueryParams())
	return c.inside(http.StatusOK, "compare", view{"Columns": columns, "Rows": rows, "Pager": pages})
}
