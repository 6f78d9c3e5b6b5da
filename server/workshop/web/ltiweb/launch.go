// Package ltiweb has the launches and the registration of an LMS, and the page of its courses.
package ltiweb

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/web/catalog"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/signinweb"
)

// A launch takes three requests. The LMS sends the browser to /lti/login, and then posts a token to /lti/launch. Both
// come from another site, so neither changes anything. The second responds with a form for /lti/enter, which is
// same-origin: only that request has the session cookie, and can prove which browser began the launch.

func GetKeySet(c *handler.Call) error {
	keys, err := c.Store.LTI.LTIKeys(c.Ctx())
	if err != nil {
		return err
	}
	set, err := keys.PublicSet()
	if err != nil {
		return err
	}
	c.Response().Header().Set("Cache-Control", "public, max-age=600")
	return c.JSON(http.StatusOK, set)
}

// findPlatform accepts an empty client ID if the issuer has one registration.
func findPlatform(c *handler.Call, issuer, clientID string) (*lti.Platform, error) {
	all, err := c.Store.LTI.PlatformsOf(c.Ctx(), issuer, clientID)
	if err == nil && len(all) != 1 {
		err = remote.Refuse(remote.Misconfigured, "%d platforms are registered with the issuer %q and the client ID %q; "+
			"see `quorumlab class lti list`", len(all), issuer, clientID)
	}
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// proofStorage is where the page's script keeps a proof, in case a frame gets no cookie.
type proofStorage struct{ State, Target, Origin string }

func proofStorageOf(c *handler.Call, p *lti.Platform, state string) proofStorage {
	return proofStorage{state, c.FormValue("lti_storage_target"), remote.Origin(p.AuthURL)}
}

func StartLaunch(c *handler.Call) error {
	p, err := findPlatform(c, c.FormValue("iss"), c.FormValue("client_id"))
	if err != nil {
		return err
	}
	login := c.Request().Form
	target, _, _ := strings.Cut(login.Get("target_link_uri"), "?")
	framed := !slices.Contains([]string{"", "document"}, c.Request().Header.Get("Sec-Fetch-Dest")) && !login.Has("window")
	if framed && !strings.HasSuffix(target, lti.DeepLinkPath) {
		// The lab needs its own window for its cookie and its saved runs. The LMS's hints work once, so they are still unused.
		login.Set("window", "1")
		again := url.URL{Path: c.Subpath() + lti.LoginPath, RawQuery: login.Encode()}
		return c.RenderPage(http.StatusOK, "lti-window", "Open the activity", handler.View{"Target": again.String()})
	}
	proof := remote.NewProof()
	c.SetCookie(c.ProofCookie(proof.State(), string(proof)))
	request := p.AuthRequest(login, c.PublicBase()+lti.LaunchPath, proof)
	if !framed {
		return c.Redirect(http.StatusFound, request)
	}
	return c.RenderPage(http.StatusOK, "leaving", "Signing in",
		handler.View{"Target": request, "Name": p.Name, "Proof": proof, "Storage": proofStorageOf(c, p, proof.State())})
}

// verifyLaunch checks everything about the form's token, except which browser it is for.
func verifyLaunch(c *handler.Call) (*lti.Platform, *lti.Launch, error) {
	if problem := c.FormValue("error"); problem != "" {
		return nil, nil, remote.Refuse(remote.Declined, "the LMS returned %q: %q", problem, c.FormValue("error_description"))
	}
	token, client := c.FormValue("id_token"), "launch "+c.RealIP()
	issuer, clientID, err := lti.Sender(token)
	if err != nil {
		return nil, nil, err
	}
	p, err := findPlatform(c, issuer, clientID)
	if err != nil {
		return nil, nil, err
	} else if err := c.CheckAttempts(client); err != nil {
		return nil, nil, err
	}
	launch, err := c.Tool.Verify(c.Ctx(), p, token)
	if refusal, ok := errors.AsType[remote.Refusal](err); ok && refusal.Reason == remote.Untrusted {
		c.FailAttempt(client) // each wrong signature makes the server fetch the platform's keys
	}
	if err != nil {
		return nil, nil, err
	}
	return p, launch, c.Store.SignIn.CheckNonce(c.Ctx(), launch.Nonce)
}

func ReceiveLaunch(c *handler.Call) error {
	p, _, err := verifyLaunch(c)
	if err != nil {
		return err
	}
	state := c.FormValue("state")
	return c.RenderPage(http.StatusOK, "lti-post", "Signing in", handler.View{
		"Heading": "Signing in", "Action": c.Subpath() + "/lti/enter", "Storage": proofStorageOf(c, p, state),
		"Fields": map[string]string{"id_token": c.FormValue("id_token"), "state": state, "proof": ""},
	})
}

func ShowLaunchHelp(c *handler.Call) error {
	return workshop.Invalid("this address works only from an LMS. Open the activity in your course")
}

func CompleteLaunch(c *handler.Call) error {
	p, launch, err := verifyLaunch(c)
	if err != nil {
		return err
	}
	proof := remote.Proof(cmp.Or(c.TakeProofCookie(c.FormValue("state")), c.FormValue("proof")))
	if err := proof.Check(launch.Nonce); err != nil {
		return err
	} else if err := c.Store.SignIn.UseNonce(c.Ctx(), launch.Nonce); err != nil {
		return err
	}
	course, err := c.Store.LTI.Course(c.Ctx(), p, launch.Deployment, launch.Context.ID)
	if err != nil {
		return err
	}
	m := ltistore.CourseMember(p, launch.Member())
	if c.PendingTest() != "" {
		return c.ExplainLaunch(course, launch, m)
	} else if err := c.Store.LTI.PinDeployment(c.Ctx(), p, launch.Deployment); err != nil {
		return err
	}
	entrance, err := m.Entrance(launch.CourseTitle(), launch.IsDeepLinking(), course.Connected())
	c.RefusalDetail = fmt.Sprintf("sub %q, context %q", m.Subject, launch.Context.ID)
	if missing, ok := errors.AsType[workshop.RoleError](err); ok {
		c.RefusalDetail = fmt.Sprintf("it needs the role %s, and has %.200q; %s", missing.Needs, launch.Roles, c.RefusalDetail)
	}
	switch {
	case err != nil:
		return err
	case entrance == workshop.AsLearner:
		return launchLearner(c, course, launch, m)
	case entrance == workshop.AsDesigner && !launch.IsDeepLinking():
		return renderForDesigner(c, course, launch)
	}
	return beginStaffLaunch(c, p, launch)
}

// checkTerm refuses a member of a new class. They may arrive before the roster that shows the old one leaving, so it
// reads that first. If the LMS does not provide it, the launch is trusted.
func checkTerm(c *handler.Call, course *ltistore.Course, launch *lti.Launch, m workshop.CourseMember) error {
	isNew, err := c.Store.LTI.IsNewcomer(c.Ctx(), course.Workshop, m.Identity)
	if err != nil || !isNew || m.Test {
		return err
	}
	w, err := c.Store.Records.WorkshopByID(c.Ctx(), course.Workshop)
	if err != nil {
		return err
	}
	hadClass := course.RosterURL != "" && !course.Synced.IsZero() && (w.HasExam() || w.HasPastDates(c.Store.Now()))
	if hadClass && !course.NewTerm && w.Archived.IsZero() {
		ctx, cancel := context.WithTimeout(c.Ctx(), remote.Timeout)
		defer cancel()
		requested := c.Store.Now()
		members, err := c.Tool.Members(ctx, course.Platform, course.RosterURL)
		if err == nil && c.Store.LTI.SyncRoster(c.Ctx(), course, members, requested) == nil {
			if course, err = c.Store.LTI.Course(c.Ctx(), course.Platform, launch.Deployment, launch.Context.ID); err != nil {
				return err
			}
		}
	}
	if course.NeedsWorkshop() {
		return workshop.ErrNewTerm
	}
	return nil
}

func launchLearner(c *handler.Call, course *ltistore.Course, launch *lti.Launch, m workshop.CourseMember) error {
	if err := checkTerm(c, course, launch, m); err != nil {
		return err
	}
	l, err := c.Store.LTI.RecordLaunch(c.Ctx(), course, launch)
	if err != nil {
		return err
	} else if err := l.Access(); err != nil {
		return err
	} else if err := adoptLinks(c, course, launch.Item()); err != nil {
		return err
	}
	w, err := c.WorkshopSeenBy(l)
	if err != nil {
		return err
	}
	path, err := launchPath(c, w, l, launch)
	if err != nil {
		return err
	}
	// People sign out of the LMS and not of this server, so on a shared computer the last user may have been staff.
	// Student View keeps that session, which is how it shows that it may see the exam.
	if !l.Test {
		c.Session = c.Session.WithoutStaff()
	}
	return signinweb.Enter(c, workshop.Person{Learner: l}, path)
}

// launchPath returns the page of the launch's item, or else the learner's list with the reason.
func launchPath(c *handler.Call, w *workshop.Workshop, l *workshop.Learner, launch *lti.Launch) (string, error) {
	list := "/my/?learner=" + l.EntryID()
	items, err := catalog.Progress(c, w, l, true)
	item := w.Item(launch.Item())
	i := slices.IndexFunc(items, func(it catalog.ItemProgress) bool { return it.Key == item.Key() })
	switch {
	case err != nil || opensWholeWorkshop(launch):
		return list, err
	case i < 0 && w.Has(launch.Item()) && l.Test:
		return list + "&launched=staff", nil
	case i < 0 && w.Has(launch.Item()):
		return list + "&launched=early", nil
	case i < 0:
		return list + "&launched=missing", nil
	case !items[i].Open:
		return list + "&launched=early", nil
	case item.Kind != workshop.LessonItem && items[i].Dates.Closed(c.Store.Now()):
		return list + "&launched=closed", nil
	}
	return items[i].Page, nil
}

func opensWholeWorkshop(launch *lti.Launch) bool {
	return launch.Item() == "" || launch.Item() == workshop.WholeWorkshop
}
