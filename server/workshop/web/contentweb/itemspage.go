// Package contentweb has the pages that choose and arrange a workshop's lessons and exercises.
package contentweb

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/records"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/staffchange"
)

// units returns a workshop's items, with the exam's tasks as one.
func units(c *handler.Call) (units []catalog.ItemInfo, err error) {
	items, err := catalog.DescribeItems(c, c.Workshop)
	for _, it := range items {
		if i := slices.IndexFunc(units, func(u catalog.ItemInfo) bool { return u.Unit() == it.Unit() }); i >= 0 {
			units[i].Points += it.Points
			continue
		}
		if it.Kind == workshop.ExamItem {
			it.Title, it.Minutes = "all tasks", catalog.ExamMinutes(c.Server, c.Workshop)
		}
		units = append(units, it)
	}
	if w := c.Workshop; w.HasExam() && !w.HasExamTasks() {
		units = append(units, catalog.ItemInfo{Item: workshop.EmptyExam(), Title: "no tasks yet", Minutes: catalog.ExamMinutes(c.Server, w)})
	}
	return units, err
}

func ShowItems(c *handler.Call) error {
	units, err := units(c)
	if err != nil {
		return err
	}
	missing, edited, err := catalog.CourseChanges(c)
	if err != nil {
		return err
	}
	forms := append(slices.Clone(c.Workshop.Sections), &workshop.Section{})
	return c.RenderInWorkshop(http.StatusOK, "items",
		handler.View{"Units": units, "SectionForms": forms, "Missing": missing, "Edited": edited})
}

// ArrangeItems reads each unit's section and position, and a button that moves one unit up or down.
func ArrangeItems(c *handler.Call) error {
	units, err := units(c)
	if err != nil {
		return err
	}
	w, form := c.Workshop, c.Request().Form
	ranks, sections, history := map[string]int{}, map[string]string{}, []string{"Rearranged the content"}
	for i, u := range units {
		unit, position := u.Unit(), i+1
		if err := handler.ReadNumbers(form, workshop.NewNumberSetting("position:"+unit, "a position", &position, workshop.MaxItems)); err != nil {
			return err
		}
		position += workshop.Bit(form.Get("down") == unit) - workshop.Bit(form.Get("up") == unit)
		// A moved unit goes just past the one that has its new position.
		ranks[unit], sections[unit] = 3*position+cmp.Compare(position, i+1), u.Section
		if to := form.Get("section:" + unit); form.Has("section:"+unit) && to != u.Section {
			if to != "" && w.Section(to) == nil {
				return workshop.Invalid("a section was deleted in the meantime. Reload the page")
			}
			sections[unit] = to
			history = append(history, "moved "+u.Label()+" to "+cmp.Or(w.Section(to), &workshop.Section{Title: "no section"}).Title)
		}
	}
	for _, it := range w.Items {
		it.Section = sections[it.Unit()]
	}
	slices.SortStableFunc(w.Items, func(a, b *workshop.Item) int { return ranks[a.Unit()] - ranks[b.Unit()] })
	do := func(ctx context.Context) error {
		return c.Store.Workshops.ArrangeItems(ctx, w, w.Items, strings.Join(history, "; "))
	}
	if len(history) > 1 { // an item gets the dates of another section
		return staffchange.SaveDates(c, "/items", do)
	}
	err = do(c.Ctx())
	if moved := w.Item(form.Get("up") + form.Get("down")); err == nil && moved.Kind != "" {
		return c.RedirectTo("/items#item-" + moved.Unit())
	}
	return c.Saved(err, "/items")
}

func ShowCatalog(c *handler.Call) error {
	return c.RenderInWorkshop(http.StatusOK, "add-items", handler.View{
		"Catalog": catalog.Catalog(c.Server, c.Workshop, nil), "Modules": catalog.Modules(c.Server, c.Workshop, nil),
	})
}

func AddItems(c *handler.Call) error {
	section := c.FormValue("section")
	if section != "" && c.Workshop.Section(section) == nil {
		return workshop.ErrNone
	}
	draft := &workshop.Workshop{Items: slices.Clone(c.Workshop.Items), Sections: slices.Clone(c.Workshop.Sections)}
	modules, err := catalog.AppendModules(c.Server, draft, c.Request().Form, section)
	if err != nil {
		return err
	}
	items, titles, err := catalog.ChosenItems(c.Server, catalog.Catalog(c.Server, draft, c.Request().Form), section)
	if err == nil {
		items, err = catalog.FitExam(c, c.Workshop, items)
	}
	if err != nil {
		return err
	}
	items = slices.Concat(draft.Items[len(c.Workshop.Items):], items)
	sections := draft.Sections[len(c.Workshop.Sections):]
	history := strings.Join(append(modules, titles...), "; ")
	return c.Saved(c.Store.Workshops.AddItems(c.Ctx(), c.Workshop, items, history, sections...), "/items")
}

func RemoveItem(c *handler.Call) error {
	units, err := units(c)
	i := slices.IndexFunc(units, func(u catalog.ItemInfo) bool { return u.Unit() == c.FormValue("item") })
	if err != nil || i < 0 {
		return cmp.Or(err, workshop.ErrNone)
	}
	if c.WantsConfirmation() {
		q := handler.Question{
			Title: "Remove “" + units[i].Label() + "”?", Yes: "Remove", Cancel: "/items",
			Text: "It will no longer count toward totals. Learners' work stays stored, and counts again if you add it back.",
		}
		taking, err := catalog.CountTakingExam(c)
		if err != nil {
			return err
		} else if taking > 0 && units[i].Unit() == workshop.ExamUnit {
			q.Notice = "The exam is in progress for " + readable.Count(taking, "person") +
				". Removing it does not end their attempts."
		}
		return c.Confirm(q)
	}
	return c.Saved(c.Store.Workshops.RemoveUnit(c.Ctx(), c.Workshop, units[i].Unit(), units[i].Label()), "/items")
}

func SaveSection(c *handler.Call) error {
	form := c.Request().Form
	s := workshop.Section{ID: form.Get("section"), Title: form.Get("title")}
	position := cmp.Or(c.Workshop.SectionIndex(s.ID)+1, workshop.MaxSections)
	err := cmp.Or(handler.ReadDates(form, &s.Opens, &s.Due, &s.Closes),
		handler.ReadNumbers(form, workshop.NewNumberSetting("position", "the position", &position, workshop.MaxItems)))
	if err != nil {
		return err
	}
	return staffchange.SaveDates(c, "/items", func(ctx context.Context) error { return c.Store.Workshops.SaveSection(ctx, c.Workshop, s, position-1) })
}

func DeleteSection(c *handler.Call) error {
	s := c.Workshop.Section(c.FormValue("section"))
	if s == nil {
		return workshop.ErrNone
	}
	q := handler.Question{
		Title: "Delete the section “" + s.Title + "”?", Yes: "Delete the section", Cancel: "/items",
		Text: "Its items stay and use the workshop's dates. Its extensions, group dates and weight are deleted.",
	}
	do := func(ctx context.Context) error { return c.Store.Workshops.DeleteSection(ctx, c.Workshop, s) }
	return staffchange.Save(c, staffchange.Change{Question: q, Scope: records.Everyone, Do: do})
}
