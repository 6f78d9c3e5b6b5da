package lms_test

import (
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

const claim = "https://purl.imsglobal.org/spec/lti/claim/"

func TestALaunchOpensItsItem(t *testing.T) {
	inBothModes(t, func(t *testing.T, c *campus) {
		pages := map[string]string{
			ExerciseA: "/exercises/" + ExerciseA + "/#", "lesson:put-and-get": "/lessons/put-and-get/#",
			IncidentItem: "/on-call/#exercise-" + IncidentItem, workshop.ExamUnit: "/exam/#", workshop.WholeWorkshop: "/my/#",
		}
		c.connect(ExerciseA, "lesson:put-and-get", IncidentItem, workshop.ExamUnit, workshop.WholeWorkshop)
		b := c.browser()
		for item, want := range pages {
			c.launch(b, "one", item)
			if got := b.URL.Path + "#" + b.URL.Fragment; got != want || b.URL.Query().Get("learner") != c.entry("one") {
				t.Errorf("%s opens %s, want %s", item, b.URL, want)
			}
		}
		b.Open("/my/").Expect(200, "You are User one")
		if devices := Column(t, c.store, "SELECT DISTINCT device FROM sessions WHERE learner <> ''"); len(devices) != 1 {
			t.Errorf("each launch counts as another device: %q", devices)
		}
		if lesson, exam := c.link("lesson:put-and-get"), c.link(workshop.ExamUnit); lesson.Maximum != 0 ||
			exam.Maximum != 100 {
			t.Errorf("a lesson has %v points and the exam %v", lesson.Maximum, exam.Maximum)
		}

		c.staff("/items/remove", "item="+ExerciseA)
		c.launch(b, "one", ExerciseA).Expect(200, "is not in this workshop")
		c.launch(c.teacher, "teacher", ExerciseA).Expect(200, "is not in this")
		c.staff("/settings", "title=Course&opens="+c.now().Add(time.Hour).UTC().Format(time.RFC3339))
		c.launch(b, "one", IncidentItem).Expect(200, "is not open yet")
		c.staff("/settings", "title=Course")
		c.staff("/archive", "")
		c.launch(b, "one", IncidentItem).Expect(200, "workshop is closed")
		c.enroll("new", ltitest.Learner)
		c.launch(c.browser(), "new", IncidentItem).Expect(403, "workshop is closed")
	})
}

var reference = regexp.MustCompile(`reference <code>(\w+)<`)

// expectRefusal checks the page, its line in the log, and that no one was signed in.
func (c *campus) expectRefusal(b *Browser, advice, logged string) {
	c.t.Helper()
	b.Expect(403, advice)
	_, line, _ := strings.Cut(c.log.String(), "reference="+reference.FindStringSubmatch(b.Body)[1])
	line, _, _ = strings.Cut(line, "\n")
	ExpectText(c.t, line, logged)
	b.Open(site + "/api/v1/class/runs").Expect(401)
}

func TestBadLaunchesAreRefused(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	now := c.now().Unix()
	for name, bad := range map[string]struct {
		claims         Object
		advice, logged string
	}{
		"expired":         {Object{"exp": now - 1}, "has expired", "expired at"},
		"old":             {Object{"iat": now - 3600, "exp": now + 3600}, "has expired", "issued at"},
		"from the future": {Object{"iat": now + 3600, "exp": now + 7200}, "has expired", "issued at"},
		"other client":    {Object{"aud": "other", "azp": "other"}, "Tell the administrator", `client ID \"other\"`},
		"other audience":  {Object{"aud": "other", "azp": c.client}, "Tell the administrator", "is for the client"},
		"two audiences": {Object{"aud": []string{c.client, "other"}, "azp": ""}, "Tell the administrator",
			"is for the client"},
		"other issuer":     {Object{"iss": "https://other.test"}, "Tell the administrator", "other.test"},
		"other deployment": {Object{claim + "deployment_id": "other"}, "Tell the administrator", "--deployment"},
		"other nonce":      {Object{"nonce": "other"}, "no record", "nonce"},
		"anonymous":        {Object{"sub": ""}, "Tell the administrator", "does not identify"},
		"other version":    {Object{claim + "version": "1.1"}, "Tell the administrator", "unsupported"},
		"no course":        {Object{claim + "context": Object{}}, "Tell the administrator", "not from a course"},
		"no course role": {Object{claim + "roles": []string{"http://purl.imsglobal.org/vocab/lis/v2/institution/person#Instructor"}},
			"Enroll in the course", `in the course, and has [\"http`},
	} {
		t.Log(name)
		c.Set(func(o *ltitest.Options) {
			o.AlterClaims = func(claims Object) {
				for name, value := range bad.claims {
					claims[name] = value
				}
			}
		})
		c.expectRefusal(c.launch(c.browser(), "one", ExerciseA), bad.advice, bad.logged)
	}
	c.Set(func(o *ltitest.Options) { o.AlterClaims, o.WrongKey = nil, true })
	c.expectRefusal(c.launch(c.browser(), "one", ExerciseA), "could not verify", "signature")
	c.expectRefusal(c.browser().Send(site+"/lti/launch", url.Values{"id_token": {"x"}}), "could not verify", "not a signed JWT")
	c.expectRefusal(c.browser().Send(site+"/lti/launch", url.Values{"error": {"login_required"}}), "declined", "login_required")
	c.expectPeople()

	c.Set(func(o *ltitest.Options) { o.WrongKey = false })
	c.RotateKey()
	c.launch(c.browser(), "one", ExerciseA)
	c.expectPeople("User one")
	ExpectNoText(t, c.log.String(), "eyJ") // no token
}

func TestATokenWorksOnceAndInOneBrowser(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	own := c.browser()
	own.Stops = true
	action, fields := c.launch(own, "one", ExerciseA).Submit("/lti/launch").Form("/lti/enter")
	proof := own.Jar.Cookies(own.URL)[0].Value
	c.expectRefusal(c.browser().Send(site+action, fields), "no record", "no record")

	// Another site that has a launch and its proof cannot sign a visitor in with them.
	fields.Set("proof", proof)
	visitor := c.browser()
	visitor.Header.Set("Sec-Fetch-Site", "cross-site")
	visitor.Send(site+action, fields).Expect(403, "another site")

	// A frame without cookies sends the proof in the form.
	c.browser().Send(site+action, fields).Open("/my/").Expect(200, "User one")
	c.restart()
	c.expectRefusal(own.Send(action, fields), "already used", "replayed")
}

func TestUnreachableKeysAreNotCalledAWrongSignature(t *testing.T) {
	c := newCampus(t, ltitest.Moodle)
	c.sites["lms.test"] = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if "https://lms.test"+r.URL.Path == c.Endpoints().JWKS {
			w.WriteHeader(503)
		} else {
			c.ServeHTTP(w, r)
		}
	})
	c.deepLink(c.teacher, "teacher").Expect(502, "cannot reach")
}

