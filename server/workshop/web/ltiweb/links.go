package ltiweb

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// A course can have links that were not made for its workshop: it was copied or inherited, or a designer has set it up.
// Only someone who may edit the course can make a link, so its item is added.

// choices lists what an LMS activity can open, except for the whole workshop.
func choices(s *handler.Server) (all []catalog.Choice) {
	for _, t := range catalog.Catalog(s, &workshop.Workshop{}, nil) {
		for _, one := range t.Choices {
			if workshop.IsLesson(one.Unit) {
				one.Title += ": " + t.Title
			}
			all = append(all, one)
		}
	}
	return all
}

// itemsToLink returns the items that a workshop lacks for some units, with their titles. It skips unknown units.
func itemsToLink(c *handler.Call, w *workshop.Workshop, units []string) (items []*workshop.Item, titles string, err error) {
	var names []string
	for _, one := range choices(c.Server) {
		if !slices.Contains(units, one.Unit) || w.Has(one.Unit) {
			continue
		}
		more, err := catalog.CurrentItems(c.Server, one.Unit, "")
		if err != nil {
			return nil, "", err
		}
		items, names = append(items, more...), append(names, one.Title)
	}
	items, err = catalog.FitExam(c, w, items)
	return items, strings.Join(names, "; "), err
}

// linkedUnits returns the units of a course's grade columns, or none if the LMS does not list them in time.
func linkedUnits(c *handler.Call, s *staffLaunch) (units []string) {
	if s.Launch.LineItemsScope() == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(c.Ctx(), remote.Timeout)
	defer cancel()
	columns, _ := c.Tool.LineItems(ctx, s.platform, s.Launch.Grades.LineItems, s.Launch.LineItemsScope())
	for _, column := range columns {
		units = append(units, column.Item)
	}
	return units
}

// adoptLinks adds the unit of a launch, unless staff have removed it. A course that an earlier release connected is left
// alone, because a new item would lower its totals in the middle of a term.
func adoptLinks(c *handler.Call, course *ltistore.Course, unit string) error {
	w, err := c.Store.Records.WorkshopByID(c.Ctx(), course.Workshop)
	if err != nil || course.TermBegan.IsZero() || !w.Archived.IsZero() || unit == "" || w.Has(unit) {
		return err
	}
	items, titles, err := itemsToLink(c, w, []string{unit})
	if err != nil || len(items) == 0 {
		return err
	}
	what := "Added " + titles + ", because " + course.Title + " links to it"
	err = c.Store.LTI.AddLinkedItems(c.Ctx(), w, ltistore.LinkedItems{Items: items, What: what})
	if workshop.IsInvalid(err) { // the workshop is full, and the launch says that it lacks the item
		return nil
	}
	return err
}

// renderForDesigner responds to a designer who opens an activity.
func renderForDesigner(c *handler.Call, course *ltistore.Course, launch *lti.Launch) error {
	data := handler.View{"Course": launch.CourseTitle(), "Connected": course.Connected()}
	for _, one := range choices(c.Server) {
		if one.Unit == launch.Item() {
			data["Title"] = one.Title
		}
	}
	if lesson, ok := strings.CutPrefix(launch.Item(), workshop.LessonPrefix); ok && data["Title"] != nil {
		data["Preview"] = "/lessons/" + lesson + "/"
	}
	for _, t := range c.Tasks {
		if t.ID == launch.Item() && !t.Exam && catalog.LessonIndex(c.Server, t.Lesson) >= 0 {
			data["Preview"] = catalog.ExercisePage(t.ID)
		}
	}
	return c.RenderPage(http.StatusOK, "lti-designer", "Activity", data)
}
