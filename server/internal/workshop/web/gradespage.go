package web

import (
	"bytes"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"quorumlab/server/internal/workshop"
)

// gradebookOfGroup has only the people of the selected group.
func (c *call) gradebookOfGroup() (*workshop.Gradebook, error) {
	book, err := c.Store.Grades.Gradebook(c.ctx(), c.workshop)
	if err == nil {
		book.Rows = slices.DeleteFunc(book.Rows, func(row *workshop.Row) bool { return !c.inSelectedGroup(row.Learner) })
	}
	return book, err
}

func (c *call) showGrades() error {
	book, err := c.gradebookOfGroup()
	if err != nil {
		return err
	}
	sheets, err := book.Sheet()
	if err != nil {
		return err
	}
	unknown, err := sheets.Moodle(io.Discard)
	if err != nil {
		return err
	}
	stalled, err := c.Store.Queue.StalledRuns(c.ctx(), c.workshop.ID)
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
		if c.inSelectedSection(c.workshop.Item(e.ID).Section) {
			columns = append(columns, i)
		}
	}
	data := view{"Book": book, "Columns": columns, "Unknown": len(unknown), "Held": len(book.Held()), "Pending": pending}
	data["Flagged"] = len(book.Flagged())
	if data["Duplicates"], err = c.Store.People.Duplicates(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	data["Stalled"], data["Export"] = len(stalled), c.exportQuery(book)
	if data["Requests"], err = c.Store.Erasure.ErasureRequests(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	rows := slices.DeleteFunc(slices.Clone(book.Rows), func(row *workshop.Row) bool { return !row.Matches(c.QueryParam("q")) })
	data["Rows"], data["Pager"] = paginate(rows, c.QueryParams())
	if data["Unsent"], err = c.Store.LTI.CountScoreProblems(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	if data["Delay"], err = c.Store.Queue.GradingDelay(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "grades", data)
}

// exportQuery returns the query string of the page's export links.
func (c *call) exportQuery(book *workshop.Gradebook) template.URL {
	query := url.Values{}
	if group := c.QueryParam("group"); group != "" {
		query.Set("group", group)
	}
	if len(book.Parts) > 1 || slices.ContainsFunc(book.Rows, func(row *workshop.Row) bool { return row.Group != "" }) {
		query.Set("subtotals", "1")
	}
	return template.URL(strings.TrimSuffix("?"+query.Encode(), "?"))
}

func (c *call) gradeNow() error {
	if err := c.Store.Work.GradeSavedRuns(c.ctx(), c.workshop.ID); err != nil {
		return err
	}
	return c.redirectTo("/grades?grading=1")
}

// showGrade shows everything that one grade is calculated from.
func (c *call) showGrade() error {
	ctx, w := c.ctx(), c.workshop
	l, err := c.addressedPerson()
	if err != nil {
		return err
	}
	e, err := c.Store.Records.Edition(ctx, w.ID, c.Param("exercise"))
	if err != nil {
		return err
	}
	results, err := c.Store.Grades.StandingsOf(ctx, w, l)
	if err != nil {
		return err
	}
	rules, err := c.Store.Records.LoadPolicies(ctx, w, l)
	if err != nil {
		return err
	}
	runs, err := c.scoredRuns(rules, l, e.ID, results.Of(l.ID, e.ID).Best)
	if err != nil {
		return err
	}
	works, _, err := c.Store.Work.WorksOf(ctx, l)
	if err != nil {
		return err
	}
	result, work, policy := results.Of(l.ID, e.ID), works[l.ID][e.ID], rules.Of(l, e.ID)
	slices.SortFunc(policy.Hints, time.Time.Compare)
	data := view{
		"Learner": l, "Edition": e, "Standing": result, "Summary": result.Summary(e.Points, work != nil), "Work": work,
		"Policy": policy, "Runs": runs, "Watch": c.subpath() + c.relocated(e).Page() + "?watch=" + w.ID + "/",
	}
	if over, err := c.hasTakenExam(w, l); err != nil {
		return err
	} else if over && e.Exam {
		data["Summary"] = result.SummaryAfterExam(e.Points, work != nil)
	}
	if e.Exam { // its lesson's page does not have the task
		data["Watch"] = c.replayAddress(staffQuery(w, l), e.ID, "")
	}
	if data["Changes"], err = c.Store.Grades.Marks(ctx, l.ID, e.ID); err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "cell", data)
}

// exportGrades gives the gradebook as a file: for a spreadsheet, for what a learning platform
// imports, or for a program.
func (c *call) exportGrades() error { return c.exportGradesAs(c.Param("form")) }

func (c *call) exportGradesAs(format string) error {
	gradebook, err := c.gradebookOfGroup()
	if err != nil {
		return err
	}
	if format == "moodle.csv" || format == "canvas.csv" { // they are for importing the grades of students
		gradebook.Rows = slices.DeleteFunc(gradebook.Rows, func(row *workshop.Row) bool { return row.Test })
	}
	convert := gradebook.Sheet
	if c.QueryParam("subtotals") != "" {
		convert = gradebook.SheetWithSubtotals
	}
	book, err := convert()
	if err != nil {
		return err
	}
	var text bytes.Buffer
	name, kind := "grades.csv", "text/csv; charset=utf-8"
	switch format {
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
		err = workshop.ErrNone
	}
	if err != nil {
		return err
	}
	return c.attachment(name, kind, text.Bytes())
}

// downloadRun downloads a submission, or a saved run that was not submitted.
func (c *call) downloadRun() error {
	text, err := c.Store.Work.Recording(c.ctx(), c.workshop.ID, c.Param("run"))
	if errors.Is(err, workshop.ErrNone) {
		text, err = c.Store.Work.SavedRecording(c.ctx(), c.workshop, c.Param("run"))
	}
	if err != nil {
		return err
	}
	if script, ok := bytes.CutPrefix(text, []byte(workshop.ScriptMark)); ok {
		return c.attachment("runbook.sh", "text/plain; charset=utf-8", script)
	}
	return c.attachment("run.json", "application/json", text)
}

// overrideGrade overrides a grade.
func (c *call) overrideGrade() error {
	m := workshop.Mark{Learner: c.FormValue("learner"), Exercise: c.FormValue("exercise"), Reason: c.FormValue("reason")}
	m.By = c.who.Instructor
	if err := m.SetPoints(c.FormValue("points")); err != nil {
		return err
	}
	e, err := c.Store.Records.Edition(c.ctx(), c.workshop.ID, m.Exercise)
	if err != nil {
		return err
	}
	page := "/grades/" + url.PathEscape(m.Learner) + "/" + e.ID
	if c.wantsConfirmation() && m.Value() > float64(e.Points) {
		return c.confirm(question{
			Title: fmt.Sprintf("Give %s of %s?", workshop.FormatPoints(m.Value()), workshop.Count(e.Points, "point")), Cancel: page,
			Text: "That is more than the exercise is worth. Confirm only if you mean it as extra credit.",
			Yes:  "Give extra credit",
		})
	}
	return c.saved(c.Store.Grades.SetMark(c.ctx(), c.workshop, m), page)
}
