package web

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/internal/idtoken"
	"quorumlab/server/internal/sso"
	"quorumlab/server/internal/workshop"
)

// purposes are what happens once the provider has identified a person. The browser stores the purpose and its argument
// in the meantime, so each function checks its argument as if it came from a form.
var purposes = map[string]func(c *call, who *sso.Result, argument string) error{
	"staff":         (*call).signInStaff,
	"invitation":    (*call).acceptInvitationSignedIn,
	"code":          (*call).joinSignedIn,
	"personal-link": (*call).linkByPersonalLink,
	"own-account":   (*call).linkOwnAccount,
	"own-entry":     (*call).linkOwnEntry,
	"test":          (*call).explainSignIn,
}

// providerName is "" if the server has no single sign-on.
func (s *Server) providerName() string {
	if s.SignIn == nil {
		return ""
	}
	return s.SignIn.Policy().Source
}

// startSignIn reads the purpose from the field "for", and its argument from the field of that name.
func (c *call) startSignIn() error {
	purpose := c.FormValue("for")
	if purposes[purpose] == nil {
		return workshop.ErrNone
	}
	if code := c.FormValue("code"); purpose == "code" && code != "" { // report a typo before the round trip
		if _, err := c.workshopOfCode(code); workshop.IsInvalid(err) {
			return c.renderJoin(http.StatusUnprocessableEntity, err)
		} else if err != nil {
			return err
		}
	}
	return c.sendToProvider(purpose, c.FormValue(purpose))
}

// sendToProvider responds with a page and not with a redirect, which the form-action policy would block.
func (c *call) sendToProvider(purpose, argument string) error {
	if c.SignIn == nil {
		return workshop.ErrNone
	}
	proof := idtoken.NewProof()
	target, err := c.SignIn.AuthRequest(c.ctx(), c.publicBase(), proof, c.FormValue("reauthenticate") != "")
	if err != nil {
		return err
	}
	pending := url.Values{
		"proof": {string(proof)}, "for": {purpose}, "argument": {workshop.FitName(argument, 100)},
		"session": {c.sessionSeal(proof)},
	}
	c.SetCookie(c.proofCookie(proof.State(), pending.Encode()))
	c.Response().Header().Set("Refresh", "0; url="+target)
	return c.render(http.StatusOK, "leaving", "Signing in", view{"Target": target, "Name": c.providerName()})
}

// sessionSeal ties a sign-in to the session that began it. A site on a sibling domain can set cookies for this one, and
// could otherwise link its owner's identity to the visitor's account.
func (c *call) sessionSeal(proof idtoken.Proof) string {
	return proof.Derive("session " + c.session.Device + " " + c.who.Instructor)
}

func (c *call) finishSignIn() error {
	if c.SignIn == nil {
		return workshop.ErrNone
	}
	pending, _ := url.ParseQuery(c.takeProofCookie(c.QueryParam("state"))) // a damaged cookie has no proof
	proof, purpose := idtoken.Proof(pending.Get("proof")), pending.Get("for")
	switch {
	case proof == "" || purposes[purpose] == nil:
		return idtoken.Proof("").Check("")
	case c.QueryParam("error") != "":
		return idtoken.Refuse(idtoken.Declined, "the provider returned %q: %q", c.QueryParam("error"),
			c.QueryParam("error_description"))
	case (purpose == "own-account" || purpose == "own-entry") && pending.Get("session") != c.sessionSeal(proof):
		return idtoken.Refuse(idtoken.OtherBrowser, "the session changed while an identity was being linked to it")
	}
	if err := c.Store.SignIn.CheckNonce(c.ctx(), proof.Nonce()); err != nil {
		return err
	}
	who, err := c.SignIn.Exchange(c.ctx(), c.publicBase(), c.QueryParam("code"), proof, c.Store.Now())
	if err != nil {
		return err
	} else if err := c.Store.SignIn.UseNonce(c.ctx(), proof.Nonce()); err != nil {
		return err
	}
	details := []string{unless(who.Name != "", "the claim name is missing"), who.Doubt, who.UserInfoProblem}
	details = slices.DeleteFunc(details, func(text string) bool { return text == "" })
	c.refusalDetail = strings.Join(append(details, fmt.Sprintf("sub %q", who.Subject)), "; ")
	if err = purposes[purpose](c, who, pending.Get("argument")); workshop.IsInvalid(err) {
		retry := url.Values{"for": {purpose}, purpose: {pending.Get("argument")}, "reauthenticate": {"1"}}
		return c.renderSignInRefusal(err, retry)
	}
	return err
}

