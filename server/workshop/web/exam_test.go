package web_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

const (
	examRoute    = "POST /api/v1/class/exam"
	statusRoute  = "GET /api/v1/class/runs"
	examSettings = "title=Course&exam-minutes=30&exam-attempts=1&solutions=1"
)

type attemptStatus struct {
	ID, Stopped string
	LeftMs      int64
}

func attemptIn(t *testing.T, status string) attemptStatus {
	var parsed struct {
		Exam struct{ Attempt attemptStatus }
	}
	NoError(t, json.Unmarshal([]byte(status), &parsed))
	return parsed.Exam.Attempt
}

// expectClock checks a learner's attempt. The time is rounded to minutes, because each request takes a second.
func expectClock(b *Client, stopped string, minutesLeft int) {
	b.T.Helper()
	got := attemptIn(b.T, b.Do(200, statusRoute, ""))
	left := max(0, time.Duration(got.LeftMs)*time.Millisecond).Round(time.Minute)
	if got.Stopped != stopped || left != time.Duration(minutesLeft)*time.Minute {
		b.T.Errorf("the attempt is %q with %v left, want %q with %d minutes", got.Stopped, left, stopped, minutesLeft)
	}
}

// ask returns the confirmation page of a staff form.
func ask(c *Course, page, form string) string {
	c.T.Helper()
	return c.Instructor.Do(200, "POST /class/w/"+c.ID+page, "ask=1&"+form)
}

func refuse(c *Course, page, form string, wanted ...string) {
	c.T.Helper()
	ExpectText(c.T, c.Instructor.Do(422, "POST /class/w/"+c.ID+page, form), wanted...)
}

func TestClosingEndsEveryAttemptAlike(t *testing.T) {
	closings := map[string]func(c *Course){
		"close now": func(c *Course) { c.Staff("/closing", ""); c.Staff("/closing", "open=1") },
		"archive":   func(c *Course) { c.Staff("/archive", ""); c.Staff("/archive", "back=1") },
		"date passes": func(c *Course) {
			c.Staff("/settings", examSettings+"&closes="+c.In(5*time.Second))
			c.Wait(5 * time.Second)
			c.Staff("/settings", examSettings)
		},
		"date in the past": func(c *Course) {
			c.Staff("/settings", examSettings+"&closes="+c.In(-time.Hour))
			c.Staff("/settings", examSettings)
		},
	}
	for name, closeAndReopen := range closings {
		t.Run(name, func(t *testing.T) {
			c := NewCourse(t, "exam=1&"+examSettings)
			away, watching := c.NewClient().Join("Away"), c.NewClient().Join("Watching")
			away.Do(200, examRoute, "{}")
			id := attemptIn(t, watching.Do(200, examRoute, "{}")).ID
			run := away.Save(away.Start(ExamTask).Commands(2))
			c.Wait(10 * time.Minute)
			closeAndReopen(c)
			watching.Do(200, examRoute, `{"finish":"`+id+`"}`) // as a page of an earlier release does
			away.Save(run.Commands(1))
			expectClock(away, "closing", 0)
			expectClock(watching, "closing", 0)
			c.ExpectTotal(2)

			c.Staff("/exam/attempts", "change=reopen&minutes=5")
			watching.Do(200, examRoute, `{"finish":"`+id+`","reopenings":0}`) // it was delayed
			expectClock(away, "", 25)
			expectClock(watching, "", 25)
			c.ExpectTotal(2)
			away.Save(run.Commands(1))
			c.Wait(time.Hour)
			c.ExpectTotal(4)
			ExpectText(t, c.Page("/history"), "Reopened the exam for everyone (2 attempts)")
		})
	}
}

