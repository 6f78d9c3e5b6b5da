package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web"
)

const sealedSettings = "sealed=1&withhold-exam=1&" + examSettings

// startSealed returns the empty run of a sealed task.
func startSealed(b *Client, task string) *Run {
	var own struct {
		Seed   uint64
		SHA256 string
		Spec   json.RawMessage
	}
	NoError(b.T, json.Unmarshal([]byte(b.Do(200, "GET /api/v1/class/exercises/"+task, "")), &own))
	r := NewRun(task, own.Seed)
	r.Rec.Exercise.SHA256, r.Rec.Inputs[0].Data = own.SHA256, json.RawMessage(JSONText(Object{"type": "exercise", "spec": own.Spec}))
	return r
}

// earn enters a command that [lastCommandCounts] rewards.
func earn(r *Run, points int) *Run {
	return r.Enter(fmt.Sprintf(`{"type":"line","session":1,"text":"earn %d %s"}`, points, workshop.NewID()))
}

// lastCommandCounts grades a run by its end state, which is the number in its last `earn` command.
func lastCommandCounts(_ context.Context, _ string, _ *workshop.Edition, decode DecodeFunc) (any, error) {
	rec, err := decode()
	points := 0
	for _, command := range workshop.CommandsIn(rec) {
		_, _ = fmt.Sscanf(command.Text, "earn %d", &points)
	}
	if !strings.Contains(string(rec.Inputs[len(rec.Inputs)-1].Data), "finish") {
		points = 0
	}
	return Object{"passed": points == FullMarks, "points": points, "of": FullMarks}, err
}

// branch returns another browser's copy of a run's first inputs.
func branch(r *Run, inputs int) *Run {
	copied := &Run{ID: workshop.NewID(), Rec: r.Rec}
	copied.Rec.Inputs = append([]recording.Input{}, r.Rec.Inputs[:inputs]...)
	return copied
}

func mainRun(b *Client, task string) *Run {
	var work struct{ Recording recording.Recording }
	NoError(b.T, json.Unmarshal([]byte(b.Do(200, "GET /api/v1/class/work/"+task, "")), &work))
	return &Run{ID: workshop.NewID(), Rec: work.Recording}
}

func expectRelation(b *Client, r *Run, want workshop.Relation) {
	b.T.Helper()
	route, body := r.Update()
	ExpectText(b.T, b.Do(200, route, body), `"relation":"`+string(want)+`"`)
}

// sealedExam has one task, which Ana has opened.
func sealedExam(t *testing.T, settings string) (c *Course, ana *Client, task string, run *Run) {
	c = NewSealedCourse(t, settings)
	c.Judge, ana, task = lastCommandCounts, c.NewClient().Join("Ana"), examKeys(c)[0]
	ana.Do(200, examRoute, "{}")
	return c, ana, task, ana.Save(startSealed(ana, task))
}

func proctor(c *Course, change string) {
	c.Staff("/exam/attempts", "change="+change)
	c.Wait(time.Minute)
}

func decide(c *Course, run *workshop.Submission, decision string) {
	c.Staff("/review", "decision="+decision+"&run="+run.ID)
}

func TestAReopenedFileEarnsNothing(t *testing.T) {
	c, ana, task, run := sealedExam(t, sealedSettings)
	ana.Save(earn(run, 2))
	saved := branch(run, 2)
	ana.Save(earn(run, 0))
	expectRelation(ana, saved, workshop.IsBehind)
	expectRelation(ana, earn(saved, 6), workshop.IsFork)
	ana.Submit(saved)
	ana.Submit(earn(branch(run, 1), 5))
	ana.Save(earn(run, 1))
	route, body := branch(run, 2).Enter(`{"type":"finish"}`).Update()
	ana.Do(422, route, body)
	c.Staff("/people/"+ana.Learner+"/free-space", "")
	expectRelation(ana, earn(branch(run, 1), 4), workshop.IsFork)
	proctor(c, "end")
	c.ExpectTotal(1)
	page := c.Page("/grades/" + ana.Learner + "/" + task)
	if ExpectText(t, page, "not a continuation"); strings.Count(page, "Watch the run") != 4 {
		t.Errorf("expected the main run and three others, once each: %s", page)
	}
	decide(c, c.Grade().Held()[0].Held, "accept")
	c.ExpectTotal(6)
}

