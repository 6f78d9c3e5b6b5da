package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/internal/idtoken"
	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/remote"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/store/ltistore"
)

// A launch takes three requests. The LMS sends the browser to /lti/login, and then posts a token to /lti/launch. Both
// come from another site, so neither changes anything. The second responds with a form for /lti/enter, which is
// same-origin: only that request has the session cookie, and can prove which browser began the launch.

func (c *call) getKeySet() error {
	keys, err := c.Store.LTI.LTIKeys(c.ctx())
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
func (c *call) findPlatform(issuer, clientID string) (*lti.Platform, error) {
	all, err := c.Store.LTI.PlatformsOf(c.ctx(), issuer, clientID)
	if err == nil && len(all) != 1 {
		err = idtoken.Refuse(idtoken.Misconfigured, "%d platforms are registered with the issuer %q and the client ID %q; "+
			"see `quorumlab class lti list`", len(all), issuer, clientID)
	}
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// proofStorage is where the page's script keeps a proof, in case a frame gets no cookie.
type proofStorage struct{ State, Target, Origin string }

func (c *call) proofStorageOf(p *lti.Platform, state string) proofStorage {
	return proofStorage{state, c.FormValue("lti_storage_target"), remote.Origin(p.AuthURL)}
}

func (c *call) startLaunch() error {
	p, err := c.findPlatform(c.FormValue("iss"), c.FormValue("client_id"))
	if err != nil {
		return err
	}
	login := c.Request().Form
	target, _, _ := strings.Cut(login.Get("target_link_uri"), "?")
	framed := !slices.Contains([]string{"", "document"}, c.Request().Header.Get("Sec-Fetch-Dest")) && !login.Has("window")
	if framed && !strings.HasSuffix(target, lti.DeepLinkPath) {
		// The lab needs its own window for its cookie and its saved runs. The LMS's hints work once, so they are still unused.
		login.Set("window", "1")
		again := url.URL{Path: c.subpath() + lti.LoginPath, RawQuery: login.Encode()}
		return c.render(http.StatusOK, "lti-window", "Open the activity", view{"Target": again.String()})
	}
	proof := idtoken.NewProof()
	c.SetCookie(c.proofCookie(proof.State(), string(proof)))
	request := p.AuthRequest(login, c.publicBase()+lti.LaunchPath, proof)
	if !framed {
		return c.Redirect(http.StatusFound, request)
	}
	return c.render(http.StatusOK, "leaving", "Signing in",
		view{"Target": request, "Name": p.Name, "Proof": proof, "Storage": c.proofStorageOf(p, proof.State())})
}

// verifyLaunch checks everything about the form's token, except which browser it is for.
func (c *call) verifyLaunch() (*lti.Platform, *lti.Launch, error) {
	if problem := c.FormValue("error"); problem != "" {
		return nil, nil, idtoken.Refuse(idtoken.Declined, "the LMS returned %q: %q", problem, c.FormValue("error_description"))
	}
	token, client := c.FormValue("id_token"), "launch "+c.RealIP()
	issuer, clientID, err := lti.Sender(token)
	if err != nil {
		return nil, nil, err
	}
	p, err := c.findPlatform(issuer, clientID)
	if err != nil {
		return nil, nil, err
	} else if err := c.checkAttempts(client); err != nil {
		return nil, nil, err
	}
	launch, err := c.Tool.Verify(c.ctx(), p, token)
	if refusal, ok := errors.AsType[idtoken.Refusal](err); ok && refusal.Reason == idtoken.Untrusted {
		c.failAttempt(client) // each wrong signature makes the server fetch the platform's keys
	}
	if err != nil {
		return nil, nil, err
	}
	return p, launch, c.Store.SignIn.CheckNonce(c.ctx(), launch.Nonce)
}

func (c *call) receiveLaunch() error {
	p, _, err := c.verifyLaunch()
	if err != nil {
		return err
	}
	state := c.FormValue("state")
	return c.render(http.StatusOK, "lti-post", "Signing in", view{
		"Heading": "Signing in", "Action": c.subpath() + "/lti/enter", "Storage": c.proofStorageOf(p, state),
		"Fields": map[string]string{"id_token": c.FormValue("id_token"), "state": state, "proof": ""},
	})
}

func (c *call) showLaunchHelp() error {
	return workshop.Invalid("this address works only from an LMS. Open the activity in your course")
}

func (c *call) completeLaunch() error {
	p, launch, err := c.verifyLaunch()
	if err != nil {
		return err
	}
	proof := idtoken.Proof(cmp.Or(c.takeProofCookie(c.FormValue("state")), c.FormValue("proof")))
	if err := proof.Check(launch.Nonce); err != nil {
		return err
	} else if err := c.Store.SignIn.UseNonce(c.ctx(), launch.Nonce); err != nil {
		return err
	}
	course, err := c.Store.LTI.Course(c.ctx(), p, launch.Deployment, launch.Context.ID)
	if err != nil {
		return err
	}
	m := ltistore.CourseMember(p, launch.Member())
	if c.pendingTest() != "" {
		return c.explainLaunch(course, launch, m)
	} else if err := c.Store.LTI.PinDeployment(c.ctx(), p, launch.Deployment); err != nil {
		return err
	}
	entrance, err := m.Entrance(launch.CourseTitle(), launch.IsDeepLinking(), course.Connected())
	c.refusalDetail = fmt.Sprintf("sub %q, context %q", m.Subject, launch.Context.ID)
	if missing, ok := errors.AsType[workshop.RoleError](err); ok {
		c.refusalDetail = fmt.Sprintf("it needs the role %s, and has %.200q; %s", missing.Needs, launch.Roles, c.refusalDetail)
	}
	switch {
	case err != nil:
		return err
	case entrance == workshop.AsLearner:
		return c.launchLearner(course, launch, m)
	case entrance == workshop.AsDesigner && !launch.IsDeepLinking():
		return c.renderForDesigner(course, launch)
	}
	return c.beginStaffLaunch(p, launch)
}

// checkTerm refuses a member of a new class. They may arrive before the roster that shows the old one leaving, so it
// reads that first. If the LMS does not provide it, the launch is trusted.
func (c *call) checkTerm(course *ltistore.Course, launch *lti.Launch, m workshop.CourseMember) error {
	isNew, err := c.Store.LTI.IsNewcomer(c.ctx(), course.Workshop, m.Identity)
	if err != nil || !isNew || m.Test {
		return err
	}
	w, err := c.Store.Records.WorkshopByID(c.ctx(), course.Workshop)
	if err != nil {
		return err
	}
	hadClass := course.RosterURL != "" && !course.Synced.IsZero() && (w.HasExam() || w.HasPastDates(c.Store.Now()))
	if hadClass && !course.NewTerm && w.Archived.IsZero() {
		ctx, cancel := context.WithTimeout(c.ctx(), remote.Timeout)
		defer cancel()
		requested := c.Store.Now()
		members, err := c.Tool.Members(ctx, course.Platform, course.RosterURL)
		if err == nil && c.Store.LTI.SyncRoster(c.ctx(), course, members, requested) == nil {
			if course, err = c.Store.LTI.Course(c.ctx(), course.Platform, launch.Deployment, launch.Context.ID); err != nil {
				return err
			}
		}
	}
	if course.NeedsWorkshop() {
		return workshop.ErrNewTerm
	}
	return nil
}

func (c *call) launchLearner(course *ltistore.Course, launch *lti.Launch, m workshop.CourseMember) error {
	if err := c.checkTerm(course, launch, m); err != nil {
		return err
	}
	l, err := c.Store.LTI.RecordLaunch(c.ctx(), course, launch)
	if err != nil {
		return err
	} else if err := l.Access(); err != nil {
		return err
	} else if err := c.adoptLinks(course, launch.Item()); err != nil {
		return err
	}
	w, err := c.Store.Workshops.WorkshopOf(c.ctx(), l)
	if err != nil {
		return err
	}
	path, err := c.launchPath(w, l, launch)
	if err != nil {
		return err
	}
	// People sign out of the LMS and not of this server, so on a shared computer the last user may have been staff.
	c.session = c.session.WithoutStaff()
	return c.enter(workshop.Person{Learner: l}, path)
}

// launchPath returns the page of the launch's item, or else the learner's list with the reason.
func (c *call) launchPath(w *workshop.Workshop, l *workshop.Learner, launch *lti.Launch) (string, error) {
	list := "/my/?learner=" + l.EntryID()
	items, err := c.progress(w, l, true)
	item := w.Item(launch.Item())
	i := slices.IndexFunc(items, func(it itemProgress) bool { return it.Key == item.Key() })
	switch {
	case err != nil || opensWholeWorkshop(launch):
		return list, err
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
