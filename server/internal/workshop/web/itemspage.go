package web

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/records"
)

// units returns a workshop's items, with the exam's tasks as one.
func (c *call) units() (units []itemInfo, err error) {
	items, err := c.describeItems(c.workshop)
	for _, it := range items {
		if i := slices.IndexFunc(units, func(u itemInfo) bool { return u.Unit() == it.Unit() }); i >= 0 {
			units[i].Points += it.Points
			continue
		}
		if it.Kind == workshop.ExamItem {
			it.Title, it.Minutes = "all tasks", c.examMinutes(c.workshop)
		}
		units = append(units, it)
	}
	return units, err
}

func (c *call) showItems() error {
	units, err := c.units()
	if err != nil {
		return err
	}
	missing, edited, err := c.courseChanges()
	if err != nil {
		return err
	}
	forms := append(slices.Clone(c.workshop.Sections), &workshop.Section{})
	return c.renderInWorkshop(http.StatusOK, "items",
		view{"Units": units, "SectionForms": forms, "Missing": missing, "Edited": edited})
}

// arrangeItems reads each unit's section and position, and a button that moves one unit up or down.
func (c *call) arrangeItems() error {
	units, err := c.units()
	if err != nil {
		return err
	}
	w, form := c.workshop, c.Request().Form
	ranks, sections, history := map[string]int{}, map[string]string{}, []string{"Rearranged the content"}
	for i, u := range units {
		unit, position := u.Unit(), i+1
		if err := readNumbers(form, workshop.NewNumberSetting("position:"+unit, "a position", &position, workshop.MaxItems)); err != nil {
			return err
		}
		position += bit(form.Get("down") == unit) - bit(form.Get("up") == unit)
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
		return c.saveDates("/items", do)
	}
	err = do(c.ctx())
	if moved := w.Item(form.Get("up") + form.Get("down")); err == nil && moved.Kind != "" {
		return c.redirectTo("/items#item-" + moved.Unit())
	}
	return c.saved(err, "/items")
}

func (c *call) showCatalog() error {
	return c.renderInWorkshop(http.StatusOK, "add-items", view{"Catalog": c.catalog(c.workshop, nil)})
}

func (c *call) addItems() error {
	section := c.FormValue("section")
	if section != "" && c.workshop.Section(section) == nil {
		return workshop.ErrNone
	}
	items, titles, err := c.chosenItems(c.catalog(c.workshop, c.Request().Form), section)
	if err == nil {
		items, err = c.fitExam(c.workshop, items)
	}
	if err != nil {
		return err
	}
	return c.saved(c.Store.Workshops.AddItems(c.ctx(), c.workshop, items, strings.Join(titles, "; ")), "/items")
}

func (c *call) removeItem() error {
	units, err := c.units()
	i := slices.IndexFunc(units, func(u itemInfo) bool { return u.Unit() == c.FormValue("item") })
	if err != nil || i < 0 {
		return cmp.Or(err, workshop.ErrNone)
	}
	if c.wantsConfirmation() {
		q := question{
			Title: "Remove “" + units[i].Label() + "”?", Yes: "Remove", Cancel: "/items",
			Text: "It will no longer count toward totals. Learners' work stays stored, and counts again if you add it back.",
		}
		taking, err := c.countTakingExam()
		if err != nil {
			return err
		} else if taking > 0 && units[i].Unit() == workshop.ExamUnit {
			q.Notice = "The exam is in progress for " + workshop.Count(taking, "person") +
				". Removing it does not end their attempts."
		}
		return c.confirm(q)
	}
	return c.saved(c.Store.Workshops.RemoveUnit(c.ctx(), c.workshop, units[i].Unit(), units[i].Label()), "/items")
}

func (c *call) saveSection() error {
	form := c.Request().Form
	s := workshop.Section{ID: form.Get("section"), Title: form.Get("title")}
	position := cmp.Or(c.workshop.SectionIndex(s.ID)+1, workshop.MaxSections)
	err := cmp.Or(readDates(form, &s.Opens, &s.Due, &s.Closes),
		readNumbers(form, workshop.NewNumberSetting("position", "the position", &position, workshop.MaxItems)))
	if err != nil {
		return err
	}
	return c.saveDates("/items", func(ctx context.Context) error { return c.Store.Workshops.SaveSection(ctx, c.workshop, s, position-1) })
}

func (c *call) deleteSection() error {
	s := c.workshop.Section(c.FormValue("section"))
	if s == nil {
		return workshop.ErrNone
	}
	q := question{
		Title: "Delete the section “" + s.Title + "”?", Yes: "Delete the section", Cancel: "/items",
		Text: "Its items stay and use the workshop's dates. Its extensions, group dates and weight are deleted.",
	}
	do := func(ctx context.Context) error { return c.Store.Workshops.DeleteSection(ctx, c.workshop, s) }
	return c.saveChange(staffChange{question: q, scope: records.Everyone, do: do})
}
