package web

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
)

func (c *call) showHome() error {
	if c.who.Instructor == "" {
		n, err := c.Store.SignIn.Instructors(c.ctx())
		if err != nil {
			return err
		}
		return c.render(http.StatusOK, "sign-in", "Sign in", map[string]any{"Nobody": n == 0})
	}
	all, err := c.Store.Workshops.Workshops(c.ctx(), c.who.Instructor)
	if err != nil {
		return err
	}
	data := view{}
	if data["Account"], err = c.Store.SignIn.Account(c.ctx(), c.who.Instructor); err != nil {
		return err
	}
	if data["Identities"], err = c.Store.SignIn.LinkedIdentities(c.ctx(), c.who.Instructor); err != nil {
		return err
	}
	if data["StorageWarning"], err = c.Store.StorageWarning(c.ctx(), ""); err != nil {
		return err
	}
	data["Archived"] = slices.DeleteFunc(slices.Clone(all), func(w *workshop.Workshop) bool { return w.Archived.IsZero() })
	data["Active"] = slices.DeleteFunc(all, func(w *workshop.Workshop) bool { return !w.Archived.IsZero() })
	return c.render(http.StatusOK, "workshops", "Workshops", data)
}

func (c *call) signIn() error {
	id, err := c.checkPassword()
	if workshop.IsInvalid(err) {
		return c.render(http.StatusForbidden, "sign-in", "Sign in", view{"Problem": err})
	} else if err != nil {
		return err
	}
	return c.enter(workshop.Person{Instructor: id}, "/class/")
}

// checkPassword returns the account with the form's name and password, and counts a wrong guess.
func (c *call) checkPassword() (string, error) {
	if err := c.checkAttempts(c.RealIP()); err != nil {
		return "", err
	}
	id, err := c.Store.SignIn.SignIn(c.ctx(), c.FormValue("name"), c.FormValue("password"))
	if errors.Is(err, workshop.ErrNone) {
		c.failAttempt(c.RealIP())
		return "", workshop.InField("password", workshop.Invalid("the name or the password is wrong"))
	}
	return id, err
}

// enter signs the browser in, and redirects it.
func (c *call) enter(who workshop.Person, path string) error {
	if err := c.beginSession(who); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, path)
}

func (c *call) signOut() error {
	if err := c.Store.SignIn.End(c.ctx(), c.cookie); err != nil {
		return err
	}
	c.setSession("", -1)
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func (c *call) showSetup() error { return c.renderSetup(http.StatusOK, nil) }

func (c *call) renderSetup(status int, problem error) error {
	name, err := c.Store.SignIn.LinkFor(c.ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	return c.render(status, "setup", "Choose a password", map[string]any{
		"Name": name, "Least": workshop.MinPassword, "Problem": problem,
	})
}

func (c *call) setPassword() error {
	display := strings.TrimSpace(c.FormValue("display-name"))
	if _, err := workshop.CleanName(display); display != "" && err != nil { // before the link is used up
		return workshop.InField("display-name", err)
	}
	id, err := c.Store.SignIn.SetPassword(c.ctx(), c.Param("word"), c.FormValue("password"))
	switch {
	case errors.Is(err, workshop.ErrShortPassword):
		return c.renderSetup(http.StatusUnprocessableEntity, err)
	case errors.Is(err, workshop.ErrNone):
		return c.renderSetup(http.StatusNotFound, nil)
	case err != nil:
		return err
	}
	if display != "" {
		if err := c.Store.People.SetDisplayName(c.ctx(), id, display); err != nil {
			return err
		}
	}
	return c.enter(workshop.Person{Instructor: id}, "/class/")
}
