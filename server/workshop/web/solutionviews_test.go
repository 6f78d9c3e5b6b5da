package web_test

import (
	"context"
	"encoding/csv"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

const (
	solutionRoute = "POST /api/v1/class/solutions/" + ExerciseA
	solutionText  = "etcdctl put a b"
	// freeSolutions opens solutions from the start, at no cost.
	freeSolutions = "solutions=1&withhold-solutions=0&solution-cost=0"
)

func TestASolutionIsWithheldUntilTheLearnerHasPassed(t *testing.T) {
	c := NewCourse(t, "solutions=1&task="+ExerciseA)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Submit(ana.Start(ExerciseA).Commands(2))
	c.Grade()
	ExpectText(t, ana.Do(422, solutionRoute, "{}"), "once you have passed")
	ExpectText(t, ana.Do(200, statusRoute, ""), `"solutionWithheld":true`)
	own := ana.Do(200, "GET /api/v1/class/exercises/"+ExerciseA, "")
	ExpectText(t, own, `"solutions":false`)
	ExpectNoText(t, own, solutionText)
	ExpectText(t, c.Page("/preview/"+ExerciseA), solutionText)

	ana.Submit(ana.Start(ExerciseA).Commands(FullMarks))
	c.Grade()
	ExpectNoText(t, ana.Do(200, statusRoute, ""), "solutionWithheld")
	ExpectText(t, ana.Do(200, solutionRoute, "{}"), solutionText)
	ben.Do(422, solutionRoute, "{}")
	expectTotals(c, FullMarks, 0)
	ExpectNoText(t, c.Page("/grades.json"), "afterSolution")
}

func TestASolutionIsWithheldUntilTheLearnersOwnDeadline(t *testing.T) {
	for _, deadline := range []string{"due", "closes"} {
		c := NewCourse(t, "solutions=1&task="+ExerciseA+"&"+deadline+"=2030-01-08T09:00")
		ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
		c.Staff("/people/"+ben.Learner+"/until", "until=2030-01-10T09:00")
		ExpectText(t, ana.Do(200, statusRoute, ""), `"solutionDue":"2030-01-08T09:00:00Z"`)
		ana.Do(422, solutionRoute, "{}")
		c.Wait(25 * time.Hour)
		ana.Do(200, solutionRoute, "{}")
		ExpectText(t, ben.Do(422, solutionRoute, "{}"), workshop.FormatDate(time.Date(2030, 1, 10, 9, 0, 0, 0, time.UTC)))
	}
}

func TestWorkAfterAViewingEarnsNothingByDefault(t *testing.T) {
	const settings = "solutions=1&due=2030-01-08T09:00"
	for name, change := range map[string]func(*Course, *Client){
		"a later due date": func(c *Course, _ *Client) { c.Staff("/settings", "title=Course&solutions=1&due=2031-01-01T09:00") },
		"an extension":     func(c *Course, b *Client) { c.Staff("/people/"+b.Learner+"/until", "until=2031-01-01T09:00") },
		"late credit":      func(c *Course, _ *Client) { c.Staff("/settings", "title=Course&late=100&"+settings) },
	} {
		t.Run(name, func(t *testing.T) {
			c := NewCourse(t, settings+"&task="+ExerciseA)
			ana := c.NewClient().Join("Ana")
			ana.Save(ana.Start(ExerciseA).Commands(2))
			c.Wait(25 * time.Hour)
			ana.Do(200, solutionRoute, "{}")
			change(c, ana)
			ana.Submit(ana.Start(ExerciseA).Commands(FullMarks))
			c.ExpectTotal(2)
			ExpectText(t, ana.Do(200, "GET /my/", ""), "Work after viewing the solution earns no points")
			ExpectText(t, c.Page(""), "glance is-solution")
			ExpectNoText(t, c.Page(""), "glance is-passed")
		})
	}
}

func TestAViewingAfterAPassWithDeductionsCannotImproveIt(t *testing.T) {
	c := NewCourse(t, "solutions=1&task="+ExerciseA)
	c.Judge = func(ctx context.Context, client string, e *workshop.Edition, decode DecodeFunc) (any, error) {
		verdict, err := PointPerCommand(ctx, client, e, decode)
		return With(verdict.(Object), "passed", true), err
	}
	ana := c.NewClient().Join("Ana")
	ana.Submit(ana.Start(ExerciseA).Commands(4))
	c.Grade()
	ana.Do(200, solutionRoute, "{}")
	ana.Submit(ana.Start(ExerciseA).Commands(FullMarks))
	c.ExpectTotal(4)
	ExpectText(t, c.Page(""), "glance is-passed")
}

func TestExportsMarkTheGradesThatFollowAViewing(t *testing.T) {
	c := NewCourse(t, freeSolutions+"&task="+ExerciseA)
	c.Staff("/people/roster", "sure=1&text=Ana <ana@example.org>%0ABen <ben@example.org>")
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ExpectNoText(t, ana.Do(200, "GET /api/v1/class/exercises/"+ExerciseA, ""), solutionText) // no view would be recorded
	ExpectNoText(t, c.Page("/grades.csv"), "After viewing")

	// Ben's points are from before the viewing, although the same run continues after it.
	run := ben.Save(ben.Start(ExerciseA).Commands(2))
	ben.Do(200, solutionRoute, "{}")
	ben.Save(run.Enter(`{"type":"eof","session":1}`))
	ana.Do(200, solutionRoute, "{}")
	ana.Submit(ana.Start(ExerciseA).Commands(FullMarks))
	expectTotals(c, FullMarks, 2)
	for _, file := range []string{"/grades.csv", "/grades.moodle.csv", "/grades.canvas.csv"} {
		rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(c.Page(file), "\ufeff"))).ReadAll()
		NoError(t, err)
		last := func(row int) string { return rows[row][len(rows[0])-1] }
		ExpectText(t, last(0), "After viewing the solution")
		if ana, ben := last(len(rows)-2), last(len(rows)-1); ana != "Kill the leader" || ben != "" {
			t.Errorf("%s marks %q for Ana and %q for Ben", file, ana, ben)
		}
	}
	ExpectText(t, c.Page("/grades.json"), `"afterSolution": true`)
	ExpectText(t, c.Page("/grades"), "<small>after solution</small>")

	c.Staff("/mark", "learner="+ana.Learner+"&exercise="+ExerciseA+"&reason=Oral exam&points=5")
	ExpectNoText(t, c.Page("/grades.json"), "afterSolution")
}

