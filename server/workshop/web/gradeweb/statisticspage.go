package gradeweb

import (
	"net/http"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// maxSideBySide is how many identical runs one page compares.
const maxSideBySide = 4

func ShowStatistics(c *handler.Call) error {
	book, err := c.Store.Grades.Gradebook(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	outcomes, err := c.Store.Grades.Outcomes(c.Ctx(), book)
	if err != nil {
		return err
	}
	same, err := c.Store.Grades.Same(c.Ctx(), book)
	if err != nil {
		return err
	}
	same, pages := handler.Paginate(same, c.QueryParams())
	for i := range same {
		ids := strings.Split(same[i].Runs, ",")
		same[i].Runs = strings.Join(ids[:min(len(ids), maxSideBySide)], ",")
	}
	tasks, err := c.Store.Grades.TaskStats(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	var unstarted []string
	var started []*workshop.Outcome // without sealed tasks, whose steps only the server's replay knows
	for i, o := range outcomes {
		if o.Begun == 0 {
			unstarted = append(unstarted, o.Title)
		} else if book.Editions[i].Pool == nil {
			started = append(started, o)
		}
	}
	return c.RenderInWorkshop(http.StatusOK, "statistics", handler.View{
		"Outcomes": started, "Tasks": tasks, "Unstarted": strings.Join(unstarted, "; "), "Same": same, "Pager": pages,
	})
}

// CompareRuns shows the traffic and the commands of several runs side by side.
func CompareRuns(c *handler.Call) error {
	ids := strings.Split(c.QueryParam("runs"), ",")
	if len(ids) > maxSideBySide {
		return workshop.Invalid("you can compare at most %d runs", maxSideBySide)
	}
	var columns []handler.View
	var rows [][]workshop.Command
	for i, id := range ids {
		run, err := c.Store.Work.Submission(c.Ctx(), c.Workshop, id)
		if err != nil {
			return err
		}
		l, err := c.Store.Records.Person(c.Ctx(), run.Learner)
		if err != nil {
			return err
		}
		rec, err := c.Store.Grades.ParsedRecording(c.Ctx(), c.Workshop.ID, id)
		if err != nil {
			return err
		}
		columns = append(columns, handler.View{"Run": run, "Learner": l})
		for n, line := range append(workshop.TrafficIn(rec), workshop.CommandsIn(rec)...) {
			if n == len(rows) {
				rows = append(rows, make([]workshop.Command, len(ids)))
			}
			rows[n][i] = line
		}
	}
	rows, pages := handler.Paginate(rows, c.QueryParams())
	return c.RenderInWorkshop(http.StatusOK, "compare", handler.View{"Columns": columns, "Rows": rows, "Pager": pages})
}
