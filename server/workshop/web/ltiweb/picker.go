package ltiweb

import (
	"net/http"
	"slices"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
)

// pickerCatalog lists everything that an LMS activity can open, and checks what the form selects.
func pickerCatalog(c *handler.Call, launch *lti.Launch) []catalog.Topic {
	whole := catalog.Choice{Title: c.Workshop.Title, Detail: "the learner's list, graded by its total", Unit: workshop.WholeWorkshop}
	first := catalog.Topic{Title: "The whole workshop", Choices: []catalog.Choice{whole}}
	topics := append([]catalog.Topic{first}, catalog.Catalog(c.Server, &workshop.Workshop{}, nil)...)
	for _, t := range topics {
		for i := range t.Choices {
			one := &t.Choices[i]
			one.Field, one.Value, one.Radio = "item", one.Unit, !launch.AcceptsSeveral()
			one.Checked = slices.Contains(c.Request().PostForm["item"], one.Unit)
			if !workshop.IsLesson(one.Unit) {
				one.Preview = "" // it needs a session
			}
			if one.Unit == workshop.ExamUnit && c.Workshop.HasExam() {
				one.Detail = string(c.Workshop.ExamState(c.Store.Now()))
			}
			if c.Workshop.Has(one.Unit) {
				one.Detail += ", in the workshop"
			}
		}
	}
	return topics
}

func renderPicker(c *handler.Call, status int, s *staffLaunch, problem error) error {
	return c.RenderPage(status, "lti-pick", "Add activities", handler.View{
		"Ticket": s.ticket, "Workshop": c.Workshop, "Catalog": pickerCatalog(c, s.Launch), "Several": s.Launch.AcceptsSeveral(),
		"Problem": problem,
	})
}

// pickerWorkshop returns the workshop to which a launch adds content. A designer can come before any, and then gets a
// draft that is not stored.
func pickerWorkshop(c *handler.Call, s *staffLaunch) (*workshop.Workshop, error) {
	switch {
	case !s.designs():
		return managedWorkshop(c, s.account, s.course.Workshop)
	case s.course.NeedsWorkshop():
		return &workshop.Workshop{Rules: workshop.Rules{Title: workshop.FitName(s.Launch.CourseTitle(), workshop.MaxName)}}, nil
	}
	return c.Store.Records.WorkshopByID(c.Ctx(), s.course.Workshop)
}

// PickItems adds the chosen items to the workshop, and returns links to them to the LMS.
func PickItems(c *handler.Call) error {
	s, err := loadStaffLaunch(c, c.FormValue("ticket"))
	switch {
	case err != nil:
		return err
	case !s.Launch.IsDeepLinking() || !s.designs() && (s.account == "" || s.course.NeedsWorkshop()):
		return continueStaffLaunch(c, s.ticket)
	}
	if c.Workshop, err = pickerWorkshop(c, s); err != nil {
		return err
	}
	if c.FormValue("cancel") != "" {
		return returnLinks(c, s, nil)
	}
	links, err := chosenLinks(c, s)
	if err != nil {
		return renderPicker(c, http.StatusUnprocessableEntity, s, err)
	}
	if err := addChosenItems(c, s, links); workshop.IsInvalid(err) {
		return renderPicker(c, http.StatusUnprocessableEntity, s, err)
	} else if err != nil {
		return err
	}
	return returnLinks(c, s, links)
}

func returnLinks(c *handler.Call, s *staffLaunch, links []lti.Link) error {
	response, err := c.Tool.DeepLinkResponse(c.Ctx(), s.platform, s.Launch, c.PublicBase(), links)
	if err != nil {
		return err
	}
	return c.RenderPage(http.StatusOK, "lti-post", "Returning to the course", handler.View{
		"Heading": "Returning to the course", "Action": s.Launch.DeepLinking.ReturnURL,
		"Fields": map[string]string{"JWT": response},
	})
}

// chosenLinks returns the form's links, without their points.
func chosenLinks(c *handler.Call, s *staffLaunch) (links []lti.Link, err error) {
	for _, one := range append([]catalog.Choice{{Title: c.Workshop.Title, Unit: workshop.WholeWorkshop}}, choices(c.Server)...) {
		if slices.Contains(c.Request().PostForm["item"], one.Unit) {
			links = append(links, lti.Link{Item: one.Unit, Title: one.Title})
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

// addChosenItems also gives the links their points.
func addChosenItems(c *handler.Call, s *staffLaunch, links []lti.Link) error {
	items, titles, err := itemsToLink(c, c.Workshop, c.Request().PostForm["item"])
	if err != nil {
		return err
	}
	var book *workshop.Gradebook
	if c.Workshop.ID == "" {
		book = draftGradebook(c.Workshop, items)
	} else if book, err = storeChosenItems(c, s, items, titles); err != nil {
		return err
	}
	for i, link := range links {
		links[i].Points = book.MaximumOf(link.Item)
		if link.Item == workshop.WholeWorkshop || link.Item == workshop.ExamUnit && links[i].Points == 0 {
			links[i].Points = 100 // the maximum changes with the content, and an LMS scales each score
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

func storeChosenItems(c *handler.Call, s *staffLaunch, items []*workshop.Item, titles string) (*workshop.Gradebook, error) {
	add := ltistore.LinkedItems{Items: items, What: "Added " + titles, Restore: true}
	if s.designs() {
		add.What += ", which a designer or administrator chose in " + s.course.Title
	}
	err := c.Store.LTI.AddLinkedItems(c.Ctx(), c.Workshop, add)
	if err == nil {
		c.Workshop, err = pickerWorkshop(c, s)
	}
	if err != nil {
		return nil, err
	}
	return c.Store.Grades.EmptyGradebook(c.Ctx(), c.Workshop)
}
