package grading_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/grading"
	"quorumlab/server/workshop/store/workstore"
)

func TestWhichRunsArePrepared(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	ana := c.NewClient().Join("Ana")
	var steps []string
	var failure error
	verdictAt := 1_000_000
	p := &grading.Preparer{Store: c.Store}
	p.Judge = func(_ context.Context, client string, _ *workshop.Edition, decode DecodeFunc) (any, error) {
		rec, err := decode()
		if NoError(t, errors.Join(err, rec.Check())); grading.LearnerOf(client) != ana.Learner {
			t.Errorf("the client is %q", client)
		}
		steps = append(steps, fmt.Sprintf("%d:%d", rec.Ticks, len(rec.Inputs)))
		return &engine.Verdict{Ticks: min(rec.Ticks, verdictAt)}, failure
	}
	expect := func(why string, want ...string) {
		t.Helper()
		for range 5 {
			_ = p.Drain(t.Context())
		}
		if !slices.Equal(steps, want) {
			t.Errorf("%s: replayed %v, want %v", why, steps, want)
		}
		steps = nil
	}
	run := ana.Start(QueuedTask)
	advance := func(ticks int) {
		run.Rec.Ticks = ticks - 10
		ana.Save(run.Commands(1))
	}
	advance(2000)
	expect("too little progress")
	advance(15_000)
	expect("enough progress", "15000:3")

	advance(18_000)
	ana.SubmitTicks(500)
	expect("a submission is waiting")
	NoError(t, c.Judging.Drain(t.Context()))
	expect("it is graded", "18000:4")

	advance(21_000)
	c.Wait(workstore.GradeAfterLeaving)
	expect("the learner has left")
	verdictAt = 20_000
	advance(22_000)
	expect("the learner is back", "22000:6")
	advance(30_000)
	expect("the run has its verdict")

	run, failure = ana.Start(QueuedTask), errors.New("the lab crashes")
	advance(3000)
	expect("a run that fails", "3000:2", "3000:2", "3000:2")
}

func TestCheckpointsGoWithTheSavedRuns(t *testing.T) {
	c := NewCourse(t, "task="+QueuedTask)
	p := &grading.Preparer{Store: c.Store, Checkpoints: &checkpoint.Dir{Path: t.TempDir(), MaxBytes: 1 << 20}}
	ana := c.NewClient().Join("Ana")
	file := filepath.Join(p.Checkpoints.Path, ana.Learner+"."+strings.Repeat("0", 64)+".1.checkpoint")
	save := func() { NoError(t, errors.Join(os.WriteFile(file, nil, 0o600), os.Chtimes(file, time.Time{}, c.Now))) }
	expect := func(situation string, owners int) {
		t.Helper()
		if NoError(t, p.Sweep(t.Context())); len(p.Checkpoints.Owners()) != owners {
			t.Errorf("%s: the owners are %v, want %d", situation, p.Checkpoints.Owners(), owners)
		}
	}
	ana.Save(ana.Start(QueuedTask).Commands(1))
	save()
	expect("a run is saved", 1)
	c.Staff("/people/"+ana.Learner+"/free-space", "")
	ana.Save(ana.Start(QueuedTask).Commands(1))
	expect("it is erased, and another has started", 0)

	ana.SubmitTicks(500)
	c.Staff("/people/"+ana.Learner+"/free-space", "")
	save()
	expect("unfinished runs are erased, but a submission is waiting", 1)
	NoError(t, c.Judging.Drain(t.Context()))
	expect("it is graded", 0)
}