func TestOnlyTheEndOfTheAttemptCounts(t *testing.T) {
	c, ana, task, run := sealedExam(t, sealedSettings)
	ana.Submit(ana.Save(earn(run, 6)))
	proctor(c, "end")
	c.ExpectTotal(6)
	proctor(c, "reopen")
	ana.Save(earn(ana.Save(run), 2))
	proctor(c, "end")
	c.ExpectTotal(2)
	if page := c.Page("/grades/" + ana.Learner + "/" + task); strings.Count(page, "Watch the run") != 1 {
		t.Errorf("expected one run: %s", page)
	}
}

func TestADueDateWithinASealedAttempt(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	c.Staff("/settings", sealedSettings+"&late=50&due="+c.In(time.Minute))
	ana.Save(earn(run, 4))
	c.Wait(2 * time.Minute)
	ana.Save(earn(run, 2))
	proctor(c, "end")
	c.ExpectTotal(4)
	c.Staff("/people/"+ana.Learner+"/until", "until="+c.In(time.Hour))
	c.ExpectTotal(4) // she was told that her earlier work keeps its points
	c.Staff("/settings", sealedSettings)
	c.ExpectTotal(4)
}

func TestADueDateSetByMistakeLeavesNoGradeBehind(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	ana.Save(earn(run, 4))
	c.Wait(2 * time.Minute)
	between := c.In(-time.Minute)
	ana.Save(earn(run, 2))
	proctor(c, "end")
	c.ExpectTotal(2)
	c.Staff("/settings", sealedSettings+"&due="+between)
	c.ExpectTotal(4)
	c.Staff("/settings", sealedSettings)
	c.ExpectTotal(2)
}

func TestWorkOfAnOfflinePauseIsFlagged(t *testing.T) {
	c, ana, task, run := sealedExam(t, sealedSettings)
	ben := c.NewClient().Join("Ben")
	ben.Do(200, examRoute, "{}")
	connected := ben.Save(earn(startSealed(ben, task), 1))
	ana.Save(earn(run, 2))
	proctor(c, "pause")
	ana.Do(403, "GET /api/v1/class/exercises/"+task, "")
	ana.Do(403, "GET /api/v1/class/work/"+task, "")
	proctor(c, "resume")
	ana.Save(earn(run, 6))
	ben.Save(earn(ben.Save(connected), 5))
	proctor(c, "end")
	flagged := c.Grade().Flagged()
	if len(flagged) != 1 || flagged[0].Learner.Name != "Ana" {
		t.Fatalf("flagged: %+v", flagged)
	}
	ExpectText(t, c.Page("/grades")+c.Page("/review"), "<small>flagged</small>", "Flagged work", flagged[0].Flagged.ID)
	for _, step := range []struct {
		decision string
		total    float64
		flagged  int
	}{{"decline", 2, 0}, {"undo", 6, 1}, {"late", 2, 0}, {"accept", 6, 0}} {
		decide(c, flagged[0].Flagged, step.decision)
		if c.ExpectTotal(step.total); len(c.Grade().Flagged()) != step.flagged {
			t.Errorf("after %s, %d grades are flagged", step.decision, len(c.Grade().Flagged()))
		}
	}
}

func TestWorkOfAPauseThatEndsTheAttemptNeedsApproval(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	ana.Save(earn(run, 2))
	proctor(c, "pause")
	ana.Save(earn(run, 6))
	proctor(c, "end")
	c.ExpectTotal(2)
	decide(c, c.Grade().Held()[0].Held, "accept")
	c.ExpectTotal(6)
}

