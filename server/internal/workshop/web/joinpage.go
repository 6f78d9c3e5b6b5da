package web

import (
	"errors"
	"net/http"

	"quorumlab/server/class/sheet"
	"quorumlab/server/internal/workshop"
)

func (c *call) showJoin() error { return c.renderJoin(http.StatusOK, nil) }

func (c *call) renderJoin(status int, problem error) (err error) {
	data := view{
		"Code": c.FormValue("code"), "Name": c.FormValue("name"), "AskID": workshop.FieldOf(problem) == "identifier",
		"Address": errors.Is(problem, workshop.ErrAddress), "Identifier": c.FormValue("identifier"),
	}
	if name, ok := errors.AsType[workshop.SimilarNameError](problem); ok {
		data["Similar"] = string(name)
	} else {
		data["Problem"] = problem
	}
	if data["Memberships"], err = c.Store.SignIn.Memberships(c.ctx(), c.session); err != nil {
		return err
	}
	return c.render(status, "join", "Join a workshop", data)
}

// joinClient is who the wrong guesses of a request count against.
func (c *call) joinClient() string { return "join " + c.RealIP() }

// workshopOfCode counts a wrong guess.
func (c *call) workshopOfCode(code string) (*workshop.Workshop, error) {
	if err := c.checkAttempts(c.joinClient()); err != nil {
		return nil, err
	}
	w, err := c.Store.Workshops.ByCode(c.ctx(), code)
	if errors.Is(err, workshop.ErrNone) {
		c.failAttempt(c.joinClient())
		return nil, workshop.InField("code", workshop.Invalid("no workshop has this code. Ask your instructor for the six-character code"))
	}
	return w, err
}

func (c *call) join() error {
	refuse := func(problem error) error { return c.renderJoin(http.StatusUnprocessableEntity, problem) }
	w, err := c.workshopOfCode(c.FormValue("code"))
	if workshop.IsInvalid(err) {
		return refuse(err)
	} else if err != nil {
		return err
	}
	request := workshop.JoinRequest{
		Name: c.FormValue("name"), Identifier: c.FormValue("identifier"), SomeoneElse: c.FormValue("new") != "",
	}
	for _, entry := range c.session.Entries {
		l, err := c.Store.Records.Learner(c.ctx(), entry)
		if err == nil && l.Workshop == w.ID && l.EntryNamed(sheet.Clean(request.Name)) != "" {
			return c.Redirect(http.StatusSeeOther, "/my/?learner="+entry)
		}
	}
	if w.SignInOnly && c.SignIn != nil {
		return c.sendToProvider("code", w.Code)
	}
	l, word, err := c.Store.People.JoinWith(c.ctx(), w, request)
	if _, asked := errors.AsType[workshop.SimilarNameError](err); asked || workshop.IsInvalid(err) {
		if request.Identifier != "" {
			c.failAttempt(c.joinClient())
		}
		return refuse(err)
	} else if err != nil {
		return err
	}
	return c.enter(workshop.Person{Learner: l}, "/my/?link="+word)
}

// signInByLink signs in with a personal link, unless the workshop admits only people who sign in.
func (c *call) signInByLink() error {
	l, err := c.Store.People.ByLink(c.ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	w, err := c.Store.Workshops.WorkshopOf(c.ctx(), l)
	if err != nil {
		return err
	} else if w.SignInOnly {
		return c.render(http.StatusOK, "link-sign-in", "Sign in", view{"Learner": l, "Workshop": w, "Word": c.Param("word")})
	}
	return c.enter(workshop.Person{Learner: l}, "/my/")
}
