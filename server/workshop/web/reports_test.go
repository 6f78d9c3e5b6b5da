package web_test

import (
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

const reportRoute = "GET /my/reports/" + ExerciseA

// regradedCourse has a learner who has earned 4 points.
func regradedCourse(t *testing.T) (*Course, *Client) {
	c := NewCourse(t, "partial=1&task="+ExerciseA)
	c.Judge = bonusJudge
	ana := c.NewClient().Join("Ana")
	ana.Save(ana.Start(ExerciseA).Commands(4))
	c.Grade()
	return c, ana
}

// applyBonus applies a version for [judgeWithBonus], and returns its page.
func applyBonus(c *Course, bonus int) string {
	page := proposeBonus(c, ExerciseA+".0", bonus)
	c.Grade()
	c.Staff(page+"/apply", "")
	return page
}

func TestAReportOutlastsAnUndoneCorrection(t *testing.T) {
	c, ana := regradedCourse(t)
	c.Staff(applyBonus(c, 1)+"/undo", "")
	ExpectText(t, ana.Do(200, "GET /my/", ""), "/my/reports/"+ExerciseA)
	report := ana.Do(200, reportRoute, "")
	ExpectText(t, report, "4 of 6 points", "Withdrawn: Fixed check")
	ExpectNoText(t, report, "It was wrong")
}

func TestAReportSaysWhenAHigherResultWasKept(t *testing.T) {
	const kept, laterRun = "earlier, higher result was kept", "A later run earned less"
	c, ana := regradedCourse(t)
	page := applyBonus(c, 1)
	ExpectNoText(t, ana.Do(200, reportRoute, ""), kept, laterRun)
	c.Staff(page+"/undo", "")

	applyBonus(c, -1)
	ExpectText(t, ana.Do(200, reportRoute, ""), "would earn 3 of 6 points", kept)
	ana.Submit(startSealed(ana, ExerciseA).Commands(2))
	c.ExpectTotal(4)
	ExpectText(t, ana.Do(200, reportRoute, ""), laterRun)
}

func TestOnlyThoseWhosePointsChangedAreToldSo(t *testing.T) {
	const changed = `"pointsChanged":true`
	c, ana := regradedCourse(t)
	ben := c.NewClient().Join("Ben")
	ben.Submit(ben.Start(ExerciseA).Commands(FullMarks))
	c.Staff(correct(c, ExerciseA+".0", "kind=credit")+"/undo", "")
	ExpectText(t, ana.Do(200, noticesRoute, ""), changed)
	for _, other := range []*Client{ben, c.NewClient().Join("Cy")} {
		notices := other.Do(200, noticesRoute, "")
		ExpectText(t, notices, "-withdrawn")
		ExpectNoText(t, notices, changed)
	}

	// In an exam, it would tell a candidate how well they are doing.
	c, drew, fixed, _ := poolExam(t)
	c.Staff(correct(c, fixed+".0", "kind=credit")+"/undo", "")
	notices := drew[0].Do(200, noticesRoute, "")
	ExpectText(t, notices, "-withdrawn")
	ExpectNoText(t, notices, changed)
}

func TestVerifiedWorkIsNotCalledUnverified(t *testing.T) {
	const unverified = "not verified yet"
	c, ana := regradedCourse(t)
	c.Staff("/closing", "")
	correct(c, ExerciseA+".0", "form=text&replace=More")
	page := proposeBonus(c, ExerciseA+".0", 1) // it has every saved run looked at again
	ExpectNoText(t, ana.Do(200, reportRoute, ""), unverified)
	c.Grade()
	c.Staff(page+"/apply", "")

	// A run that arrives later has its result first, and its regrade afterwards.
	c.Staff("/closing", "open=1")
	ana.Save(ana.Start(ExerciseA).Commands(1))
	ExpectText(t, ana.Do(200, "GET /my/", ""), unverified)
	ben := c.NewClient().Join("Ben")
	ben.Submit(ben.Start(ExerciseA).Commands(1))
	c.Staff("/closing", "")
	NoError(t, c.Judging.Drain(t.Context()))
	report := ben.Do(200, reportRoute, "")
	ExpectText(t, report, "waiting to be regraded")
	ExpectNoText(t, report, unverified)
}

func TestTheFinalListHasPointsForTasksWithoutWork(t *testing.T) {
	const none = "0 of 6 points"
	c := NewSealedCourse(t, "withhold-exam=1&"+examSettings)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ana.Do(200, examRoute, "{}")
	proctor(c, "end")
	ExpectNoText(t, ana.Do(200, "GET /my/", ""), none)
	c.ReleaseExam()
	ExpectText(t, ana.Do(200, "GET /my/", ""), "No graded work: "+none)
	c.Staff("/people/"+ben.Learner+"/until", "until="+c.In(time.Hour))
	ExpectNoText(t, ben.Do(200, "GET /my/", ""), none+"</span>") // he can still take it

	c = NewCourse(t, "closes=2030-01-08T09:00&task="+ExerciseA+"&task="+ExerciseB)
	ana = c.NewClient().Join("Ana")
	ana.Save(ana.Start(ExerciseB))
	ExpectNoText(t, ana.Do(200, "GET /my/", ""), none)
	c.Wait(25 * time.Hour)
	ExpectText(t, ana.Do(200, "GET /my/", ""), "No graded work: "+none)
}

func TestTheListSaysWhenAnUndoChangedAnExamGrade(t *testing.T) {
	c, ana, task, run := sealedExam(t, sealedSettings)
	ben := c.NewClient().Join("Ben")
	ben.Do(200, examRoute, "{}")
	ben.Save(earn(startSealed(ben, task), FullMarks))
	ana.Save(earn(run, 2))
	c.Staff("/exam/close", "")
	c.Grade()
	correction := strings.TrimPrefix(c.Staff("/corrections", "kind=credit&reason=Unclear&task="+task+".0"), "/class/w/"+c.ID)
	c.Staff(correction+"/apply", "")
	c.Staff(correction+"/undo", "")
	const told = "withdrew a correction"
	ExpectNoText(t, ana.Do(200, statusRoute, ""), told)
	c.ReleaseExam()
	ExpectText(t, ana.Do(200, "GET /my/", ""), "2 of 6 points. Staff "+told)
	ExpectNoText(t, ben.Do(200, "GET /my/", ""), told)
}