func TestPausingAndAddingTime(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Do(200, examRoute, "{}")
	run := ana.Save(ana.Start(ExamTask).Commands(1))
	c.Wait(10 * time.Minute)
	stamp := ana.Do(200, "GET /my/help.json", "")
	ExpectText(t, ask(c, "/exam/attempts", "change=pause"), "Ana", "Paused, 19:5")
	expectClock(ana, "", 20) // a confirmation changes nothing
	c.Staff("/exam/attempts", "change=pause")
	if ana.Do(200, "GET /my/help.json", "") == stamp {
		t.Error("the learner's page is not told about the pause")
	}
	c.Wait(time.Hour)
	expectClock(ana, "paused", 20)
	ExpectText(t, ben.Do(422, examRoute, "{}"), "paused")
	ana.Do(422, "POST /api/v1/class/solutions/"+ExamTask, "{}")
	ana.Save(run.Commands(1))
	c.ExpectTotal(0)

	once := regexp.MustCompile(`name="once" value="(\w+)"`).FindStringSubmatch(ask(c, "/exam/attempts", "change=extend&minutes=7"))
	for range 2 {
		c.Staff("/exam/attempts", "change=extend&minutes=7&once="+once[1])
	}
	c.Staff("/exam/attempts", "change=extend&minutes=-2&person="+ana.Learner)
	c.Staff("/exam/attempts", "change=resume")
	expectClock(ana, "", 25)
	ben.Do(200, examRoute, "{}")
	c.Wait(time.Minute)
	expectClock(ben, "", 29)
	ExpectText(t, c.Page("/exam"), "<strong>2</strong> running", "No contact for 1:", "Connected", "1 of 1")
	ExpectNoText(t, c.Page("/exam?show=silent"), ">Ben</a>")

	c.Wait(time.Hour)
	c.ExpectTotal(1)
	ExpectText(t, c.Page("/review"), "received while the exam was stopped")
	c.Staff("/people/"+ana.Learner+"/exam", "minutes=600")
	expectClock(ana, "time", 0) // extra time does not revive it
	refuse(c, "/exam/attempts", "change=reopen&person="+ben.Learner, "Ben has no time left")
	refuse(c, "/exam/attempts", "change=extend&minutes=5&person="+ben.Learner, "Reopen it instead")
	refuse(c, "/exam/attempts", "change=extend&minutes=x", "whole number")
	c.Staff("/closing", "")
	refuse(c, "/exam/attempts", "change=reopen&minutes=5", "The exam is closed")
}

func TestChangingSettingsDuringAnExam(t *testing.T) {
	c := NewCourse(t, "exam=1&"+examSettings)
	longer := func(minutes string) string { return strings.Replace(examSettings, "=30", "="+minutes, 1) }
	ana, done := c.NewClient().Join("Ana"), c.NewClient().Join("Done")
	ana.Do(200, examRoute, "{}")
	done.Do(200, examRoute, `{"finish":"`+attemptIn(t, done.Do(200, examRoute, "{}")).ID+`"}`)
	ExpectText(t, c.Page("/settings"), "now: 1 person")
	c.Staff("/settings", "ask=1&hints=1&"+examSettings) // nothing to ask about
	confirmation := ask(c, "/settings", longer("45"))
	ExpectText(t, confirmation, ">Ana<", "09:30 UTC", "09:45 UTC", "only for later attempts")
	ExpectNoText(t, confirmation, "Done")
	c.Staff("/settings", longer("45"))
	expectClock(ana, "", 30)
	c.Staff("/settings", longer("60")+"&apply=1")
	expectClock(ana, "", 60)
	expectClock(done, "learner", 0)

	dates := longer("60") + "&late=50&due=" + c.In(10*time.Minute) + "&closes=" + c.In(20*time.Minute)
	ExpectText(t, ask(c, "/settings", dates), "cut short by the closing date", "late after")
	c.Staff("/settings", dates)
	ExpectText(t, c.NewClient().Join("Late").Do(200, statusRoute, ""), `"closesInMs":1196000`, `"dueInMs":596000`, `"latePercent":50`)
	ExpectText(t, c.Page("/exam"), `9:55 <span class="quiet">until due`)
	ExpectText(t, ask(c, "/exam/attempts", "change=extend&minutes=5"), ">Ana<", "cut short by the closing date")
	c.Staff("/exam/attempts", "change=pause")
	ExpectText(t, c.Page("/exam"), "The closing date cuts 1 attempt short")
}

