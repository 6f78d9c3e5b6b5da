package signinweb

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/sso"
	"quorumlab/server/workshop/web/handler"
)

// purposes are what happens once the provider has identified a person. The browser stores the purpose and its argument
// in the meantime, so each function checks its argument as if it came from a form.
var purposes = map[string]func(c *handler.Call, who *sso.Result, argument string) error{
	"staff":         signInStaff,
	"invitation":    acceptInvitationSignedIn,
	"code":          joinSignedIn,
	"personal-link": linkByPersonalLink,
	"own-account":   linkOwnAccount,
	"own-entry":     linkOwnEntry,
	"test":          (*handler.Call).ExplainSignIn,
}

// StartSignIn reads the purpose from the field "for", and its argument from the field of that name.
func StartSignIn(c *handler.Call) error {
	purpose := c.FormValue("for")
	if purposes[purpose] == nil {
		return workshop.ErrNone
	}
	if code := c.FormValue("code"); purpose == "code" && code != "" { // report a typo before the round trip
		if _, err := workshopOfCode(c, code); workshop.IsInvalid(err) {
			return renderJoin(c, http.StatusUnprocessableEntity, err)
		} else if err != nil {
			return err
		}
	}
	return sendToProvider(c, purpose, c.FormValue(purpose))
}

// sendToProvider responds with a page and not with a redirect, which the form-action policy would block.
func sendToProvider(c *handler.Call, purpose, argument string) error {
	if c.SignIn == nil {
		return workshop.ErrNone
	}
	proof := remote.NewProof()
	target, err := c.SignIn.AuthRequest(c.Ctx(), c.PublicBase(), proof, c.FormValue("reauthenticate") != "")
	if err != nil {
		return err
	}
	pending := url.Values{
		"proof": {string(proof)}, "for": {purpose}, "argument": {workshop.FitName(argument, 100)},
		"session": {sessionSeal(c, proof)},
	}
	c.SetCookie(c.ProofCookie(proof.State(), pending.Encode()))
	c.Response().Header().Set("Refresh", "0; url="+target)
	return c.RenderPage(http.StatusOK, "leaving", "Signing in", handler.View{"Target": target, "Name": c.ProviderName()})
}

// sessionSeal ties a sign-in to the session that began it. A site on a sibling domain can set cookies for this one, and
// could otherwise link its owner's identity to the visitor's account.
func sessionSeal(c *handler.Call, proof remote.Proof) string {
	return proof.Derive("session " + c.Session.Device + " " + c.Who.Instructor)
}

func FinishSignIn(c *handler.Call) error {
	if c.SignIn == nil {
		return workshop.ErrNone
	}
	pending, _ := url.ParseQuery(c.TakeProofCookie(c.QueryParam("state"))) // a damaged cookie has no proof
	proof, purpose := remote.Proof(pending.Get("proof")), pending.Get("for")
	switch {
	case proof == "" || purposes[purpose] == nil:
		return remote.Proof("").Check("")
	case c.QueryParam("error") != "":
		return remote.Refuse(remote.Declined, "the provider returned %q: %q", c.QueryParam("error"),
			c.QueryParam("error_description"))
	case (purpose == "own-account" || purpose == "own-entry") && pending.Get("session") != sessionSeal(c, proof):
		return remote.Refuse(remote.OtherBrowser, "the session changed while an identity was being linked to it")
	}
	if err := c.Store.SignIn.CheckNonce(c.Ctx(), proof.Nonce()); err != nil {
		return err
	}
	who, err := c.SignIn.Exchange(c.Ctx(), c.PublicBase(), c.QueryParam("code"), proof, c.Store.Now())
	if err != nil {
		return err
	} else if err := c.Store.SignIn.UseNonce(c.Ctx(), proof.Nonce()); err != nil {
		return err
	}
	details := []string{handler.Unless(who.Name != "", "the claim name is missing"), who.Doubt, who.UserInfoProblem}
	details = slices.DeleteFunc(details, func(text string) bool { return text == "" })
	c.RefusalDetail = strings.Join(append(details, fmt.Sprintf("sub %q", who.Subject)), "; ")
	if err = purposes[purpose](c, who, pending.Get("argument")); workshop.IsInvalid(err) {
		retry := url.Values{"for": {purpose}, purpose: {pending.Get("argument")}, "reauthenticate": {"1"}}
		return c.RenderSignInRefusal(err, retry)
	}
	return err
}

func signInStaff(c *handler.Call, person *sso.Result, _ string) error {
	who := person.Identity
	id, err := c.Store.SignIn.AccountOf(c.Ctx(), who)
	if c.SignIn.Policy().MayInstruct(person.Identity) {
		id, err = c.Store.SignIn.EnsureAccount(c.Ctx(), who, true)
	}
	if errors.Is(err, workshop.ErrNone) {
		c.RefusalDetail = "--oidc-instructor does not match the claim email; " + c.RefusalDetail
		return workshop.Invalid("there is no staff account for %s. If you have a password, sign in with it and link "+
			"the two. Otherwise, ask an instructor for an invitation. Learners join with a code", who.Label())
	} else if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Instructor: id}, "/class/")
}

