package web

import (
	"context"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store"
)

// maxImpactRows is how many grades, and how many attempts, a confirmation lists.
const maxImpactRows = 300

// staffChange is a change that [store.Store.Preview] can roll back.
type staffChange = func(context.Context) error

// impactView is the part of a confirmation that shows what the change does.
type impactView struct {
	workshop.Impact
	Titles                   map[string]string // by item key
	MoreGrades, MoreAttempts int               // not listed
}

func (c *call) previewChange(scope store.Scope, change staffChange) (*impactView, error) {
	impact, err := c.Store.Preview(c.ctx(), c.workshop, scope, change)
	if err != nil {
		return nil, err
	}
	items, err := c.describeItems(c.workshop)
	shown := &impactView{Impact: *impact, Titles: map[string]string{}}
	for _, it := range items {
		shown.Titles[it.Key()] = it.Label()
	}
	shown.Grades = impact.Grades[:min(len(impact.Grades), maxImpactRows)]
	shown.Attempts = impact.Attempts[:min(len(impact.Attempts), maxImpactRows)]
	shown.MoreGrades, shown.MoreAttempts = len(impact.Grades)-len(shown.Grades), len(impact.Attempts)-len(shown.Attempts)
	return shown, err
}

// confirmChange asks a question, and lists the grades and exam attempts that the change would affect.
func (c *call) confirmChange(q question, scope store.Scope, change staffChange) (err error) {
	if q.Impact, err = c.previewChange(scope, change); err != nil {
		return err
	}
	return c.confirm(q)
}

// changeDates saves a change to dates and returns to a page. If the form allows it, and the change affects an exam
// attempt in progress, it asks first.
func (c *call) changeDates(page string, change staffChange) error {
	if c.wantsConfirmation() {
		impact, err := c.previewDuringExam(change)
		if err != nil {
			return err
		}
		if impact != nil {
			return c.confirm(question{
				Title: "Change the dates during the exam?", Yes: "Save and apply to them", Cancel: page, Impact: impact,
				Text: "Dates also apply to attempts in progress.",
			})
		}
	}
	return c.saved(change(c.ctx()), page)
}

// previewDuringExam returns nil unless the change affects an exam attempt in progress.
func (c *call) previewDuringExam(change staffChange) (*impactView, error) {
	taking, err := c.takingExam()
	if err != nil || len(taking) == 0 {
		return nil, err
	}
	var ids []string
	for _, candidate := range taking {
		ids = append(ids, candidate.ID)
	}
	impact, err := c.previewChange(store.People(ids...), change)
	if err != nil || len(impact.Attempts) == 0 {
		return nil, err
	}
	return impact, nil
}
