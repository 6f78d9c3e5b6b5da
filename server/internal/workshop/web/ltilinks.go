package web

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/remote"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/ltistore"
)

// A course can have links that were not made for its workshop: it was copied or inherited, or a designer has set it up.
// Only someone who may edit the course can make a link, so its item is added.

// choices lists what an LMS activity can open, except for the whole workshop.
func (s *Server) choices() (all []choice) {
	for _, t := range s.catalog(&workshop.Workshop{}, nil) {
		for _, one := range t.Choices {
			if workshop.IsLesson(one.unit) {
				one.Title += ": " + t.Title
			}
			all = append(all, one)
		}
	}
	return all
}

// itemsToLink returns the items that a workshop lacks for some units, with their titles. It skips unknown units.
func (c *call) itemsToLink(w *workshop.Workshop, units []string) (items []*workshop.Item, titles string, err error) {
	var names []string
	for _, one := range c.choices() {
		has := func(it *workshop.Item) bool { return it.Unit() == one.unit }
		if !slices.Contains(units, one.unit) || slices.ContainsFunc(w.Items, has) {
			continue
		}
		more, err := c.currentItems(one.unit, "")
		if err != nil {
			return nil, "", err
		}
		items, names = append(items, more...), append(names, one.Title)
	}
	items, err = c.fitExam(w, items)
	return items, strings.Join(names, "; "), err
}

// linkedUnits returns the units of a course's grade columns, or none if the LMS does not list them in time.
func (c *call) linkedUnits(s *staffLaunch) (units []string) {
	if s.Launch.LineItemsScope() == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.ctx(), remote.Timeout)
	defer cancel()
	columns, _ := c.Tool.LineItems(ctx, s.platform, s.Launch.Grades.LineItems, s.Launch.LineItemsScope())
	for _, column := range columns {
		units = append(units, column.Item)
	}
	return units
}

// adoptLinks adds the unit of a launch, unless staff have removed it. A course that an earlier release connected is left
// alone, because a new item would lower its totals in the middle of a term.
func (c *call) adoptLinks(course *ltistore.Course, unit string) error {
	w, err := c.Store.Records.WorkshopByID(c.ctx(), course.Workshop)
	if err != nil || course.TermBegan.IsZero() || !w.Archived.IsZero() || unit == "" || w.Item(unit).Kind != "" {
		return err
	}
	items, titles, err := c.itemsToLink(w, []string{unit})
	if err != nil || len(items) == 0 {
		return err
	}
	what := "Added " + titles + ", because " + course.Title + " links to it"
	err = c.Store.LTI.AddLinkedItems(c.ctx(), w, ltistore.LinkedItems{Items: items, What: what, Undated: true})
	if workshop.IsInvalid(err) { // the workshop is full, and the launch says that it lacks the item
		return nil
	}
	return err
}

// renderForDesigner responds to a designer who opens an activity.
func (c *call) renderForDesigner(course *ltistore.Course, launch *lti.Launch) error {
	data := view{"Course": launch.CourseTitle(), "Connected": course.Connected()}
	for _, one := range c.choices() {
		if one.unit == launch.Item() {
			data["Title"] = one.Title
		}
	}
	if lesson, ok := strings.CutPrefix(launch.Item(), workshop.LessonPrefix); ok && data["Title"] != nil {
		data["Preview"] = "/lessons/" + lesson + "/"
	}
	for _, t := range c.Tasks {
		if t.ID == launch.Item() && !t.Exam && c.lessonIndex(t.Lesson) >= 0 {
			data["Preview"] = exercisePage(t.ID)
		}
	}
	return c.render(http.StatusOK, "lti-designer", "Activity", data)
}
