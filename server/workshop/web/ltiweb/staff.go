package ltiweb

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/settingsweb"
	"quorumlab/server/workshop/web/signinweb"
)

const staffLaunchLife = time.Hour

// staffLaunch is a verified launch by staff or a designer. Its forms can be in a frame without cookies, so each
// has a ticket instead of a session.
type staffLaunch struct {
	PlatformID string
	Launch     *lti.Launch

	ticket   string
	platform *lti.Platform
	account  string           // "" before the person's first launch is complete
	course   *ltistore.Course // may be nil
}

func (s *staffLaunch) member() workshop.CourseMember {
	return ltistore.CourseMember(s.platform, s.Launch.Member())
}
func (s *staffLaunch) identity() workshop.Identity { return s.member().Identity }
func (s *staffLaunch) instructs() bool             { return s.member().Role == workshop.CourseInstructor }

// designs reports whether the launch may only add content. It then needs no account, and gets none.
func (s *staffLaunch) designs() bool {
	entrance, _ := s.member().Entrance("", s.Launch.IsDeepLinking(), true)
	return entrance == workshop.AsDesigner
}

func beginStaffLaunch(c *handler.Call, p *lti.Platform, launch *lti.Launch) error {
	data, err := json.Marshal(staffLaunch{PlatformID: p.ID, Launch: launch})
	if err != nil {
		return err
	}
	ticket, err := c.Store.SignIn.NewTicket(c.Ctx(), signinstore.LaunchTicket, string(data), staffLaunchLife)
	if err != nil {
		return err
	}
	return continueStaffLaunch(c, ticket)
}

func loadStaffLaunch(c *handler.Call, ticket string) (*staffLaunch, error) {
	s := &staffLaunch{ticket: ticket}
	data, err := c.Store.SignIn.Ticket(c.Ctx(), signinstore.LaunchTicket, ticket)
	if err == nil {
		err = json.Unmarshal([]byte(data), s)
	}
	if err == nil {
		s.platform, err = c.Store.LTI.Platform(c.Ctx(), s.PlatformID)
	}
	if errors.Is(err, workshop.ErrNone) {
		return nil, remote.Refuse(remote.Expired, "the form's launch is unknown or older than %v", staffLaunchLife)
	} else if err != nil {
		return nil, err
	}
	if s.account, err = c.Store.SignIn.AccountOf(c.Ctx(), s.identity()); workshop.IgnoreNone(err) != nil {
		return nil, err
	}
	s.course, err = c.Store.LTI.Course(c.Ctx(), s.platform, s.Launch.Deployment, s.Launch.Context.ID)
	return s, err
}

// continueStaffLaunch shows the first form that is still needed, or else completes the launch. Every form ends here, so
// submitting one twice or out of order does no harm.
func continueStaffLaunch(c *handler.Call, ticket string) error {
	s, err := loadStaffLaunch(c, ticket)
	switch {
	case err != nil:
		return err
	case s.designs():
		if c.Workshop, err = pickerWorkshop(c, s); err != nil {
			return err
		}
		return renderPicker(c, http.StatusOK, s, nil)
	case s.account == "":
		return renderAccountChoice(c, http.StatusOK, s, nil)
	case !s.course.Connected():
		return renderWorkshopChoice(c, http.StatusOK, s, nil)
	}
	if _, err := c.Store.LTI.RecordLaunch(c.Ctx(), s.course, s.Launch); err != nil {
		return err
	}
	if s.course.NewTerm && s.instructs() { // the launch has made them staff of the workshop that they can copy
		return renderWorkshopChoice(c, http.StatusOK, s, nil)
	} else if err := adoptLinks(c, s.course, s.Launch.Item()); err != nil {
		return err
	}
	if c.Workshop, err = c.Store.Workshops.Workshop(c.Ctx(), s.account, s.course.Workshop); err != nil {
		return err
	} else if s.Launch.IsDeepLinking() {
		return renderPicker(c, http.StatusOK, s, nil)
	}
	page, err := firstStaffPage(c, s)
	if err != nil {
		return err
	}
	return signinweb.Enter(c, workshop.Person{Instructor: s.account}, "/class/w/"+c.Workshop.ID+page)
}

// firstStaffPage returns the page of the workshop that needs attention, or "" for the board.
func firstStaffPage(c *handler.Call, s *staffLaunch) (string, error) {
	w := c.Workshop
	pairs, err := c.Store.People.Duplicates(c.Ctx(), w.ID)
	switch {
	case !opensWholeWorkshop(s.Launch) && !w.Has(s.Launch.Item()):
		return "/items?launched=missing", err
	case w.Role < workshop.RoleInstructor:
	case w.ExamDraft && (c.Path() == "/lti/connect" || s.Launch.Item() == workshop.ExamUnit):
		return "/exam", err
	case len(pairs) > 0:
		return "/people", err
	}
	return "", err
}

func renderAccountChoice(c *handler.Call, status int, s *staffLaunch, problem error) (err error) {
	data := handler.View{"Ticket": s.ticket, "Who": s.identity(), "Problem": problem}
	if c.Who.Instructor != "" {
		if data["Account"], err = c.Store.SignIn.Account(c.Ctx(), c.Who.Instructor); err != nil {
			return err
		}
	}
	return c.RenderPage(status, "lti-account", "Your account", data)
}

