package web

import (
	"net"
	"slices"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
	"quorumlab/server/workshop/web/workweb"
)

const ClosedCacheLife = closedCacheLife

var Routes = routes

func SetAddress(s *handler.Server, ip net.IP) { s.Addresses = func() []net.IP { return []net.IP{ip} } }

// Matches tells whether a line of the table is about this route.
func (r route) Matches(line string) bool {
	method, path, _ := strings.Cut(line, " ")
	path, _, _ = strings.Cut(path, "?")
	mine, asked := strings.Split(r.Path, "/"), strings.Split(path, "/")
	return r.Method == method && slices.EqualFunc(mine, asked, func(mine, asked string) bool {
		before, _, open := strings.Cut(mine, ":")
		return mine == asked || open && strings.HasPrefix(asked, before)
	})
}

func (r route) String() string { return r.Method + " " + r.Path }

// SubmitRunAs skips the session, which would cost more than the submission.
func SubmitRunAs(s *handler.Server, c echo.Context, l *workshop.Learner) error {
	return handler.HTTPError(workweb.SubmitRun(&handler.Call{Context: c, Server: s, Who: workshop.Person{Learner: l}}))
}
