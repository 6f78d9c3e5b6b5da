package web

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/signinstore"
)

func (c *call) showStaff() error { return c.renderStaff("") }

func (c *call) renderStaff(link string) error {
	members, err := c.Store.SignIn.StaffMembers(c.ctx(), c.workshop)
	if err != nil {
		return err
	}
	account, err := c.Store.SignIn.Account(c.ctx(), c.who.Instructor)
	if err != nil {
		return err
	}
	return c.renderInWorkshop(http.StatusOK, "staff", view{"Members": members, "Link": link, "Account": account})
}

func (c *call) inviteStaff() error {
	word, err := c.Store.SignIn.InviteStaff(c.ctx(), c.workshop, c.FormValue("name"), c.FormValue("role"))
	if err != nil {
		return err
	}
	return c.renderStaff(c.address("/class/invitation/" + word))
}

func (c *call) removeStaff() error {
	members, err := c.Store.SignIn.StaffMembers(c.ctx(), c.workshop)
	i := slices.IndexFunc(members, func(m *signinstore.StaffMember) bool { return m.ID == c.FormValue("member") })
	switch {
	case err != nil || i < 0:
		return cmp.Or(err, workshop.ErrNone)
	case members[i].ID == c.workshop.Instructor:
		return workshop.Invalid("the owner cannot be removed")
	case c.wantsConfirmation():
		return c.confirm(question{
			Title: "Remove " + members[i].Name + " from the staff?", Yes: "Remove", Cancel: "/staff",
			Text: "They lose access to this workshop immediately, and their API tokens are revoked. " +
				"Their changes stay, and you can invite them again.",
		})
	}
	if err = c.Store.SignIn.RemoveStaff(c.ctx(), c.workshop, members[i]); err == nil && members[i].ID == c.who.Instructor {
		return c.Redirect(http.StatusSeeOther, "/class/")
	}
	return c.saved(err, "/staff")
}

func (c *call) showInvitation() error { return c.renderInvitation(http.StatusOK, nil) }

func (c *call) renderInvitation(status int, problem error) error {
	i, err := c.Store.SignIn.Invitation(c.ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	data := view{
		"Invitation": i, "Name": cmp.Or(c.FormValue("name"), i.Name), "Least": workshop.MinPassword, "Problem": problem,
		"Word": c.Param("word"),
	}
	if c.who.Instructor != "" {
		if data["Account"], err = c.Store.SignIn.Account(c.ctx(), c.who.Instructor); err != nil {
			return err
		}
	}
	return c.render(status, "invitation", "Invitation", data)
}

func (c *call) acceptInvitation() error {
	i, err := c.Store.SignIn.Invitation(c.ctx(), c.Param("word"))
	var a *signinstore.Account
	switch {
	case err != nil:
	case c.who.Instructor != "":
		a, err = c.Store.SignIn.Account(c.ctx(), c.who.Instructor)
	default:
		if err = c.checkAttempts(c.RealIP()); err == nil {
			a, err = c.Store.SignIn.AccountFor(c.ctx(), c.FormValue("name"), c.FormValue("password"))
		}
	}
	if err == nil {
		err = c.Store.SignIn.AcceptInvitation(c.ctx(), i, a)
	}
	if errors.Is(err, signinstore.ErrAccountExists) {
		c.failAttempt(c.RealIP())
	}
	if workshop.IsInvalid(err) || errors.Is(err, workshop.ErrNone) {
		return c.renderInvitation(http.StatusUnprocessableEntity, err)
	} else if err != nil {
		return err
	}
	return c.enter(workshop.Person{Instructor: a.ID}, "/class/w/"+i.Workshop)
}

func (c *call) renderDeadLink() error {
	return c.render(http.StatusNotFound, "dead-link", "This link no longer works", nil)
}

func (c *call) setDisplayName() error {
	return c.saved(c.Store.People.SetDisplayName(c.ctx(), c.who.Instructor, strings.TrimSpace(c.FormValue("display-name"))), "/staff")
}
