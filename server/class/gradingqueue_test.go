package class

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/verdict"
)

const queuedTask = "kill-the-leader"

type decodeFunc = func() (*recording.Recording, error)

func failWith(err error) Judge {
	return func(context.Context, string, *Edition, decodeFunc) (any, error) { return nil, err }
}

func (b *client) submitTicks(ticks int) {
	r := b.start(queuedTask).commands(fullMarks)
	r.rec.Ticks = ticks
	b.submit(r)
}

// states lists the distinct states of all submissions.
func (c *course) states() string {
	return strings.Join(column(c.t, c.store, "SELECT DISTINCT state FROM submissions ORDER BY state"), " ")
}

// gradeUntil runs graders in the background, as serve does, until all submissions are in a state.
func (c *course) gradeUntil(state string, graders ...*Judging) {
	c.t.Helper()
	ctx, stop := context.WithTimeout(c.t.Context(), 3*time.Minute)
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	for _, j := range graders {
		running.Go(func() { j.Grade(ctx) })
	}
	for ; c.states() != state; time.Sleep(20 * time.Millisecond) {
		if ctx.Err() != nil {
			c.t.Fatalf("the submissions are %s, want %s", c.states(), state)
		}
	}
}

func TestStaffRetryARunThatKeepsFailing(t *testing.T) {
	for text, one := range map[string]struct {
		judge Judge
		state string
	}{
		"&lt;broken&gt;": {failWith(errors.New("<broken>\x00\xff")), failed},
		"too slow":       {failWith(&verdict.Error{Code: verdict.CodeTimeLimit, Message: "too slow"}), failed},
		"no memory":      {failWith(&verdict.Error{Code: verdict.CodeBusy, Message: "no memory"}), waiting},
		"newer grader":   {failWith(ErrUnsupported), waiting},
		"longer than":    {nil, failed},
	} {
		t.Run(text, func(t *testing.T) {
			c := newCourse(t, "task="+queuedTask)
			ana := c.client().join("Ana")
			ana.submitTicks(500)
			if c.judge = one.judge; one.judge == nil {
				c.judging.Timeout = 0
			}
			for range maxFailures {
				expectText(t, c.states()+c.page("/ungraded"), waiting, "No runs need attention")
				c.expectTotal(0)
			}
			expectText(t, c.states(), one.state)
			expectText(t, c.page("/ungraded"), "Ana: Kill the leader", text)
			expectText(t, c.page("/grades"), "1 run could not be graded")
			expectText(t, c.page(""), "1 run could not be graded")
			expectText(t, ana.do(200, "GET /api/v1/class/runs", ""), `"waiting"`)

			c.staff("/ungraded", "")
			c.gradeUntil(judged, NewJudging(c.store, pointPerCommand, nil, discard))
			c.expectTotal(fullMarks)
		})
	}
}

func TestARecordingInANewerFormatIsNotRejected(t *testing.T) {
	c := newCourse(t, "task="+queuedTask)
	ana := c.client().join("Ana")
	for _, text := range []string{`{"format":2}`, `{"format":1,"world":{"zones":3}}`} {
		_, err := c.store.Submit(t.Context(), ana.learner, queuedTask, []byte(text), "")
		noError(t, err)
	}
	saved := ana.save(ana.start(queuedTask).commands(1))
	execute(t, c.store, "UPDATE workshops SET partial_credit = 1")
	execute(t, c.store, "UPDATE works SET begun = ?", strings.Replace(jsonText(saved.rec), `"world":{`, `"world":{"zones":3,`, 1))
	c.wait(gradeAfterIdle)
	if _, err := c.store.submitUnfinished(t.Context()); !errors.Is(err, ErrUnsupported) {
		t.Errorf("submitting the saved run: %v", err)
	}
	for range 2 * maxFailures {
		c.wait(time.Hour)
		noError(t, c.judging.drain(t.Context()))
	}
	if c.states() != waiting {
		t.Errorf("the submissions are %s", c.states())
	}
}

