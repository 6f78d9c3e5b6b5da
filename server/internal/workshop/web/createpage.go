package web

import (
	"net/http"
	"net/url"

	"quorumlab/server/internal/plans"
	"quorumlab/server/internal/workshop"
)

func (s *Server) defaultRules() workshop.Rules {
	return workshop.Rules{
		Hints: true, Solutions: true, PartialCredit: true, ExamMinutes: s.ExamMinutes, ExamAttempts: 1,
		ApproveErasure: true, WithholdExam: true, Sealed: true,
	}
}

func (c *call) showNewWorkshop() error {
	return c.renderNewWorkshop(http.StatusOK, c.defaultRules(), c.QueryParams(), nil)
}

func (c *call) renderNewWorkshop(status int, rules workshop.Rules, form url.Values, problem error) error {
	return c.render(status, "new", "New workshop", view{
		"Rules": rules, "Catalog": c.catalog(&workshop.Workshop{}, form), "Plans": plans.All, "Plan": form.Get("plan"),
		"Problem": problem,
	})
}

func (c *call) createWorkshop() error {
	form := c.Request().Form
	rules, err := readRules(form, workshop.Rules{PartialCredit: true, ExamMinutes: c.ExamMinutes})
	w := &workshop.Workshop{Rules: rules, Instructor: c.who.Instructor, Lab: c.Lab, Plan: form.Get("plan")}
	if err == nil {
		err = c.fillDraft(w, form)
	}
	if err == nil {
		w.Items, err = c.fitExam(w, w.Items)
	}
	if err == nil {
		c.workshop, err = c.Store.Workshops.CreateWorkshop(c.ctx(), w)
	}
	if workshop.IsInvalid(err) {
		return c.renderNewWorkshop(http.StatusUnprocessableEntity, rules, form, err)
	} else if err != nil {
		return err
	}
	return c.redirectTo("")
}

// fillDraft adds the plan's sections and items to a new workshop, followed by the form's other items.
func (s *Server) fillDraft(w *workshop.Workshop, form url.Values) error {
	last := ""
	if plan := plans.Find(w.Plan); plan != nil {
		for _, block := range plan.Sections {
			last = workshop.NewID()
			w.Sections = append(w.Sections, &workshop.Section{ID: last, Title: block.Title})
			for _, unit := range block.Items {
				items, err := s.currentItems(unit, last)
				if err != nil {
					return err
				}
				w.Items = append(w.Items, items...)
			}
		}
	} else if w.Plan != "" {
		return workshop.InField("plan", workshop.Invalid("there is no plan %q", w.Plan))
	}
	items, _, err := s.chosenItems(s.catalog(w, form), last)
	w.Items = append(w.Items, items...)
	return err
}

func (c *call) showTeachingNotes() error {
	plan := plans.Find(c.Param("plan"))
	if plan == nil {
		return workshop.ErrNone
	}
	return c.render(http.StatusOK, "notes", "Teaching notes", plan)
}
