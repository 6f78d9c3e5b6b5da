package web_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/sheet"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web"
)

// The columns of the table below. Whoever runs the server is in none: they work by
// `quorumlab class` on the machine itself, and no page knows them.
var everybody = []string{"nobody", "Bob", "Cid", "Dan", "Ada", "Eve", "Kim", "Lee"}

// access says what comes of each route for each of them. It is asked for with the ids of
// Ada's workshop, where Bob and Cid are: {learner} is Bob, {other} is Cid, {run} is Bob's.
// Eve has another workshop, with Dan in it. Kim is Ada's assistant and Lee her co-instructor.
//
//	page     the answer, and nothing was changed
//	done     something was changed
//	/join    sent there, and nothing was changed but who is signed in; so are other addresses
//	404      and the like: refused, and nothing was changed
var access = []struct{ route, body, comes string }{
	{"GET /class", "", "/class/ /class/ /class/ /class/ /class/ /class/ /class/ /class/"},
	{"GET /class/", "", "page page page page page page page page"},
	{"POST /class/sign-in", "name=Ada&password=correct horse", "/class/ /class/ /class/ /class/ /class/ /class/ /class/ /class/"},
	{"POST /class/sign-out", "", "/class/ /class/ /class/ /class/ /class/ /class/ /class/ /class/"},
	{"GET /class/setup/{setup}", "", "page page page page page page page page"},
	{"POST /class/setup/{setup}", "password=correct horse", "done done done done done done done done"},
	{"GET /class/new", "", "/class/ /class/ /class/ /class/ page page 403 page"},
	{"POST /class/new", "title=New&task=put-and-get", "/class/ /class/ /class/ /class/ done done 403 done"},
	{"GET /class/w/{id}", "", staffRead},
	{"GET /class/w/{id}/wall", "", staffRead},
	{"GET /class/w/{id}/settings", "", staffRead},
	{"POST /class/w/{id}/settings", "title=Mine", instructorsChange},
	{"POST /class/w/{id}/archive", "", instructorsChange},
	{"POST /class/w/{id}/try", "", staffChange},
	{"GET /class/w/{id}/grades", "", staffRead},
	{"GET /class/w/{id}/people", "", staffRead},
	{"GET /class/w/{id}/grades.json", "", staffRead},
	{"GET /class/w/{id}/grades.csv", "", staffRead},
	{"GET /class/w/{id}/grades.moodle.csv", "", staffRead},
	{"GET /class/w/{id}/grades.canvas.csv", "", staffRead},
	{"POST /class/w/{id}/people/roster", "text=Name\nGil&sure=1", instructorsChange},
	{"POST /class/w/{id}/people/links", "", instructorsChange},
	{"GET /class/w/{id}/runs/{run}", "", staffRead},
	{"POST /class/w/{id}/closing", "", instructorsChange},
	{"POST /class/w/{id}/mark", "learner={learner}&exercise=kill-the-leader&points=5&reason=so", staffChange},
	{"POST /class/w/{id}/people/{learner}/link", "", instructorsChange},
	{"GET /class/w/{id}/grades/{learner}/kill-the-leader", "", staffRead},
	{"POST /class/w/{id}/people/{learner}/until", "until=2030-01-01T12:00", staffChange},
	{"POST /class/w/{id}/people/{learner}/merge", "into={other}", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/delete", "", instructorsChange},
	{"GET /class/labs/{lab}.wasm", "", "page page page page page page page page"},
	{"GET /api/v1/class/labs", "", "page page page page page page page page"},
	{"GET /join", "", "page page page page page page page page"},
	{"POST /join", "code={code}&name=Hal", "done done done done done done done done"},
	{"GET /join/{link}", "", "/my/ /my/ /my/ /my/ /my/ /my/ /my/ /my/"}, // whoever has Bob's link is Bob
	{"GET /join/", "", "/join /join /join /join /join /join /join /join"},
	{"GET /my", "", "/my/ /my/ /my/ /my/ /my/ /my/ /my/ /my/"},
	{"GET /my/", "", "/join page page page /join /join /join /join"},
	{"GET /my/?link={link}", "", "/join page page page /join /join /join /join"},
	{"GET /my/everything.json", "", "/join page page page /join /join /join /join"},
	{"POST /my/delete", "", "/join done done done /join /join /join /join"},
	{"POST /my/leave", "", "/join /join /join /join /join /join /join /join"},
	{"GET /api/v1/class/exercises/kill-the-leader", "", "401 page page page 401 401 401 401"},
	{"GET /api/v1/class/work/kill-the-leader", "", "401 page 204 204 401 401 401 401"},
	{"POST /api/v1/class/work/kill-the-leader", "{news}", "401 done 404 404 401 401 401 401"},
	{"POST /api/v1/class/runs/kill-the-leader", "{recording}", "401 done 422 422 401 401 401 401"},
	{"POST /api/v1/class/scripts/a-runbook", `{"script":"good"}`, "401 done done done 401 401 401 401"},
	{"POST /api/v1/class/receipts", "{}", "401 page page page 401 401 401 401"},
	{"GET /api/v1/class/runs", "", "401 page page page 401 401 401 401"},
	{"GET /class/w/{id}/exam", "", staffRead},
	{"POST /class/w/{id}/exam/attempts", "change=pause", staffChange},
	{"POST /class/w/{id}/exam/attempts", "change=end&person={other}", staffChange},
	{"GET /class/w/{id}/exam/tasks", "", staffRead},
	// This exam has begun. compose_test.go has the changes that succeed.
	{"POST /class/w/{id}/exam/tasks", "task=put-and-get", "/class/ /class/ /class/ /class/ 422 404 403 422"},
	{"POST /class/w/{id}/exam/tasks/change", "remove=all", "/class/ /class/ /class/ /class/ 422 404 403 422"},
	{"GET /class/w/{id}/grades/{learner}/kill-the-leader/report", "", staffRead},
	{"GET /class/w/{id}/grades/{learner}/kill-the-leader/report/run.json?run={run}", "", staffRead},
	{"GET /my/reports/exam-task", "", "/join page 403 page /join /join /join /join"},
	{"POST /my/reports/exam-task/solution", "", "/join done 403 done /join /join /join /join"},
	{"GET /my/reports/exam-task/run.json?run={exam-run}", "", "/join page 403 404 /join /join /join /join"},
	{"POST /class/w/{id}/exam/results", "withhold=1", instructorsChange},
	{"POST /class/w/{id}/announcements", "message=Hello", staffChange},
	{"POST /class/w/{id}/announcements/withdraw", "announcement={announcement}", staffChange},
	{"GET /class/w/{id}/groups?group=A", "", staffRead},
	{"POST /class/w/{id}/groups/dates", "group=A&section={section}&due=2030-01-01T12:00", instructorsChange},
	{"GET /class/w/{id}/weights", "", staffRead},
	{"POST /class/w/{id}/weights", "weight:=40&weight:exam:=60", instructorsChange},
	{"POST /class/w/{id}/staff/name", "display-name=Teacher", staffChange},
	{"POST /class/w/{id}/people/admission", "roster-only=1", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/rename", "name=Rob", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/group", "group=A", instructorsChange},
	{"POST /class/w/{id}/people/{claimed}/move-work", "into={other}", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/erasure", "decision=approve", instructorsChange},
	{"POST /my/withdraw-erasure", "", "/join done /my/ done /join /join /join /join"},
	{"POST /my/name", "name=Zed", "/join 422 422 422 /join /join /join /join"},
	{"GET /class/w/{id}/history", "", staffRead},
	{"GET /class/w/{id}/storage", "", staffRead},
	{"GET /class/w/{id}/lms", "", staffRead},
	{"POST /class/w/{id}/lms/{course}/retry", "", staffChange},
	{"POST /class/w/{id}/lms/{course}/groups", "on=1", instructorsChange},
	{"GET /class/w/{id}/exam/open", "", staffRead},
	{"POST /class/w/{id}/exam/open", "closes=2090-01-01T00:00", instructorsChange},
	{"POST /class/w/{id}/exam/close", "", instructorsChange},
	{"POST /class/w/{id}/exam/draft", "", "/class/ /class/ /class/ /class/ 422 404 403 422"},
	{"POST /class/w/{id}/exam/admit", "people={waiting}", staffChange},
	{"POST /class/w/{id}/exam/admit", "withdraw={learner}", staffChange},
	// The tests of package lms have a person who has left, and a likely duplicate.
	{"POST /class/w/{id}/people/{learner}/end-access", "", "/class/ /class/ /class/ /class/ 422 404 403 422"},
	{"POST /class/w/{id}/people/{learner}/different", "into={other}", "/class/ /class/ /class/ /class/ 422 404 403 422"},
	{"GET /class/test-sign-in/{test}", "", "page page page page page page page page"},
	{"POST /class/test-sign-in/{test}", "test=launch", "page page page page page page page page"},
	{"POST /class/w/{id}/lms/{course}/disconnect", "", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/unlink", "", instructorsChange},
	{"POST /class/unlink", "issuer=provider&subject={owner}", "/class/ /class/ /class/ /class/ done 404 404 404"},
	// A session gives no rights in these. sso_test.go and the tests of package lms have the flows that succeed.
	{"POST /oidc/sign-in", "for=staff", "404 404 404 404 404 404 404 404"},
	{"GET /oidc/callback?code=x&state=x", "", "404 404 404 404 404 404 404 404"},
	{"GET /lti/jwks", "", "page page page page page page page page"},
	{"GET /lti/register/{registration}", "", "page page page page page page page page"},
	{"POST /lti/register/{registration}", "", "422 422 422 422 422 422 422 422"},
	{"POST /lti/register/wrong", "", "404 404 404 404 404 404 404 404"},
	{"GET /lti/login?iss=https://lms.test", "", "302 302 302 302 302 302 302 302"},
	{"POST /lti/login", "iss=https://lms.test", "302 302 302 302 302 302 302 302"},
	{"GET /lti/launch", "", refusedForAll},
	{"POST /lti/launch", "id_token=x", refusedForAll},
	{"POST /lti/enter", "id_token=x", refusedForAll},
	{"POST /lti/account", "ticket={registration}&account=new", refusedForAll},
	{"POST /lti/connect", "ticket={registration}&workshop={id}", refusedForAll},
	{"POST /lti/pick", "ticket={registration}&item=put-and-get", refusedForAll},
	{"GET /class/w/{id}/tokens", "", staffRead},
	{"POST /class/w/{id}/tokens", "name=Script", instructorsChange},
	{"POST /class/w/{id}/tokens/revoke", "token={token}", instructorsChange},
	{"GET /api/v1/workshop/grades", "", "401 401 401 401 401 401 401 401"},
	{"GET /api/v1/workshop/roster", "", "401 401 401 401 401 401 401 401"},
	{"GET /class/w/{id}/certificates", "", staffRead},
	{"POST /class/w/{id}/certificates", "enabled=1&score=50", instructorsChange},
	{"POST /my/certificate", "", "/join 422 /my/ 422 /join /join /join /join"},
	{"POST /my/remove-certificate", "", "/join /my/ done /my/ /join /join /join /join"},
	{"GET /certificate/{certificate}", "", "page page page page page page page page"},
	{"GET /class/w/{id}/items", "", staffRead},
	{"GET /class/w/{id}/preview/kill-the-leader", "", staffRead},
	{"GET /class/w/{id}/staff", "", staffRead},
	{"GET /class/w/{id}/review", "", staffRead},
	{"GET /class/w/{id}/statistics", "", staffRead},
	{"GET /class/w/{id}/questions", "", staffRead},
	{"POST /api/v1/class/answers/lesson:elections", `{"question":"1","choice":0}`, "401 done done done 401 401 401 401"},
	{"GET /class/w/{id}/compare?runs={run}", "", staffRead},
	{"GET /class/w/{id}/people/{learner}", "", staffRead},
	{"GET /class/w/{id}/runs/{work}", "", staffRead},
	{"GET /class/w/{id}/ungraded", "", staffRead},
	{"POST /class/w/{id}/ungraded", "run={failed}", staffChange},
	{"POST /class/w/{id}/review", "run={run}&decision=accept", staffChange},
	{"POST /class/w/{id}/people/{learner}/exam", "minutes=5", staffChange},
	{"POST /class/w/{id}/copy", "title=Copy", instructorsChange},
	{"POST /class/w/{id}/items", "up=a-runbook", instructorsChange},
	{"POST /class/w/{id}/items/add", "task=put-and-get&section={section}", instructorsChange},
	{"POST /class/w/{id}/items/remove", "item=a-runbook", instructorsChange},
	{"POST /class/w/{id}/sections", "title=Week&section={section}", instructorsChange},
	{"POST /class/w/{id}/sections/delete", "section={section}", instructorsChange},
	{"POST /class/w/{id}/staff", "name=Max&role=assistant", instructorsChange},
	{"POST /class/w/{id}/staff/remove", "member={invited}", instructorsChange},
	{"POST /class/w/{id}/people/{merged}/unmerge", "", instructorsChange},
	{"POST /class/w/{id}/people/{deleted}/restore", "", instructorsChange},
	{"POST /class/w/{id}/people/{deleted}/erase", "", instructorsChange},
	{"POST /class/w/{id}/people/{learner}/free-space", "", instructorsChange},
	{"GET /class/w/{id}/corrections", "", staffRead},
	{"GET /class/w/{id}/corrections/new?task=kill-the-leader.0", "", "/class/ /class/ /class/ /class/ page 404 403 page"},
	{"POST /class/w/{id}/corrections", "task=kill-the-leader.0&kind=credit&reason=so", instructorsChange},
	{"GET /class/w/{id}/corrections/{correction}", "", staffRead},
	{"POST /class/w/{id}/corrections/{draft}/apply", "", instructorsChange},
	{"POST /class/w/{id}/corrections/{draft}/discard", "", instructorsChange},
	{"POST /class/w/{id}/corrections/{correction}/undo", "", instructorsChange},
	{"POST /class/w/{id}/corrections/{correction}/review", "run={run}&state=kept", staffChange},
	{"GET /api/v1/class/corrections", "", "401 page page page 401 401 401 401"},
	{"GET /class/w/{id}/items/add", "", "/class/ /class/ /class/ /class/ page 404 403 page"},
	{"POST /class/w/{id}/grade-now", "", staffChange},
	{"POST /class/w/{id}/erase", "", "/class/ /class/ /class/ /class/ 422 404 403 403"},
	{"GET /class/plans/half-day", "", "/class/ /class/ /class/ /class/ page page page page"},
	{"GET /class/preview/put-and-get", "", "/class/ /class/ /class/ /class/ page page page page"},
	{"GET /class/invitation/{invitation}", "", "page page page page page page page page"},
	{"POST /class/invitation/{invitation}", "name=Max&password=correct horse", "done done done done 422 done done done"},
	{"POST /my/link", "", "/join done done done /join /join /join /join"},
	{"POST /api/v1/class/solutions/kill-the-leader", "{}", "401 done done done 401 401 401 401"},
	{"GET /api/v1/class/drafts/a-runbook", "", "401 page page page 401 401 401 401"},
	{"POST /api/v1/class/drafts/a-runbook", "{\"text\":\"x\"}", "401 done done done 401 401 401 401"},
	{"POST /api/v1/class/exam", "{}", "401 done page done 401 401 401 401"},
	{"POST /class/w/{id}/people/{learner}/lower-hand", "", staffChange},
	{"POST /class/w/{id}/people/{learner}/lower-hand.json", "{}", staffChange},
	{"POST /class/w/{id}/people/{learner}/watch.json", "{}", staffChange},
	{"GET /class/w/{id}/people/{learner}/stream.json", "", "/class/ /class/ /class/ /class/ page 404 409 409"},
	{"POST /class/w/{id}/people/{learner}/note.json", `{"id":"{work}","message":"x","run":"{work}"}`, staffChange},
	{"GET /class/w/{id}/live", "", staffRead},
	{"POST /class/w/{id}/live", "lesson=elections", staffChange},
	{"POST /class/w/{id}/live/{presentation}/end", "", staffChange},
	{"POST /class/w/{id}/live/{presentation}/delete", "", instructorsChange},
	{"POST /class/w/{id}/live/{presentation}/update.json", JSONText(firstUpdate()), staffChange},
	{"GET /class/w/{id}/live/{presentation}/stream.json?presenter", "", staffRead},
	{"GET /class/w/{id}/live/{presentation}/recording.json", "", staffRead},
	{"GET /my/help.json", "", "/join page page page /join /join /join /join"},
	{"POST /my/hand.json", `{"raised":true}`, "/join done done done /join /join /join /join"},
	{"POST /my/notes/note/dismiss.json", "{}", "/join done 404 404 /join /join /join /join"},
	{"GET /my/notes/note/run.json", "", "/join page 404 404 /join /join /join /join"},
	{"GET /my/live/{presentation}/stream.json?presenter", "", "/join page page 404 /join /join /join /join"},
	{"GET /my/live/{presentation}/recording.json", "", "/join page page 404 /join /join /join /join"},
	{"POST /my/live/{presentation}/answer.json", pollAnswer("Yes"), "/join done done 404 /join /join /join /join"},
}

const (
	staffRead         = "/class/ /class/ /class/ /class/ page 404 page page"
	staffChange       = "/class/ /class/ /class/ /class/ done 404 done done"
	instructorsChange = "/class/ /class/ /class/ /class/ done 404 403 done"
	refusedForAll     = "403 403 403 403 403 403 403 403"
)

// town is a server with two workshops. Nothing is graded in the background.
type town struct {
	store *store.Store
	app   http.Handler
	reset func() // undoes all changes to the database

	cookies map[string]string
	adas    map[string]string // what stands in the table, of Ada's workshop
	eves    map[string]string
	secrets []string // that only Bob and Ada's staff may read
}

func newTown(t *testing.T) *town {
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := OpenStore(t, t.TempDir()), error(nil)
	c := &town{store: s, cookies: map[string]string{}}
	enter := func(name string, who workshop.Person) {
		c.cookies[name], _, err = s.SignIn.RenewSession(ctx, signinstore.Session{}, who)
		must(err)
	}
	newWorkshop := func(instructor string, learners ...string) map[string]string {
		word, err := s.SignIn.SetupLink(ctx, instructor)
		must(err)
		of, err := s.SignIn.SetPassword(ctx, word, "correct horse")
		must(err)
		enter(instructor, workshop.Person{Instructor: of})
		e, err := EditionFunc("kill-the-leader", "Kill the leader")()
		must(err)
		script, err := EditionFunc("a-runbook", "A runbook")()
		must(err)
		script.Script = true
		exam, err := ExamEdition()
		must(err)
		lab := strings.Repeat("b", 64)
		w, err := s.Workshops.CreateWorkshop(ctx, &workshop.Workshop{
			Rules: workshop.Rules{Title: instructor + "'s", Solutions: true}, Instructor: of, Lab: lab,
			Items: []*workshop.Item{
				{Kind: workshop.LessonItem, ID: "elections"},
				workshop.ItemOf(e, lab), workshop.ItemOf(script, lab), workshop.ItemOf(exam, lab),
			},
		})
		must(err)
		Execute(t, s, "UPDATE workshops SET exam_undated = 0")
		must(s.People.ImportRoster(ctx, w, &sheet.Roster{Entries: []sheet.Entry{{Name: "Ivy of " + instructor}}})) // has not joined yet
		ids := map[string]string{"{id}": w.ID, "{code}": w.Code}
		for i, name := range learners {
			l, word, err := AddLearner(ctx, s, w, name)
			must(err)
			enter(name, workshop.Person{Learner: l})
			if i > 0 {
				ids["{other}"] = l.ID
				one, err := AddSubmission(ctx, s, l.ID, e.ID, []byte(RecordingText(e.ID, 1, 1)))
				must(err)
				must(s.Queue.PostponeRun(ctx, &queuestore.QueuedRun{Submission: *one, Failures: queuestore.MaxFailures}, errors.New("the lab is missing")))
				ids["{failed}"] = one.ID
				continue
			}
			_, seed := e.Own(l.ID)
			one, err := AddSubmission(ctx, s, l.ID, e.ID, []byte(RecordingText(e.ID, seed, 1)))
			must(err)
			one.State, one.Verdict = workshop.StateJudged, "{}"
			must(StoreResult(ctx, s, one))
			examRun, err := AddSubmission(ctx, s, l.ID, exam.ID, []byte(RecordingText(exam.ID, 1, 1)))
			must(err)
			examRun.State, examRun.Verdict, ids["{exam-run}"] = workshop.StateJudged, "{}", examRun.ID
			must(StoreResult(ctx, s, examRun))
			ids["{learner}"], ids["{link}"], ids["{run}"], ids["{recording}"] = l.ID, word, one.ID, RecordingText(e.ID, seed, 2)
		}
		for _, name := range []string{"merged", "deleted", "waiting"} {
			l, _, err := AddLearner(ctx, s, w, name)
			must(err)
			ids["{"+name+"}"] = l.ID
		}
		must(s.People.Merge(ctx, w, ids["{merged}"], ids["{other}"]))
		must(s.People.ImportRoster(ctx, w, &sheet.Roster{Entries: []sheet.Entry{{Name: "Uma", Key: "7"}}}))
		claimed, _, err := s.People.JoinWith(ctx, w, workshop.JoinRequest{Name: "Uma", Identifier: "7"})
		must(err)
		must(s.People.Admit(ctx, w, []string{ids["{learner}"], ids["{other}"]}))
		ids["{claimed}"], ids["{announcement}"] = claimed.ID, workshop.NewID()
		must(s.Live.Announce(ctx, w, ids["{announcement}"], "Welcome"))
		must(s.Exams.StartExam(ctx, &workshop.Learner{ID: ids["{other}"]}, 600))
		must(s.Erasure.RequestErasure(ctx, &workshop.Learner{ID: ids["{learner}"], Workshop: w.ID}, true))
		must(s.Erasure.SetDeleted(ctx, w, ids["{deleted}"], true))
		must(s.Workshops.SaveSection(ctx, w, workshop.Section{Title: "Week"}, 0))
		ids["{section}"] = Column(t, s, "SELECT id FROM sections WHERE workshop = ?", w.ID)[0]
		for _, member := range [][2]string{{"Kim", "assistant"}, {"Lee", "co-instructor"}, {"Max", "assistant"}} {
			ids["{invitation}"], err = s.SignIn.InviteStaff(ctx, w, member[0], member[1])
			must(err)
			i, err := s.SignIn.Invitation(ctx, ids["{invitation}"])
			must(err)
			if ids["{invited}"] = i.ID; instructor == "Ada" && member[0] != "Max" {
				a, err := s.SignIn.AccountFor(ctx, member[0], "correct horse")
				must(err)
				must(s.SignIn.AcceptInvitation(ctx, i, a))
				enter(a.Name, workshop.Person{Instructor: a.ID})
			}
		}
		ids["{presentation}"] = addLiveRows(t, s, w, ids["{learner}"], instructor == "Ada")
		addTokenAndCertificate(t, s, w, ids)
		addSignIns(t, s, w, ids)
		addCorrections(t, s, w, ids)
		ids["{setup}"], err = s.SignIn.SetupLink(ctx, "Joy")
		must(err)
		return ids
	}
	c.eves = newWorkshop("Eve", "Dan", "Fay")
	c.adas = newWorkshop("Ada", "Bob", "Cid")
	c.adas["{work}"], c.eves["{work}"] = RunID, anotherID
	c.adas["{lab}"] = StoreLab(t, s, "a lab")
	text, err := json.Marshal(With(NewsOf(0, "a secret", "second"), "take", true))
	must(err)
	c.adas["{news}"] = string(text)
	var first workshop.News
	must(json.Unmarshal(text, &first))
	_, err = s.Work.AppendInputs(ctx, c.adas["{learner}"], "kill-the-leader", workshop.Hash(c.cookies["Bob"]), "", &first)
	must(err)
	text, err = json.Marshal(With(NewsOf(2, "more"), "take", true))
	must(err)
	c.adas["{news}"] = string(text)
	c.secrets = []string{"Bob", "a secret", c.adas["{run}"], c.adas["{code}"][:3] + " " + c.adas["{code}"][3:]}
	c.reset = Snapshot(t, s)
	c.app, _ = Application(t, s, PassAll, Discard)
	return c
}

// ask sends a line of the table as somebody.
func (c *town) ask(app http.Handler, who, route, body string, ids map[string]string, headers ...string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	app.ServeHTTP(w, c.request(who, route, body, ids, headers...))
	return w
}

func (c *town) request(who, route, body string, ids map[string]string, headers ...string) *http.Request {
	for name, id := range ids {
		route, body = strings.ReplaceAll(route, name, id), strings.ReplaceAll(body, name, id)
	}
	return NewRequest(c.cookies[who], route, body, headers...)
}

// came is a word of the table.
func came(w *httptest.ResponseRecorder, changed bool) string {
	switch {
	case changed && w.Code < 400:
		return "done"
	case changed:
		return fmt.Sprintf("%d, and something was changed", w.Code)
	case w.Code == http.StatusOK:
		return "page"
	case w.Code == http.StatusSeeOther:
		path, _, _ := strings.Cut(w.Header().Get("Location"), "?")
		return path
	}
	return fmt.Sprint(w.Code)
}

// TestEveryRouteByEveryRole holds each cell of the table, and that it has all routes.
func TestEveryRouteByEveryRole(t *testing.T) {
	c := newTown(t)
	s, app := c.store, c.app
	whole, before := Dump(t, s), Dump(t, s, "sessions", "memberships", "learner_devices", "seen")
	for _, row := range access {
		for i, want := range strings.Fields(row.comes) {
			w := c.ask(app, everybody[i], row.route, row.body, c.adas)
			got := came(w, Dump(t, s, "sessions", "memberships", "learner_devices", "seen") != before)
			if got != want || got == "done" && strings.HasPrefix(row.route, "GET ") {
				t.Errorf("%s, %s: %s, expected %s: %s", row.route, everybody[i], got, want, w.Body)
			}
			for _, secret := range c.secrets {
				if !slices.Contains([]string{"Bob", "Ada", "Kim", "Lee"}, everybody[i]) && strings.Contains(w.Body.String(), secret) {
					t.Errorf("%s, %s reads %q: %s", row.route, everybody[i], secret, w.Body)
				}
			}
			if Dump(t, s) != whole {
				c.reset()
			}
		}
	}
	for _, one := range web.Routes {
		if !slices.ContainsFunc(access, func(row struct{ route, body, comes string }) bool { return one.Matches(row.route) }) {
			t.Errorf("%s: the table does not say who may", one)
		}
	}
}

// whose gives one of those who may use a route.
func whose(line string) string {
	if strings.Contains(line, " /my/") || strings.Contains(line, " /api/") {
		return "Bob"
	}
	return "Ada"
}

// TestBelowOnesOwnWorkshop: an instructor who names somebody else's learner or run below a
// workshop of their own finds nothing.
func TestBelowOnesOwnWorkshop(t *testing.T) {
	c := newTown(t)
	s, app := c.store, c.app
	before, asked := Dump(t, s), 0
	for _, row := range access {
		for _, strange := range []string{"{learner}", "{other}", "{run}", "{failed}", "{work}", "{section}", "{merged}", "{deleted}", "{invited}", "{presentation}", "{claimed}", "{waiting}", "{announcement}", "{token}", "{course}"} {
			if !strings.Contains(row.route, "{id}") || !strings.Contains(row.route+row.body, strange) {
				continue
			}
			asked++
			ids := maps.Clone(c.eves)
			ids[strange] = c.adas[strange]
			if w := c.ask(app, "Eve", row.route, row.body, ids); w.Code != http.StatusNotFound || Dump(t, s) != before {
				t.Errorf("%s with Ada's %s: %d %s", row.route, strange, w.Code, w.Body)
			}
		}
	}
	if asked < 20 {
		t.Errorf("only %d questions", asked)
	}
}

// TestOtherSites: what a page of another site sends with somebody's cookies changes nothing,
// not even who is signed in.
func TestOtherSites(t *testing.T) {
	c := newTown(t)
	s, app := c.store, c.app
	before := Dump(t, s)
	for _, row := range access {
		if strings.HasPrefix(row.route, "GET ") || row.route == "POST /lti/login" { // an LMS posts it, and it only redirects
			continue
		}
		who := whose(row.route)
		for _, headers := range [][]string{
			{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Site", "same-site"}, {"Origin", "https://other.example"}, {"Origin", "null"}, {"Origin", "http://example.com:81"},
		} {
			if w := c.ask(app, who, row.route, row.body, c.adas, headers...); w.Code != http.StatusForbidden || w.Header().Get("Set-Cookie") != "" || Dump(t, s) != before {
				t.Errorf("%s, %s, %s: %d %s", row.route, who, headers, w.Code, w.Body)
			}
		}
	}
}