func TestOnlyDeepLinkingStaysInAFrame(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	b := c.browser()
	b.Header.Set("Sec-Fetch-Dest", "iframe")
	c.deepLink(b, "teacher").Expect(200, "data-proof", `data-origin="https://lms.test"`)
	ExpectText(t, b.Received.Get("Set-Cookie"), "SameSite=None", "Secure", "Partitioned")
	ExpectNoText(t, JSONText(b.Received), "frame-ancestors", "X-Frame-Options", "Opener", "form-action")
	c.launch(b, "one", ExerciseA).Expect(200, `target="_blank"`)
	address := regexp.MustCompile(`href="([^"]+)"`).FindStringSubmatch(b.Body)[1]
	b.Open(strings.ReplaceAll(address, "&amp;", "&")).Open("/my/").Expect(200, "User one")
	ExpectText(t, JSONText(b.Received), "frame-ancestors 'none'", "form-action 'self'")
}

func TestRegistrationNeedsAnUnusedLink(t *testing.T) {
	c := newCampus(t, ltitest.Moodle)
	link := c.registrationLink()
	c.browser().Open(link).Expect(200, "Paste this link")
	c.browser().Open(c.RegistrationURL(site+"/lti/register/wrong")).Expect(404, "no longer works")

	// A failure leaves the link usable.
	b := c.browser().Open(c.RegistrationURL(link))
	b.Submit("", "openid_configuration=http://lms.test/").Expect(422, "must use https")
	b.Open(c.RegistrationURL(link)).Submit("", "registration_token=wrong").Expect(422, "401")
	impostor := ltitest.New(ltitest.Moodle)
	impostor.Set(func(o *ltitest.Options) { o.URL = "https://other.test" })
	registration := "https://other.test/"
	c.sites["other.test"] = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		own := "https://other.test/"
		w.Write([]byte(JSONText(Object{
			"issuer": c.Endpoints().Issuer, "authorization_endpoint": own, "token_endpoint": own, "jwks_uri": own,
			"registration_endpoint": registration,
		})))
	})
	b.Open(impostor.RegistrationURL(link)).Submit("").Expect(422, "already registered with other keys")
	registration = "https://lms.test/register"
	b.Open(impostor.RegistrationURL(link)).Submit("").Expect(422, "neither its issuer")

	action, fields := b.Open(c.RegistrationURL(link)).Form("")
	b.Send(action, fields).Expect(200, "is registered").Send(action, fields).Expect(404, "no longer works")
	if len(c.Tools()) != 2 {
		t.Errorf("the platform has %d tools", len(c.Tools()))
	}
	ExpectNoText(t, c.log.String(), strings.TrimPrefix(link, site+"/lti/register/"))
	link = c.registrationLink()
	c.wait(2 * time.Hour)
	b.Open(c.RegistrationURL(link)).Expect(404)
}