func TestDeclinedWorkStaysDeclined(t *testing.T) {
	for decision, want := range map[string]float64{"decline": 1, "undo": 1, "accept": 6} {
		t.Run(decision, func(t *testing.T) {
			c, ana, task, run := sealedExam(t, sealedSettings)
			ana.Save(earn(run, 1))
			proctor(c, "end")
			expectRelation(ana, earn(run, 6), workshop.IsHeld)
			decide(c, c.Grade().Held()[0].Held, decision)
			ExpectText(t, ask(c, "/exam/attempts", "change=reopen"), "last accepted input")
			proctor(c, "reopen")
			ana.Save(ana.Save(mainRun(ana, task)).Commands(1))
			ana.Save(run.Commands(1))
			ana.Submit(branch(run, 3).Commands(2))
			proctor(c, "end")
			c.ExpectTotal(want)
		})
	}
}

func TestDeclinedWorkKeepsItsReasonAfterReopening(t *testing.T) {
	const flagged, late = "possibly entered while the exam was stopped", "received while the exam was stopped"
	for _, test := range []struct{ before, after, reason string }{
		{"pause resume", "end", flagged},
		{"pause", "end", late},
		{"end", "", late},
		{"pause end", "", late},
	} {
		t.Run(test.before, func(t *testing.T) {
			c, ana, task, run := sealedExam(t, sealedSettings)
			ana.Save(earn(run, 1))
			for change := range strings.FieldsSeq(test.before) {
				proctor(c, change)
			}
			ana.Save(earn(run, 6))
			if test.after != "" {
				proctor(c, test.after)
			}
			if grades := c.Grade(); len(grades.Held()) > 0 {
				decide(c, grades.Held()[0].Held, "decline")
			} else {
				decide(c, grades.Flagged()[0].Flagged, "decline")
			}
			proctor(c, "reopen")
			ana.Save(ana.Save(mainRun(ana, task)).Commands(1))
			proctor(c, "end")
			c.ExpectTotal(1)
			page := c.Page("/grades/" + ana.Learner + "/" + task + "/report")
			ExpectText(t, page, "A saved run was "+test.reason+". Staff declined it", "6 of 6, "+test.reason)
		})
	}
}

func TestASealedAttemptThatARestoreHasLost(t *testing.T) {
	c := NewSealedCourse(t, sealedSettings)
	c.Judge = lastCommandCounts
	ana, task := c.NewClient().Join("Ana"), examKeys(c)[0]
	restore := Snapshot(t, c.Store)
	attempt := attemptIn(t, ana.Do(200, examRoute, "{}")).ID
	run := ana.Save(earn(startSealed(ana, task), 6))
	restore()
	expectRelation(ana, run, workshop.IsHeld)
	route, body := run.Submission()
	ana.Do(422, route, body)
	ana.Do(202, route+"?attempt="+attempt, body)
	c.ExpectTotal(0)
	decide(c, c.Grade().Held()[0].Held, "accept")
	c.ExpectTotal(6)
}

