package examweb

import (
	"context"
	"net/http"
	"time"

	"quorumlab/server/internal/scoring"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
	"quorumlab/server/internal/workshop/web/handler"
	"quorumlab/server/internal/workshop/web/staffchange"
)

func ShowExamDates(c *handler.Call) error {
	if !c.Workshop.HasExam() {
		return c.RedirectTo("/exam")
	}
	return c.RenderInWorkshop(http.StatusOK, "exam-dates", handler.View{"ExamDatesForm": true, "Dates": c.Workshop.ExamDates()})
}

func SaveExamDates(c *handler.Call) error {
	if !c.Workshop.HasExam() {
		return workshop.Invalid("this workshop no longer includes the exam")
	}
	section, err := ReadExamDates(c)
	if err != nil {
		return err
	}
	change := staffchange.Change{
		Question: handler.Question{Title: "Change the exam's dates?", Yes: "Change the dates", Cancel: "/exam"},
		Scope:    records.Everyone,
		Do:       func(ctx context.Context) error { return c.Store.LTI.SetExamDates(ctx, c.Workshop, section) },
		AskIf:    (*workshop.Impact).Any,
	}
	return staffchange.Save(c, change)
}

// ReadExamDates returns the exam's section with the form's dates. With the field "now", the exam opens immediately.
func ReadExamDates(c *handler.Call) (workshop.Section, error) {
	var dates scoring.Window
	if err := handler.ReadDates(c.Request().Form, &dates.Opens, &dates.Due, &dates.Closes); err != nil {
		return workshop.Section{}, err
	}
	if c.FormValue("now") != "" {
		dates.Opens = c.Store.Now().Truncate(time.Minute)
	}
	return c.Workshop.ExamSection(dates, c.Store.Now())
}
