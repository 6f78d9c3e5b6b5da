package web

import (
	"fmt"
	"html/template"
	"net/http"
	"strings"

	"quorumlab/server/internal/workshop"
)

// maxSideBySide is how many identical runs one page compares.
const maxSideBySide = 4

func (c *call) showStatistics() error {
	book, err := c.Store.Grades.Gradebook(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	outcomes, err := c.Store.Grades.Outcomes(c.ctx(), book)
	if err != nil {
		return err
	}
	same, err := c.Store.Grades.Same(c.ctx(), book)
	if err != nil {
		return err
	}
	same, pages := paginate(same, c.QueryParams())
	for i := range same {
		ids := strings.Split(same[i].Runs, ",")
		same[i].Runs = strings.Join(ids[:min(len(ids), maxSideBySide)], ",")
	}
	var unstarted []string
	for _, o := range outcomes {
		if o.Begun == 0 {
			unstarted = append(unstarted, o.Title)
		}
	}
	return c.renderInWorkshop(http.StatusOK, "statistics", view{
		"Outcomes": outcomes, "Unstarted": strings.Join(unstarted, "; "), "Same": same, "Pager": pages,
	})
}

// bar draws a count as a share of a total. It is SVG, because the content security policy allows no inline width.
func bar(count, total int) template.HTML {
	return template.HTML(fmt.Sprintf(`<span class="bar"><svg viewBox="0 0 %d 1" preserveAspectRatio="none" `+
		`aria-hidden="true"><path d="M0 0h%dv1H0z"/></svg>%[2]d</span>`, total, count))
}

// compareRuns shows the traffic and the commands of several runs side by side.
func (c *call) compareRuns() error {
	ids := strings.Split(c.QueryParam("runs"), ",")
	if len(ids) > maxSideBySide {
		return workshop.Invalid("you can compare at most %d runs", maxSideBySide)
	}
	var columns []view
	var rows [][]workshop.Command
	for i, id := range ids {
		run, err := c.Store.Work.Submission(c.ctx(), c.workshop, id)
		if err != nil {
			return err
		}
		l, err := c.Store.Records.Person(c.ctx(), run.Learner)
		if err != nil {
			return err
		}
		rec, err := c.Store.Grades.ParsedRecording(c.ctx(), c.workshop.ID, id)
		if err != nil {
			return err
		}
		columns = append(columns, view{"Run": run, "Learner": l})
		for n, line := range append(workshop.TrafficIn(rec), workshop.CommandsIn(rec)...) {
			if n == len(rows) {
				rows = append(rows, make([]workshop.Command, len(ids)))
			}
			rows[n][i] = line
		}
	}
	rows, pages := paginate(rows, c.QueryParams())
	return c.renderInWorkshop(http.StatusOK, "compare", view{"Columns": columns, "Rows": rows, "Pager": pages})
}
