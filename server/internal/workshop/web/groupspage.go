package web

import (
	"context"
	"net/http"

	"quorumlab/server/internal/workshop"
)

// inSelectedGroup applies the group filter of a page or an export.
func (c *call) inSelectedGroup(l *workshop.Learner) bool { return l.InGroup(c.QueryParam("group")) }

// showGroups lists the groups, and has a form for the dates of the selected one in each section.
func (c *call) showGroups() error {
	w, group := c.workshop, c.QueryParam("group")
	var forms []view
	for _, s := range append([]*workshop.Section{{Title: "Whole workshop"}}, w.Sections...) {
		forms = append(forms, view{"Section": s, "Own": w.DatesOfGroup(group, s.ID), "Others": w.Window(s.ID, nil)})
	}
	return c.renderInWorkshop(http.StatusOK, "groups", view{"Group": group, "Forms": forms})
}

func (c *call) saveGroupDates() error {
	d := workshop.GroupDates{Group: c.FormValue("group"), Section: c.FormValue("section")}
	d.Window = c.workshop.DatesOfGroup(d.Group, d.Section)
	if err := readDates(c.Request().Form, &d.Opens, &d.Due, &d.Closes); err != nil {
		return err
	}
	return c.saveDates("/groups", func(ctx context.Context) error { return c.Store.People.SetGroupDates(ctx, c.workshop, d) })
}

func (c *call) setGroup() error {
	return c.saveForPerson(func(ctx context.Context) error {
		return c.Store.People.SetGroup(ctx, c.workshop, c.Param("learner"), c.FormValue("group"))
	})
}
