package web_test

import (
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/sso"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

// signOn is a server with single sign-on, and a workshop whose owner has a password.
type signOn struct {
	t          *testing.T
	provider   *mockoidc.MockOIDC
	config     *sso.Provider
	store      *store.Store
	log        strings.Builder
	url        string
	owner      *Browser
	base, code string
}

func newSignOn(t *testing.T) *signOn {
	provider, err := mockoidc.Run()
	NoError(t, err)
	t.Cleanup(func() { _ = provider.Shutdown() })
	s := &signOn{t: t, provider: provider, store: OpenStore(t, t.TempDir()), config: &sso.Provider{
		Issuer: provider.Issuer(), ClientID: provider.ClientID, ClientSecret: provider.ClientSecret,
		Instructors: []string{"Allowed@example.edu", "@staff.example.edu"},
	}}
	app, _ := Application(t, s.store, PassAll, slog.New(slog.NewTextHandler(&s.log, nil)),
		func(c *handler.Config) { c.SignIn = s.config })
	server := httptest.NewServer(app)
	t.Cleanup(server.Close)
	word, err := s.store.SignIn.SetupLink(t.Context(), "Owner")
	NoError(t, err)
	s.url = server.URL
	s.owner = s.open("/class/setup/"+word).Submit("", "password=correct horse")
	s.base = s.owner.Send("/class/new", url.Values{"title": {"Course"}, "task": {ExerciseA}}).URL.Path
	s.code = Column(t, s.store, "SELECT code FROM workshops")[0]
	return s
}

func (s *signOn) open(path string) *Browser { return NewBrowser(s.t, nil).Open(s.url + path) }

func (s *signOn) staff(page, form string) *Browser {
	values, err := url.ParseQuery(form)
	NoError(s.t, err)
	return s.owner.Send(s.url+s.base+page, values)
}

// user is a person at the provider. change alters their ID token.
type user struct {
	*mockoidc.MockUser
	change func(*mockoidc.IDTokenClaims)
}

func (u user) Claims(scopes []string, claims *mockoidc.IDTokenClaims) (jwt.Claims, error) {
	if u.change != nil {
		u.change(claims)
	}
	return u.MockUser.Claims(scopes, claims)
}

// next sets who signs in next. An address that ends in a question mark is not verified.
func (s *signOn) next(subject, email string) *user {
	email, unverified := strings.CutSuffix(email, "?")
	u := &user{MockUser: &mockoidc.MockUser{Subject: subject, PreferredUsername: subject, Email: email,
		EmailVerified: !unverified}}
	s.provider.QueueUser(u)
	return u
}

func (s *signOn) asStaff(subject, email string) *Browser {
	s.next(subject, email)
	return s.open("/class/").Submit("/oidc/sign-in")
}

func (s *signOn) asLearner(subject, email, code string) *Browser {
	s.next(subject, email)
	return s.open("/join").Send("/oidc/sign-in", url.Values{"for": {"code"}, "code": {code}})
}

func TestSigningInMakesOnlyAllowedOrInvitedPeopleStaff(t *testing.T) {
	s := newSignOn(t)
	for _, email := range []string{"other@example.edu", "allowed@example.edu?", "x@evilstaff.example.edu",
		"x@staff.example.edu.test"} {
		s.asStaff("Owner", email).Expect(403, "There is no staff account for").Open("/class/").Expect(200, "Password")
	}
	s.asStaff("first", "ALLOWED@example.edu").Expect(200, "New workshop").Open(s.base).Expect(404)
	s.asStaff("first", "changed@example.org").Expect(200, "Signed in as first")
	s.asStaff("Owner", "anyone@staff.example.edu").Expect(200, "New workshop").Open(s.base).Expect(404)

	link := regexp.MustCompile(`/class/invitation/\w+`).FindString(s.staff("/staff", "name=Helper&role=assistant").Body)
	s.next("helper", "helper@example.org")
	s.open(link).Submit("/oidc/sign-in").Expect(200, "Course").Open("/class/new").Expect(403)
	s.asStaff("helper", "").Expect(200, "Course")
	s.next("late", "late@example.org")
	s.open("/").Send("/oidc/sign-in", url.Values{"for": {"invitation"},
		"invitation": {link[len("/class/invitation/"):]}}).Expect(404)
	s.asStaff("late", "").Expect(403)
}

func TestLinkingAnAccountNeedsItsSession(t *testing.T) {
	s := newSignOn(t)
	s.next("owner", "owner@example.org")
	s.open("/").Send("/oidc/sign-in", url.Values{"for": {"own-account"}}).Expect(403, "with your password first")

	// A sign-in that began in another session links nothing, even if its cookie arrives.
	other := s.open("/")
	other.Stops = true
	next := strings.TrimPrefix(other.Send("/oidc/sign-in", url.Values{"for": {"own-account"}}).Received.Get("Refresh"),
		"0; url=")
	s.owner.Jar.SetCookies(other.URL, other.Jar.Cookies(other.URL))
	s.next("intruder", "")
	s.owner.Open(next).Expect(403, "no record")
	s.asStaff("intruder", "").Expect(403)

	s.next("owner", "owner@example.org")
	s.owner.Open(s.url+"/class/").Submit("/oidc/sign-in").Expect(200, "owner@example.org at")
	s.asStaff("owner", "").Expect(200, "Signed in as Owner")
	colleague := s.asStaff("colleague", "allowed@example.edu")
	s.next("owner", "")
	colleague.Submit("/oidc/sign-in").Expect(403, "another account")

	word, err := s.store.SignIn.SetupLink(t.Context(), "Owner")
	NoError(t, err)
	s.open("/class/setup/"+word).Submit("", "password=another password")
	s.asStaff("owner", "").Expect(403)
}

func TestAWorkshopAdmitsOnlyOneDomain(t *testing.T) {
	s := newSignOn(t)
	s.staff("/settings", "title=Course&email-domain=example.edu").Expect(422, "everyone must sign in")
	s.staff("/settings", "title=Course&sign-in-only=1&email-domain=a.edu, b.edu").Expect(422, "one email domain")
	s.staff("/settings", "title=Course&sign-in-only=1&email-domain=@Example.edu ").
		Expect(200, "email domain from any to example.edu")
	wrong := s.asLearner("a", "a@notexample.edu", s.code).Expect(403, "only addresses at example.edu")
	wrong.Stops = true
	ExpectText(t, wrong.Submit("/oidc/sign-in").Received.Get("Refresh"), "prompt=login")
	s.asLearner("a", "a@example.edu?", s.code).Expect(403, "has not verified")
	s.asLearner("a", "a@example.edu", "").Expect(403, "has not joined")
	s.next("a", "a@example.edu")
	s.open("/join").Submit("/join", "code="+s.code, "name=Typed").Expect(200, "You are a.").Open("/class/").
		Expect(200, "Password")
	s.asLearner("a", "new@example.edu", "").Expect(200, "You are a.")
	s.asLearner("b", "a@example.edu", s.code).Expect(200, "You are b.") // an address identifies no one

	s.staff("/closing", "")
	s.asLearner("c", "c@example.edu", s.code).Expect(403, "closed")
	s.asLearner("a", "a@example.edu", s.code).Expect(200, "You are a.")
	s.staff("/people/"+Column(t, s.store, "SELECT id FROM learners WHERE name = 'a'")[0]+"/delete", "")
	s.asLearner("a", "a@example.edu", "").Expect(403, "removed you")
	if names := Column(t, s.store, "SELECT name FROM learners"); len(names) != 2 {
		t.Errorf("refused people were stored: %q", names)
	}
}

func TestSigningInClaimsAPlaceOnTheRoster(t *testing.T) {
	s := newSignOn(t)
	s.staff("/people/roster", "sure=1&text=Name,Email\nListed One,one@example.edu\nListed Two,two@example.edu")
	s.staff("/people/admission", "roster-only=1")
	s.asLearner("Listed One", "one@example.edu?", s.code).Expect(403, "is not on it")
	b := s.asLearner("one", "one@example.edu", s.code).Expect(200, "You are Listed One.")
	s.asLearner("other", "one@example.edu", s.code).Expect(403, "is not on it")
	s.staff("/settings", "title=Course&approve-erasure=0")
	b.Send("/my/delete", nil)
	if left := Column(t, s.store, "SELECT subject FROM learner_identities"); len(left) > 0 {
		t.Errorf("erasure left %q", left)
	}
	s.asLearner("one", "one@example.edu", s.code).Expect(200, "You are Listed One.")
}

func TestAPersonalLinkIsNotEnoughOnceSignInIsRequired(t *testing.T) {
	s := newSignOn(t)
	b := s.open("/join").Submit("/join", "code="+s.code, "name=Typed")
	link, entry := "/join/"+b.URL.Query().Get("link"), Column(t, s.store, "SELECT id FROM learners")[0]
	s.staff("/settings", "title=Course&sign-in-only=1")
	s.open(link).Expect(200, "Sign in to continue").Open("/api/v1/class/runs").Expect(401)
	s.next("a", "")
	s.open(link).Submit("/oidc/sign-in").Expect(200, "You are Typed.")
	s.next("friend", "")
	s.open(link).Submit("/oidc/sign-in").Expect(403, "signs in with another account")
	s.next("friend", "")
	s.open("/").Send("/oidc/sign-in", url.Values{"for": {"own-entry"}, "own-entry": {entry}}).Expect(403, "nothing was linked")

	s.staff("/people/"+entry+"/unlink", "").Expect(200)
	s.asLearner("a", "", "").Expect(403)
	b.Open("/api/v1/class/runs").Expect(401)
	s.staff("/settings", "title=Course&sign-in-only=0")
	s.next("b", "")
	b.Open(link).Submit("/oidc/sign-in").Expect(200)
	s.asLearner("b", "", "").Expect(200, "You are Typed.")
}

func TestSigningInOpensEveryJoinedWorkshop(t *testing.T) {
	s := newSignOn(t)
	s.staff("/copy", "title=Second")
	for _, code := range Column(t, s.store, "SELECT code FROM workshops") {
		s.asLearner("a", "", code).Expect(200)
	}
	s.asLearner("a", "", "").Expect(200, ">Course<", ">Second<")
}

func TestBadSignInsAreRefused(t *testing.T) {
	s := newSignOn(t)
	refused := func(b *Browser, status int, advice, logged string) {
		t.Helper()
		reference := regexp.MustCompile(`<code>(\w+)<`).FindStringSubmatch(b.Expect(status, advice).Body)[1]
		ExpectText(t, regexp.MustCompile("reference="+reference+".*").FindString(s.log.String()), logged)
		b.Open("/class/").Expect(200, "Password")
	}
	changed := func(change func(*mockoidc.IDTokenClaims)) *Browser {
		s.next("a", "allowed@example.edu").change = change
		return s.open("/class/").Submit("/oidc/sign-in")
	}
	past := jwt.NewNumericDate(time.Now().Add(-time.Minute))
	refused(changed(func(c *mockoidc.IDTokenClaims) { c.ExpiresAt = past }), 403, "has expired", "expired at")
	refused(changed(func(c *mockoidc.IDTokenClaims) { c.Audience = []string{"other"} }), 403, "administrator", "for the client")
	refused(changed(func(c *mockoidc.IDTokenClaims) { c.Issuer = "https://other.test" }), 403, "administrator",
		"from the issuer")
	refused(changed(func(c *mockoidc.IDTokenClaims) { c.Nonce = "other" }), 403, "no record", "nonce")

	// The response works once, and only in the browser that asked for it.
	b := s.open("/class/")
	var callback *http.Request
	b.CheckRedirect = func(r *http.Request, _ []*http.Request) error { callback = r; return http.ErrUseLastResponse }
	s.next("a", "allowed@example.edu")
	ExpectText(t, b.Submit("/oidc/sign-in").URL.RawQuery, "code_challenge_method=S256")
	b.CheckRedirect = nil
	cookies := b.Jar.Cookies(callback.URL)
	refused(s.open(callback.URL.RequestURI()), 403, "no record", "no record")
	b.Open(callback.URL.String()).Expect(200, "New workshop")
	again := s.open("/")
	again.Jar.SetCookies(callback.URL, cookies)
	refused(again.Open(callback.URL.String()), 403, "already used", "replayed")
	again.Jar.SetCookies(callback.URL, cookies)
	refused(again.Open(callback.URL.String()+"&error=access_denied"), 403, "declined", "access_denied")

	published := s.provider.Keypair.PrivateKey
	other, err := mockoidc.RandomKeypair(2048)
	NoError(t, err)
	s.provider.Keypair.PrivateKey = other.PrivateKey
	refused(changed(nil), 403, "could not verify", "signature")
	s.provider.Keypair.PrivateKey = published

	s.config.ClientSecret = "mistyped-secret"
	refused(changed(nil), 403, "administrator", "check the client ID and secret")
	ExpectNoText(t, s.log.String(), "mistyped-secret", callback.URL.Query().Get("code"))
}

func TestTheServerWorksWhileTheProviderIsDown(t *testing.T) {
	s := newSignOn(t)
	s.provider.QueueError(&mockoidc.ServerError{Code: 503, Error: "down"})
	s.open("/class/").Submit("/oidc/sign-in").Expect(502, "cannot reach")
	s.open("/join").Submit("/join", "code="+s.code, "name=Typed").Expect(200, "You are Typed.")
	s.asLearner("a", "", s.code).Expect(200, "You are a.")
}

// profile is a person whose ID token and UserInfo response have only the given claims.
type profile struct{ token, userInfo Object }

func (p profile) ID() string                        { return "subject" }
func (p profile) Userinfo([]string) ([]byte, error) { return json.Marshal(p.userInfo) }

func (p profile) Claims(_ []string, standard *mockoidc.IDTokenClaims) (jwt.Claims, error) {
	claims := jwt.MapClaims(maps.Clone(p.token))
	return claims, json.Unmarshal([]byte(JSONText(standard)), &claims)
}

func (s *signOn) joinWith(token, userInfo Object) *Browser {
	s.provider.QueueUser(profile{token, userInfo})
	return s.open("/join").Send("/oidc/sign-in", url.Values{"for": {"code"}, "code": {s.code}})
}

func TestTheProfileCanComeFromUserInfo(t *testing.T) {
	s := newSignOn(t)
	s.joinWith(Object{}, Object{"sub": "other", "name": "Other"}).Expect(403, "could not verify")
	ExpectText(t, s.log.String(), "sub of UserInfo differs")
	s.joinWith(Object{}, Object{"name": "Without Subject"}).Expect(200, "You are User ")
	s.joinWith(Object{}, Object{"sub": "subject", "given_name": "Ada", "family_name": "Example"}).Expect(200, "You are Ada Example")
}

func TestAnEntraAddressNeedsItsClaimOrTheFlag(t *testing.T) {
	for _, trusted := range []bool{false, true} {
		s := newSignOn(t)
		s.staff("/people/roster", "sure=1&text=Name,Email\nListed,ada@example.edu")
		s.staff("/people/admission", "roster-only=1")
		token := Object{"name": "Ada", "email": "ada@example.edu"}
		s.joinWith(token, Object{"sub": "subject"}).Expect(403, "is not on it")
		ExpectText(t, s.log.String(), "email_verified and xms_edov are missing", "--oidc-trust-email")
		if s.config.TrustEmail = trusted; !trusted {
			token["xms_edov"] = true
		}
		s.joinWith(token, nil).Expect(200, "You are Listed")
	}
}

func TestATestExplainsASignIn(t *testing.T) {
	s := newSignOn(t)
	word, err := s.store.SignIn.NewTicket(t.Context(), signinstore.SignInTestTicket, "", time.Hour)
	NoError(t, err)
	s.provider.QueueUser(profile{Object{"email": "allowed@example.edu", "aio": "secret"}, Object{"sub": "subject", "name": "Ada"}})
	b := s.open(handler.SignInTestPath+word).Submit("", "test=sign-in").
		Expect(200, "Ada", "UserInfo", "aio", "None that counts", "--oidc-trust-email", "Gets no staff account")
	ExpectNoText(t, b.Body, "secret", "eyJ")
	s.next("allowed", "allowed@example.edu")
	b.Open(handler.SignInTestPath+word).Submit("", "test=sign-in").Expect(200, "can create workshops").
		Open("/class/").Expect(200, "Password")
	s.next("allowed", "allowed@example.edu")
	b.Send("/oidc/sign-in", url.Values{"for": {"test"}}).Expect(403, "test has expired")
}

// addSignIns gives a workshop of the table of roles an LMS course, and its owner an identity.
func addSignIns(t *testing.T, s *store.Store, w *workshop.Workshop, ids map[string]string) {
	const lms = "https://lms.test"
	p := &lti.Platform{ID: "platform", Issuer: lms, ClientID: "client", AuthURL: lms, TokenURL: lms, KeySetURL: lms}
	NoError(t, s.LTI.SavePlatform(t.Context(), p, ""))
	launch := &lti.Launch{}
	launch.Context.ID = w.ID
	NoError(t, s.LTI.ConnectCourse(t.Context(), p, launch, w))
	NoError(t, s.SignIn.LinkAccount(t.Context(), w.Instructor, workshop.Identity{Issuer: "provider", Subject: w.Instructor}))
	AddLTIKeys(t, s)
	var err error
	ids["{registration}"], err = s.SignIn.NewTicket(t.Context(), signinstore.RegistrationTicket, "", time.Hour)
	NoError(t, err)
	ids["{test}"], err = s.SignIn.NewTicket(t.Context(), signinstore.SignInTestTicket, "", time.Hour)
	NoError(t, err)
	ids["{owner}"], ids["{course}"] = w.Instructor, Column(t, s, "SELECT id FROM lti_courses WHERE workshop = ?", w.ID)[0]
}
