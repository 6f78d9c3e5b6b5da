package web_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestPartialCreditIsASetting(t *testing.T) {
	c := NewCourse(t, "partial=0&task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	ana.Save(ana.Start(ExerciseA).Commands(3))
	c.ExpectTotal(0)
	ExpectText(t, c.Page("/grades/"+ana.Learner+"/"+ExerciseA), "In progress, saved")
	c.Staff("/settings", "title=Course&partial=1")
	c.ExpectTotal(3)
	ExpectText(t, ana.Do(200, "GET /my/", ""), "Unfinished, verified so far: 3 of 6 points")
	ana.Save(NewRun(ExerciseA, 12345).Commands(5)) // another person's seed
	c.ExpectTotal(3)
	c.Staff("/settings", "title=Course&partial=0")
	c.ExpectTotal(0)
}

func TestHelpCostsAcrossRestarts(t *testing.T) {
	const hint = `{"type":"hint","step":"one"}`
	c := NewCourse(t, "hints=1&solutions=1&withhold-solutions=0&hint-cost=10&solution-cost=50&task="+ExerciseA+"&task="+ExerciseB)
	ana := c.NewClient().Join("Ana")
	ana.Save(ana.Save(ana.Start(ExerciseA).Enter(hint)).Enter(hint))
	ana.Submit(ana.Start(ExerciseA).Enter(hint).Commands(6)) // the first hint again
	c.ExpectTotal(4.8)
	ExpectText(t, c.Page(""), "2 hints")
	if own := ana.Do(200, "GET /api/v1/class/exercises/"+ExerciseB, ""); strings.Contains(own, "etcdctl") {
		t.Errorf("the solution is free: %s", own)
	}
	for _, exercise := range []string{ExerciseA, ExerciseB} {
		ExpectText(t, ana.Do(200, "POST /api/v1/class/solutions/"+exercise, "{}"), "etcdctl put")
	}
	ana.Submit(ana.Start(ExerciseB).Commands(6))
	c.ExpectTotal(7.8) // viewing it after passing costs nothing
}

func TestWorkAfterClosing(t *testing.T) {
	c := NewCourse(t, "partial=0&task="+ExerciseA+"&task="+ExerciseB)
	c.Staff("/settings", "title=Course&late=50&due="+c.In(time.Minute)+"&closes="+c.In(time.Hour))
	ana := c.NewClient().Join("Ana")
	inTime := ana.Save(ana.Start(ExerciseB).Commands(6))
	c.ExpectTotal(0)
	c.Wait(time.Hour)
	ana.Submit(inTime) // its inputs arrived before the due date
	ana.Submit(ana.Start(ExerciseA).Commands(6))
	c.ExpectTotal(6)
	ExpectText(t, c.Page("/review")+ana.Do(200, "GET /my/", ""), "<td>received after closing", "counts if staff accept")
	run := c.Grade().Held()[0].Held.ID
	for decision, total := range map[string]float64{"accept": 12, "late": 9, "decline": 6, "undo": 6} {
		c.Staff("/review", "run="+run+"&decision="+decision)
		c.ExpectTotal(total)
	}
}

func TestOpeningAndClosingKeepTheDates(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/settings", "title=Course&opens="+c.In(time.Hour)+"&due="+c.In(2*time.Hour)+"&closes="+c.In(3*time.Hour))
	rules := c.Workshop().Rules
	for i, step := range []struct {
		form string
		wait time.Duration
		want error
	}{{"open=1", 0, nil}, {"", 0, workshop.ErrClosed}, {"open=1", 4 * time.Hour, workshop.ErrClosed}, {"open=1", time.Hour, nil}} {
		c.Staff("/closing", step.form)
		c.Wait(step.wait)
		if w := c.Workshop(); w.Open(c.Now, nil) != step.want || w.Rules != rules {
			t.Errorf("step %d: %v, %+v", i, w.Open(c.Now, nil), w.Rules)
		}
	}
	c.Staff("/settings", "title=Course&closes="+c.In(-time.Minute))
	if err := c.Workshop().Open(c.Now, nil); err != workshop.ErrClosed {
		t.Errorf("a new closing date has no effect: %v", err)
	}
}

func TestTheServerOwnsTheExam(t *testing.T) {
	const exam = "POST /api/v1/class/exam"
	c := NewCourse(t, "exam=1&partial=0&solutions=1&exam-minutes=30&exam-attempts=1")
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExamTask).Commands(6)) // without an attempt
	ana.Do(422, "POST /api/v1/class/solutions/"+ExamTask, "{}")
	ExpectText(t, ana.Do(200, exam, "{}"), `"leftMs":1800000`, `"attemptsLeft":0`)
	ExpectText(t, ana.Do(200, exam, "{}"), `"leftMs":1799000`) // the same attempt
	ana.Do(422, "POST /api/v1/class/solutions/"+ExamTask, "{}")
	r := ana.Save(ana.Start(ExamTask).Commands(1))
	c.ExpectTotal(0) // no result during the attempt
	c.Staff("/people/"+ana.Learner+"/exam", "minutes=10")
	c.Wait(35 * time.Minute)
	ana.Save(r.Commands(1))
	c.Wait(5 * time.Minute)
	ana.Submit(ana.Save(r.Commands(4)))
	c.ExpectTotal(2)
	ExpectText(t, ana.Do(422, exam, "{}"), "no exam attempts left")

	c.Staff("/people/"+ana.Learner+"/exam", "minutes=10&attempts=1")
	var status struct {
		Exam struct{ Attempt struct{ ID string } }
	}
	NoError(t, json.Unmarshal([]byte(ana.Do(200, exam, "{}")), &status))
	ana.Do(204, "GET /api/v1/class/work/"+ExamTask, "")
	ana.Submit(r.Commands(1)) // prepared with the first attempt's seed
	r = ana.Save(ana.Start(ExamTask).Commands(3))
	ana.Do(200, exam, `{"finish":"`+status.Exam.Attempt.ID+`"}`)
	ana.Do(200, "POST /api/v1/class/solutions/"+ExamTask, "{}")
	ana.Save(r.Commands(3))
	c.ExpectTotal(3)

	again := c.NewClient().Join("Ana again")
	again.Do(200, exam, "{}")
	again.Submit(again.Start(ExamTask).Commands(6))
	c.Staff("/people/"+again.Learner+"/merge", "into="+ana.Learner)
	c.ExpectTotal(3)
}

