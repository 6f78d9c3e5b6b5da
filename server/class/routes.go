package class

import (
	"net/http"

	"github.com/labstack/echo/v4"
)

// role is who may ask for a page.
type role int

const (
	anybody role = iota
	learners
	instructors // of the workshop, where the address has one
)

// route is an address of workshops.
type route struct {
	method, path string
	may          role
	answer       func(*call) error
}

// routes are all of them. Tests ask for each as everybody, and hold the API's description
// to those below /api/.
var routes = []route{
	{"GET", "/class", anybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/class/") }},
	{"GET", "/class/", anybody, (*call).home},
	{"POST", "/class/sign-in", anybody, (*call).signIn},
	{"POST", "/class/sign-out", anybody, (*call).signOut},
	{"GET", "/class/setup/:word", anybody, (*call).setup},
	{"POST", "/class/setup/:word", anybody, (*call).setPassword},
	{"GET", "/class/new", instructors, (*call).newForm},
	{"POST", "/class/new", instructors, (*call).create},
	{"GET", "/class/w/:id", instructors, (*call).board},
	{"GET", "/class/w/:id/wall", instructors, (*call).wall},
	{"GET", "/class/w/:id/settings", instructors, (*call).settings},
	{"POST", "/class/w/:id/settings", instructors, (*call).setRules},
	{"POST", "/class/w/:id/archive", instructors, (*call).archive},
	{"POST", "/class/w/:id/try", instructors, (*call).try},
	{"GET", "/class/w/:id/grades", instructors, (*call).grades},
	{"GET", "/class/w/:id/people", instructors, (*call).people},
	{"GET", "/class/w/:id/grades.:form", instructors, (*call).download},
	{"POST", "/class/w/:id/people/roster", instructors, (*call).roster},
	{"POST", "/class/w/:id/people/links", instructors, (*call).links},
	{"GET", "/class/w/:id/runs/:run", instructors, (*call).run},
	{"POST", "/class/w/:id/closing", instructors, (*call).closing},
	{"POST", "/class/w/:id/mark", instructors, (*call).mark},
	{"POST", "/class/w/:id/people/:learner/link", instructors, (*call).newLink},
	{"GET", "/class/w/:id/grades/:learner/:exercise", instructors, (*call).cell},
	{"POST", "/class/w/:id/people/:learner/until", instructors, (*call).until},
	{"POST", "/class/w/:id/people/:learner/merge", instructors, (*call).merge},
	{"POST", "/class/w/:id/people/:learner/delete", instructors, (*call).remove},
	{"GET", "/class/labs/:file", anybody, (*call).downloadLab},
	{"GET", "/join", anybody, (*call).joinForm},
	{"POST", "/join", anybody, (*call).join},
	{"GET", "/join/", anybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/join") }},
	{"GET", "/join/:word", anybody, (*call).comeBack},
	{"GET", "/my", anybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/my/") }},
	{"GET", "/my/", learners, (*call).mine},
	{"GET", "/my/everything.json", learners, (*call).everything},
	{"POST", "/my/delete", learners, (*call).deleteMe},
	{"POST", "/my/leave", learners, (*call).leave},
	{"GET", "/api/v1/class/exercises/:exercise", learners, (*call).exercise},
	{"GET", "/api/v1/class/work/:exercise", learners, (*call).work},
	{"POST", "/api/v1/class/work/:exercise", learners, (*call).hear},
	{"POST", "/api/v1/class/runs/:exercise", learners, (*call).handIn},
	{"POST", "/api/v1/class/scripts/:exercise", learners, (*call).handInScript},
	{"GET", "/api/v1/class/runs", learners, (*call).standing},
	{"GET", "/api/v1/class/labs", anybody, (*call).listLabs},
}

// Mount adds the addresses of workshops to an app.
func (s *Server) Mount(app *echo.Echo) {
	for _, one := range routes {
		app.Add(one.method, one.path, func(c echo.Context) error { return s.answer(c, one.may, one.answer) })
	}
}
