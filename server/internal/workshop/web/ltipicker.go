package web

import (
	"net/http"
	"slices"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/ltistore"
)

// pickerCatalog lists everything that an LMS activity can open, and checks what the form selects.
func (c *call) pickerCatalog(launch *lti.Launch) []topic {
	whole := choice{Title: c.workshop.Title, Detail: "the learner's list, graded by its total", unit: workshop.WholeWorkshop}
	first := topic{Title: "The whole workshop", Choices: []choice{whole}}
	topics := append([]topic{first}, c.catalog(&workshop.Workshop{}, nil)...)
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

// pickerWorkshop returns the workshop to which a launch adds content. A designer can come before any, and then gets a
// draft that is not stored.
func (c *call) pickerWorkshop(s *staffLaunch) (*workshop.Workshop, error) {
	switch {
	case !s.designs():
		return c.managedWorkshop(s.account, s.course.Workshop)
	case s.course.NeedsWorkshop():
		return &workshop.Workshop{Rules: workshop.Rules{Title: workshop.FitName(s.Launch.CourseTitle(), workshop.MaxName)}}, nil
	}
	return c.Store.Records.WorkshopByID(c.ctx(), s.course.Workshop)
}

// pickItems adds the chosen items to the workshop, and returns links to them to the LMS.
func (c *call) pickItems() error {
	s, err := c.loadStaffLaunch(c.FormValue("ticket"))
	switch {
	case err != nil:
		return err
	case !s.Launch.IsDeepLinking() || !s.designs() && (s.account == "" || s.course.NeedsWorkshop()):
		return c.continueStaffLaunch(s.ticket)
	}
	if c.workshop, err = c.pickerWorkshop(s); err != nil {
		return err
	}
	if c.FormValue("cancel") != "" {
		return c.returnLinks(s, nil)
	}
	links, err := c.chosenLinks(s)
	if err != nil {
		return c.renderPicker(http.StatusUnprocessableEntity, s, err)
	}
	asks, err := c.asksForExamDates(s)
	switch {
	case err != nil:
		return err
	case asks && c.FormValue("dates") == "":
		return c.renderExamDates(http.StatusOK, s, nil)
	}
	saves := asks && c.FormValue("later") == ""
	if _, err := c.readExamDates(); saves && err != nil {
		return c.renderExamDates(http.StatusUnprocessableEntity, s, err)
	}
	if err := c.addChosenItems(s, links, saves); workshop.IsInvalid(err) {
		return c.renderPicker(http.StatusUnprocessableEntity, s, err)
	} else if err != nil {
		return err
	}
	return c.returnLinks(s, links)
}

func (c *call) returnLinks(s *staffLaunch, links []lti.Link) error {
	response, err := c.Tool.DeepLinkResponse(c.ctx(), s.platform, s.Launch, c.publicBase(), links)
	if err != nil {
		return err
	}
	return c.render(http.StatusOK, "lti-post", "Returning to the course", view{
		"Heading": "Returning to the course", "Action": s.Launch.DeepLinking.ReturnURL,
		"Fields": map[string]string{"JWT": response},
	})
}

// chosenLinks returns the form's links, without their points.
func (c *call) chosenLinks(s *staffLaunch) (links []lti.Link, err error) {
	for _, one := range append([]choice{{Title: c.workshop.Title, unit: workshop.WholeWorkshop}}, c.choices()...) {
		if slices.Contains(c.Request().PostForm["item"], one.unit) {
			links = append(links, lti.Link{Item: one.unit, Title: one.Title})
		}
	}
	switch {
	case len(links) == 0:
		return nil, workshop.Invalid("choose an activity")
	case len(links) > 1 && !s.Launch.AcceptsSeveral():
		return nil, workshop.Invalid("the LMS accepts only one activity here")
	}
	return links, nil
}

// asksForExamDates reports whether an instructor is linking to an exam that waits for its dates, or that has no
// opening date and has not begun.
func (c *call) asksForExamDates(s *staffLaunch) (bool, error) {
	if !c.wantsConfirmation() || s.designs() || !slices.Contains(c.Request().PostForm["item"], workshop.ExamUnit) {
		return false, nil
	}
	begun, err := c.Store.Workshops.ExamBegun(c.ctx(), c.workshop.ID)
	return c.workshop.ExamAwaitsDates() || !begun && c.workshop.ExamDates().Opens.IsZero(), err
}

func (c *call) renderExamDates(status int, s *staffLaunch, problem error) error {
	return c.render(status, "lti-dates", "Exam dates", view{
		"Ticket": s.ticket, "Items": c.Request().PostForm["item"], "Dates": c.workshop.ExamDates(), "Problem": problem,
		"CanWait": !c.workshop.HasExam() || c.workshop.ExamAwaitsDates(),
	})
}

// addChosenItems also gives the links their points. With dated, the form has the exam's dates.
func (c *call) addChosenItems(s *staffLaunch, links []lti.Link, dated bool) error {
	items, titles, err := c.itemsToLink(c.workshop, c.Request().PostForm["item"])
	if err != nil {
		return err
	}
	var book *workshop.Gradebook
	if c.workshop.ID == "" {
		book = draftGradebook(c.workshop, items)
	} else if book, err = c.storeChosenItems(s, items, titles, dated); err != nil {
		return err
	}
	for i, link := range links {
		if links[i].Points = book.MaximumOf(link.Item); link.Item == workshop.WholeWorkshop {
			links[i].Points = 100 // the total changes with the content, and an LMS scales each score
		}
	}
	return nil
}

func draftGradebook(w *workshop.Workshop, items []*workshop.Item) *workshop.Gradebook {
	book := &workshop.Gradebook{Workshop: w}
	for _, it := range items {
		if it.Edition != nil {
			book.Editions = append(book.Editions, it.Edition)
		}
	}
	return book
}

func (c *call) storeChosenItems(s *staffLaunch, items []*workshop.Item, titles string, dated bool) (*workshop.Gradebook, error) {
	add := ltistore.LinkedItems{Items: items, What: "Added " + titles, Restore: true, Undated: c.wantsConfirmation() || s.designs()}
	if s.designs() {
		add.What += ", which a designer or administrator chose in " + s.course.Title
	}
	err := c.Store.LTI.AddLinkedItems(c.ctx(), c.workshop, add)
	if err == nil {
		c.workshop, err = c.pickerWorkshop(s)
	}
	if err != nil {
		return nil, err
	}
	if dated {
		section, err := c.readExamDates()
		if err == nil {
			err = c.Store.LTI.SetExamDates(c.ctx(), c.workshop, section)
		}
		if err != nil {
			return nil, err
		}
	}
	return c.Store.Grades.EmptyGradebook(c.ctx(), c.workshop)
}
