package class

import (
	"net/http"

	"github.com/labstack/echo/v4"
)

// role is who may use a route.
type role int

// Roles, in ascending order of rights.
const (
	anybody role = iota
	learners
	// Each staff role includes the ones before it, and applies to the workshop in the address, if any.
	assistants
	instructors
	owners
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
	{"GET", "/class/invitation/:word", anybody, (*call).invitationForm},
	{"POST", "/class/invitation/:word", anybody, (*call).acceptInvitation},
	{"GET", "/class/plans/:plan", assistants, (*call).teachingNotes},
	{"GET", "/class/preview/:exercise", assistants, (*call).preview},
	{"GET", "/class/w/:id", assistants, (*call).board},
	{"GET", "/class/w/:id/wall", assistants, (*call).wall},
	{"GET", "/class/w/:id/settings", assistants, (*call).settings},
	{"POST", "/class/w/:id/settings", instructors, (*call).setRules},
	{"POST", "/class/w/:id/closing", instructors, (*call).closing},
	{"POST", "/class/w/:id/archive", instructors, (*call).archive},
	{"POST", "/class/w/:id/copy", instructors, (*call).copyWorkshop},
	{"POST", "/class/w/:id/erase", owners, (*call).eraseWorkshop},
	{"POST", "/class/w/:id/try", assistants, (*call).try},
	{"GET", "/class/w/:id/history", assistants, (*call).history},
	{"GET", "/class/w/:id/storage", assistants, (*call).storagePage},
	{"GET", "/class/w/:id/items", assistants, (*call).itemsPage},
	{"POST", "/class/w/:id/items", instructors, (*call).arrangeItems},
	{"GET", "/class/w/:id/items/add", instructors, (*call).addItemsForm},
	{"POST", "/class/w/:id/items/add", instructors, (*call).addItems},
	{"POST", "/class/w/:id/items/remove", instructors, (*call).removeItem},
	{"GET", "/class/w/:id/preview/:exercise", assistants, (*call).preview},
	{"POST", "/class/w/:id/sections", instructors, (*call).saveSection},
	{"POST", "/class/w/:id/sections/delete", instructors, (*call).deleteSection},
	{"GET", "/class/w/:id/staff", assistants, (*call).staffPage},
	{"POST", "/class/w/:id/staff", instructors, (*call).inviteStaff},
	{"POST", "/class/w/:id/staff/remove", instructors, (*call).removeStaff},
	{"GET", "/class/w/:id/grades", assistants, (*call).grades},
	{"GET", "/class/w/:id/grades.:form", assistants, (*call).download},
	{"GET", "/class/w/:id/grades/:learner/:exercise", assistants, (*call).cell},
	{"POST", "/class/w/:id/mark", assistants, (*call).mark},
	{"POST", "/class/w/:id/grade-now", assistants, (*call).gradeNow},
	{"GET", "/class/w/:id/review", assistants, (*call).review},
	{"POST", "/class/w/:id/review", assistants, (*call).decide},
	{"GET", "/class/w/:id/ungraded", assistants, (*call).ungraded},
	{"POST", "/class/w/:id/ungraded", assistants, (*call).retryGrading},
	{"GET", "/class/w/:id/statistics", assistants, (*call).statistics},
	{"GET", "/class/w/:id/compare", assistants, (*call).compare},
	{"GET", "/class/w/:id/runs/:run", assistants, (*call).run},
	{"GET", "/class/w/:id/people", assistants, (*call).people},
	{"POST", "/class/w/:id/people/roster", instructors, (*call).roster},
	{"POST", "/class/w/:id/people/links", instructors, (*call).links},
	{"GET", "/class/w/:id/people/:learner", assistants, (*call).person},
	{"POST", "/class/w/:id/people/:learner/link", instructors, (*call).newLink},
	{"POST", "/class/w/:id/people/:learner/until", assistants, (*call).until},
	{"POST", "/class/w/:id/people/:learner/exam", assistants, (*call).examAllowance},
	{"POST", "/class/w/:id/people/:learner/merge", instructors, (*call).merge},
	{"POST", "/class/w/:id/people/:learner/unmerge", instructors, (*call).unmerge},
	{"POST", "/class/w/:id/people/:learner/delete", instructors, (*call).deletePerson},
	{"POST", "/class/w/:id/people/:learner/restore", instructors, (*call).restorePerson},
	{"POST", "/class/w/:id/people/:learner/erase", instructors, (*call).erasePerson},
	{"POST", "/class/w/:id/people/:learner/free-space", instructors, (*call).freeSpace},
	{"POST", "/class/w/:id/people/:learner/lower-hand", assistants, (*call).lowerLearnersHand},
	{"POST", "/class/w/:id/people/:learner/watch.json", assistants, (*call).watch},
	{"GET", "/class/w/:id/people/:learner/stream.json", assistants, (*call).streamWork},
	{"POST", "/class/w/:id/people/:learner/note.json", assistants, (*call).sendNote},
	{"GET", "/class/w/:id/live", assistants, (*call).livePage},
	{"POST", "/class/w/:id/live", assistants, (*call).startPresenting},
	{"POST", "/class/w/:id/live/:presentation/end", assistants, (*call).endPresentation},
	{"POST", "/class/w/:id/live/:presentation/delete", instructors, (*call).deletePresentation},
	{"POST", "/class/w/:id/live/:presentation/update.json", assistants, (*call).present},
	{"GET", "/class/w/:id/live/:presentation/stream.json", assistants, (*call).streamPresentation},
	{"GET", "/class/w/:id/live/:presentation/recording.json", assistants, (*call).presentationRecording},
	{"GET", "/class/labs/:file", anybody, (*call).downloadLab},
	{"GET", "/join", anybody, (*call).joinForm},
	{"POST", "/join", anybody, (*call).join},
	{"GET", "/join/", anybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/join") }},
	{"GET", "/join/:word", anybody, (*call).comeBack},
	{"GET", "/my", anybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/my/") }},
	{"GET", "/my/", learners, (*call).mine},
	{"GET", "/my/everything.json", learners, (*call).everything},
	{"POST", "/my/link", learners, (*call).myLink},
	{"POST", "/my/delete", learners, (*call).deleteMe},
	{"POST", "/my/leave", learners, (*call).leave},
	{"GET", "/my/help.json", learners, (*call).helpStatus},
	{"POST", "/my/hand.json", learners, (*call).setHand},
	{"POST", "/my/notes/:note/dismiss.json", learners, (*call).dismissNote},
	{"GET", "/my/notes/:note/run.json", learners, (*call).notedRun},
	{"GET", "/my/live/:presentation/stream.json", learners, (*call).streamPresentation},
	{"GET", "/my/live/:presentation/recording.json", learners, (*call).presentationRecording},
	{"POST", "/my/live/:presentation/answer.json", learners, (*call).answerPoll},
	{"GET", "/api/v1/class/exercises/:exercise", learners, (*call).exercise},
	{"GET", "/api/v1/class/work/:exercise", learners, (*call).work},
	{"POST", "/api/v1/class/work/:exercise", learners, (*call).hear},
	{"POST", "/api/v1/class/runs/:exercise", learners, (*call).handIn},
	{"POST", "/api/v1/class/scripts/:exercise", learners, (*call).handInScript},
	{"POST", "/api/v1/class/solutions/:exercise", learners, (*call).solution},
	{"GET", "/api/v1/class/drafts/:exercise", learners, (*call).draft},
	{"POST", "/api/v1/class/drafts/:exercise", learners, (*call).saveDraft},
	{"POST", "/api/v1/class/exam", learners, (*call).exam},
	{"GET", "/api/v1/class/runs", learners, (*call).standing},
	{"GET", "/api/v1/class/labs", anybody, (*call).listLabs},
}

// Mount adds the addresses of workshops to an app.
func (s *Server) Mount(app *echo.Echo) {
	for _, one := range routes {
		app.Add(one.method, one.path, func(c echo.Context) error { return s.answer(c, one.may, one.answer) })
	}
}
