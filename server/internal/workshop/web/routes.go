package web

import (
	"cmp"
	"embed"
	"log/slog"
	"net/http"

	"github.com/labstack/echo/v4"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/sso"
	"quorumlab/server/internal/workshop"
)

// endpoint is an address, with the role that is checked before its handler runs.
type endpoint struct {
	method, path string
	may          workshop.Role
	handler      func(*call) error
}

//go:embed templates/*.html
var templates embed.FS

// route is a local type, so that the table needs no field names.
type route endpoint

// New makes the server of workshops.
func New(config Config) (*Server, error) {
	var table []endpoint
	for _, one := range routes {
		table = append(table, endpoint(one))
	}
	return newServer(config, table, templates)
}

// routes lists every endpoint. Tests fail unless roles_test.go has a row for each, and server/openapi.yaml describes
// those under /api/.
var routes = []route{
	{"GET", "/class", workshop.RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/class/") }},
	{"GET", "/class/", workshop.RoleAnybody, (*call).showHome},
	{"POST", "/class/sign-in", workshop.RoleAnybody, (*call).signIn},
	{"POST", "/class/sign-out", workshop.RoleAnybody, (*call).signOut},
	{"GET", "/class/setup/:word", workshop.RoleAnybody, (*call).showSetup},
	{"POST", "/class/setup/:word", workshop.RoleAnybody, (*call).setPassword},
	{"GET", SignInTestPath + ":word", workshop.RoleAnybody, (*call).serveSignInTest},
	{"POST", SignInTestPath + ":word", workshop.RoleAnybody, (*call).serveSignInTest},
	{"POST", "/class/unlink", workshop.RoleAssistant, (*call).unlinkAccount},
	{"GET", "/class/new", workshop.RoleInstructor, (*call).showNewWorkshop},
	{"POST", "/class/new", workshop.RoleInstructor, (*call).createWorkshop},
	{"GET", "/class/invitation/:word", workshop.RoleAnybody, (*call).showInvitation},
	{"POST", "/class/invitation/:word", workshop.RoleAnybody, (*call).acceptInvitation},
	{"GET", "/class/plans/:plan", workshop.RoleAssistant, (*call).showTeachingNotes},
	{"GET", "/class/preview/:exercise", workshop.RoleAssistant, (*call).showPreview},
	{"GET", "/class/w/:id", workshop.RoleAssistant, (*call).showBoard},
	{"GET", "/class/w/:id/wall", workshop.RoleAssistant, (*call).showJoinCode},
	{"GET", "/class/w/:id/questions", workshop.RoleAssistant, (*call).showQuestions},
	{"GET", "/class/w/:id/settings", workshop.RoleAssistant, (*call).showSettings},
	{"POST", "/class/w/:id/settings", workshop.RoleInstructor, (*call).saveSettings},
	{"POST", "/class/w/:id/closing", workshop.RoleInstructor, (*call).openOrClose},
	{"POST", "/class/w/:id/archive", workshop.RoleInstructor, (*call).archiveWorkshop},
	{"POST", "/class/w/:id/copy", workshop.RoleInstructor, (*call).copyWorkshop},
	{"POST", "/class/w/:id/erase", workshop.RoleOwner, (*call).eraseWorkshop},
	{"POST", "/class/w/:id/try", workshop.RoleAssistant, (*call).previewAsLearner},
	{"GET", "/class/w/:id/history", workshop.RoleAssistant, (*call).showHistory},
	{"GET", "/class/w/:id/storage", workshop.RoleAssistant, (*call).showStorage},
	{"GET", "/class/w/:id/tokens", workshop.RoleAssistant, (*call).showTokens},
	{"POST", "/class/w/:id/tokens", workshop.RoleInstructor, (*call).createToken},
	{"POST", "/class/w/:id/tokens/revoke", workshop.RoleInstructor, (*call).revokeToken},
	{"GET", "/api/v1/workshop/grades", workshop.RoleAnybody, withToken((*call).getGrades)},
	{"GET", "/api/v1/workshop/roster", workshop.RoleAnybody, withToken((*call).getRoster)},
	{"GET", "/class/w/:id/certificates", workshop.RoleAssistant, (*call).showCertificateSettings},
	{"POST", "/class/w/:id/certificates", workshop.RoleInstructor, (*call).saveCertificateSettings},
	{"POST", "/my/certificate", workshop.RoleLearner, (*call).createCertificateLink},
	{"POST", "/my/remove-certificate", workshop.RoleLearner, (*call).removeCertificateLink},
	{"GET", "/certificate/:word", workshop.RoleAnybody, (*call).showCertificate},
	{"GET", "/class/w/:id/items", workshop.RoleAssistant, (*call).showItems},
	{"POST", "/class/w/:id/items", workshop.RoleInstructor, (*call).arrangeItems},
	{"GET", "/class/w/:id/items/add", workshop.RoleInstructor, (*call).showCatalog},
	{"POST", "/class/w/:id/items/add", workshop.RoleInstructor, (*call).addItems},
	{"POST", "/class/w/:id/items/remove", workshop.RoleInstructor, (*call).removeItem},
	{"GET", "/class/w/:id/preview/:exercise", workshop.RoleAssistant, (*call).showPreview},
	{"POST", "/class/w/:id/sections", workshop.RoleInstructor, (*call).saveSection},
	{"POST", "/class/w/:id/sections/delete", workshop.RoleInstructor, (*call).deleteSection},
	{"GET", "/class/w/:id/staff", workshop.RoleAssistant, (*call).showStaff},
	{"POST", "/class/w/:id/staff", workshop.RoleInstructor, (*call).inviteStaff},
	{"POST", "/class/w/:id/staff/remove", workshop.RoleInstructor, (*call).removeStaff},
	{"POST", "/class/w/:id/staff/name", workshop.RoleAssistant, (*call).setDisplayName},
	{"GET", "/class/w/:id/exam", workshop.RoleAssistant, (*call).showExam},
	{"POST", "/class/w/:id/exam/attempts", workshop.RoleAssistant, (*call).changeAttempts},
	{"GET", "/class/w/:id/exam/tasks", workshop.RoleAssistant, (*call).showExamTasks},
	{"POST", "/class/w/:id/exam/tasks", workshop.RoleInstructor, (*call).addExamTasks},
	{"POST", "/class/w/:id/exam/tasks/change", workshop.RoleInstructor, (*call).changeExamTasks},
	{"GET", "/class/w/:id/exam/dates", workshop.RoleAssistant, (*call).showExamDates},
	{"POST", "/class/w/:id/exam/dates", workshop.RoleInstructor, (*call).saveExamDates},
	{"POST", "/class/w/:id/exam/results", workshop.RoleInstructor, (*call).releaseExam},
	{"POST", "/class/w/:id/announcements", workshop.RoleAssistant, (*call).announce},
	{"POST", "/class/w/:id/announcements/withdraw", workshop.RoleAssistant, (*call).withdrawAnnouncement},
	{"GET", "/class/w/:id/groups", workshop.RoleAssistant, (*call).showGroups},
	{"POST", "/class/w/:id/groups/dates", workshop.RoleInstructor, (*call).saveGroupDates},
	{"GET", "/class/w/:id/weights", workshop.RoleAssistant, (*call).showWeights},
	{"POST", "/class/w/:id/weights", workshop.RoleInstructor, (*call).saveWeights},
	{"GET", "/class/w/:id/grades", workshop.RoleAssistant, (*call).showGrades},
	{"GET", "/class/w/:id/grades.:form", workshop.RoleAssistant, (*call).exportGrades},
	{"GET", "/class/w/:id/grades/:learner/:exercise", workshop.RoleAssistant, (*call).showGrade},
	{"GET", "/class/w/:id/grades/:learner/:exercise/report", workshop.RoleAssistant, (*call).showReport},
	{"GET", "/class/w/:id/grades/:learner/:exercise/report/run.json", workshop.RoleAssistant, (*call).getReportedRun},
	{"POST", "/class/w/:id/mark", workshop.RoleAssistant, (*call).overrideGrade},
	{"POST", "/class/w/:id/grade-now", workshop.RoleAssistant, (*call).gradeNow},
	{"GET", "/class/w/:id/review", workshop.RoleAssistant, (*call).showReview},
	{"POST", "/class/w/:id/review", workshop.RoleAssistant, (*call).reviewRuns},
	{"GET", "/class/w/:id/ungraded", workshop.RoleAssistant, (*call).showUngraded},
	{"POST", "/class/w/:id/ungraded", workshop.RoleAssistant, (*call).retryGrading},
	{"GET", "/class/w/:id/lms", workshop.RoleAssistant, (*call).showLMS},
	{"POST", "/class/w/:id/lms/:course/retry", workshop.RoleAssistant, (*call).retryCourse},
	{"POST", "/class/w/:id/lms/:course/disconnect", workshop.RoleInstructor, (*call).disconnectCourse},
	{"POST", "/class/w/:id/lms/:course/groups", workshop.RoleInstructor, (*call).setCourseGroups},
	{"GET", "/class/w/:id/statistics", workshop.RoleAssistant, (*call).showStatistics},
	{"GET", "/class/w/:id/compare", workshop.RoleAssistant, (*call).compareRuns},
	{"GET", "/class/w/:id/runs/:run", workshop.RoleAssistant, (*call).downloadRun},
	{"GET", "/class/w/:id/people", workshop.RoleAssistant, (*call).showPeople},
	{"POST", "/class/w/:id/people/roster", workshop.RoleInstructor, (*call).importRoster},
	{"POST", "/class/w/:id/people/links", workshop.RoleInstructor, (*call).exportLinks},
	{"POST", "/class/w/:id/people/admission", workshop.RoleInstructor, (*call).setAdmission},
	{"GET", "/class/w/:id/people/:learner", workshop.RoleAssistant, (*call).showPerson},
	{"POST", "/class/w/:id/people/:learner/link", workshop.RoleInstructor, (*call).replaceLink},
	{"POST", "/class/w/:id/people/:learner/unlink", workshop.RoleInstructor, (*call).unlinkLearner},
	{"POST", "/class/w/:id/people/:learner/until", workshop.RoleAssistant, (*call).setExtension},
	{"POST", "/class/w/:id/people/:learner/exam", workshop.RoleAssistant, (*call).setExamAllowance},
	{"POST", "/class/w/:id/people/:learner/rename", workshop.RoleInstructor, (*call).renamePerson},
	{"POST", "/class/w/:id/people/:learner/group", workshop.RoleInstructor, (*call).setGroup},
	{"POST", "/class/w/:id/people/:learner/move-work", workshop.RoleInstructor, (*call).moveWork},
	{"POST", "/class/w/:id/people/:learner/erasure", workshop.RoleInstructor, (*call).decideErasure},
	{"POST", "/class/w/:id/people/:learner/merge", workshop.RoleInstructor, (*call).mergePerson},
	{"POST", "/class/w/:id/people/:learner/different", workshop.RoleInstructor, (*call).markDifferent},
	{"POST", "/class/w/:id/people/:learner/unmerge", workshop.RoleInstructor, (*call).unmergePerson},
	{"POST", "/class/w/:id/people/:learner/delete", workshop.RoleInstructor, (*call).deletePerson},
	{"POST", "/class/w/:id/people/:learner/restore", workshop.RoleInstructor, (*call).restorePerson},
	{"POST", "/class/w/:id/people/:learner/end-access", workshop.RoleInstructor, (*call).endAccess},
	{"POST", "/class/w/:id/people/:learner/erase", workshop.RoleInstructor, (*call).erasePerson},
	{"POST", "/class/w/:id/people/:learner/free-space", workshop.RoleInstructor, (*call).freeSpace},
	{"POST", "/class/w/:id/people/:learner/lower-hand", workshop.RoleAssistant, (*call).lowerLearnersHand},
	{"POST", "/class/w/:id/people/:learner/lower-hand.json", workshop.RoleAssistant, (*call).lowerHandWhilePresenting},
	{"POST", "/class/w/:id/people/:learner/watch.json", workshop.RoleAssistant, (*call).setWatching},
	{"GET", "/class/w/:id/people/:learner/stream.json", workshop.RoleAssistant, (*call).streamWork},
	{"POST", "/class/w/:id/people/:learner/note.json", workshop.RoleAssistant, (*call).sendNote},
	{"GET", "/class/w/:id/live", workshop.RoleAssistant, (*call).showLive},
	{"POST", "/class/w/:id/live", workshop.RoleAssistant, (*call).startPresenting},
	{"POST", "/class/w/:id/live/:presentation/end", workshop.RoleAssistant, (*call).endPresentation},
	{"POST", "/class/w/:id/live/:presentation/delete", workshop.RoleInstructor, (*call).deletePresentation},
	{"POST", "/class/w/:id/live/:presentation/update.json", workshop.RoleAssistant, (*call).updatePresentation},
	{"GET", "/class/w/:id/live/:presentation/stream.json", workshop.RoleAssistant, (*call).streamPresentation},
	{"GET", "/class/w/:id/live/:presentation/recording.json", workshop.RoleAssistant, (*call).getPresentationRecording},
	{"GET", "/class/labs/:file", workshop.RoleAnybody, (*call).downloadLab},
	{"GET", "/join", workshop.RoleAnybody, (*call).showJoin},
	{"POST", "/join", workshop.RoleAnybody, (*call).join},
	{"GET", "/join/", workshop.RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/join") }},
	{"GET", "/join/:word", workshop.RoleAnybody, (*call).signInByLink},
	{"POST", "/oidc/sign-in", workshop.RoleAnybody, (*call).startSignIn},
	{"GET", sso.CallbackPath, workshop.RoleAnybody, (*call).finishSignIn},
	{"GET", lti.KeySetPath, workshop.RoleAnybody, (*call).getKeySet},
	{"GET", lti.RegisterPath + ":word", workshop.RoleAnybody, (*call).showRegistration},
	{"POST", lti.RegisterPath + ":word", workshop.RoleAnybody, (*call).registerPlatform},
	{"GET", lti.LoginPath, workshop.RoleAnybody, (*call).startLaunch},
	{"POST", lti.LoginPath, workshop.RoleAnybody, (*call).startLaunch},
	{"GET", lti.LaunchPath, workshop.RoleAnybody, (*call).showLaunchHelp},
	{"POST", lti.LaunchPath, workshop.RoleAnybody, (*call).receiveLaunch},
	{"POST", "/lti/enter", workshop.RoleAnybody, (*call).completeLaunch},
	{"POST", "/lti/account", workshop.RoleAnybody, (*call).chooseAccount},
	{"POST", "/lti/connect", workshop.RoleAnybody, (*call).connectCourse},
	{"POST", "/lti/pick", workshop.RoleAnybody, (*call).pickItems},
	{"GET", "/my", workshop.RoleAnybody, func(c *call) error { return c.Redirect(http.StatusSeeOther, "/my/") }},
	{"GET", "/my/", workshop.RoleLearner, (*call).showMyWorkshop},
	{"GET", "/my/everything.json", workshop.RoleLearner, (*call).exportMyWork},
	{"GET", "/my/reports/:exercise", workshop.RoleLearner, (*call).showMyReport},
	{"GET", "/my/reports/:exercise/run.json", workshop.RoleLearner, (*call).getMyReportedRun},
	{"POST", "/my/link", workshop.RoleLearner, (*call).createMyLink},
	{"POST", "/my/delete", workshop.RoleLearner, (*call).eraseMyData},
	{"POST", "/my/withdraw-erasure", workshop.RoleLearner, (*call).withdrawErasureRequest},
	{"POST", "/my/name", workshop.RoleLearner, (*call).chooseMyName},
	{"POST", "/my/leave", workshop.RoleLearner, (*call).leave},
	{"GET", "/my/help.json", workshop.RoleLearner, (*call).getHelpStatus},
	{"POST", "/my/hand.json", workshop.RoleLearner, (*call).setHand},
	{"POST", "/my/notes/:note/dismiss.json", workshop.RoleLearner, (*call).dismissNote},
	{"GET", "/my/notes/:note/run.json", workshop.RoleLearner, (*call).getNotedRun},
	{"GET", "/my/live/:presentation/stream.json", workshop.RoleLearner, (*call).streamPresentation},
	{"GET", "/my/live/:presentation/recording.json", workshop.RoleLearner, (*call).getPresentationRecording},
	{"POST", "/my/live/:presentation/answer.json", workshop.RoleLearner, (*call).answerPoll},
	{"GET", "/api/v1/class/exercises/:exercise", workshop.RoleLearner, (*call).getExercise},
	{"GET", "/api/v1/class/work/:exercise", workshop.RoleLearner, (*call).getWork},
	{"POST", "/api/v1/class/work/:exercise", workshop.RoleLearner, (*call).appendInputs},
	{"POST", "/api/v1/class/runs/:exercise", workshop.RoleLearner, (*call).submitRun},
	{"POST", "/api/v1/class/scripts/:exercise", workshop.RoleLearner, (*call).submitScript},
	{"POST", "/api/v1/class/solutions/:exercise", workshop.RoleLearner, (*call).revealSolution},
	{"GET", "/api/v1/class/drafts/:exercise", workshop.RoleLearner, (*call).getDraft},
	{"POST", "/api/v1/class/drafts/:exercise", workshop.RoleLearner, (*call).saveDraft},
	{"POST", "/api/v1/class/answers/:exercise", workshop.RoleLearner, (*call).saveAnswer},
	{"POST", "/api/v1/class/exam", workshop.RoleLearner, (*call).startOrFinishExam},
	{"GET", "/api/v1/class/runs", workshop.RoleLearner, (*call).getStatus},
	{"POST", "/api/v1/class/receipts", workshop.RoleAnybody, (*call).checkReceipts},
	{"GET", "/api/v1/class/labs", workshop.RoleAnybody, (*call).listLabs},
}

// Mount adds the addresses of workshops to an app.
func (s *Server) Mount(app *echo.Echo) {
	s.Log = cmp.Or(s.Log, slog.New(slog.DiscardHandler))
	if s.Tool == nil {
		s.Tool = lti.NewTool(s.Store.LTI, nil)
	}
	for _, one := range s.routes {
		app.Add(one.method, one.path, func(c echo.Context) error { return s.handle(c, one.may, one.handler) })
	}
}
