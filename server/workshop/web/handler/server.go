// Package handler has what all workshop handlers need: the request with its session, rendering and errors.
package handler

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"html/template"
	"io/fs"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/labstack/echo/v4"

	"quorumlab/internal/course/content"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/publicurl"
	"quorumlab/server/workshop/sso"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
)

// Task is an exercise that a workshop may have.
type Task struct {
	ID, Title, Lesson string
	Minutes, Level    int
	Exam              bool                              // of the mock exam, which has all of its tasks or none
	Script            bool                              // a runbook
	Edition           func() (*workshop.Edition, error) // as it is now

	Kind     string // as in package exercises; may be empty
	Unlisted bool   // an exam task that the course's exam does not have, which only a sealed exam can include
}

// Reading is a lesson that a workshop may name.
type Reading struct {
	ID, Title string
	Minutes   int
}

// Module is a part of a track, which a workshop can add as a section.
type Module struct {
	ID, Title, Outcome string
	Track              string   // its title
	Units              []string // in order: an exercise's ID, or workshop.LessonPrefix and a lesson's ID
}

// Config is what the pages of workshops need.
type Config struct {
	Store       *store.Store
	Judging     *grading.Judging
	Lab         string // SHA-256 of the lab that new workshops run in
	Tasks       []Task
	Lessons     []Reading
	ExamMinutes int      // the duration of the course's exam
	Frame       []byte   // a page of the site; its element class-content is ours
	Listens     string   // HOST:PORT, as the operator said
	URL         *url.URL // the public URL, as in server.Config; if nil, links are derived from the request
	Log         *slog.Logger

	Tool   *lti.Tool     // if nil, the server makes its own
	SignIn *sso.Provider // nil without single sign-on

	Questions func(lesson string) []content.Question // returns the marked questions; may be nil
	Modules   []Module
}

// Server answers below /class/, /join, /my/, /lti/ and /oidc/.
type Server struct {
	Config
	routes  []Route
	pages   *template.Template
	before  []byte // of the frame
	after   []byte
	guard   *http.CrossOriginProtection
	guesses *guessLimiter
	bodies  chan struct{}

	Addresses func() []net.IP // of this machine
}

// The place in the frame that is ours.
const (
	slotBegins = `<div id="class-content">`
	slotEnds   = "</div>"
)

// NewServer makes a server that answers the given routes, with the pages in templates/*.html.
func NewServer(config Config, table []Route, templates fs.FS) (*Server, error) {
	s := &Server{Config: config, routes: table, guard: http.NewCrossOriginProtection(),
		guesses: &guessLimiter{failed: map[string][]time.Time{}}, bodies: make(chan struct{}, 16)}
	s.Addresses = publicurl.Addresses
	config.Store.Live.RelayLive()
	for _, path := range []string{lti.LoginPath, lti.LaunchPath} { // an LMS posts to these, and they change nothing
		s.guard.AddInsecureBypassPattern("POST " + path)
	}
	if config.URL != nil { // a proxy may send another Host than the browser's
		if err := s.guard.AddTrustedOrigin(config.URL.Scheme + "://" + config.URL.Host); err != nil {
			return nil, err
		}
	}
	begin := bytes.Index(config.Frame, []byte(slotBegins))
	if begin < 0 {
		return nil, errors.New("the site has no frame for workshops")
	}
	end := begin + bytes.Index(config.Frame[begin:], []byte(slotEnds))
	s.before, s.after = config.Frame[:begin], config.Frame[end+len(slotEnds):]
	var err error
	s.pages, err = template.New("").Funcs(s.templateFuncs()).ParseFS(templates, "templates/*.html")
	return s, err
}

// Call is one request, and who it comes from.
type Call struct {
	echo.Context
	*Server
	Who           workshop.Person
	SessionCookie string
	Renewed       string // the cookie that this request has issued
	Session       signinstore.Session
	Workshop      *workshop.Workshop // of a staff page that has one in its address
	captured      *page              // if set, it receives the page instead of the response

	RefusalDetail string // for the log, if a sign-in is refused: the claim or role that it lacks
}

const (
	cookieName = "quorumlab_class"
	// LearnerHeader selects one of the session's learners, like the query parameter "learner".
	LearnerHeader = "X-Quorumlab-Learner"
)

