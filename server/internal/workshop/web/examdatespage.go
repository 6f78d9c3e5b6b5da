package web

import (
	"context"
	"net/http"
	"time"

	"quorumlab/server/internal/scoring"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
)

func (c *call) showExamDates() error {
	if !c.workshop.HasExam() {
		return c.redirectTo("/exam")
	}
	return c.renderInWorkshop(http.StatusOK, "exam-dates", view{"ExamDatesForm": true, "Dates": c.workshop.ExamDates()})
}

func (c *call) saveExamDates() error {
	if !c.workshop.HasExam() {
		return workshop.Invalid("this workshop no longer includes the exam")
	}
	section, err := c.readExamDates()
	if err != nil {
		return err
	}
	change := staffChange{
		question: question{Title: "Change the exam's dates?", Yes: "Change the dates", Cancel: "/exam"},
		scope:    records.Everyone,
		do:       func(ctx context.Context) error { return c.Store.LTI.SetExamDates(ctx, c.workshop, section) },
		askIf:    (*workshop.Impact).Any,
	}
	return c.saveChange(change)
}

// readExamDates returns the exam's section with the form's dates. With the field "now", the exam opens immediately.
func (c *call) readExamDates() (workshop.Section, error) {
	var dates scoring.Window
	if err := readDates(c.Request().Form, &dates.Opens, &dates.Due, &dates.Closes); err != nil {
		return workshop.Section{}, err
	}
	if c.FormValue("now") != "" {
		dates.Opens = c.Store.Now().Truncate(time.Minute)
	}
	return c.workshop.ExamSection(dates, c.Store.Now())
}
