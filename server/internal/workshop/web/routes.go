package web

import (
	"embed"
	"net/http"

	"quorumlab/server/internal/lti"
	"quorumlab/server/internal/sso"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/web/contentweb"
	"quorumlab/server/internal/workshop/web/correctionweb"
	"quorumlab/server/internal/workshop/web/examweb"
	"quorumlab/server/internal/workshop/web/gradeweb"
	"quorumlab/server/internal/workshop/web/handler"
	"quorumlab/server/internal/workshop/web/learnerweb"
	"quorumlab/server/internal/workshop/web/liveweb"
	"quorumlab/server/internal/workshop/web/ltiweb"
	"quorumlab/server/internal/workshop/web/peopleweb"
	"quorumlab/server/internal/workshop/web/settingsweb"
	"quorumlab/server/internal/workshop/web/signinweb"
	"quorumlab/server/internal/workshop/web/workweb"
)

//go:embed templates/*.html
var templates embed.FS

// route is a local type, so that the table needs no field names.
type route handler.Route

// New makes the server of workshops.
func New(config handler.Config) (*handler.Server, error) {
	var table []handler.Route
	for _, one := range routes {
		table = append(table, handler.Route(one))
	}
	return handler.NewServer(config, table, templates)
}

// routes lists every endpoint. Tests fail unless roles_test.go has a row for each, and server/openapi.yaml describes
// those under /api/.
var routes = []route{
	{"GET", "/class", workshop.RoleAnybody, func(c *handler.Call) error { return c.Redirect(http.StatusSeeOther, "/class/") }},
	{"GET", "/class/", workshop.RoleAnybody, signinweb.ShowHome},
	{"POST", "/class/sign-in", workshop.RoleAnybody, signinweb.SignIn},
	{"POST", "/class/sign-out", workshop.RoleAnybody, signinweb.SignOut},
	{"GET", "/class/setup/:word", workshop.RoleAnybody, signinweb.ShowSetup},
	{"POST", "/class/setup/:word", workshop.RoleAnybody, signinweb.SetPassword},
	{"GET", handler.SignInTestPath + ":word", workshop.RoleAnybody, signinweb.ServeSignInTest},
	{"POST", handler.SignInTestPath + ":word", workshop.RoleAnybody, signinweb.ServeSignInTest},
	{"POST", "/class/unlink", workshop.RoleAssistant, signinweb.UnlinkAccount},
	{"GET", "/class/new", workshop.RoleInstructor, settingsweb.ShowNewWorkshop},
	{"POST", "/class/new", workshop.RoleInstructor, settingsweb.CreateWorkshop},
	{"GET", "/class/invitation/:word", workshop.RoleAnybody, signinweb.ShowInvitation},
	{"POST", "/class/invitation/:word", workshop.RoleAnybody, signinweb.AcceptInvitation},
	{"GET", "/class/plans/:plan", workshop.RoleAssistant, settingsweb.ShowTeachingNotes},
	{"GET", "/class/preview/:exercise", workshop.RoleAssistant, contentweb.ShowPreview},
	{"GET", "/class/w/:id", workshop.RoleAssistant, gradeweb.ShowBoard},
	{"GET", "/class/w/:id/wall", workshop.RoleAssistant, gradeweb.ShowJoinCode},
	{"GET", "/class/w/:id/questions", workshop.RoleAssistant, gradeweb.ShowQuestions},
	{"GET", "/class/w/:id/settings", workshop.RoleAssistant, settingsweb.ShowSettings},
	{"POST", "/class/w/:id/settings", workshop.RoleInstructor, settingsweb.SaveSettings},
	{"POST", "/class/w/:id/closing", workshop.RoleInstructor, settingsweb.OpenOrClose},
	{"POST", "/class/w/:id/archive", workshop.RoleInstructor, settingsweb.ArchiveWorkshop},
	{"POST", "/class/w/:id/copy", workshop.RoleInstructor, settingsweb.CopyWorkshop},
	{"POST", "/class/w/:id/erase", workshop.RoleOwner, settingsweb.EraseWorkshop},
	{"POST", "/class/w/:id/try", workshop.RoleAssistant, settingsweb.PreviewAsLearner},
	{"GET", "/class/w/:id/history", workshop.RoleAssistant, settingsweb.ShowHistory},
	{"GET", "/class/w/:id/storage", workshop.RoleAssistant, settingsweb.ShowStorage},
	{"GET", "/class/w/:id/tokens", workshop.RoleAssistant, gradeweb.ShowTokens},
	{"POST", "/class/w/:id/tokens", workshop.RoleInstructor, gradeweb.CreateToken},
	{"POST", "/class/w/:id/tokens/revoke", workshop.RoleInstructor, gradeweb.RevokeToken},
	{"GET", "/api/v1/workshop/grades", workshop.RoleAnybody, gradeweb.WithToken(gradeweb.GetGrades)},
	{"GET", "/api/v1/workshop/roster", workshop.RoleAnybody, gradeweb.WithToken(gradeweb.GetRoster)},
	{"GET", "/class/w/:id/certificates", workshop.RoleAssistant, gradeweb.ShowCertificateSettings},
	{"POST", "/class/w/:id/certificates", workshop.RoleInstructor, gradeweb.SaveCertificateSettings},
	{"POST", "/my/certificate", workshop.RoleLearner, gradeweb.CreateCertificateLink},
	{"POST", "/my/remove-certificate", workshop.RoleLearner, gradeweb.RemoveCertificateLink},
	{"GET", "/certificate/:word", workshop.RoleAnybody, gradeweb.ShowCertificate},
	{"GET", "/class/w/:id/items", workshop.RoleAssistant, contentweb.ShowItems},
	{"POST", "/class/w/:id/items", workshop.RoleInstructor, contentweb.ArrangeItems},
	{"GET", "/class/w/:id/items/add", workshop.RoleInstructor, contentweb.ShowCatalog},
	{"POST", "/class/w/:id/items/add", workshop.RoleInstructor, contentweb.AddItems},
	{"POST", "/class/w/:id/items/remove", workshop.RoleInstructor, contentweb.RemoveItem},
	{"GET", "/class/w/:id/preview/:exercise", workshop.RoleAssistant, contentweb.ShowPreview},
	{"POST", "/class/w/:id/sections", workshop.RoleInstructor, contentweb.SaveSection},
	{"POST", "/class/w/:id/sections/delete", workshop.RoleInstructor, contentweb.DeleteSection},
	{"GET", "/class/w/:id/staff", workshop.RoleAssistant, signinweb.ShowStaff},
	{"POST", "/class/w/:id/staff", workshop.RoleInstructor, signinweb.InviteStaff},
	{"POST", "/class/w/:id/staff/remove", workshop.RoleInstructor, signinweb.RemoveStaff},
	{"POST", "/class/w/:id/staff/name", workshop.RoleAssistant, signinweb.SetDisplayName},
	{"GET", "/class/w/:id/exam", workshop.RoleAssistant, examweb.ShowExam},
	{"POST", "/class/w/:id/exam/attempts", workshop.RoleAssistant, examweb.ChangeAttempts},
	{"GET", "/class/w/:id/exam/tasks", workshop.RoleAssistant, examweb.ShowExamTasks},
	{"POST", "/class/w/:id/exam/tasks", workshop.RoleInstructor, examweb.AddExamTasks},
	{"POST", "/class/w/:id/exam/tasks/change", workshop.RoleInstructor, examweb.ChangeExamTasks},
	{"GET", "/class/w/:id/exam/dates", workshop.RoleAssistant, examweb.ShowExamDates},
	{"POST", "/class/w/:id/exam/dates", workshop.RoleInstructor, examweb.SaveExamDates},
	{"POST", "/class/w/:id/exam/results", workshop.RoleInstructor, examweb.ReleaseExam},
	{"POST", "/class/w/:id/announcements", workshop.RoleAssistant, examweb.Announce},
	{"POST", "/class/w/:id/announcements/withdraw", workshop.RoleAssistant, examweb.WithdrawAnnouncement},
	{"GET", "/class/w/:id/groups", workshop.RoleAssistant, peopleweb.ShowGroups},
	{"POST", "/class/w/:id/groups/dates", workshop.RoleInstructor, peopleweb.SaveGroupDates},
	{"GET", "/class/w/:id/weights", workshop.RoleAssistant, gradeweb.ShowWeights},
	{"POST", "/class/w/:id/weights", workshop.RoleInstructor, gradeweb.SaveWeights},
	{"GET", "/class/w/:id/grades", workshop.RoleAssistant, gradeweb.ShowGrades},
	{"GET", "/class/w/:id/grades.:form", workshop.RoleAssistant, gradeweb.ExportGrades},
	{"GET", "/class/w/:id/grades/:learner/:exercise", workshop.RoleAssistant, gradeweb.ShowGrade},
	{"GET", "/class/w/:id/grades/:learner/:exercise/report", workshop.RoleAssistant, gradeweb.ShowReport},
	{"GET", "/class/w/:id/grades/:learner/:exercise/report/run.json", workshop.RoleAssistant, gradeweb.GetReportedRun},
	{"POST", "/class/w/:id/mark", workshop.RoleAssistant, gradeweb.OverrideGrade},
	{"POST", "/class/w/:id/grade-now", workshop.RoleAssistant, gradeweb.GradeNow},
	{"GET", "/class/w/:id/review", workshop.RoleAssistant, gradeweb.ShowReview},
	{"POST", "/class/w/:id/review", workshop.RoleAssistant, gradeweb.ReviewRuns},
	{"GET", "/class/w/:id/ungraded", workshop.RoleAssistant, gradeweb.ShowUngraded},
	{"POST", "/class/w/:id/ungraded", workshop.RoleAssistant, gradeweb.RetryGrading},
	{"GET", "/class/w/:id/lms", workshop.RoleAssistant, ltiweb.ShowLMS},
	{"POST", "/class/w/:id/lms/:course/retry", workshop.RoleAssistant, ltiweb.RetryCourse},
	{"POST", "/class/w/:id/lms/:course/disconnect", workshop.RoleInstructor, ltiweb.DisconnectCourse},
	{"POST", "/class/w/:id/lms/:course/groups", workshop.RoleInstructor, ltiweb.SetCourseGroups},
	{"GET", "/class/w/:id/statistics", workshop.RoleAssistant, gradeweb.ShowStatistics},
	{"GET", "/class/w/:id/corrections", workshop.RoleAssistant, correctionweb.ShowCorrections},
	{"GET", "/class/w/:id/corrections/new", workshop.RoleInstructor, correctionweb.ShowTask},
	{"POST", "/class/w/:id/corrections", workshop.RoleInstructor, correctionweb.Propose},
	{"GET", "/class/w/:id/corrections/:correction", workshop.RoleAssistant, correctionweb.ShowCorrection},
	{"POST", "/class/w/:id/corrections/:correction/apply", workshop.RoleInstructor, correctionweb.Apply},
	{"POST", "/class/w/:id/corrections/:correction/undo", workshop.RoleInstructor, correctionweb.Undo},
	{"POST", "/class/w/:id/corrections/:correction/discard", workshop.RoleInstructor, correctionweb.Discard},
	{"POST", "/class/w/:id/corrections/:correction/review", workshop.RoleAssistant, correctionweb.Review},
	{"GET", "/class/w/:id/compare", workshop.RoleAssistant, gradeweb.CompareRuns},
	{"GET", "/class/w/:id/runs/:run", workshop.RoleAssistant, gradeweb.DownloadRun},
	{"GET", "/class/w/:id/people", workshop.RoleAssistant, peopleweb.ShowPeople},
	{"POST", "/class/w/:id/people/roster", workshop.RoleInstructor, peopleweb.ImportRoster},
	{"POST", "/class/w/:id/people/links", workshop.RoleInstructor, peopleweb.ExportLinks},
	{"POST", "/class/w/:id/people/admission", workshop.RoleInstructor, settingsweb.SetAdmission},
	{"GET", "/class/w/:id/people/:learner", workshop.RoleAssistant, peopleweb.ShowPerson},
	{"POST", "/class/w/:id/people/:learner/link", workshop.RoleInstructor, peopleweb.ReplaceLink},
	{"POST", "/class/w/:id/people/:learner/unlink", workshop.RoleInstructor, signinweb.UnlinkLearner},
	{"POST", "/class/w/:id/people/:learner/until", workshop.RoleAssistant, peopleweb.SetExtension},
	{"POST", "/class/w/:id/people/:learner/exam", workshop.RoleAssistant, peopleweb.SetExamAllowance},
	{"POST", "/class/w/:id/people/:learner/rename", workshop.RoleInstructor, peopleweb.RenamePerson},
	{"POST", "/class/w/:id/people/:learner/group", workshop.RoleInstructor, peopleweb.SetGroup},
	{"POST", "/class/w/:id/people/:learner/move-work", workshop.RoleInstructor, peopleweb.MoveWork},
	{"POST", "/class/w/:id/people/:learner/erasure", workshop.RoleInstructor, peopleweb.DecideErasure},
	{"POST", "/class/w/:id/people/:learner/merge", workshop.RoleInstructor, peopleweb.MergePerson},
	{"POST", "/class/w/:id/people/:learner/different", workshop.RoleInstructor, peopleweb.MarkDifferent},
	{"POST", "/class/w/:id/people/:learner/unmerge", workshop.RoleInstructor, peopleweb.UnmergePerson},
	{"POST", "/class/w/:id/people/:learner/delete", workshop.RoleInstructor, peopleweb.DeletePerson},
	{"POST", "/class/w/:id/people/:learner/restore", workshop.RoleInstructor, peopleweb.RestorePerson},
	{"POST", "/class/w/:id/people/:learner/end-access", workshop.RoleInstructor, peopleweb.EndAccess},
	{"POST", "/class/w/:id/people/:learner/erase", workshop.RoleInstructor, peopleweb.ErasePerson},
	{"POST", "/class/w/:id/people/:learner/free-space", workshop.RoleInstructor, peopleweb.FreeSpace},
	{"POST", "/class/w/:id/people/:learner/lower-hand", workshop.RoleAssistant, liveweb.LowerLearnersHand},
	{"POST", "/class/w/:id/people/:learner/lower-hand.json", workshop.RoleAssistant, liveweb.LowerHandWhilePresenting},
	{"POST", "/class/w/:id/people/:learner/watch.json", workshop.RoleAssistant, liveweb.SetWatching},
	{"GET", "/class/w/:id/people/:learner/stream.json", workshop.RoleAssistant, liveweb.StreamWork},
	{"POST", "/class/w/:id/people/:learner/note.json", workshop.RoleAssistant, liveweb.SendNote},
	{"GET", "/class/w/:id/live", workshop.RoleAssistant, liveweb.ShowLive},
	{"POST", "/class/w/:id/live", workshop.RoleAssistant, liveweb.StartPresenting},
	{"POST", "/class/w/:id/live/:presentation/end", workshop.RoleAssistant, liveweb.EndPresentation},
	{"POST", "/class/w/:id/live/:presentation/delete", workshop.RoleInstructor, liveweb.DeletePresentation},
	{"POST", "/class/w/:id/live/:presentation/update.json", workshop.RoleAssistant, liveweb.UpdatePresentation},
	{"GET", "/class/w/:id/live/:presentation/stream.json", workshop.RoleAssistant, liveweb.StreamPresentation},
	{"GET", "/class/w/:id/live/:presentation/recording.json", workshop.RoleAssistant, liveweb.GetPresentationRecording},
	{"GET", "/class/labs/:file", workshop.RoleAnybody, workweb.DownloadLab},
	{"GET", "/join", workshop.RoleAnybody, signinweb.ShowJoin},
	{"POST", "/join", workshop.RoleAnybody, signinweb.Join},
	{"GET", "/join/", workshop.RoleAnybody, func(c *handler.Call) error { return c.Redirect(http.StatusSeeOther, "/join") }},
	{"GET", "/join/:word", workshop.RoleAnybody, signinweb.SignInByLink},
	{"POST", "/oidc/sign-in", workshop.RoleAnybody, signinweb.StartSignIn},
	{"GET", sso.CallbackPath, workshop.RoleAnybody, signinweb.FinishSignIn},
	{"GET", lti.KeySetPath, workshop.RoleAnybody, ltiweb.GetKeySet},
	{"GET", lti.RegisterPath + ":word", workshop.RoleAnybody, ltiweb.ShowRegistration},
	{"POST", lti.RegisterPath + ":word", workshop.RoleAnybody, ltiweb.RegisterPlatform},
	{"GET", lti.LoginPath, workshop.RoleAnybody, ltiweb.StartLaunch},
	{"POST", lti.LoginPath, workshop.RoleAnybody, ltiweb.StartLaunch},
	{"GET", lti.LaunchPath, workshop.RoleAnybody, ltiweb.ShowLaunchHelp},
	{"POST", lti.LaunchPath, workshop.RoleAnybody, ltiweb.ReceiveLaunch},
	{"POST", "/lti/enter", workshop.RoleAnybody, ltiweb.CompleteLaunch},
	{"POST", "/lti/account", workshop.RoleAnybody, ltiweb.ChooseAccount},
	{"POST", "/lti/connect", workshop.RoleAnybody, ltiweb.ConnectCourse},
	{"POST", "/lti/pick", workshop.RoleAnybody, ltiweb.PickItems},
	{"GET", "/my", workshop.RoleAnybody, func(c *handler.Call) error { return c.Redirect(http.StatusSeeOther, "/my/") }},
	{"GET", "/my/", workshop.RoleLearner, learnerweb.ShowMyWorkshop},
	{"GET", "/my/everything.json", workshop.RoleLearner, learnerweb.ExportMyWork},
	{"GET", "/my/reports/:exercise", workshop.RoleLearner, gradeweb.ShowMyReport},
	{"GET", "/my/reports/:exercise/run.json", workshop.RoleLearner, gradeweb.GetMyReportedRun},
	{"POST", "/my/link", workshop.RoleLearner, learnerweb.CreateMyLink},
	{"POST", "/my/delete", workshop.RoleLearner, peopleweb.EraseMyData},
	{"POST", "/my/withdraw-erasure", workshop.RoleLearner, peopleweb.WithdrawErasureRequest},
	{"POST", "/my/name", workshop.RoleLearner, learnerweb.ChooseMyName},
	{"POST", "/my/leave", workshop.RoleLearner, learnerweb.Leave},
	{"GET", "/my/help.json", workshop.RoleLearner, liveweb.GetHelpStatus},
	{"POST", "/my/hand.json", workshop.RoleLearner, liveweb.SetHand},
	{"POST", "/my/notes/:note/dismiss.json", workshop.RoleLearner, liveweb.DismissNote},
	{"GET", "/my/notes/:note/run.json", workshop.RoleLearner, liveweb.GetNotedRun},
	{"GET", "/my/live/:presentation/stream.json", workshop.RoleLearner, liveweb.StreamPresentation},
	{"GET", "/my/live/:presentation/recording.json", workshop.RoleLearner, liveweb.GetPresentationRecording},
	{"POST", "/my/live/:presentation/answer.json", workshop.RoleLearner, liveweb.AnswerPoll},
	{"GET", "/api/v1/class/exercises/:exercise", workshop.RoleLearner, workweb.GetExercise},
	{"GET", "/api/v1/class/work/:exercise", workshop.RoleLearner, workweb.GetWork},
	{"POST", "/api/v1/class/work/:exercise", workshop.RoleLearner, workweb.AppendInputs},
	{"POST", "/api/v1/class/runs/:exercise", workshop.RoleLearner, workweb.SubmitRun},
	{"POST", "/api/v1/class/scripts/:exercise", workshop.RoleLearner, workweb.SubmitScript},
	{"POST", "/api/v1/class/solutions/:exercise", workshop.RoleLearner, workweb.RevealSolution},
	{"GET", "/api/v1/class/drafts/:exercise", workshop.RoleLearner, workweb.GetDraft},
	{"POST", "/api/v1/class/drafts/:exercise", workshop.RoleLearner, workweb.SaveDraft},
	{"POST", "/api/v1/class/answers/:exercise", workshop.RoleLearner, workweb.SaveAnswer},
	{"POST", "/api/v1/class/exam", workshop.RoleLearner, workweb.StartOrFinishExam},
	{"GET", "/api/v1/class/runs", workshop.RoleLearner, workweb.GetStatus},
	{"GET", "/api/v1/class/corrections", workshop.RoleLearner, correctionweb.GetCorrections},
	{"POST", "/api/v1/class/receipts", workshop.RoleAnybody, workweb.CheckReceipts},
	{"GET", "/api/v1/class/labs", workshop.RoleAnybody, workweb.ListLabs},
}
