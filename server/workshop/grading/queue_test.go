package grading_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/workstore"
)

func failWith(err error) grading.Judge {
	return func(context.Context, string, *workshop.Edition, DecodeFunc) (any, error) { return nil, err }
}

func TestStaffRetryARunThatKeepsFailing(t *testing.T) {
	for text, one := range map[string]struct {
		judge grading.Judge
		state string
	}{
		"&lt;broken&gt;": {failWith(errors.New("<broken>\x00\xff")), workshop.StateFailed},
		"too slow":       {failWith(&verdict.Error{Code: verdict.CodeTimeLimit, Message: "too slow"}), workshop.StateFailed},
		"no memory":      {failWith(&verdict.Error{Code: verdict.CodeBusy, Message: "no memory"}), workshop.StateWaiting},
		"newer grader":   {failWith(workshop.ErrUnsupported), workshop.StateWaiting},
		"longer than":    {nil, workshop.StateFailed},
	} {
		t.Run(text, func(t *testing.T) {
			c := NewCourse(t, "task="+QueuedTask)
			ana := c.NewClient().Join("Ana")
			ana.SubmitTicks(500)
			if c.Judge = one.judge; one.judge == nil {
				c.Judging.Timeout = 0
			}
			for range queuestore.MaxFailures {
				ExpectText(t, c.States()+c.Page("/ungraded"), workshop.StateWaiting, "No runs need attention")
				c.ExpectTotal(0)
			}
			ExpectText(t, c.States(), one.state)
			ExpectText(t, c.Page("/ungraded"), "Ana: Kill the leader", text)
			ExpectText(t, c.Page("/grades"), "1 run could not be graded")
			ExpectText(t, c.Page(""), "1 run could not be graded")
			ExpectText(t, ana.Do(200, "GET /api/v1/class/runs", ""), `"waiting"`)

			c.Staff("/ungraded", "")
			c.GradeUntil(workshop.StateJudged, grading.NewJudging(c.Store, PointPerCommand, nil, Discard))
			c.ExpectTotal(FullMarks)
		})
	}
}

func TestARecordingInANewerFormatIsNotRejected(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	ana := c.NewClient().Join("Ana")
	for _, text := range []string{`{"format":2}`, `{"format":1,"world":{"zones":3}}`} {
		_, err := AddSubmission(t.Context(), c.Store, ana.Learner, QueuedTask, []byte(text))
		NoError(t, err)
	}
	saved := ana.Save(ana.Start(QueuedTask).Commands(1))
	Execute(t, c.Store, "UPDATE workshops SET partial_credit = 1")
	Execute(t, c.Store, "UPDATE works SET begun = ?", strings.Replace(JSONText(saved.Rec), `"world":{`, `"world":{"zones":3,`, 1))
	c.Wait(workstore.GradeAfterIdle)
	if _, err := c.Store.Work.SubmitUnfinished(t.Context()); !errors.Is(err, workshop.ErrUnsupported) {
		t.Errorf("submitting the saved run: %v", err)
	}
	for range 2 * queuestore.MaxFailures {
		c.Wait(time.Hour)
		NoError(t, c.Judging.Drain(t.Context()))
	}
	if c.States() != workshop.StateWaiting {
		t.Errorf("the submissions are %s", c.States())
	}
}

func TestOnlyTheFirstResultIsRecorded(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	ana := c.NewClient().Join("Ana")
	ana.SubmitTicks(500)
	stale, err := c.Store.Queue.NextReadyOf(t.Context(), ana.Learner)
	NoError(t, err)
	c.ExpectTotal(FullMarks)
	before := Dump(t, c.Store)
	for _, late := range []error{verdict.Refuse(verdict.CodeCrash, "crash"), errors.New("failure")} {
		NoError(t, grading.NewJudging(c.Store, failWith(late), nil, Discard).AttemptRun(t.Context(), stale))
	}
	NoError(t, c.Store.Queue.RetryRun(t.Context(), &stale.Submission))
	if Dump(t, c.Store) != before {
		t.Error("a graded run was changed")
	}
}

func TestJobsOfAKilledGraderAreRescued(t *testing.T) {
	PostgresOnly(t)
	c := NewCourse(t, "task="+QueuedTask)
	for _, crashes := range []int{1, grading.MaxCrashes} {
		c.NewClient().Join(fmt.Sprint("Learner ", crashes)).SubmitTicks(500)
		Execute(t, c.Store, `UPDATE river_job SET state = 'running', attempt = ?, attempted_at = now() - interval '11 minutes'
			WHERE state = 'available'`, crashes)
	}
	c.GradeUntil("failed judged", c.Judging)
	ExpectText(t, c.Page("/ungraded"), "Learner 10", "graders crashed 10 times")
	c.Staff("/ungraded", "")
	c.GradeUntil(workshop.StateJudged, c.Judging)
}

func TestStaffSeeThatNobodyIsGrading(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	c.NewClient().Join("Learner").SubmitTicks(500)
	ExpectNoText(t, c.Page("/grades"), "enough graders")
	c.Wait(queuestore.NoticeableDelay)
	ExpectText(t, c.Page("/grades"), "waiting 3 min to be graded")
}

func TestOldWorkThatWasJustQueuedIsNoDelay(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	c.NewClient().Join("Learner").SubmitTicks(500)
	Execute(t, c.Store, "UPDATE submissions SET sent = sent - ?", time.Hour.Microseconds()) // as for a sealed task
	ExpectNoText(t, c.Page("/grades"), "enough graders")
}
