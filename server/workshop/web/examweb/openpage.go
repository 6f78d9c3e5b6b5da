package examweb

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/scoring"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// opening is what learners get if staff open the exam.
type opening struct {
	Workshop *workshop.Workshop // once the exam is open
	Entered  scoring.Window     // the dates of the form
	Later    bool               // it opens in the future
	Pools    []*poolRow
	Tasks    int
	Points   int
	Minutes  int
	Terms    []workshop.ExamTerms
	People   *workshop.Admissions
	problem  error // why the exam cannot open like this
}

func describeOpening(c *handler.Call, dates scoring.Window) (o *opening, err error) {
	now := c.Store.Now()
	o = &opening{Entered: dates, Minutes: catalog.ExamMinutes(c.Server, c.Workshop)}
	o.Workshop, o.problem = c.Workshop.WithOpenExam(dates, now)
	o.Terms = o.Workshop.ExamTerms(now, o.Minutes)
	o.Later = now.Before(o.Terms[0].Opens)
	if o.Pools, err = pools(c); err != nil {
		return nil, err
	}
	o.Tasks, o.Points = totalOf(o.Pools)
	o.People, err = c.Store.People.Admissions(c.Ctx(), c.Workshop.ID)
	return o, err
}

// HasPublic reports whether any task is one that anyone can read.
func (o *opening) HasPublic() bool {
	return slices.ContainsFunc(o.Pools, func(row *poolRow) bool {
		return slices.ContainsFunc(row.Tasks, func(t workshop.PoolTask) bool { return !t.Private })
	})
}

// Version identifies the tasks, the rules and the dates that the page showed. People join all the time, and do not count.
func (o *opening) Version() string {
	text := fmt.Sprint(o.Workshop.Tasks, o.Points, o.Minutes, o.Workshop.ExamAttempts, o.Workshop.Late, o.Later)
	for _, t := range o.Terms {
		text += fmt.Sprint(t.Group, t.Opens.Unix(), t.Due.Unix(), t.Closes.Unix())
	}
	return workshop.Hash(text)[:16]
}

// ShowOpening shows what learners will get, with the form that opens the exam or changes its dates.
func ShowOpening(c *handler.Call) error {
	if !c.Workshop.HasExam() {
		return c.RedirectTo("/exam")
	} else if !c.Workshop.HasExamTasks() {
		return c.RedirectTo(handler.ComposePage)
	}
	dates := c.Workshop.ExamDates()
	if c.QueryParam("now") != "" {
		dates.Opens = time.Time{}
	}
	o, err := describeOpening(c, dates)
	if err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "exam-open", handler.View{"Opening": o, "Obstacle": sentenceOf(o.problem)})
}

func sentenceOf(problem error) string {
	if problem == nil {
		return ""
	}
	return handler.Sentence(problem)
}

// OpenExam opens the exam with the form's dates. If the page showed something else, it first shows what applies now.
func OpenExam(c *handler.Call) error {
	dates := c.Workshop.ExamDates()
	if err := handler.ReadDates(c.Request().Form, &dates.Opens, &dates.Due, &dates.Closes); err != nil {
		return err
	}
	o, err := describeOpening(c, dates)
	switch {
	case err != nil:
		return err
	case o.problem != nil:
		return c.RenderInWorkshop(http.StatusUnprocessableEntity, "exam-open", handler.View{"Opening": o, "Problem": o.problem})
	case c.WantsConfirmation() && c.FormValue("shown") != o.Version():
		return c.RenderInWorkshop(http.StatusOK, "exam-open", handler.View{"Opening": o, "Changed": true})
	}
	q := handler.Question{Title: "Save the exam's dates?", Yes: "Save the dates", Cancel: "/exam", Text: staffchange.DatesText}
	if !c.Workshop.ExamState(c.Store.Now()).Opened() {
		q.Title, q.Yes = "Open the exam with these dates?", "Open the exam"
	}
	return staffchange.Save(c, staffchange.Change{
		Question: q,
		Scope:    records.Everyone,
		Do:       func(ctx context.Context) error { return c.Store.Exams.OpenExam(ctx, o.Workshop) },
		AskIf:    (*workshop.Impact).Any,
	})
}
