package class

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/labstack/echo/v4"
	"rsc.io/qr"

	"quorumlab/server/internal/publicurl"
)

// Task is an exercise that a workshop may have.
type Task struct {
	ID, Title, Lesson string
	Minutes, Level    int
	Exam              bool                     // of the mock exam, which has all of its tasks or none
	Script            bool                     // a runbook
	Edition           func() (*Edition, error) // as it is now
}

// Reading is a lesson that a workshop may name.
type Reading struct {
	ID, Title string
	Minutes   int
}

// Config is what the pages of workshops need.
type Config struct {
	Store   *Store
	Judging *Judging
	Lab     string // SHA-256 of the lab that new workshops run in
	Tasks   []Task
	Lessons []Reading
	Frame   []byte   // a page of the site; its element class-content is ours
	Listens string   // HOST:PORT, as the operator said
	URL     *url.URL // the public URL, as in server.Config; if nil, links are derived from the request
	Log     *slog.Logger
}

// Server answers below /class/, /join and /my/.
type Server struct {
	Config
	pages  *template.Template
	before []byte // of the frame
	after  []byte
	guard  *http.CrossOriginProtection
	slow   *attempts
	bodies chan struct{}

	addresses func() []net.IP // of this machine
}

//go:embed templates/*.html
var templates embed.FS

// The place in the frame that is ours.
const (
	slotBegins = `<div id="class-content">`
	slotEnds   = "</div>"
)

// New makes the server of workshops.
func New(config Config) (*Server, error) {
	s := &Server{Config: config, guard: http.NewCrossOriginProtection(), slow: &attempts{failed: map[string][]time.Time{}}, bodies: make(chan struct{}, 16)}
	s.addresses = publicurl.Addresses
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
	s.pages, err = template.New("").Funcs(template.FuncMap{
		"ago": ago, "archived": archived, "lesson": s.lesson, "qr": code, "root": s.subpath,
		"rooms": func() []tab { return tabs }, "minutes": minutes, "sentence": sentence, "figure": figure,
		"when":   func(t time.Time) string { return stamp(t, "2006-01-02T15:04") },
		"iso":    func(t time.Time) string { return stamp(t, time.RFC3339) },
		"utc":    func(t time.Time) string { return stamp(t, noteTime) },
		"spaced": func(code string) string { return code[:len(code)/2] + " " + code[len(code)/2:] },
	}).ParseFS(templates, "templates/*.html")
	return s, err
}

// archived are those of some workshops.
func archived(all []*Workshop) []*Workshop {
	return slices.DeleteFunc(slices.Clone(all), func(w *Workshop) bool { return w.Archived.IsZero() })
}

func (s *Server) lesson(id string) Reading {
	if at := slices.IndexFunc(s.Lessons, func(r Reading) bool { return r.ID == id }); at >= 0 {
		return s.Lessons[at]
	}
	return Reading{ID: id, Title: id}
}

// ago says how long something is past, in words.
func ago(t time.Time) string {
	switch d := time.Since(t); {
	case t.IsZero():
		return "not here yet"
	case d < time.Minute:
		return "just now"
	case d < time.Hour:
		return fmt.Sprintf("%d min ago", int(d.Minutes()))
	case d < 48*time.Hour:
		return fmt.Sprintf("%d h ago", int(d.Hours()))
	}
	return t.Format("2 Jan 2006")
}

// tab is a page of a workshop.
type tab struct{ Page, Path, Name string }

var tabs = []tab{{"wall", "/wall", "Join"}, {"board", "", "Board"}, {"grades", "/grades", "Grades"}, {"people", "/people", "People"}, {"settings", "/settings", "Settings"}}

// stamp writes a time in UTC, which the page's script makes local; nothing for none.
func stamp(t time.Time, form string) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(form)
}

