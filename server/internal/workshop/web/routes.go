package web

import (
	"net/http"

	"github.com/labstack/echo/v4"
)

// route is an address of workshops.
type route struct {
	method, path string
	may          Role
	handler      func(*call) error
}

// routes are all of them. Tests ask for each as everybody, and hold the API's description
// to those below /api/.
var routes = []route{
	{"GET", "/class", RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/class/") }},
	{"GET", "/class/", RoleAnybody, (*call).showHome},
	{"POST", "/class/sign-in", RoleAnybody, (*call).signIn},
	{"POST", "/class/sign-out", RoleAnybody, (*call).signOut},
	{"GET", "/class/setup/:word", RoleAnybody, (*call).showSetup},
	{"POST", "/class/setup/:word", RoleAnybody, (*call).setPassword},
	{"GET", "/class/new", RoleInstructor, (*call).showNewWorkshop},
	{"POST", "/class/new", RoleInstructor, (*call).createWorkshop},
	{"GET", "/class/invitation/:word", RoleAnybody, (*call).showInvitation},
	{"POST", "/class/invitation/:word", RoleAnybody, (*call).acceptInvitation},
	{"GET", "/class/plans/:plan", RoleAssistant, (*call).showTeachingNotes},
	{"GET", "/class/preview/:exercise", RoleAssistant, (*call).showPreview},
	{"GET", "/class/w/:id", RoleAssistant, (*call).showBoard},
	{"GET", "/class/w/:id/wall", RoleAssistant, (*call).showJoinCode},
	{"GET", "/class/w/:id/settings", RoleAssistant, (*call).showSettings},
	{"POST", "/class/w/:id/settings", RoleInstructor, (*call).saveSettings},
	{"POST", "/class/w/:id/closing", RoleInstructor, (*call).openOrClose},
	{"POST", "/class/w/:id/archive", RoleInstructor, (*call).archiveWorkshop},
	{"POST", "/class/w/:id/copy", RoleInstructor, (*call).copyWorkshop},
	{"POST", "/class/w/:id/erase", RoleOwner, (*call).eraseWorkshop},
	{"POST", "/class/w/:id/try", RoleAssistant, (*call).previewAsLearner},
	{"GET", "/class/w/:id/history", RoleAssistant, (*call).showHistory},
	{"GET", "/class/w/:id/storage", RoleAssistant, (*call).showStorage},
	{"GET", "/class/w/:id/items", RoleAssistant, (*call).showItems},
	{"POST", "/class/w/:id/items", RoleInstructor, (*call).arrangeItems},
	{"GET", "/class/w/:id/items/add", RoleInstructor, (*call).showCatalog},
	{"POST", "/class/w/:id/items/add", RoleInstructor, (*call).addItems},
	{"POST", "/class/w/:id/items/remove", RoleInstructor, (*call).removeItem},
	{"GET", "/class/w/:id/preview/:exercise", RoleAssistant, (*call).showPreview},
	{"POST", "/class/w/:id/sections", RoleInstructor, (*call).saveSection},
	{"POST", "/class/w/:id/sections/delete", RoleInstructor, (*call).deleteSection},
	{"GET", "/class/w/:id/staff", RoleAssistant, (*call).showStaff},
	{"POST", "/class/w/:id/staff", RoleInstructor, (*call).inviteStaff},
	{"POST", "/class/w/:id/staff/remove", RoleInstructor, (*call).removeStaff},
	{"GET", "/class/w/:id/grades", RoleAssistant, (*call).showGrades},
	{"GET", "/class/w/:id/grades.:form", RoleAssistant, (*call).exportGrades},
	{"GET", "/class/w/:id/grades/:learner/:exercise", RoleAssistant, (*call).showGrade},
	{"POST", "/class/w/:id/mark", RoleAssistant, (*call).overrideGrade},
	{"POST", "/class/w/:id/grade-now", RoleAssistant, (*call).gradeNow},
	{"GET", "/class/w/:id/review", RoleAssistant, (*call).showReview},
	{"POST", "/class/w/:id/review", RoleAssistant, (*call).reviewRuns},
	{"GET", "/class/w/:id/ungraded", RoleAssistant, (*call).showUngraded},
	{"POST", "/class/w/:id/ungraded", RoleAssistant, (*call).retryGrading},
	{"GET", "/class/w/:id/statistics", RoleAssistant, (*call).showStatistics},
	{"GET", "/class/w/:id/compare", RoleAssistant, (*call).compareRuns},
	{"GET", "/class/w/:id/runs/:run", RoleAssistant, (*call).downloadRun},
	{"GET", "/class/w/:id/people", RoleAssistant, (*call).showPeople},
	{"POST", "/class/w/:id/people/roster", RoleInstructor, (*call).importRoster},
	{"POST", "/class/w/:id/people/links", RoleInstructor, (*call).exportLinks},
	{"GET", "/class/w/:id/people/:learner", RoleAssistant, (*call).showPerson},
	{"POST", "/class/w/:id/people/:learner/link", RoleInstructor, (*call).replaceLink},
	{"POST", "/class/w/:id/people/:learner/until", RoleAssistant, (*call).setExtension},
	{"POST", "/class/w/:id/people/:learner/exam", RoleAssistant, (*call).setExamAllowance},
	{"POST", "/class/w/:id/people/:learner/merge", RoleInstructor, (*call).mergePerson},
	{"POST", "/class/w/:id/people/:learner/unmerge", RoleInstructor, (*call).unmergePerson},
	{"POST", "/class/w/:id/people/:learner/delete", RoleInstructor, (*call).deletePerson},
	{"POST", "/class/w/:id/people/:learner/restore", RoleInstructor, (*call).restorePerson},
	{"POST", "/class/w/:id/people/:learner/erase", RoleInstructor, (*call).erasePerson},
	{"POST", "/class/w/:id/people/:learner/free-space", RoleInstructor, (*call).freeSpace},
	{"POST", "/class/w/:id/people/:learner/lower-hand", RoleAssistant, (*call).lowerLearnersHand},
	{"POST", "/class/w/:id/people/:learner/watch.json", RoleAssistant, (*call).setWatching},
	{"GET", "/class/w/:id/people/:learner/stream.json", RoleAssistant, (*call).streamWork},
	{"POST", "/class/w/:id/people/:learner/note.json", RoleAssistant, (*call).sendNote},
	{"GET", "/class/w/:id/live", RoleAssistant, (*call).showLive},
	{"POST", "/class/w/:id/live", RoleAssistant, (*call).startPresenting},
	{"POST", "/class/w/:id/live/:presentation/end", RoleAssistant, (*call).endPresentation},
	{"POST", "/class/w/:id/live/:presentation/delete", RoleInstructor, (*call).deletePresentation},
	{"POST", "/class/w/:id/live/:presentation/update.json", RoleAssistant, (*call).updatePresentation},
	{"GET", "/class/w/:id/live/:presentation/stream.json", RoleAssistant, (*call).streamPresentation},
	{"GET", "/class/w/:id/live/:presentation/recording.json", RoleAssistant, (*call).getPresentationRecording},
	{"GET", "/class/labs/:file", RoleAnybody, (*call).downloadLab},
	{"GET", "/join", RoleAnybody, (*call).showJoin},
	{"POST", "/join", RoleAnybody, (*call).join},
	{"GET", "/join/", RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/join") }},
	{"GET", "/join/:word", RoleAnybody, (*call).signInByLink},
	{"GET", "/my", RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/my/") }},
	{"GET", "/my/", RoleLearner, (*call).showMyWorkshop},
	{"GET", "/my/everything.json", RoleLearner, (*call).exportMyWork},
	{"POST", "/my/link", RoleLearner, (*call).createMyLink},
	{"POST", "/my/delete", RoleLearner, (*call).eraseMyData},
	{"POST", "/my/leave", RoleLearner, (*call).leave},
	{"GET", "/my/help.json", RoleLearner, (*call).getHelpStatus},
	{"POST", "/my/hand.json", RoleLearner, (*call).setHand},
	{"POST", "/my/notes/:note/dismiss.json", RoleLearner, (*call).dismissNote},
	{"GET", "/my/notes/:note/run.json", RoleLearner, (*call).getNotedRun},
	{"GET", "/my/live/:presentation/stream.json", RoleLearner, (*call).streamPresentation},
	{"GET", "/my/live/:presentation/recording.json", RoleLearner, (*call).getPresentationRecording},
	{"POST", "/my/live/:presentation/answer.json", RoleLearner, (*call).answerPoll},
	{"GET", "/api/v1/class/exercises/:exercise", RoleLearner, (*call).getExercise},
	{"GET", "/api/v1/class/work/:exercise", RoleLearner, (*call).getWork},
	{"POST", "/api/v1/class/work/:exercise", RoleLearner, (*call).appendInputs},
	{"POST", "/api/v1/class/runs/:exercise", RoleLearner, (*call).submitRun},
	{"POST", "/api/v1/class/scripts/:exercise", RoleLearner, (*call).submitScript},
	{"POST", "/api/v1/class/solutions/:exercise", RoleLearner, (*call).revealSolution},
	{"GET", "/api/v1/class/drafts/:exercise", RoleLearner, (*call).getDraft},
	{"POST", "/api/v1/class/drafts/:exercise", RoleLearner, (*call).saveDraft},
	{"POST", "/api/v1/class/exam", RoleLearner, (*call).startOrFinishExam},
	{"GET", "/api/v1/class/runs", RoleLearner, (*call).getStatus},
	{"GET", "/api/v1/class/labs", RoleAnybody, (*call).listLabs},
}

// Mount adds the addresses of workshops to an app.
func (s *Server) Mount(app *echo.Echo) {
	for _, one := range routes {
		app.Add(one.method, one.path, func(c echo.Context) error { return s.handle(c, one.may, one.handler) })
	}
}