// The marker is in every text of a private task. Those with "secret" are its explanations and solutions.
func TestAPrivateTaskAppearsOnlyWhereItMust(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA+"&"+sealedSettings)
	if status, body := c.UploadTasks(Zip(PrivateTask("marker/", "marker")), ""); status != 303 {
		t.Fatalf("status %d: %s", status, body)
	}
	task, ana, other := examKeys(c)[0], c.NewClient().Join("Ana"), *c
	word, err := c.Store.SignIn.SetupLink(t.Context(), "Eve")
	NoError(t, err)
	eve, script := c.NewClient(), c.NewClient()
	eve.Do(303, "POST /class/setup/"+word, "password=correct horse")
	other.ID = strings.TrimPrefix(eve.Do(303, "POST /class/new", "title=Other&exam=1&sealed=1"), "/class/w/")
	other.Code = other.Workshop().Code
	token, err := c.Store.SignIn.CreateAPIToken(t.Context(), c.Workshop(), "Script")
	NoError(t, err)
	script.Authorization = "Bearer " + token
	roles := map[string]*Client{
		"nobody": c.NewClient(), "Ana": ana, "a classmate": c.NewClient().Join("Ben"), "another instructor": eve,
		"their learner": other.NewClient().Join("Dan"), "a script": script, "staff": c.Instructor,
	}
	const (
		delivery = "GET /api/v1/class/exercises/:exercise; GET /api/v1/class/work/:exercise"
		reports  = "GET /my/reports/:exercise secret; GET /my/reports/:exercise/run.json"
		// Staff see the task where they compose and correct the exam and review its runs, but not in exports.
		staff = `^GET /class/w/:id/(exam/tasks|exam/open|statistics|corrections|preview/:exercise|runs/:run|grades/:learner/:exercise/report(/run.json)?)( secret)?$`
	)
	run := "none"
	search := func(phase, anaSees string) {
		c.Grade()
		now, reset := c.Now, Snapshot(t, c.Store)
		for role, b := range roles {
			var found []string
			for _, route := range sealedRoutes(c, role == "staff", ana.Learner, task, run) {
				visitor := *b
				status, body := visitor.Send(route.request, route.body)
				if c.Now = now; status < 400 && !strings.HasPrefix(route.request, "GET") && !strings.HasPrefix(body, "/") ||
					visitor.Cookie != b.Cookie || strings.HasPrefix(route.request, "POST /my/") && b.Learner != "" {
					reset()
				}
				if strings.Contains(body, "marker-secret") {
					route.name += " secret"
				}
				if strings.Contains(body, "marker") && (role != "staff" || !regexp.MustCompile(staff).MatchString(route.name)) {
					found = append(found, route.name)
				}
			}
			if want := map[string]string{"Ana": anaSees}[role]; strings.Join(found, "; ") != want {
				t.Errorf("%s, %s finds the task at %q, want %q", phase, role, found, want)
			}
		}
	}
	search("in the draft", "")
	c.OpenExam()
	search("before", "")
	ana.Do(200, examRoute, "{}")
	run = ana.Save(startSealed(ana, task).Commands(2)).ID
	search("during", delivery)
	proctor(c, "pause")
	search("in a pause", "")
	proctor(c, "resume")
	proctor(c, "end")
	run = c.Grade().Rows[0].Cells[1].Best
	search("after", "")
	c.ReleaseExam()
	ana.Do(303, "POST /my/reports/"+task+"/solution", "")
	search("after the release", reports)
	ExpectText(t, c.Page("/grades/"+ana.Learner+"/"+task+"/report"), "marker-text", "marker-secret-solution")
}

func TestAddingMinutesToAnEndedAttempt(t *testing.T) {
	c, ana, _, _ := sealedExam(t, sealedSettings)
	c.Wait(time.Hour)
	page := c.Staff("/people/"+ana.Learner+"/exam", "ask=1&minutes=45")
	ExpectText(t, c.Instructor.Do(200, "GET "+page, ""), "It stays ended, with 45:00 unused", "Reopen the attempt")
	ExpectText(t, ask(c, "/exam/attempts", "change=extend&minutes=5&person="+ana.Learner),
		"stays ended when you add time", `name="change" value="reopen"`, "Reopen the exam for Ana?")
	c.NewClient().Join("Ben").Do(200, examRoute, "{}")
	ExpectText(t, ask(c, "/exam/attempts", "change=extend&minutes=5"), "1 attempt will stay ended", `value="extend"`)
	expectClock(ana, "time", 0)
}

func TestARunIsListedOnce(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	ana := c.NewClient().Join("Ana")
	ana.Do(200, examRoute, "{}")
	run := ana.Save(ana.Start(ExamTask).Commands(6))
	proctor(c, "end")
	c.Grade()
	ana.Submit(run)
	c.Grade()
	page := c.Page("/grades/" + ana.Learner + "/" + ExamTask)
	if ExpectText(t, page, "Best run", "/live/?workshop="+c.ID); strings.Count(page, "Watch the run") != 1 {
		t.Errorf("expected one run: %s", page)
	}
	ExpectText(t, ana.Do(200, "GET /my/", ""), "/my/reports/"+ExamTask)
	ExpectText(t, ana.Do(200, "GET /my/reports/"+ExamTask, ""), "<p>Do it.</p>", "echo "+run.ID+" &gt; file")
}