// code draws an address as a QR code.
func code(address string) (template.HTML, error) {
	c, err := qr.Encode(address, qr.M)
	if err != nil {
		return "", err
	}
	var path strings.Builder
	for y := range c.Size {
		for x := range c.Size {
			if c.Black(x, y) {
				fmt.Fprintf(&path, "M%d,%dh1v1h-1z", x, y)
			}
		}
	}
	return template.HTML(fmt.Sprintf(`<svg class="qr" viewBox="-2 -2 %d %d" role="img" aria-label="The same address as a QR code"><path d="%s"/></svg>`, c.Size+4, c.Size+4, path.String())), nil
}

// call is one request, and who it comes from.
type call struct {
	echo.Context
	*Server
	who      Person
	device   string    // the session, without its secret
	workshop *Workshop // of an instructor's page that has one in its address
}

const cookieName = "quorumlab_class"

// answer lets a handler answer whoever may ask. People read an error as a page, programs
// as JSON.
func (s *Server) answer(ctx echo.Context, may role, handler func(*call) error) error {
	c := &call{Context: ctx, Server: s}
	err := c.serve(may, handler)
	var wrong *echo.HTTPError
	path := ctx.Request().URL.Path
	if !errors.As(err, &wrong) || strings.HasPrefix(path, "/api/") || strings.HasSuffix(path, ".json") || ctx.Response().Committed {
		return err
	}
	return c.show(wrong.Code, "error", "Not done", wrong.Message)
}

func (c *call) serve(may role, handler func(*call) error) error {
	s, ctx := c.Server, c.Context
	r := ctx.Request()
	ctx.Response().Header().Set("Cache-Control", "no-store")
	if err := s.guard.Check(r); err != nil {
		return echo.NewHTTPError(http.StatusForbidden, "This came from another site's page. Open the form here, and send it again.")
	}
	if cookie, err := r.Cookie(cookieName); err == nil {
		if c.who, err = s.Store.Who(r.Context(), cookie.Value); err != nil {
			return err
		}
		c.device = hashOf(cookie.Value)
	}
	api := strings.HasPrefix(r.URL.Path, "/api/")
	switch {
	case may == learners && c.who.Learner == nil && api:
		return echo.NewHTTPError(http.StatusUnauthorized, "You are in no workshop here.")
	case may == learners && c.who.Learner == nil:
		return ctx.Redirect(http.StatusSeeOther, "/join")
	case may == instructors && c.who.Instructor == "":
		return ctx.Redirect(http.StatusSeeOther, "/class/")
	}
	if id := ctx.Param("id"); may == instructors && id != "" {
		var err error
		if c.workshop, err = s.Store.Workshop(r.Context(), c.who.Instructor, id); err != nil {
			return told(err)
		}
	}
	if !api && r.Method == http.MethodPost {
		if err := readForm(ctx); err != nil {
			return err
		}
	}
	return told(handler(c))
}

// told makes of a missing thing the answer that there is none.
func told(err error) error {
	if errors.Is(err, ErrNone) {
		return echo.NewHTTPError(http.StatusNotFound, "There is no such page, or it is somebody else's.")
	}
	return err
}

func (c *call) ctx() context.Context { return c.Request().Context() }

// show answers with a page.
func (c *call) show(status int, name, title string, data any) error {
	var body bytes.Buffer
	if err := c.pages.ExecuteTemplate(&body, name+".html", data); err != nil {
		return err
	}
	frame := bytes.Replace(c.before, []byte("<title>"), []byte("<title>"+template.HTMLEscapeString(title)+" · "), 1)
	return c.HTMLBlob(status, slices.Concat(frame, []byte(`<div id="class-content">`), body.Bytes(), []byte("</div>"), c.after))
}

func (c *call) begin(who Person) error {
	cookie, life, err := c.Store.Begin(c.ctx(), who)
	if err != nil {
		return err
	}
	c.setSession(cookie, int(life.Seconds()))
	return nil
}

func (c *call) end() error {
	if cookie, err := c.Request().Cookie(cookieName); err == nil {
		if err := c.Store.End(c.ctx(), cookie.Value); err != nil {
			return err
		}
	}
	c.setSession("", -1)
	return nil
}
