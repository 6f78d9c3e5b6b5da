package web

import (
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/workshop"
)

// pickerCatalog lists everything that an LMS activity can open, and checks what the form selects.
func (c *call) pickerCatalog(launch *lti.Launch) []topic {
	whole := choice{Title: c.workshop.Title, Detail: "the learner's list, graded by its total", unit: workshop.WholeWorkshop}
	topics := append([]topic{{"The whole workshop", []choice{whole}}}, c.catalog(&workshop.Workshop{}, nil)...)
	for _, t := range topics {
		for i := range t.Choices {
			one := &t.Choices[i]
			one.Field, one.Value, one.Radio = "item", one.unit, !launch.AcceptsSeveral()
			one.Checked = slices.Contains(c.Request().PostForm["item"], one.unit)
			if !workshop.IsLesson(one.unit) {
				one.Preview = "" // it needs a session
			}
			if c.workshop.Item(one.unit).Kind != "" {
				one.Detail += ", in the workshop"
			}
		}
	}
	return topics
}

func (c *call) renderPicker(status int, s *staffLaunch, problem error) error {
	return c.render(status, "lti-pick", "Add activities", view{
		"Ticket": s.ticket, "Workshop": c.workshop, "Catalog": c.pickerCatalog(s.Launch), "Several": s.Launch.AcceptsSeveral(),
		"Problem": problem,
	})
}

// pickItems adds the chosen items to the workshop, and returns links to them to the LMS.
func (c *call) pickItems() error {
	s, err := c.loadStaffLaunch(c.FormValue("ticket"))
	switch {
	case err != nil:
		return err
	case s.account == "" || !s.course.Connected() || !s.Launch.IsDeepLinking():
		return c.continueStaffLaunch(s.ticket)
	}
	if c.workshop, err = c.managedWorkshop(s.account, s.course.Workshop); err != nil {
		return err
	}
	var links []lti.Link
	if c.FormValue("cancel") == "" {
		if links, err = c.linkChosenItems(s); workshop.IsInvalid(err) {
			return c.renderPicker(http.StatusUnprocessableEntity, s, err)
		} else if err != nil {
			return err
		}
	}
	response, err := c.Tool.DeepLinkResponse(c.ctx(), s.platform, s.Launch, c.publicBase(), links)
	if err != nil {
		return err
	}
	return c.render(http.StatusOK, "lti-post", "Returning to the course", view{
		"Heading": "Returning to the course", "Action": s.Launch.DeepLinking.ReturnURL,
		"Fields": map[string]string{"JWT": response},
	})
}

func (c *call) linkChosenItems(s *staffLaunch) (links []lti.Link, err error) {
	var added []*workshop.Item
	var titles []string
	for _, t := range c.pickerCatalog(s.Launch) {
		for _, one := range slices.DeleteFunc(t.Choices, func(one choice) bool { return !one.Checked }) {
			if workshop.IsLesson(one.unit) {
				one.Title += ": " + t.Title
			}
			links = append(links, lti.Link{Item: one.unit, Title: one.Title})
			if one.unit != workshop.WholeWorkshop && c.workshop.Item(one.unit).Kind == "" {
				items, err := c.currentItems(one.unit, "")
				if err != nil {
					return nil, err
				}
				added, titles = append(added, items...), append(titles, one.Title)
			}
		}
	}
	switch {
	case len(links) == 0:
		return nil, workshop.Invalid("choose an activity")
	case len(links) > 1 && !s.Launch.AcceptsSeveral():
		return nil, workshop.Invalid("the LMS accepts only one activity here")
	case len(added) > 0:
		if added, err = c.fitExam(c.workshop, added); err != nil {
			return nil, err
		}
		if err := c.Store.AddItems(c.ctx(), c.workshop, added, strings.Join(titles, "; ")); err != nil {
			return nil, err
		}
	}
	w, err := c.Store.WorkshopByID(c.ctx(), c.workshop.ID)
	if err != nil {
		return nil, err
	}
	book, err := c.Store.EmptyGradebook(c.ctx(), w)
	if err != nil {
		return nil, err
	}
	for i, link := range links {
		if links[i].Points = book.MaximumOf(link.Item); link.Item == workshop.WholeWorkshop {
			links[i].Points = 100 // the total changes with the content, and an LMS scales each score
		}
	}
	return links, nil
}
