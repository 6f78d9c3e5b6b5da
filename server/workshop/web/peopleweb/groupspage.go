package peopleweb

import (
	"context"
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// ShowGroups lists the groups, and has a form for the dates of the selected one in each section.
func ShowGroups(c *handler.Call) error {
	w, group := c.Workshop, c.QueryParam("group")
	var forms []handler.View
	for _, s := range append([]*workshop.Section{{Title: "Whole workshop"}}, w.Sections...) {
		forms = append(forms, handler.View{"Section": s, "Own": w.DatesOfGroup(group, s.ID), "Others": w.Window(s.ID, nil)})
	}
	return c.RenderInWorkshop(http.StatusOK, "groups", handler.View{"Group": group, "Forms": forms})
}

func SaveGroupDates(c *handler.Call) error {
	d := workshop.GroupDates{Group: c.FormValue("group"), Section: c.FormValue("section")}
	d.Window = c.Workshop.DatesOfGroup(d.Group, d.Section)
	if err := handler.ReadDates(c.Request().Form, &d.Opens, &d.Due, &d.Closes); err != nil {
		return err
	}
	return staffchange.SaveDates(c, "/groups", func(ctx context.Context) error { return c.Store.People.SetGroupDates(ctx, c.Workshop, d) })
}

func SetGroup(c *handler.Call) error {
	return staffchange.SaveForPerson(c, func(ctx context.Context) error {
		return c.Store.People.SetGroup(ctx, c.Workshop, c.Param("learner"), c.FormValue("group"))
	})
}
