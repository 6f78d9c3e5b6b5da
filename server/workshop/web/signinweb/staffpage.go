package signinweb

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

func ShowStaff(c *handler.Call) error { return renderStaff(c, "") }

func renderStaff(c *handler.Call, link string) error {
	members, err := c.Store.SignIn.StaffMembers(c.Ctx(), c.Workshop)
	if err != nil {
		return err
	}
	account, err := c.Store.SignIn.Account(c.Ctx(), c.Who.Instructor)
	if err != nil {
		return err
	}
	return c.RenderInWorkshop(http.StatusOK, "staff", handler.View{"Members": members, "Link": link, "Account": account})
}

func InviteStaff(c *handler.Call) error {
	word, err := c.Store.SignIn.InviteStaff(c.Ctx(), c.Workshop, c.FormValue("name"), c.FormValue("role"))
	if err != nil {
		return err
	}
	return renderStaff(c, c.Address("/class/invitation/"+word))
}

func RemoveStaff(c *handler.Call) error {
	members, err := c.Store.SignIn.StaffMembers(c.Ctx(), c.Workshop)
	i := slices.IndexFunc(members, func(m *signinstore.StaffMember) bool { return m.ID == c.FormValue("member") })
	switch {
	case err != nil || i < 0:
		return cmp.Or(err, workshop.ErrNone)
	case members[i].ID == c.Workshop.Instructor:
		return workshop.Invalid("the owner cannot be removed")
	case c.WantsConfirmation():
		return c.Confirm(handler.Question{
			Title: "Remove " + members[i].Name + " from the staff?", Yes: "Remove", Cancel: "/staff",
			Text: "They lose access to this workshop immediately, and their API tokens and open invitations are revoked. " +
				"Their changes stay. So do staff who have accepted their invitations, personal links that they have issued, and " +
				"their copies of the workshop; Settings → History lists those. You can invite them again.",
		})
	}
	if err = c.Store.SignIn.RemoveStaff(c.Ctx(), c.Workshop, members[i]); err == nil && members[i].ID == c.Who.Instructor {
		return c.Redirect(http.StatusSeeOther, "/class/")
	}
	return c.Saved(err, "/staff")
}

func ShowInvitation(c *handler.Call) error { return renderInvitation(c, http.StatusOK, nil) }

func renderInvitation(c *handler.Call, status int, problem error) error {
	i, err := c.Store.SignIn.Invitation(c.Ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	data := handler.View{
		"Invitation": i, "Name": cmp.Or(c.FormValue("name"), i.Name), "Least": workshop.MinPassword, "Problem": problem,
		"Word": c.Param("word"),
	}
	if c.Who.Instructor != "" {
		if data["Account"], err = c.Store.SignIn.Account(c.Ctx(), c.Who.Instructor); err != nil {
			return err
		}
	}
	return c.RenderPage(status, "invitation", "Invitation", data)
}

func AcceptInvitation(c *handler.Call) error {
	i, err := c.Store.SignIn.Invitation(c.Ctx(), c.Param("word"))
	var a *signinstore.Account
	switch {
	case err != nil:
	case c.Who.Instructor != "":
		a, err = c.Store.SignIn.Account(c.Ctx(), c.Who.Instructor)
	default:
		if err = c.CheckAttempts(c.RealIP()); err == nil {
			a, err = c.Store.SignIn.AccountFor(c.Ctx(), c.FormValue("name"), c.FormValue("password"))
		}
	}
	if err == nil {
		err = c.Store.SignIn.AcceptInvitation(c.Ctx(), i, a)
	}
	if errors.Is(err, signinstore.ErrAccountExists) {
		c.FailAttempt(c.RealIP())
	}
	if workshop.IsInvalid(err) || errors.Is(err, workshop.ErrNone) {
		return renderInvitation(c, http.StatusUnprocessableEntity, err)
	} else if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Instructor: a.ID}, "/class/w/"+i.Workshop)
}

func renderDeadLink(c *handler.Call) error {
	return c.RenderPage(http.StatusNotFound, "dead-link", "This link no longer works", nil)
}

func SetDisplayName(c *handler.Call) error {
	return c.Saved(c.Store.People.SetDisplayName(c.Ctx(), c.Who.Instructor, strings.TrimSpace(c.FormValue("display-name"))), "/staff")
}
