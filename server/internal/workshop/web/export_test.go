package web

import (
	"net"
	"slices"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/workshop"
)

const (
	ClosedCacheLife  = closedCacheLife
	MaxFailedGuesses = maxFailedGuesses
	MaxRoster        = maxRoster
	MaxScript        = maxScript
	PageSize         = pageSize
	WatchLease       = watchLease
)

var (
	QrCode = qrCode
	Routes = routes
)

func (s *Server) SetAddress(ip net.IP) { s.addresses = func() []net.IP { return []net.IP{ip} } }

// Matches tells whether a line of the table is about this route.
func (r route) Matches(line string) bool {
	method, path, _ := strings.Cut(line, " ")
	path, _, _ = strings.Cut(path, "?")
	mine, asked := strings.Split(r.path, "/"), strings.Split(path, "/")
	return r.method == method && slices.EqualFunc(mine, asked, func(mine, asked string) bool {
		before, _, open := strings.Cut(mine, ":")
		return mine == asked || open && strings.HasPrefix(asked, before)
	})
}

func (r route) String() string { return r.method + " " + r.path }

// SubmitRunAs skips the session, which would cost more than the submission.
func (s *Server) SubmitRunAs(c echo.Context, l *workshop.Learner) error {
	return httpError((&call{Context: c, Server: s, who: workshop.Person{Learner: l}}).submitRun())
}