// ChooseAccount links the LMS user to an account that they prove to hold, or creates one.
func ChooseAccount(c *handler.Call) error {
	s, err := loadStaffLaunch(c, c.FormValue("ticket"))
	if err != nil {
		return err
	}
	switch choice := c.FormValue("account"); {
	case s.account != "" || s.designs():
	case choice == "new":
		_, err = c.Store.SignIn.EnsureAccount(c.Ctx(), s.identity(), false)
	case choice == "password":
		if s.account, err = signinweb.CheckPassword(c); err == nil {
			err = c.Store.SignIn.LinkAccount(c.Ctx(), s.account, s.identity())
		}
	case choice != "" && choice == c.Who.Instructor:
		err = c.Store.SignIn.LinkAccount(c.Ctx(), choice, s.identity())
	}
	if workshop.IsInvalid(err) {
		return renderAccountChoice(c, http.StatusUnprocessableEntity, s, err)
	} else if err != nil {
		return err
	}
	return continueStaffLaunch(c, s.ticket)
}

// managedWorkshop returns ErrNone unless an account is the owner or a co-instructor.
func managedWorkshop(c *handler.Call, account, id string) (*workshop.Workshop, error) {
	w, err := c.Store.Workshops.Workshop(c.Ctx(), account, id)
	if err == nil && w.Role < workshop.RoleInstructor {
		return nil, workshop.ErrNone
	}
	return w, err
}

var errNotInstructor = workshop.Invalid("only an instructor of the course can do this")

func renderWorkshopChoice(c *handler.Call, status int, s *staffLaunch, problem error) error {
	if !s.instructs() {
		return errNotInstructor
	}
	all, err := c.Store.Workshops.Workshops(c.Ctx(), s.account)
	if err != nil {
		return err
	}
	earlier := map[string]bool{}
	history := append([]string{s.Launch.Context.ID}, s.Launch.EarlierContexts()...) // a course that is reset keeps its ID
	for _, id := range history[:min(len(history), 20)] {
		if course, err := c.Store.LTI.Course(c.Ctx(), s.platform, s.Launch.Deployment, id); err != nil {
			return err
		} else if course != nil {
			earlier[course.Workshop] = true
		}
	}
	var existing, originals []*workshop.Workshop
	for _, w := range all {
		if _, err := managedWorkshop(c, s.account, w.ID); err != nil {
			continue
		}
		if earlier[w.ID] {
			originals = append(originals, w)
		}
		if w.Archived.IsZero() {
			existing = append(existing, w)
		}
	}
	title, suggested := workshop.FitName(s.Launch.CourseTitle(), workshop.MaxName), "new"
	switch {
	case s.course.Connected():
		suggested = "copy:" + s.course.Workshop
		title = workshop.FitName(title, workshop.MaxName-20) + c.Store.Now().Format(", January 2006") // the course keeps its name
	case s.course != nil:
		suggested = s.course.Workshop
	case len(originals) > 0:
		suggested = "copy:" + originals[0].ID
	case slices.ContainsFunc(existing, func(w *workshop.Workshop) bool { return w.Title == title }):
		suggested = "" // the LMS may have been registered again, and a default would create an empty twin
	}
	return c.RenderPage(status, "lti-connect", "Connect this course", handler.View{
		"Ticket": s.ticket, "Title": title, "Existing": existing, "Originals": originals, "Suggested": suggested,
		"Problem": problem, "NewTerm": s.course.Connected(),
	})
}

// ConnectCourse reads the field "workshop": "new", "copy:ID" or an ID.
func ConnectCourse(c *handler.Call) error {
	s, err := loadStaffLaunch(c, c.FormValue("ticket"))
	switch {
	case err != nil:
		return err
	case !s.instructs():
		return errNotInstructor
	case s.account == "" || !s.course.NeedsWorkshop():
		return continueStaffLaunch(c, s.ticket)
	}
	w, err := chosenWorkshop(c, s)
	if err == nil {
		err = c.Store.LTI.ConnectCourse(c.Ctx(), s.platform, s.Launch, w)
	}
	if errors.Is(err, workshop.ErrNone) {
		err = workshop.Invalid("choose a workshop")
	}
	if workshop.IsInvalid(err) {
		return renderWorkshopChoice(c, http.StatusUnprocessableEntity, s, err)
	} else if err != nil {
		return err
	}
	return continueStaffLaunch(c, s.ticket)
}

// chosenWorkshop returns an existing workshop, or a draft that admits only the course.
func chosenWorkshop(c *handler.Call, s *staffLaunch) (w *workshop.Workshop, err error) {
	id, copied := strings.CutPrefix(c.FormValue("workshop"), "copy:")
	if id == "new" {
		w = &workshop.Workshop{Rules: settingsweb.DefaultRules(c.Server), Lab: c.Lab}
	} else if w, err = managedWorkshop(c, s.account, id); err != nil || !copied {
		return w, err
	} else if w, err = settingsweb.DraftCopy(c, w); err != nil {
		return nil, err
	}
	w.Instructor, w.Title, w.SignInOnly, w.RosterOnly = s.account, c.FormValue("title"), true, true
	// The other links of the course follow when they are opened. Those with a grade column are known now.
	units := append(linkedUnits(c, s), s.Launch.Item())
	items, _, err := itemsToLink(c, w, units)
	w.Items = append(w.Items, items...)
	return w, err
}
