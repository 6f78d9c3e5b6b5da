package settingsweb

import (
	"net/http"
	"net/url"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

func DefaultRules(s *handler.Server) workshop.Rules {
	return workshop.Rules{
		Hints: true, Solutions: true, PartialCredit: true, ExamMinutes: s.ExamMinutes, ExamAttempts: 1,
		ApproveErasure: true, WithholdExam: true, Sealed: true,
		WithholdSolutions: true, SolutionCost: workshop.DefaultSolutionCost,
	}
}

func ShowNewWorkshop(c *handler.Call) error {
	return renderNewWorkshop(c, http.StatusOK, DefaultRules(c.Server), c.QueryParams(), nil)
}

func renderNewWorkshop(c *handler.Call, status int, rules workshop.Rules, form url.Values, problem error) error {
	return c.RenderPage(status, "new", "New workshop", handler.View{
		"Rules": rules, "Catalog": catalog.Catalog(c.Server, &workshop.Workshop{}, form), "Plans": allPlans, "Plan": form.Get("plan"),
		"Modules": catalog.Modules(c.Server, &workshop.Workshop{}, form), "HasModule": form.Has("module"),
		"Problem": problem, "Folded": form.Get("plan") != "" && problem == nil,
	})
}

func CreateWorkshop(c *handler.Call) error {
	form := c.Request().Form
	rules, err := readRules(form, DefaultRules(c.Server))
	w := &workshop.Workshop{Rules: rules, Instructor: c.Who.Instructor, Lab: c.Lab, Plan: form.Get("plan")}
	if err == nil {
		err = fillDraft(c.Server, w, form)
	}
	if err == nil {
		w.Items, err = catalog.FitExam(c, w, w.Items)
	}
	if err == nil {
		c.Workshop, err = c.Store.Workshops.CreateWorkshop(c.Ctx(), w)
	}
	if workshop.IsInvalid(err) {
		return renderNewWorkshop(c, http.StatusUnprocessableEntity, rules, form, err)
	} else if err != nil {
		return err
	}
	return c.RedirectTo("")
}

// fillDraft adds the plan's sections and items to a new workshop, followed by the form's modules and other items.
func fillDraft(s *handler.Server, w *workshop.Workshop, form url.Values) error {
	last := ""
	if plan := findPlan(w.Plan); plan != nil {
		for _, block := range plan.Sections {
			last = workshop.NewID()
			w.Sections = append(w.Sections, &workshop.Section{ID: last, Title: block.Title})
			for _, unit := range block.Items {
				items, err := catalog.CurrentItems(s, unit, last)
				if err != nil {
					return err
				}
				w.Items = append(w.Items, items...)
			}
		}
	} else if w.Plan != "" {
		return workshop.InField("plan", workshop.Invalid("there is no plan %q", w.Plan))
	}
	if _, err := catalog.AppendModules(s, w, form, ""); err != nil {
		return err
	}
	items, _, err := catalog.ChosenItems(s, catalog.Catalog(s, w, form), last)
	w.Items = append(w.Items, items...)
	return err
}

func ShowTeachingNotes(c *handler.Call) error {
	plan := findPlan(c.Param("plan"))
	if plan == nil {
		return workshop.ErrNone
	}
	return c.RenderPage(http.StatusOK, "notes", "Teaching notes", plan)
}
