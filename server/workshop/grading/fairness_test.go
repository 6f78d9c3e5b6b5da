package grading_test

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
)

// TestASlowRunKeepsNobodyWaiting: one that is never done is put off, and the others go on.
func TestASlowRunKeepsNobodyWaiting(t *testing.T) {
	r := NewRoom(t, func(ctx context.Context, client string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		rec, err := decode()
		if err == nil && len(rec.Inputs) == 9 {
			return nil, &verdict.Error{Code: verdict.CodeTimeLimit, Message: "it takes too long"}
		} else if err == nil && len(rec.Inputs) == 8 {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return PassAll(ctx, client, e, decode)
	})
	_, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	for i, name := range []string{"Slow", "Endless", "Bob"} {
		v := r.NewVisitor()
		v.SendForm("/join", "code", code, "name", name)
		v.SubmitRun("kill-the-leader", v.OwnRun("kill-the-leader", 9-i))
		if name == "Bob" {
			v.SubmitRun("kill-the-leader", v.OwnRun("kill-the-leader", 1))
			WaitFor(t, "Bob's runs are verified", func() bool { _, body := v.Visit("/api/v1/class/runs"); return strings.Contains(body, "passed") })
		}
	}
}

func TestShortRunsOvertakeForALimitedTime(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	c.NewClient().Join("Early").SubmitTicks(recording.MaxTicks)
	c.Wait(workshop.MaxHandicap)
	if OnPostgres { // River uses the real clock
		Execute(t, c.Store, "UPDATE river_job SET scheduled_at = scheduled_at - make_interval(secs => ?)", workshop.MaxHandicap.Seconds())
	}
	c.NewClient().Join("Long").SubmitTicks(300_000)
	c.NewClient().Join("Short").SubmitTicks(500)
	var order []int
	c.Judging.Workers = 1
	c.Judge = func(_ context.Context, _ string, _ *workshop.Edition, decode DecodeFunc) (any, error) {
		rec, err := decode()
		order = append(order, rec.Ticks)
		return Object{}, err
	}
	c.GradeUntil(workshop.StateJudged, c.Judging)
	if want := []int{recording.MaxTicks, 500, 300_000}; !slices.Equal(order, want) {
		t.Errorf("graded runs of %v ticks, want %v", order, want)
	}
}

func TestOneLearnerOccupiesOneWorker(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	flood, ana := c.NewClient().Join("Flood"), c.NewClient().Join("Ana")
	for range 4 {
		flood.SubmitTicks(500)
	}
	ana.SubmitTicks(300_000)
	anaDone := make(chan struct{})
	c.Judging.Workers = 2
	c.Judge = func(ctx context.Context, client string, _ *workshop.Edition, _ DecodeFunc) (any, error) {
		if client == grading.ClientPrefix+ana.Learner {
			close(anaDone)
		}
		select {
		case <-anaDone:
		case <-ctx.Done():
		}
		return Object{}, nil
	}
	if OnPostgres { // two River clients
		c.Judging.Workers = 1
		c.GradeUntil(workshop.StateJudged, c.Judging, c.Judging)
	} else {
		c.GradeUntil(workshop.StateJudged, c.Judging)
	}
}

// TestManyEndlessRunsStarveNobody: more people than the judge begins worlds hand in runs that
// never end, and somebody's honest run comes to the judge all the same.
func TestManyEndlessRunsStarveNobody(t *testing.T) {
	r := NewRoom(t, func(ctx context.Context, client string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		if rec, err := decode(); err == nil && len(rec.Inputs) == 9 {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return PassAll(ctx, client, e, decode)
	})
	_, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	for i := range 4*runtime.NumCPU() + 1 {
		v := r.NewVisitor()
		v.SendForm("/join", "code", code, "name", "Endless "+string(rune('A'+i)))
		v.SubmitRun("kill-the-leader", v.OwnRun("kill-the-leader", 9))
	}
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", code, "name", "Bob")
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 1))
	WaitFor(t, "Bob's run is verified", func() bool { _, body := bob.Visit("/api/v1/class/runs"); return strings.Contains(body, "passed") })
}
