package handler

import (
	"cmp"
	"log/slog"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
)

// Route is an address, with the role that is checked before its handler runs.
type Route struct {
	Method, Path string
	May          workshop.Role
	Handler      func(*Call) error
}

// Mount adds the addresses of workshops to an app.
func (s *Server) Mount(app *echo.Echo) {
	s.Log = cmp.Or(s.Log, slog.New(slog.DiscardHandler))
	if s.Tool == nil {
		s.Tool = lti.NewTool(s.Store.LTI, nil)
	}
	for _, one := range s.routes {
		app.Add(one.Method, one.Path, func(c echo.Context) error { return s.handle(c, one.May, one.Handler) })
	}
}