func TestASolutionInAnExamReportMarksALaterAttempt(t *testing.T) {
	c, drew, fixed, _ := poolExam(t)
	ana := drew[0]
	reveal := "POST /my/reports/" + fixed + "/solution"
	ana.Save(startSealed(ana, fixed).Commands(2))
	ana.Do(403, reveal, "")
	proctor(c, "end")
	c.Grade()
	ExpectNoText(t, ana.Do(200, "GET /my/reports/"+fixed, ""), solutionText)
	ana.Do(303, reveal, "")
	ExpectText(t, ana.Do(200, "GET /my/reports/"+fixed, ""), solutionText)
	ExpectNoText(t, c.Page("/grades.json"), "afterSolution")
	c.Staff("/people/"+ana.Learner+"/exam", "attempts=1")
	ana.Do(403, reveal, "")
	ana.Do(200, examRoute, "{}")
	ana.Save(startSealed(ana, fixed).Commands(FullMarks))
	proctor(c, "end")
	c.Grade()
	ExpectText(t, c.Page("/grades.json"), "afterSolution")
}

func TestTheBoardShowsNoStepsOfAPlayedSolution(t *testing.T) {
	c := NewCourse(t, freeSolutions+"&task="+ExerciseA)
	ana := c.NewClient().Join("Ana")
	save := func(run *Run) {
		route, body := run.Update()
		ana.Do(200, route, `{"passed":2,`+body[1:])
	}
	played := ana.Start(ExerciseA).Enter(`{"type":"reveal"}`)
	save(played)
	save(played.Commands(2))
	c.Wait(6 * time.Minute)
	save(played) // long enough without an input to count as stuck
	ExpectText(t, c.Page(""), "glance is-solution")
	ExpectNoText(t, c.Page(""), "2 of 2 steps", "No input for")
	save(ana.Start(ExerciseA).Commands(2))
	ExpectText(t, c.Page(""), "2 of 2 steps")
}
