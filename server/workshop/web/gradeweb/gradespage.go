package gradeweb

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// gradebookOfGroup has only the people of the selected group.
func gradebookOfGroup(c *handler.Call) (*workshop.Gradebook, error) {
	book, err := c.Store.Grades.Gradebook(c.Ctx(), c.Workshop)
	if err == nil {
		book.Rows = slices.DeleteFunc(book.Rows, func(row *workshop.Row) bool { return !c.InSelectedGroup(row.Learner) })
	}
	return book, err
}

func ShowGrades(c *handler.Call) error {
	book, err := gradebookOfGroup(c)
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
	stalled, err := c.Store.Queue.StalledRuns(c.Ctx(), c.Workshop.ID)
	if err != nil {
		return err
	}
	pending := 0
	for _, row := range book.Rows {
		for _, cell := range row.Cells {
			pending += workshop.Bit(cell.Pending || cell.Waiting > 0 && !cell.Failed)
		}
	}
	var columns []int
	for i, e := range book.Editions {
		if inSelectedSection(c, c.Workshop.Item(e.ID).Section) {
			columns = append(columns, i)
		}
	}
	data := handler.View{"Book": book, "Columns": columns, "Unknown": len(unknown), "Held": len(book.Held()), "Pending": pending}
	data["Flagged"] = len(book.Flagged())
	if data["Duplicates"], err = c.Store.People.Duplicates(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	data["Stalled"], data["Export"] = len(stalled), exportQuery(c, book)
	if data["Requests"], err = c.Store.Erasure.ErasureRequests(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	rows := slices.DeleteFunc(slices.Clone(book.Rows), func(row *workshop.Row) bool { return !row.Matches(c.QueryParam("q")) })
	data["Rows"], data["Pager"] = handler.Paginate(rows, c.QueryParams())
	if data["Unsent"], err = c.Store.LTI.CountScoreProblems(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	if data["Regrades"], err = c.Store.Corrections.CountUndecided(c.Ctx(), c.Workshop); err != nil {
		return err
	}
	if data["Delay"], err = c.Store.Queue.GradingDelay(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "grades", data)
}

// exportQuery returns the query string of the page's export links.
func exportQuery(c *handler.Call, book *workshop.Gradebook) template.URL {
	query := url.Values{}
	if group := c.QueryParam("group"); group != "" {
		query.Set("group", group)
	}
	if len(book.Parts) > 1 || slices.ContainsFunc(book.Rows, func(row *workshop.Row) bool { return row.Group != "" }) {
		query.Set("subtotals", "1")
	}
	return template.URL(strings.TrimSuffix("?"+query.Encode(), "?"))
}

func GradeNow(c *handler.Call) error {
	if err := c.Store.Work.GradeSavedRuns(c.Ctx(), c.Workshop.ID); err != nil {
		return err
	}
	return c.RedirectTo("/grades?grading=1")
}

// ShowGrade shows everything that one grade is calculated from.
func ShowGrade(c *handler.Call) error {
	ctx, w := c.Ctx(), c.Workshop
	l, err := c.AddressedPerson()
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
	runs, err := scoredRuns(c, rules, l, e.ID, results.Of(l.ID, e.ID).Best)
	if err != nil {
		return err
	}
	works, _, err := c.Store.Work.WorksOf(ctx, l)
	if err != nil {
		return err
	}
	result, work, policy := results.Of(l.ID, e.ID), works[l.ID][e.ID], rules.Of(l, e.ID)
	slices.SortFunc(policy.Hints, time.Time.Compare)
	data := handler.View{
		"Learner": l, "Edition": e, "Standing": result, "Summary": result.Summary(e.Points, work != nil), "Work": work,
		"Policy": policy, "Runs": runs, "Watch": c.Subpath() + catalog.Relocated(c.Server, e).Page() + "?watch=" + w.ID + "/",
	}
	if over, err := catalog.HasTakenExam(c, w, l); err != nil {
		return err
	} else if over && e.Exam {
		data["Summary"] = result.SummaryAfterExam(e.Points, work != nil)
	}
	if e.Exam { // its lesson's page does not have the task
		data["Watch"] = replayAddress(c.Server, staffQuery(w, l), e.ID, "")
	}
	if data["Trials"], err = scriptVerdicts(c, e, runs); err != nil {
		return err
	}
	if data["Changes"], err = c.Store.Grades.Marks(ctx, l.ID, e.ID); err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "cell", data)
}

// scriptVerdicts returns the results of a runbook's graded scripts, by submission.
func scriptVerdicts(c *handler.Call, e *workshop.Edition, runs []*workshop.Submission) (map[string]*grading.ScriptVerdict, error) {
	verdicts := map[string]*grading.ScriptVerdict{}
	for _, run := range runs {
		if !e.Script || run.State != workshop.StateJudged {
			continue
		}
		text, err := c.Store.Work.CorrectedResult(c.Ctx(), run)
		if err != nil {
			return nil, err
		}
		verdicts[run.ID] = &grading.ScriptVerdict{}
		if err := json.Unmarshal(text, verdicts[run.ID]); err != nil {
			return nil, err
		}
	}
	return verdicts, nil
}

// ExportGrades gives the gradebook as a file: for a spreadsheet, for what a learning platform
// imports, or for a program.
func ExportGrades(c *handler.Call) error { return exportGradesAs(c, c.Param("form")) }

func exportGradesAs(c *handler.Call, format string) error {
	gradebook, err := gradebookOfGroup(c)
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
	return c.Download(name, kind, text.Bytes())
}

// DownloadRun downloads a submission, or a saved run that was not submitted.
func DownloadRun(c *handler.Call) error {
	text, err := c.Store.Work.Recording(c.Ctx(), c.Workshop.ID, c.Param("run"))
	if errors.Is(err, workshop.ErrNone) {
		text, err = c.Store.Work.SavedRecording(c.Ctx(), c.Workshop, c.Param("run"))
	}
	if err != nil {
		return err
	}
	if script, ok := bytes.CutPrefix(text, []byte(workshop.ScriptMark)); ok {
		return c.Download("runbook.sh", "text/plain; charset=utf-8", script)
	}
	return c.Download("run.json", "application/json", text)
}

// OverrideGrade overrides a grade.
func OverrideGrade(c *handler.Call) error {
	m := workshop.Mark{Learner: c.FormValue("learner"), Exercise: c.FormValue("exercise"), Reason: c.FormValue("reason")}
	m.By = c.Who.Instructor
	if err := m.SetPoints(c.FormValue("points")); err != nil {
		return err
	}
	e, err := c.Store.Records.Edition(c.Ctx(), c.Workshop.ID, m.Exercise)
	if err != nil {
		return err
	}
	page := "/grades/" + url.PathEscape(m.Learner) + "/" + e.ID
	if c.WantsConfirmation() && m.Value() > float64(e.Points) {
		return c.Confirm(handler.Question{
			Title: fmt.Sprintf("Give %s of %s?", workshop.FormatPoints(m.Value()), readable.Count(e.Points, "point")), Cancel: page,
			Text: "That is more than the exercise is worth. Confirm only if you mean it as extra credit.",
			Yes:  "Give extra credit",
		})
	}
	return c.Saved(c.Store.Grades.SetMark(c.Ctx(), c.Workshop, m), page)
}