type sealedRoute struct{ name, request, body string }

// sealedRoutes returns a request for every route. Staff only read, because the role table tests what they can change.
func sealedRoutes(c *Course, staff bool, learner, task, run string) (all []sealedRoute) {
	fill := strings.NewReplacer(":id", c.ID, ":learner", learner, ":exercise", task, ":run", run)
	for _, route := range web.Routes {
		name := route.String()
		request, body := fill.Replace(name)+"?run="+run+"&runs="+run, ""
		if strings.Contains(name, " /api/") || strings.HasSuffix(name, ".json") {
			request, body = strings.TrimSuffix(request, "?run="+run+"&runs="+run), "{}"
		}
		if strings.HasSuffix(name, "run.json") {
			request += "?run=" + run
		}
		if strings.Contains(name, ":form") {
			for _, form := range []string{"csv", "moodle.csv", "canvas.csv", "json"} {
				all = append(all, sealedRoute{name, strings.Replace(request, ":form", form, 1), ""})
			}
		} else if strings.HasPrefix(name, "GET") || !staff {
			all = append(all, sealedRoute{name, request, body})
		}
	}
	return all
}

func TestATaskOpenedOfflineAfterAKnownPauseIsNotFlagged(t *testing.T) {
	for breaks, flagged := range map[string]bool{`"breaks":1,`: false, `"breaks":0,`: true, "": true} {
		c := NewSealedCourse(t, sealedSettings)
		c.Staff("/exam/draft", "")
		c.Staff("/exam/tasks", "task="+ExerciseA)
		c.OpenExam()
		c.Judge = lastCommandCounts
		ana := c.NewClient().Join("Ana")
		ana.Do(200, examRoute, "{}")
		open, later := ana.Save(startSealed(ana, examKeys(c)[0])), startSealed(ana, examKeys(c)[1])
		c.Staff("/exam/attempts", "change=pause")
		c.Wait(time.Minute)
		c.Staff("/exam/attempts", "change=resume")
		c.Wait(time.Second)
		ana.Save(open)
		route, body := earn(later, 3).Update()
		ana.Do(200, route, "{"+breaks+body[1:])
		c.Staff("/exam/attempts", "change=end")
		c.Grade()
		if strings.Contains(c.Page("/review"), "Flagged work") != flagged {
			t.Errorf("with %q, flagged is not %v", breaks, flagged)
		}
		ExpectText(t, c.Page("/grades/"+ana.Learner+"/"+examKeys(c)[0]), "Opened, but no command was entered")
		ExpectNoText(t, c.Page("/statistics"), "All steps done")
	}
}

func TestASealedRunKeepsRoomForItsEnd_slow(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	for len(run.Rec.Inputs) < recording.MaxInputs-2 {
		run.Enter(`{"type":"eof","session":1}`)
	}
	ana.Save(earn(run, 2))
	route, body := earn(run, 6).Update()
	ExpectText(t, ana.Do(422, route, body), "too long to store")
	proctor(c, "end")
	c.ExpectTotal(2)
}

func TestAPreviewSaysWhenTheResultAtTheNewDateIsUnknown(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	until := "/people/" + ana.Learner + "/until"
	c.Staff("/settings", sealedSettings+"&late=0&due="+c.In(5*time.Minute))
	c.Staff(until, "until="+c.In(time.Hour))
	ana.Save(earn(run, 2))
	c.Wait(10 * time.Minute)
	ana.Save(earn(run, 4))
	proctor(c, "end")
	c.ExpectTotal(4)
	ExpectText(t, ask(c, until, "until="), "0 (late), may change", "is not verified yet")
	c.Staff(until, "until=")
	c.ExpectTotal(2)
}