func (c *call) signInStaff(person *sso.Result, _ string) error {
	who := person.Identity
	id, err := c.Store.SignIn.AccountOf(c.ctx(), who)
	if c.SignIn.Policy().MayInstruct(person.Identity) {
		id, err = c.Store.SignIn.EnsureAccount(c.ctx(), who, true)
	}
	if errors.Is(err, workshop.ErrNone) {
		c.refusalDetail = "--oidc-instructor does not match the claim email; " + c.refusalDetail
		return workshop.Invalid("there is no staff account for %s. If you have a password, sign in with it and link "+
			"the two. Otherwise, ask an instructor for an invitation. Learners join with a code", who.Label())
	} else if err != nil {
		return err
	}
	return c.enter(workshop.Person{Instructor: id}, "/class/")
}

func (c *call) acceptInvitationSignedIn(person *sso.Result, word string) error {
	i, err := c.Store.SignIn.Invitation(c.ctx(), word)
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	id, err := c.Store.SignIn.EnsureAccount(c.ctx(), person.Identity, c.SignIn.Policy().MayInstruct(person.Identity))
	if err != nil {
		return err
	}
	account, err := c.Store.SignIn.Account(c.ctx(), id)
	if err == nil {
		err = c.Store.SignIn.AcceptInvitation(c.ctx(), i, account)
	}
	if err != nil {
		return err
	}
	return c.enter(workshop.Person{Instructor: id}, "/class/w/"+i.Workshop)
}

// joinSignedIn joins the workshop with a code. Without one, it signs in to every workshop that the person has joined.
func (c *call) joinSignedIn(person *sso.Result, code string) error {
	who := person.Identity
	if code != "" {
		w, err := c.workshopOfCode(code)
		if err != nil {
			return err
		}
		l, err := c.Store.People.JoinSignedIn(c.ctx(), w, who)
		if err != nil {
			return err
		}
		return c.enter(workshop.Person{Learner: l}, "/my/?learner="+l.EntryID())
	}
	ids, err := c.Store.People.WorkshopsJoinedBy(c.ctx(), who)
	if err != nil {
		return err
	}
	refusal := workshop.Invalid("the account %s has not joined a workshop yet. Enter the workshop's code, and then sign in",
		who.Label())
	for _, id := range ids {
		w, err := c.Store.Records.WorkshopByID(c.ctx(), id)
		if err != nil {
			return err
		}
		if l, err := c.Store.People.JoinSignedIn(c.ctx(), w, who); workshop.IsInvalid(err) {
			refusal = err
		} else if err != nil {
			return err
		} else if err := c.addToSession(l); err != nil {
			return err
		}
	}
	if c.renewed == "" {
		return refusal
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

// addToSession renews the session only for the first learner of a request.
func (c *call) addToSession(l *workshop.Learner) error {
	if c.renewed == "" {
		return c.beginSession(workshop.Person{Learner: l})
	}
	return c.Store.SignIn.Become(c.ctx(), c.renewed, l)
}

func (c *call) linkByPersonalLink(person *sso.Result, word string) error {
	l, err := c.Store.People.ByLink(c.ctx(), word)
	if errors.Is(err, workshop.ErrNone) {
		return c.renderDeadLink()
	} else if err != nil {
		return err
	}
	return c.linkLearner(l, person)
}

func (c *call) linkOwnEntry(person *sso.Result, entry string) error {
	own, err := c.Store.SignIn.Identify(c.ctx(), c.session, entry)
	if err != nil {
		return err
	} else if entry == "" || own.Learner == nil || own.Learner.Trial {
		return workshop.Invalid("this browser is no longer signed in to that workshop, so nothing was linked")
	}
	return c.linkLearner(own.Learner, person)
}

func (c *call) linkLearner(l *workshop.Learner, person *sso.Result) error {
	w, err := c.Store.Workshops.WorkshopOf(c.ctx(), l)
	if err == nil {
		err = c.Store.People.LinkLearner(c.ctx(), w, l, person.Identity)
	}
	if err != nil {
		return err
	}
	return c.enter(workshop.Person{Learner: l}, "/my/?learner="+l.EntryID())
}

func (c *call) linkOwnAccount(person *sso.Result, _ string) error {
	if c.who.Instructor == "" {
		return workshop.Invalid("sign in with your password first, and then link your account")
	} else if err := c.Store.SignIn.LinkAccount(c.ctx(), c.who.Instructor, person.Identity); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func (c *call) unlinkAccount() error {
	if c.wantsConfirmation() {
		return c.confirm(question{
			Title: "Unlink this sign-in?", Yes: "Unlink", Cancel: "/class/",
			Text: "It no longer opens this account. If it is from an LMS, you lose the staff roles that its courses gave you.",
		})
	}
	if err := c.Store.SignIn.UnlinkAccount(c.ctx(), c.who.Instructor, c.FormValue("issuer"), c.FormValue("subject")); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func (c *call) unlinkLearner() error {
	if c.wantsConfirmation() {
		return c.confirmAbout("Remove the single sign-on of %s?", "Remove",
			"They are signed out on every device, and their work stays. Give them a new personal link to link another account.")
	}
	return c.saved(c.Store.People.UnlinkLearner(c.ctx(), c.workshop, c.Param("learner")), c.personPath())
}