func TestWithheldResults(t *testing.T) {
	c := NewCourse(t, "exam=1&withhold-exam=1&task="+ExerciseA+"&"+examSettings)
	c.Staff("/weights", "weight:=50&weight:exam:=50")
	seen := func(b *Client) (all string) {
		for _, path := range []string{"/api/v1/class/runs", "/api/v1/class/exercises/" + ExamTask, "/my/", "/my/everything.json"} {
			all += b.Do(200, "GET "+path, "")
		}
		work := b.Do(200, "GET /api/v1/class/work/"+ExamTask, "")
		return all + regexp.MustCompile(`"over":\w+`).FindString(work)
	}
	var views []string
	var ana *Client
	for i, name := range []string{"Ben", "Ana"} {
		ana = c.NewClient().Join(name)
		id := attemptIn(t, ana.Do(200, examRoute, "{}")).ID
		ana.Submit(ana.Save(ana.Start(ExamTask).Commands(1 + 5*i)))
		ana.Do(200, examRoute, `{"finish":"`+id+`"}`)
		c.Grade()
		own := regexp.MustCompile(name + "|" + id + "|" + ana.Learner + `|"(seed|saved)":[^,]+`)
		views = append(views, own.ReplaceAllString(seen(ana), ""))
	}
	if views[0] != views[1] {
		t.Errorf("a learner can tell a good result from a poor one:\n%s\n%s", views[0], views[1])
	}
	ExpectText(t, views[1], "Results are not released yet")
	ExpectText(t, ana.Do(422, "POST /api/v1/class/solutions/"+ExamTask, "{}"), "release")
	c.Staff("/closing", "")
	if closed, err := c.Store.Workshops.ClosedSolutions(t.Context()); err != nil || !closed[ExamTask] {
		t.Errorf("the public site has the solution: %v, %v", closed, err)
	}
	c.ExpectTotal(6)

	c.ReleaseExam()
	c.Staff("/settings", examSettings) // a request that omits the setting
	ExpectText(t, seen(ana), "Passed and verified: 6 of 6", "Weighted total: 50%")
	ExpectText(t, ana.Do(200, "POST /api/v1/class/solutions/"+ExamTask, "{}"), "etcdctl put")
	c.Staff("/exam/results", "withhold=1")
	ExpectNoText(t, seen(ana), "6 of 6", "etcdctl put")
}

func TestAnnouncements(t *testing.T) {
	c := NewCourse(t, "exam=1")
	c.Staff("/staff/name", "display-name=Dr. Ada")
	for range 2 {
		c.Staff("/announcements", "once="+RunID+"&message=<b>Task 2</b> has a typo")
	}
	latecomer := c.NewClient().Join("Ana")
	help := latecomer.Do(200, "GET /my/help.json", "")
	if ExpectText(t, help, `"from":"Dr. Ada"`); strings.Count(help, "a typo") != 1 {
		t.Errorf("expected one announcement: %s", help)
	}
	ExpectText(t, latecomer.Do(200, "GET /my/", ""), "&lt;b&gt;Task 2")
	_, presentation := c.Present()
	ExpectText(t, latecomer.Do(200, "GET "+presentation+"/recording.json", ""), `"presenter":"Dr. Ada"`)
	c.Staff("/announcements/withdraw", "announcement="+RunID)
	ExpectNoText(t, latecomer.Do(200, "GET /my/help.json", "")+latecomer.Do(200, "GET /my/", ""), "a typo")
	refuse(c, "/announcements", "message= ", "must not be empty")
}

func TestAWithheldOverrideIsNotCalledASubmission(t *testing.T) {
	c := NewCourse(t, "exam=1&withhold-exam=1")
	ana := c.NewClient().Join("Ana")
	c.Staff("/mark", "learner="+ana.Learner+"&exercise="+ExamTask+"&points=3&reason=oral exam")
	page := ana.Do(200, "GET /my/", "")
	ExpectText(t, page, "Results are not released yet")
	ExpectNoText(t, page, "Submitted", "oral exam")
}
