package signinweb

import (
	"errors"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

func ShowHome(c *handler.Call) error {
	if c.Who.Instructor == "" {
		n, err := c.Store.SignIn.Instructors(c.Ctx())
		if err != nil {
			return err
		}
		return c.RenderPage(http.StatusOK, "sign-in", "Sign in", map[string]any{"Nobody": n == 0})
	}
	all, err := c.Store.Workshops.Workshops(c.Ctx(), c.Who.Instructor)
	if err != nil {
		return err
	}
	data := handler.View{}
	if data["Account"], err = c.Store.SignIn.Account(c.Ctx(), c.Who.Instructor); err != nil {
		return err
	}
	if data["MayCreate"], err = c.Store.SignIn.MayCreateWorkshops(c.Ctx(), c.Who.Instructor); err != nil {
		return err
	}
	if data["Identities"], err = c.Store.SignIn.LinkedIdentities(c.Ctx(), c.Who.Instructor); err != nil {
		return err
	}
	if data["StorageWarning"], err = c.Store.StorageWarning(c.Ctx(), ""); err != nil {
		return err
	}
	data["Archived"] = slices.DeleteFunc(slices.Clone(all), func(w *workshop.Workshop) bool { return w.Archived.IsZero() })
	data["Active"] = slices.DeleteFunc(all, func(w *workshop.Workshop) bool { return !w.Archived.IsZero() })
	return c.RenderPage(http.StatusOK, "workshops", "Workshops", data)
}

func SignIn(c *handler.Call) error {
	id, err := CheckPassword(c)
	if workshop.IsInvalid(err) {
		return c.RenderPage(http.StatusForbidden, "sign-in", "Sign in", handler.View{"Problem": err})
	} else if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Instructor: id}, "/class/")
}

// CheckPassword returns the account with the form's name and password, and counts a wrong guess.
func CheckPassword(c *handler.Call) (string, error) {
	if err := c.CheckAttempts(c.RealIP()); err != nil {
		return "", err
	}
	id, err := c.Store.SignIn.SignIn(c.Ctx(), c.FormValue("name"), c.FormValue("password"))
	if errors.Is(err, workshop.ErrNone) {
		c.FailAttempt(c.RealIP())
		return "", workshop.InField("password", workshop.Invalid("the name or the password is wrong"))
	}
	return id, err
}

// Enter signs the browser in, and redirects it.
func Enter(c *handler.Call, who workshop.Person, path string) error {
	if err := c.BeginSession(who); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, path)
}

func SignOut(c *handler.Call) error {
	if err := c.Store.SignIn.End(c.Ctx(), c.SessionCookie); err != nil {
		return err
	}
	c.SetSession("", -1)
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func ShowSetup(c *handler.Call) error { return renderSetup(c, http.StatusOK, nil) }

func renderSetup(c *handler.Call, status int, problem error) error {
	name, err := c.Store.SignIn.LinkFor(c.Ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	return c.RenderPage(status, "setup", "Choose a password", map[string]any{
		"Name": name, "Least": workshop.MinPassword, "Problem": problem,
	})
}

func SetPassword(c *handler.Call) error {
	display := strings.TrimSpace(c.FormValue("display-name"))
	if _, err := workshop.CleanName(display); display != "" && err != nil { // before the link is used up
		return workshop.InField("display-name", err)
	}
	id, err := c.Store.SignIn.SetPassword(c.Ctx(), c.Param("word"), c.FormValue("password"))
	switch {
	case errors.Is(err, workshop.ErrShortPassword):
		return renderSetup(c, http.StatusUnprocessableEntity, err)
	case errors.Is(err, workshop.ErrNone):
		return renderSetup(c, http.StatusNotFound, nil)
	case err != nil:
		return err
	}
	if display != "" {
		if err := c.Store.People.SetDisplayName(c.Ctx(), id, display); err != nil {
			return err
		}
	}
	return Enter(c, workshop.Person{Instructor: id}, "/class/")
}