func TestIdenticalRunsSideBySide(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	for _, name := range []string{"Ana", "Ben", "Cy"} {
		learner := c.NewClient().Join(name)
		r := learner.Start(ExerciseA)
		if name != "Cy" {
			r.ID = "copied"
		}
		learner.Submit(r.Commands(6))
	}
	statistics := c.Page("/statistics")
	ExpectText(t, statistics, "Ana, Ben</span>")
	page := c.Page(regexp.MustCompile(`/compare[^"]+`).FindString(statistics))
	if n := strings.Count(page, "echo copied &gt; file"); n != 12 {
		t.Errorf("%d commands in:\n%s", n, page)
	}
}

func TestAcceptAsLateWithoutADueDate(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/settings", "title=Course&late=50&closes="+c.In(time.Hour))
	ana := c.NewClient().Join("Ana")
	run := ana.Start(ExerciseA).Commands(6)
	c.Wait(time.Hour)
	ana.Submit(run)
	c.ExpectTotal(0)
	id := c.Grade().Held()[0].Held.ID
	c.Staff("/review", "decision=late&run="+id)
	c.ExpectTotal(3)
}

func TestImportPreviewShowsIdentityChanges(t *testing.T) {
	const head = "text=Name,Email,ID number%0A"
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/people/roster", head+"Li,li@example.org,3%0ABob,bob@example.org,4&sure=1")
	preview := func(row string) string {
		return c.Instructor.Do(200, "POST /class/w/"+c.ID+"/people/roster", head+row)
	}
	ExpectText(t, preview("Bob,bob@example.org,3"), "Li (li@example.org) or Bob (bob@example.org)")
	ExpectText(t, preview("Bob,new@example.org,4"), "bob@example.org → new@example.org")
}
