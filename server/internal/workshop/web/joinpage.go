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
	if data["Memberships"], err = c.Store.Memberships(c.ctx(), c.session); err != nil {
		return err
	}
	return c.render(status, "join", "Join a workshop", data)
}

func (c *call) join() error {
	refuse := func(problem error) error { return c.renderJoin(http.StatusUnprocessableEntity, problem) }
	client := "join " + c.RealIP()
	if err := c.checkAttempts(client); errors.Is(err, errAttempts) {
		return refuse(err)
	} else if err != nil {
		return err
	}
	w, err := c.Store.ByCode(c.ctx(), c.FormValue("code"))
	if errors.Is(err, workshop.ErrNone) {
		c.failAttempt(client)
		return refuse(workshop.InField("code",
			workshop.Invalid("no workshop has this code. Ask your instructor for the six-character code")))
	} else if err != nil {
		return err
	}
	request := workshop.JoinRequest{
		Name: c.FormValue("name"), Identifier: c.FormValue("identifier"), SomeoneElse: c.FormValue("new") != "",
	}
	for _, entry := range c.session.Entries {
		l, err := c.Store.Learner(c.ctx(), entry)
		if err == nil && l.Workshop == w.ID && l.EntryNamed(sheet.Clean(request.Name)) != "" {
			return c.Redirect(http.StatusSeeOther, "/my/?learner="+entry)
		}
	}
	l, word, err := c.Store.JoinWith(c.ctx(), w, request)
	if _, asked := errors.AsType[workshop.SimilarNameError](err); asked || workshop.IsInvalid(err) {
		if request.Identifier != "" {
			c.failAttempt(client)
		}
		return refuse(err)
	} else if err != nil {
		return err
	}
	if err := c.beginSession(workshop.Person{Learner: l}); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/?link="+word)
}

// signInByLink signs in with a personal link.
func (c *call) signInByLink() error {
	l, err := c.Store.ByLink(c.ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	if err := c.beginSession(workshop.Person{Learner: l}); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}
