package ltitest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
)

// Mode selects the platform whose behavior is imitated.
type Mode string

const (
	Moodle Mode = "moodle"
	Canvas Mode = "canvas"
)

// CanvasHost is the issuer's host in Canvas mode, unless Options.Issuer is set. As with hosted Canvas, it serves only
// the OpenID configuration.
const CanvasHost = "canvas.lms.test"

// Options are the settings and faults of a platform. Its functions must not call the platform.
type Options struct {
	URL      string           // the base URL, without a path
	Issuer   string           // in Canvas mode: the base URL of another host that leads to the platform
	Client   *http.Client     // fetches the keys of tools
	Now      func() time.Time // the platform's clock
	PageSize int              // of rosters and line item lists; initially 2

	Outage       bool   // the token endpoint, AGS and NRPS return 503
	Throttle     int    // the next Throttle requests to them return 403, as Canvas does
	FailsFor     string // the scores of this user return 500
	OmitLineItem bool   // launches have no lineitem claim
	OmitNames    bool   // launches and rosters have no names or email addresses
	SingleItem   bool   // Deep Linking has accept_multiple set to false

	AlterClaims func(claims map[string]any) // changes each ID token before it is signed
	WrongKey    bool                        // ID tokens name the published key, but another key signs them
}

// Platform is a fake LMS. It is safe for concurrent use, and serves one request at a time.
type Platform struct {
	mode Mode
	mux  *http.ServeMux

	mu            sync.Mutex
	options       Options
	serial        int
	key           jose.JSONWebKey
	tools         []Tool
	courses       map[string]*course
	registrations map[string]bool    // unused registration tokens
	messages      map[string]message // by lti_message_hint
	grants        map[string]grant   // by access token
	used          map[string]bool    // the jti and nonce values that tools have sent
	scores        []Score
}

// New returns a platform without tools or courses. Set Options.URL before using it.
func New(mode Mode) *Platform {
	p := &Platform{
		mode: mode, mux: http.NewServeMux(), key: firstKey(),
		options: Options{Client: &http.Client{Timeout: 10 * time.Second}, Now: time.Now, PageSize: 2},
		courses: map[string]*course{}, registrations: map[string]bool{}, messages: map[string]message{},
		grants: map[string]grant{}, used: map[string]bool{},
	}
	for pattern, serve := range map[string]handler{
		"GET /.well-known/openid-configuration": p.serveConfiguration,
		"POST /register":                        p.serveRegistration,
		"GET /jwks":                             p.serveKeys,
		"/authorize":                            p.serveAuthorization,
		"POST /deep-links/{hint}":               p.serveDeepLinkReturn,
		"POST /token":                           p.serveToken,

		"GET /courses/{course}/members":                  p.service(p.serveRoster, ScopeRoster),
		"GET /courses/{course}/lineitems":                p.service(p.serveLineItems, ScopeLineItem, ScopeLineItemRead),
		"POST /courses/{course}/lineitems":               p.service(p.serveNewLineItem, ScopeLineItem),
		"GET /courses/{course}/lineitems/{item}":         p.service(p.serveLineItem, ScopeLineItem, ScopeLineItemRead),
		"POST /courses/{course}/lineitems/{item}/scores": p.service(p.serveScore, ScopeScore),

		"GET /admin":                   p.serveAdminPage,
		"GET /courses/{course}":        p.inCourse(p.serveCoursePage),
		"GET /courses/{course}/launch": p.inCourse(p.serveLaunchPage),

		"GET /control/courses/{course}/gradebook":         p.inCourse(p.serveGradebook),
		"PUT /control/courses/{course}/members/{user}":    p.inCourse(serveSetMember),
		"DELETE /control/courses/{course}/members/{user}": p.inCourse(serveDropMember),
		"POST /control/courses/{course}/copy":             p.inCourse(p.serveCopy),
		"GET /control/scores":                             p.serveScoreLog,
		"PUT /control/outage":                             p.serveOutage,
	} {
		p.mux.Handle(pattern, serve)
	}
	return p
}

func (p *Platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	defer p.lock()()
	p.mux.ServeHTTP(w, r)
}

// Set changes the options.
func (p *Platform) Set(change func(*Options)) {
	defer p.lock()()
	change(&p.options)
}

// Endpoints are what an administrator enters in a tool to register the platform manually.
type Endpoints struct{ Issuer, Authorization, Token, JWKS string }

// Endpoints returns the platform's issuer and URLs.
func (p *Platform) Endpoints() Endpoints {
	defer p.lock()()
	return p.endpoints()
}

func (p *Platform) endpoints() Endpoints {
	base := p.options.URL
	issuer := byMode(p, base, cmp.Or(p.options.Issuer, "https://"+CanvasHost))
	return Endpoints{issuer, base + "/authorize", base + "/token", base + "/jwks"}
}

func (p *Platform) lock() (unlock func()) {
	p.mu.Lock()
	return p.mu.Unlock
}

func (p *Platform) newID(kind string) string {
	p.serial++
	return fmt.Sprintf("%s-%d", kind, p.serial)
}

func byMode[T any](p *Platform, moodle, canvas T) T {
	if p.mode == Canvas {
		return canvas
	}
	return moodle
}

type object = map[string]any

// A handler's error is sent as text, with status 400 unless it is a refusal.
type handler func(http.ResponseWriter, *http.Request) error

func (h handler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if err := h(w, r); err != nil {
		refused, _ := err.(refusal)
		http.Error(w, err.Error(), cmp.Or(refused.status, http.StatusBadRequest))
	}
}

type refusal struct {
	status int
	reason string
}

func (r refusal) Error() string { return r.reason }

// require returns an error with the reason unless ok. cmp.Or picks the first of several.
func require(ok bool, reason string) error {
	if ok {
		return nil
	}
	return refusal{http.StatusBadRequest, reason}
}

func readJSON(r *http.Request, mediaType string, into any) error {
	if r.Header.Get("Content-Type") != mediaType {
		return refusal{http.StatusUnsupportedMediaType, "Content-Type must be " + mediaType}
	}
	return json.NewDecoder(r.Body).Decode(into)
}

func writeJSON(w http.ResponseWriter, status int, mediaType string, value any) error {
	w.Header().Set("Content-Type", mediaType)
	w.WriteHeader(status)
	return json.NewEncoder(w).Encode(value)
}
