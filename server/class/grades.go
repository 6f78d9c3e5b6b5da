package class

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"time"
)

func (c *call) grades() error {
	book, err := c.Store.Gradebook(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	sheets, err := book.book()
	if err != nil {
		return err
	}
	unknown, err := sheets.Moodle(io.Discard)
	if err != nil {
		return err
	}
	stalled, err := c.Store.stalledRuns(c.ctx(), c.workshop.ID)
	if err != nil {
		return err
	}
	pending := 0
	for _, row := range book.Rows {
		for _, cell := range row.Cells {
			pending += bit(cell.Pending || cell.Waiting > 0 && !cell.Failed)
		}
	}
	var columns []int
	for i, e := range book.Editions {
		if c.inSelectedSection(c.workshop.item(e.ID).Section) {
			columns = append(columns, i)
		}
	}
	data := view{"Book": book, "Columns": columns, "Unknown": len(unknown), "Held": len(book.held()), "Pending": pending}
	data["Stalled"] = len(stalled)
	rows := slices.DeleteFunc(slices.Clone(book.Rows), func(row *Row) bool { return !row.matches(c.QueryParam("q")) })
	data["Rows"], data["Pager"] = paginate(rows, c.QueryParams())
	if data["Delay"], err = c.Store.gradingDelay(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.inside(http.StatusOK, "grades", data)
}

func (c *call) gradeNow() error {
	if err := c.Store.gradeSavedRuns(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.to("/grades?grading=1")
}

// cell shows everything that one grade is calculated from.
func (c *call) cell() error {
	ctx, w := c.ctx(), c.workshop
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	e, err := c.Store.Edition(ctx, w.ID, c.Param("exercise"))
	if err != nil {
		return err
	}
	results, err := c.Store.standings(ctx, w, l)
	if err != nil {
		return err
	}
	rules, err := c.Store.loadPolicies(ctx, w, l)
	if err != nil {
		return err
	}
	runs, err := c.Store.Submissions(ctx, l.ID, e.ID)
	if err != nil {
		return err
	}
	works, _, err := c.Store.worksOf(ctx, l)
	if err != nil {
		return err
	}
	result, work, policy := results.of(l.ID, e.ID), works[l.ID][e.ID], rules.of(l, e.ID)
	slices.SortFunc(policy.Hints, time.Time.Compare)
	data := view{
		"Learner": l, "Edition": e, "Standing": result, "Summary": result.summary(e.Points, work != nil), "Work": work,
		"Policy": policy, "Runs": slices.DeleteFunc(runs, func(run *Submission) bool { return !rules.score(l, run) }),
	}
	if data["Changes"], err = c.Store.Marks(ctx, l.ID, e.ID); err != nil {
		return err
	}
	return c.inside(http.StatusOK, "cell", data)
}

// download gives the gradebook as a file: for a spreadsheet, for what a learning platform
// imports, or for a program.
func (c *call) download() error {
	gradebook, err := c.Store.Gradebook(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	book, err := gradebook.book()
	if err != nil {
		return err
	}
	var text bytes.Buffer
	name, kind := "grades.csv", "text/csv; charset=utf-8"
	switch c.Param("form") {
	case "csv":
		err = book.CSV(&text)
	case "moodle.csv":
		name = "grades-moodle.csv"
		_, err = book.Moodle(&text)
	case "canvas.csv":
		name = "grades-canvas.csv"
		err = book.Canvas(&text)
	case "json":
		name, kind = "grades.json", "application/json"
		err = book.JSON(&text)
	default:
		err = ErrNone
	}
	if err != nil {
		return err
	}
	return c.attachment(name, kind, text.Bytes())
}

// run downloads a submission, or a saved run that was not submitted.
func (c *call) run() error {
	text, err := c.Store.Recording(c.ctx(), c.workshop.ID, c.Param("run"))
	if errors.Is(err, ErrNone) {
		text, err = c.Store.savedRecording(c.ctx(), c.workshop, c.Param("run"))
	}
	if err != nil {
		return err
	}
	if script, ok := bytes.CutPrefix(text, []byte(scriptMark)); ok {
		return c.attachment("runbook.sh", "text/plain; charset=utf-8", script)
	}
	return c.attachment("run.json", "application/json", text)
}

// mark overrides a grade.
func (c *call) mark() error {
	m := Mark{Learner: c.FormValue("learner"), Exercise: c.FormValue("exercise"), Reason: c.FormValue("reason")}
	m.By = c.who.Instructor
	if err := m.setPoints(c.FormValue("points")); err != nil {
		return err
	}
	e, err := c.Store.Edition(c.ctx(), c.workshop.ID, m.Exercise)
	if err != nil {
		return err
	}
	page := "/grades/" + url.PathEscape(m.Learner) + "/" + e.ID
	if c.asks() && m.value() > float64(e.Points) {
		return c.confirm(question{
			Title: fmt.Sprintf("Give %s of %s?", figure(m.value()), count(e.Points, "point")), Cancel: page,
			Text: "That is more than the exercise is worth. Confirm only if you mean it as extra credit.",
			Yes:  "Give extra credit",
		})
	}
	return c.saved(c.Store.SetMark(c.ctx(), c.workshop, m), page)
}