func TestShortRunsOvertakeForALimitedTime(t *testing.T) {
	c := newCourse(t, "task="+queuedTask)
	c.client().join("Early").submitTicks(recording.MaxTicks)
	c.wait(maxHandicap)
	if onPostgres { // River uses the real clock
		execute(t, c.store, "UPDATE river_job SET scheduled_at = scheduled_at - make_interval(secs => ?)", maxHandicap.Seconds())
	}
	c.client().join("Long").submitTicks(300_000)
	c.client().join("Short").submitTicks(500)
	var order []int
	c.judging.Workers = 1
	c.judge = func(_ context.Context, _ string, _ *Edition, decode decodeFunc) (any, error) {
		rec, err := decode()
		order = append(order, rec.Ticks)
		return object{}, err
	}
	c.gradeUntil(judged, c.judging)
	if want := []int{recording.MaxTicks, 500, 300_000}; !slices.Equal(order, want) {
		t.Errorf("graded runs of %v ticks, want %v", order, want)
	}
}

func TestOneLearnerOccupiesOneWorker(t *testing.T) {
	c := newCourse(t, "task="+queuedTask)
	flood, ana := c.client().join("Flood"), c.client().join("Ana")
	for range 4 {
		flood.submitTicks(500)
	}
	ana.submitTicks(300_000)
	anaDone := make(chan struct{})
	c.judging.Workers = 2
	c.judge = func(ctx context.Context, client string, _ *Edition, _ decodeFunc) (any, error) {
		if client == ClientPrefix+ana.learner {
			close(anaDone)
		}
		select {
		case <-anaDone:
		case <-ctx.Done():
		}
		return object{}, nil
	}
	if onPostgres { // two River clients
		c.judging.Workers = 1
		c.gradeUntil(judged, c.judging, c.judging)
	} else {
		c.gradeUntil(judged, c.judging)
	}
}

func TestOnlyTheFirstResultIsRecorded(t *testing.T) {
	c := newCourse(t, "task="+queuedTask)
	ana := c.client().join("Ana")
	ana.submitTicks(500)
	stale, err := c.store.nextReadyOf(t.Context(), ana.learner)
	noError(t, err)
	c.expectTotal(fullMarks)
	before := dump(t, c.store)
	for _, late := range []error{verdict.Refuse(verdict.CodeCrash, "crash"), errors.New("failure")} {
		noError(t, NewJudging(c.store, failWith(late), nil, discard).grade(t.Context(), stale))
	}
	noError(t, c.store.retry(t.Context(), &stale.Submission))
	if dump(t, c.store) != before {
		t.Error("a graded run was changed")
	}
}

func TestASubmissionAndItsJobCommitTogether(t *testing.T) {
	postgresOnly(t)
	c := newCourse(t, "task="+queuedTask)
	run, err := packUpload(c.client().join("Ana").learner, queuedTask, []byte(scriptMark+"good"))
	noError(t, err)
	for rows, outcome := range []error{errors.New("roll back"), nil} {
		_ = c.store.submitAndEndWith(t.Context(), run, outcome)
		got, err := c.store.words(t.Context(), "SELECT count(*) FROM submissions UNION SELECT count(*) FROM river_job")
		if !slices.Equal(got, []string{fmt.Sprint(rows)}) {
			t.Errorf("%v submissions and jobs (%v), want %d of each", got, err, rows)
		}
	}
	execute(t, c.store, "DELETE FROM river_job") // as after `class move`
	c.gradeUntil(judged, c.judging)
}

func TestJobsOfAKilledGraderAreRescued(t *testing.T) {
	postgresOnly(t)
	c := newCourse(t, "task="+queuedTask)
	for _, crashes := range []int{1, maxCrashes} {
		c.client().join(fmt.Sprint("Learner ", crashes)).submitTicks(500)
		execute(t, c.store, `UPDATE river_job SET state = 'running', attempt = ?, attempted_at = now() - interval '11 minutes'
			WHERE state = 'available'`, crashes)
	}
	c.gradeUntil("failed judged", c.judging)
	expectText(t, c.page("/ungraded"), "Learner 10", "graders crashed 10 times")
	c.staff("/ungraded", "")
	c.gradeUntil(judged, c.judging)
}

func TestStaffSeeThatNobodyIsGrading(t *testing.T) {
	c := newCourse(t, "task="+queuedTask)
	c.client().join("Learner").submitTicks(500)
	expectNoText(t, c.page("/grades"), "enough graders")
	c.wait(noticeableDelay)
	expectText(t, c.page("/grades"), "waiting 3 min to be graded")
}
