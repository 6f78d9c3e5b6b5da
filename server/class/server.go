package class

import (
	"log/slog"
	"net/http"
	"net/url"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop/web"
	"quorumlab/server/internal/workshop/web/handler"
)

// Config is what the pages of workshops need.
type Config struct {
	Store       *Store
	Judging     *Judging
	Lab         string // SHA-256 of the lab that new workshops run in
	Tasks       []Task
	Lessons     []Reading
	ExamMinutes int      // the duration of the course's exam
	Frame       []byte   // a page of the site; its element class-content is ours
	Listens     string   // HOST:PORT, as the operator said
	URL         *url.URL // the public URL, as in server.Config; if nil, links are derived from the request
	Log         *slog.Logger
}

func (c *Config) internal() handler.Config {
	return handler.Config{
		Store: c.Store.internal(), Judging: c.Judging.internal(), Lab: c.Lab, Tasks: c.Tasks, Lessons: c.Lessons,
		ExamMinutes: c.ExamMinutes, Frame: c.Frame, Listens: c.Listens, URL: c.URL, Log: c.Log,
	}
}

// Server serves the pages and the API of workshops.
type Server struct {
	Config
	server *handler.Server
}

// New returns a server. It fails if the frame has no place for workshop pages.
func New(config Config) (*Server, error) {
	server, err := web.New(config.internal())
	if err != nil {
		return nil, err
	}
	s := &Server{config, server}
	server.Follow(s.Config.internal)
	return s, nil
}

// Mount adds the routes of workshops to an app. Each request reads the server's Config, so a field can be set
// afterwards, such as Listens once the port is known. Do not change it while requests are running.
func (s *Server) Mount(app *echo.Echo) {
	s.server.Config = s.Config.internal()
	s.server.Mount(app)
}

// NewClosing returns a handler for a site that withholds the solutions that a running workshop has closed. read
// returns a file of the site.
func NewClosing(store *Store, site http.Handler, read func(path string) ([]byte, error)) *Closing {
	return web.NewClosing(store.internal(), site, read)
}