func TestRotationKeepsTheCachedKeysValid(t *testing.T) {
	c := newCampus(t, ltitest.Moodle).connect(ExerciseA)
	cached := c.browser().Open(site+"/lti/jwks").Expect(200, `"alg":"RS256"`, `"use":"sig"`, `"kid"`).Body
	ExpectNoText(t, cached, `"d"`)
	NoError(t, c.store.LTI.RotateLTIKeys(t.Context()))
	NoError(t, c.store.LTI.RotateLTIKeys(t.Context()))
	published := c.browser().Open(site + "/lti/jwks").Body
	kids := regexp.MustCompile(`"kid":"[^"]+"`)
	if before, after := kids.FindAllString(cached, -1), kids.FindAllString(published, -1); len(after) != 3 ||
		after[0] != before[1] {
		t.Errorf("the keys went from %q to %q", before, after)
	}
	c.earn("one", ExerciseA, 6)
	c.expectGrades(0, "one Kill the leader 6/6")
}

func TestATestExplainsALaunchAndSignsNoOneIn(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	c.browser().Open(site + handler.SignInTestPath + "wrong").Expect(404)
	word, err := c.store.SignIn.NewTicket(t.Context(), signinstore.SignInTestTicket, "", time.Hour)
	NoError(t, err)
	b := c.browser()
	test := func(user string, changed Object) *Browser {
		c.Set(func(o *ltitest.Options) { o.AlterClaims = func(claims Object) { maps.Copy(claims, changed) } })
		return c.launch(b.Open(site+handler.SignInTestPath+word).Submit("", "test=launch"), user, ExerciseA)
	}
	test("one", Object{"name": "<b>", "custom_token": "secret"}).
		Expect(200, "Enters as a learner", "membership#Learner", "custom_token", "Can be sent")
	ExpectNoText(t, b.Body, "secret", "eyJ", "<b>")
	test("stranger", nil).Expect(200, "Refused: You are not", "It needs the role Learner", "share names")
	test("one", Object{claim + "deployment_id": "other"}).Expect(200, "Refused as misconfigured", "--deployment")
	b.Open("/api/v1/class/runs").Expect(401)
	c.expectPeople()
	c.Set(func(o *ltitest.Options) { o.AlterClaims = nil })
	c.launch(b, "one", ExerciseA).Open("/my/").Expect(200, "You are User one")
}
