// Package signinweb has the pages for joining, signing in, single sign-on and staff accounts.
package signinweb

import (
	"errors"
	"net/http"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/web/handler"
)

func ShowJoin(c *handler.Call) error { return renderJoin(c, http.StatusOK, nil) }

func renderJoin(c *handler.Call, status int, problem error) (err error) {
	data := handler.View{
		"Code": c.FormValue("code"), "Name": c.FormValue("name"), "AskID": workshop.FieldOf(problem) == "identifier",
		"Address": errors.Is(problem, workshop.ErrAddress), "Identifier": c.FormValue("identifier"),
	}
	if name, ok := errors.AsType[workshop.SimilarNameError](problem); ok {
		data["Similar"] = string(name)
	} else {
		data["Problem"] = problem
	}
	if data["Memberships"], err = c.Store.SignIn.Memberships(c.Ctx(), c.Session); err != nil {
		return err
	}
	return c.RenderPage(status, "join", "Join a workshop", data)
}

// joinClient is who the wrong guesses of a request count against.
func joinClient(c *handler.Call) string { return "join " + c.RealIP() }

// workshopOfCode counts a wrong guess.
func workshopOfCode(c *handler.Call, code string) (*workshop.Workshop, error) {
	if err := c.CheckAttempts(joinClient(c)); err != nil {
		return nil, err
	}
	w, err := c.Store.Workshops.ByCode(c.Ctx(), code)
	if errors.Is(err, workshop.ErrNone) {
		c.FailAttempt(joinClient(c))
		return nil, workshop.InField("code", workshop.Invalid("no workshop has this code. Ask your instructor for the six-character code"))
	}
	return w, err
}

func Join(c *handler.Call) error {
	refuse := func(problem error) error { return renderJoin(c, http.StatusUnprocessableEntity, problem) }
	w, err := workshopOfCode(c, c.FormValue("code"))
	if workshop.IsInvalid(err) {
		return refuse(err)
	} else if err != nil {
		return err
	}
	request := workshop.JoinRequest{
		Name: c.FormValue("name"), Identifier: c.FormValue("identifier"), SomeoneElse: c.FormValue("new") != "",
	}
	if l := personInBrowser(c, w.ID); l != nil && l.EntryNamed(sheet.Clean(request.Name)) != "" {
		return c.Redirect(http.StatusSeeOther, "/my/?learner="+l.EntryID())
	}
	if w.SignInOnly && c.SignIn != nil {
		return sendToProvider(c, "code", w.Code)
	}
	l, word, err := c.Store.People.JoinWith(c.Ctx(), w, request)
	if _, asked := errors.AsType[workshop.SimilarNameError](err); asked || workshop.IsInvalid(err) {
		if request.Identifier != "" {
			c.FailAttempt(joinClient(c))
		}
		return refuse(err)
	} else if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Learner: l}, "/my/?link="+word)
}

// SignInByLink signs in with a personal link, unless the workshop admits only people who sign in.
func SignInByLink(c *handler.Call) error {
	l, err := c.Store.People.ByLink(c.Ctx(), c.Param("word"))
	if errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	if current := personInBrowser(c, l.Workshop); current != nil && current.ID != l.ID && isFromAnotherSite(c) {
		// The site could otherwise have this learner work under its own name without noticing.
		return c.RenderPage(http.StatusOK, "link-switch", "Switch to "+l.Name+"?",
			handler.View{"Current": current, "Learner": l, "Word": c.Param("word")})
	}
	if err := c.Store.People.AdmitByLink(c.Ctx(), l, c.Param("word")); err != nil {
		return err
	}
	w, err := c.Store.Workshops.WorkshopOf(c.Ctx(), l)
	if err != nil {
		return err
	} else if w.SignInOnly {
		return c.RenderPage(http.StatusOK, "link-sign-in", "Sign in", handler.View{"Learner": l, "Workshop": w, "Word": c.Param("word")})
	}
	return Enter(c, workshop.Person{Learner: l}, "/my/")
}

// personInBrowser returns whom the browser is signed in as in a workshop, or nil.
func personInBrowser(c *handler.Call, workshopID string) *workshop.Learner {
	for _, entry := range c.Session.Entries {
		if l, err := c.Store.Records.Learner(c.Ctx(), entry); err == nil && l.Workshop == workshopID {
			return l
		}
	}
	return nil
}

func isFromAnotherSite(c *handler.Call) bool {
	site := c.Request().Header.Get("Sec-Fetch-Site")
	return site == "cross-site" || site == "same-site"
}