// handle lets a handler answer whoever may ask. People read an error as a page, programs
// as JSON.
func (s *Server) handle(ctx echo.Context, may workshop.Role, handler func(*Call) error) error {
	c := &Call{Context: ctx, Server: s}
	cause := c.serve(may, handler)
	if c.isSignInRefusal(cause) {
		return c.RenderSignInRefusal(cause, nil)
	}
	err := HTTPError(cause)
	if errors.Is(err, sqldb.ErrUnavailable) {
		c.Response().Header().Set("Retry-After", retryAfterSeconds)
	}
	if errors.Is(err, ErrNotAssigned) {
		// Browsers drop work after this error only, and not after a 404 from a server without --data.
		return c.JSON(http.StatusNotFound,
			map[string]any{"code": "not-found", "message": ErrNotAssigned.Message, "definite": true, "unassigned": true})
	}
	path := ctx.Request().URL.Path
	if err == nil || strings.HasPrefix(path, "/api/") || strings.HasSuffix(path, ".json") || ctx.Response().Committed {
		return err
	}
	if workshop.IsInvalid(cause) && ctx.Request().Method == http.MethodPost {
		if rendered, err := c.renderRefusedForm(cause); rendered || err != nil {
			return err
		}
	}
	return c.renderError(err)
}

func (c *Call) serve(may workshop.Role, handler func(*Call) error) (err error) {
	r := c.Request()
	c.Response().Header().Set("Cache-Control", "no-store")
	if err := c.guard.Check(r); err != nil {
		return echo.NewHTTPError(http.StatusForbidden,
			"This request came from another site. Open the form on this site and submit it again.")
	}
	if cookie, err := r.Cookie(cookieName); err == nil {
		c.SessionCookie = cookie.Value
	}
	if c.Session, err = c.Store.SignIn.AdmitRequest(c.Ctx(), c.SessionCookie); err != nil {
		return err
	}
	wanted := cmp.Or(r.Header.Get(LearnerHeader), c.QueryParam("learner"))
	if c.Who, err = c.Store.SignIn.Identify(c.Ctx(), c.Session, wanted); err != nil {
		return err
	}
	api := strings.HasPrefix(r.URL.Path, "/api/")
	switch {
	case may == workshop.RoleLearner && c.Who.Learner == nil && api:
		return echo.NewHTTPError(http.StatusUnauthorized, "You are not signed in to this workshop.")
	case may == workshop.RoleLearner && c.Who.Learner == nil:
		return c.Redirect(http.StatusSeeOther, "/join")
	case may >= workshop.RoleAssistant && c.Who.Instructor == "":
		return c.Redirect(http.StatusSeeOther, "/class/")
	case may >= workshop.RoleAssistant:
		if err := c.authorizeStaff(may); err != nil {
			return err
		}
	}
	if !api && !strings.HasSuffix(c.Path(), ".json") && r.Method == http.MethodPost {
		if err := readForm(c.Context); err != nil {
			return err
		}
	}
	return handler(c)
}

// authorizeStaff checks the role in the route's workshop, which it loads. Outside a workshop, an instructor is whoever
// can create one.
func (c *Call) authorizeStaff(needed workshop.Role) (err error) {
	id := c.Param("id")
	if id == "" && needed == workshop.RoleAssistant {
		return nil
	} else if id == "" {
		return c.AuthorizeCreation()
	}
	c.Workshop, err = c.Store.Workshops.Workshop(c.Ctx(), c.Who.Instructor, id)
	switch {
	case err != nil || c.Workshop.Role >= needed:
		return err
	case needed == workshop.RoleOwner:
		return echo.NewHTTPError(http.StatusForbidden, "Only the workshop's owner can do this.")
	}
	return echo.NewHTTPError(http.StatusForbidden, "Assistants cannot do this. Ask an instructor.")
}

// AuthorizeCreation refuses an account that cannot create workshops.
func (c *Call) AuthorizeCreation() error {
	may, err := c.Store.SignIn.MayCreateWorkshops(c.Ctx(), c.Who.Instructor)
	if err != nil || may {
		return err
	}
	return echo.NewHTTPError(http.StatusForbidden, "Your account cannot create workshops. If you teach a course in an LMS, "+
		"open this tool from that course. Otherwise, ask the administrator.")
}

func (c *Call) Ctx() context.Context { return c.Request().Context() }

// BeginSession signs the browser in, in addition to the identities that it already has.
func (c *Call) BeginSession(who workshop.Person) error {
	cookie, life, err := c.Store.SignIn.RenewSession(c.Ctx(), c.Session, who)
	if err != nil {
		return err
	}
	c.Renewed = cookie
	c.SetSession(cookie, int(life.Seconds()))
	return nil
}

// MarkRoutine keeps a frequent request out of the log unless it fails.
func (c *Call) MarkRoutine() { c.Set("routine", true) }
