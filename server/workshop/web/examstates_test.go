package web_test

import (
	"html"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

var (
	stateBadge = regexp.MustCompile(`class="exam-state[^"]*">([^<]+)<`)
	mainButton = regexp.MustCompile(`(?s)is-main"[^>]*>\s*([^<]+)<`)
)

// expectState checks the state on every page that lists the exam, and the one main button of the exam's page.
func expectState(c *Course, want, button string) {
	c.T.Helper()
	for _, page := range []string{"", "/exam", "/exam/tasks", "/items", "/grades", "list"} {
		var body string
		if page == "list" {
			body = c.Instructor.Do(200, "GET /class/", "")
		} else {
			body = c.Page(page)
		}
		if got := stateBadge.FindStringSubmatch(body); got == nil || got[1] != want {
			c.T.Errorf("%q shows the state %q, want %q", page, got, want)
		}
	}
	if got := mainButton.FindAllStringSubmatch(c.Page("/exam"), -1); len(got) != 1 || got[0][1] != button {
		c.T.Errorf("the main buttons are %q, want %q", got, button)
	}
}

// shown returns the field with which a form confirms the opening that a page describes.
func shown(page string) string {
	return "&shown=" + regexp.MustCompile(`name="shown" value="(\w+)"`).FindStringSubmatch(page)[1]
}

// draftWithPrivateTask returns a workshop with the default settings.
func draftWithPrivateTask(t *testing.T) *Course {
	c := NewCourse(t, "defaults&exam=1&task="+ExerciseA)
	if status, body := c.UploadTasks(Zip(PrivateTask("a/", "marker")), ""); status != 303 {
		t.Fatal(body)
	}
	return c
}

func TestAnExamPassesThroughItsStates(t *testing.T) {
	c := NewCourse(t, "defaults&exam=1&task="+ExerciseA)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	if w := c.Workshop(); !w.Sealed || w.HasExamTasks() || w.ExamAttempts != 1 || !w.ExamWithheld() {
		t.Fatalf("a new exam is not a sealed, empty draft with one attempt: %+v", w.Rules)
	}
	expectState(c, "Draft", "Add tasks")
	refuse(c, "/exam/open", "", "has no tasks")
	c.Staff("/exam/tasks", "task="+ExerciseB)
	expectState(c, "Draft", "Open the exam…")
	refuse(c, "/exam/close", "", "is a draft")

	c.Staff("/exam/open", "opens="+c.In(time.Hour))
	expectState(c, "Scheduled", "Open it now…")
	ExpectText(t, ana.Do(422, examRoute, "{}"), "opens on")
	c.Wait(time.Hour)
	expectState(c, "Open", "Close the exam…")
	ExpectText(t, ana.Do(200, "GET /my/", ""), ">Open<")
	ana.Do(200, examRoute, "{}")
	ana.Save(startSealed(ana, examKeys(c)[0]).Commands(2))
	refuse(c, "/exam/results", "", "Close the exam first")
	refuse(c, "/exam/results", "ask=1", "Close the exam first")

	ExpectText(t, ask(c, "/exam/close", ""), "Close the exam?", "Ana")
	c.Staff("/exam/close", "")
	expectState(c, "Closed", "Release results…")
	expectClock(ana, "closing", 0)
	ExpectText(t, ben.Do(422, examRoute, "{}"), "is closed")
	ben.Submit(ben.Start(ExerciseA).Commands(6))
	if rows := c.Grade().Rows; rows[0].Points == 0 || rows[1].Points != 6 {
		t.Errorf("closing the exam has cost points: %s", c.Page("/grades.csv"))
	}

	c.Staff("/exam/results", "")
	expectState(c, "Results released", "See the grades")
	ana.Do(200, "GET /my/reports/"+examKeys(c)[0], "")

	c.OpenExam()
	expectState(c, "Open", "Close the exam…")
	ana.Do(403, "GET /my/reports/"+examKeys(c)[0], "") // Ben could read it over her shoulder
	expectClock(ana, "closing", 0)
	ben.Do(200, examRoute, "{}")
}

func TestLearnersSeeNothingOfADraft(t *testing.T) {
	for _, settings := range []string{"sealed=1", "sealed=0&withhold-exam=0"} {
		c := NewCourse(t, "defaults&exam=1&task="+ExerciseA+"&"+settings)
		if c.Workshop().Sealed {
			c.Staff("/exam/tasks", "task="+ExerciseB)
		}
		c.Staff("/weights", "weight:=50&weight:exam:=50")
		ana, task := c.NewClient().Join("Ana"), examKeys(c)[0]
		for _, path := range []string{"/my/", "/api/v1/class/runs", "/my/everything.json", "/api/v1/class/corrections"} {
			ExpectNoText(t, ana.Do(200, "GET "+path, ""), "Exam", `"exam"`, "the exam", task)
		}
		ana.Do(404, examRoute, "{}")
		ana.Do(404, "GET /api/v1/class/exercises/"+task, "")
		ana.Do(404, "GET /my/reports/"+task, "")

		c.Staff("/try", "")
		c.Instructor.Do(200, examRoute, "{}")
		c.Instructor.Do(200, "GET /api/v1/class/exercises/"+task, "")
	}
}

func TestNoCertificateLeavesOutADraft(t *testing.T) {
	c := NewCourse(t, "defaults&exam=1&sealed=0&withhold-exam=0&task="+ExerciseA)
	c.Staff("/certificates", "enabled=1&score=90")
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	c.Grade()
	ExpectNoText(t, ana.Do(200, "GET /my/", ""), "You have earned")
}

func TestEveryWayOfAddingAnExamMakesADraft(t *testing.T) {
	c := NewSealedCourse(t, "task="+ExerciseA)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	copied := *c
	copied.ID = strings.Split(c.Staff("/copy", "title=Copy"), "/")[3]
	ExpectText(t, copied.Page("/exam"), ">Draft<", "Open the exam")
	ExpectText(t, c.Page("/history"), "Copied the workshop")
	copied.Staff("/exam/tasks/change", "remove=all")
	copied.ID = strings.Split(copied.Staff("/copy", "title=Empty"), "/")[3]
	ExpectText(t, copied.Page("/items"), ">Draft<", "no tasks yet")
	copied.Staff("/items/remove", "item=exam:")
	ExpectNoText(t, copied.Page("/items"), ">Draft<")

	ana.Do(200, examRoute, "{}")
	c.Staff("/items/remove", "item=exam:")
	c.Staff("/items/add", "exam=1")
	ben.Do(404, examRoute, "{}")
	ana.Save(startSealed(ana, examKeys(c)[0]).Commands(2)) // her attempt continues
}

func TestOpeningShowsWhatLearnersGet(t *testing.T) {
	c := draftWithPrivateTask(t)
	c.Staff("/exam/tasks", "points=4&task="+ExerciseA)
	c.Staff("/people/roster", twoPeople)
	c.NewClient().Join("Ana Bell")
	c.NewClient().JoinUnadmitted("Gus Guest")
	page := c.Page("/exam/open")
	ExpectText(t, page, "2 tasks for each learner, worth 10 points", "marker-title", "· Private", "· Public", "60 minutes, 1 attempt",
		"1 person may start, 1 must be", "1 on the roster has not joined", "Opens now", "Any time until you close")

	dates := "opens=2030-01-08T10:00&closes=2030-01-08T12:00"
	page = ask(c, "/exam/open", dates+shown(page))
	ExpectText(t, page, "Nothing is saved yet", "11:00 UTC</time>, for the full 60 minutes", "Schedule the exam")
	ExpectText(t, ask(c, "/exam/open", dates+"&due=2030-01-08T10:45"+shown(page)), "No one can get the full 60 minutes", "45 minutes")
	if w := c.Workshop(); !w.ExamDraft || len(w.Sections) > 0 {
		t.Fatalf("the summary has changed the workshop: %+v", w)
	}
	c.Staff("/exam/open", "ask=1&"+dates+shown(page))
	if w := c.Workshop(); w.ExamDraft || w.ExamDates().Closes.Hour() != 12 || w.Item(ExerciseA).Section != "" {
		t.Errorf("the exam does not have the dates to itself: %+v", w)
	}
	ExpectText(t, c.Page("/exam/open?now=1"), "Opens now")
}

func TestAnExamThatCanEarnNothingDoesNotOpen(t *testing.T) {
	c := draftWithPrivateTask(t)
	c.Staff("/settings", "title=Course&due="+c.In(time.Minute))
	c.Wait(time.Hour)
	ExpectText(t, html.UnescapeString(c.Page("/exam/open")), "late work earns nothing")
	refuse(c, "/exam/open", "", "late work earns nothing")
	refuse(c, "/exam/open", "closes="+c.In(-time.Minute), "already passed")
	c.Staff("/closing", "")
	refuse(c, "/exam/open", "due="+c.In(time.Hour), "The workshop is closed")
	c.Staff("/closing", "open=1")
	c.Staff("/exam/open", "due="+c.In(2*time.Hour))
}

func TestClosingAppliesToGroupsButNotToExtensions(t *testing.T) {
	c := draftWithPrivateTask(t)
	c.Staff("/people/roster", twoPeople)
	c.Staff("/exam/open", "closes="+c.In(2*time.Hour))
	section := c.Workshop().Sections[0].ID
	c.Staff("/groups/dates", "group=Blue&section="+section+"&closes="+c.In(48*time.Hour))
	ExpectText(t, c.Page("/exam/open"), "Last moment to start, group Blue")
	ana, ben := c.NewClient().Join("Ana Bell"), c.NewClient().Join("Ben Cole")
	c.Wait(3 * time.Hour)
	refuse(c, "/exam/results", "", "Close the exam first")
	c.Staff("/exam/close", "")
	ben.Do(422, examRoute, "{}")

	c.Staff("/people/"+ana.Learner+"/until", "section="+section+"&until="+c.In(2*time.Hour))
	ExpectText(t, ask(c, "/exam/results", ""), "have not finished: Ana Bell.")
	ana.Do(200, examRoute, "{}")
}

func TestMovingADateDoesNotOpenAReleasedExam(t *testing.T) {
	c := draftWithPrivateTask(t)
	c.OpenExam()
	c.Staff("/settings", "title=Course&closes="+c.In(time.Minute))
	ana := c.NewClient().Join("Ana")
	c.Wait(time.Hour)
	c.Staff("/exam/results", "")
	c.Staff("/settings", "title=Course")
	ExpectText(t, ana.Do(422, examRoute, "{}"), "is closed")
}

func TestAPreviewEndsWithThePlaceOnTheStaff(t *testing.T) {
	c := draftWithPrivateTask(t)
	page := c.Instructor.Do(200, "POST /class/w/"+c.ID+"/staff", "name=Kim&role=assistant")
	kim := c.NewClient()
	kim.Do(303, "POST "+regexp.MustCompile(`/class/invitation/\w+`).FindString(page), "name=Kim&password=another password")
	kim.Do(303, "POST /class/w/"+c.ID+"/try", "")
	kim.Do(200, examRoute, "{}")
	task := "GET /api/v1/class/exercises/" + examKeys(c)[0]
	ExpectText(t, kim.Do(200, task, ""), "marker-text")
	c.OpenExam()
	Execute(t, c.Store, "UPDATE staff SET expires = 1") // as a role from an LMS does
	kim.Do(404, task, "")
}

func TestAGradeThatLatenessReducedSaysSoFirst(t *testing.T) {
	for late, want := range map[string]string{"0": "Late: 2 of 6 points. With all work on time, it would be 6", "50": "Late: 3 of 6", "100": "Passed"} {
		c := NewCourse(t, "task="+ExerciseA)
		c.Staff("/settings", "title=Course&late="+late+"&due="+c.In(time.Minute))
		ana := c.NewClient().Join("Ana")
		run := ana.Save(ana.Start(ExerciseA).Commands(2))
		c.Grade()
		if strings.Contains(ana.Do(200, statusRoute, ""), `"lateCredit":`+late) == (late == "100") {
			t.Errorf("with %s%% for late work, the page cannot say what new work earns", late)
		}
		ana.Submit(ana.Save(run.Commands(4)))
		c.Grade()
		status := ana.Do(200, statusRoute, "")
		if ExpectText(t, status, `"status":"`+want); strings.Contains(status, `"late":true`) != (late != "100") {
			t.Errorf("with %s%% for late work: %s", late, status)
		}
	}
}

func TestAPauseDoesNotHideTheDueDate(t *testing.T) {
	c, _, _, _ := sealedExam(t, sealedSettings)
	const warning = "The due date is before the end of 1 attempt"
	ExpectNoText(t, ask(c, "/exam/attempts", "change=pause"), "costs time")
	c.Staff("/settings", sealedSettings+"&late=0&due="+c.In(5*time.Minute))
	ExpectText(t, ask(c, "/exam/attempts", "change=pause"), "costs time in 1 attempt")
	proctor(c, "pause")
	ExpectText(t, c.Page("/exam"), warning, "until due")
	c.Wait(5 * time.Minute)
	ExpectText(t, c.Page("/exam"), warning, ">Late<")
	ExpectText(t, ask(c, "/exam/attempts", "change=resume"), "costs time in 1 attempt", "give an extension")
	c.Staff("/settings", sealedSettings+"&late=0&due="+c.In(24*time.Hour))
	ExpectNoText(t, ask(c, "/exam/attempts", "change=resume"), "costs time")
}

func TestOpeningIsNamedForWhatItDoes(t *testing.T) {
	c := draftWithPrivateTask(t)
	ExpectNoText(t, c.Page("/exam"), "Add time")
	if got := mainButton.FindAllString(c.Page("/exam/tasks"), -1); len(got) != 1 {
		t.Errorf("the main buttons of the tasks are %q", got)
	}
	c.Staff("/exam/open", "opens="+c.In(time.Hour))
	ExpectText(t, c.Page("/history"), "Scheduled the exam")
	ExpectNoText(t, c.Page("/history"), "Opened the exam")
	c.Staff("/exam/open", "opens=")
	ExpectText(t, c.Page("/history"), "Opened the exam")
	c.Staff("/exam/open", "due="+c.In(time.Hour))
	ExpectText(t, c.Page("/history"), "Set the exam&#39;s dates")
}

func TestOpeningAgainSaysSoWhenItChangesGrades(t *testing.T) {
	c, ana, _, run := sealedExam(t, sealedSettings)
	c.Staff("/exam/open", "due="+c.In(time.Minute))
	c.Wait(2 * time.Minute)
	ana.Save(earn(run, 4))
	c.Staff("/exam/close", "")
	c.Wait(time.Minute)
	c.Grade()
	dates := "due=" + c.In(time.Hour)
	ExpectText(t, ask(c, "/exam/open", dates+shown(ask(c, "/exam/open", dates))), "Open the exam with these dates?", "(late)")
}