func acceptInvitationSignedIn(c *handler.Call, person *sso.Result, word string) error {
	i, err := c.Store.SignIn.Invitation(c.Ctx(), word)
	if errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	id, err := c.Store.SignIn.EnsureAccount(c.Ctx(), person.Identity, c.SignIn.Policy().MayInstruct(person.Identity))
	if err != nil {
		return err
	}
	account, err := c.Store.SignIn.Account(c.Ctx(), id)
	if err == nil {
		err = c.Store.SignIn.AcceptInvitation(c.Ctx(), i, account)
	}
	if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Instructor: id}, "/class/w/"+i.Workshop)
}

// joinSignedIn joins the workshop with a code. Without one, it signs in to every workshop that the person has joined.
func joinSignedIn(c *handler.Call, person *sso.Result, code string) error {
	who := person.Identity
	if code != "" {
		w, err := workshopOfCode(c, code)
		if err != nil {
			return err
		}
		l, err := c.Store.People.JoinSignedIn(c.Ctx(), w, who)
		if err != nil {
			return err
		}
		return Enter(c, workshop.Person{Learner: l}, "/my/?learner="+l.EntryID())
	}
	ids, err := c.Store.People.WorkshopsJoinedBy(c.Ctx(), who)
	if err != nil {
		return err
	}
	refusal := workshop.Invalid("the account %s has not joined a workshop yet. Enter the workshop's code, and then sign in",
		who.Label())
	for _, id := range ids {
		w, err := c.Store.Records.WorkshopByID(c.Ctx(), id)
		if err != nil {
			return err
		}
		if l, err := c.Store.People.JoinSignedIn(c.Ctx(), w, who); workshop.IsInvalid(err) {
			refusal = err
		} else if err != nil {
			return err
		} else if err := addToSession(c, l); err != nil {
			return err
		}
	}
	if c.Renewed == "" {
		return refusal
	}
	return c.Redirect(http.StatusSeeOther, "/my/")
}

// addToSession renews the session only for the first learner of a request.
func addToSession(c *handler.Call, l *workshop.Learner) error {
	if c.Renewed == "" {
		return c.BeginSession(workshop.Person{Learner: l})
	}
	return c.Store.SignIn.Become(c.Ctx(), c.Renewed, l)
}

func linkByPersonalLink(c *handler.Call, person *sso.Result, word string) error {
	l, err := c.Store.People.ByLink(c.Ctx(), word)
	if errors.Is(err, workshop.ErrNone) {
		return renderDeadLink(c)
	} else if err != nil {
		return err
	}
	return linkLearner(c, l, person)
}

func linkOwnEntry(c *handler.Call, person *sso.Result, entry string) error {
	own, err := c.Store.SignIn.Identify(c.Ctx(), c.Session, entry)
	if err != nil {
		return err
	} else if entry == "" || own.Learner == nil || own.Learner.Trial {
		return workshop.Invalid("this browser is no longer signed in to that workshop, so nothing was linked")
	}
	return linkLearner(c, own.Learner, person)
}

func linkLearner(c *handler.Call, l *workshop.Learner, person *sso.Result) error {
	w, err := c.Store.Workshops.WorkshopOf(c.Ctx(), l)
	if err == nil {
		err = c.Store.People.LinkLearner(c.Ctx(), w, l, person.Identity)
	}
	if err != nil {
		return err
	}
	return Enter(c, workshop.Person{Learner: l}, "/my/?learner="+l.EntryID())
}

func linkOwnAccount(c *handler.Call, person *sso.Result, _ string) error {
	if c.Who.Instructor == "" {
		return workshop.Invalid("sign in with your password first, and then link your account")
	} else if err := c.Store.SignIn.LinkAccount(c.Ctx(), c.Who.Instructor, person.Identity); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func UnlinkAccount(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.Confirm(handler.Question{
			Title: "Unlink this sign-in?", Yes: "Unlink", Cancel: "/class/",
			Text: "It no longer opens this account. If it is from an LMS, you lose the staff roles that its courses gave you.",
		})
	}
	if err := c.Store.SignIn.UnlinkAccount(c.Ctx(), c.Who.Instructor, c.FormValue("issuer"), c.FormValue("subject")); err != nil {
		return err
	}
	return c.Redirect(http.StatusSeeOther, "/class/")
}

func UnlinkLearner(c *handler.Call) error {
	if c.WantsConfirmation() {
		return c.ConfirmAbout("Remove the single sign-on of %s?", "Remove",
			"They are signed out on every device, and their work stays. Give them a new personal link to link another account.")
	}
	return c.Saved(c.Store.People.UnlinkLearner(c.Ctx(), c.Workshop, c.Param("learner")), c.PersonPath())
}
