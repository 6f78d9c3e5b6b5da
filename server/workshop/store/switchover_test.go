package store_test

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"quorumlab/internal/test/pgtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store"
)

// The old primary keeps running and accepts reads, so no connection breaks.
func TestSwitchover_slow(t *testing.T) {
	pgtest.Require(t)
	old, err := pgtest.Start(pgtest.Options{})
	NoError(t, err)
	defer old.Stop()
	url, err := old.CreateDatabase()
	NoError(t, err)
	standby, err := old.StartStandby()
	NoError(t, err)
	defer standby.Stop()
	url = old.WithHost(url, standby) + "&connect_timeout=60&target_session_attrs=primary"

	s, err := store.OpenPostgres(t.Context(), url, Discard)
	NoError(t, err)
	defer s.Close()
	c := NewCourseOn(t, s, "task="+QueuedTask)
	ana, ben := c.NewClient().Join("Ana"), c.NewClient().Join("Ben")
	ctx, stop := context.WithCancel(t.Context())
	var grader sync.WaitGroup
	grader.Go(func() { c.Judging.Grade(ctx) })
	defer grader.Wait()
	defer stop()
	submitAndPass := func(learner *Client, run *Run) {
		t.Helper()
		WaitFor(t, "the submission is accepted", func() bool {
			status, _ := learner.Send(run.Submission())
			return status == 202
		})
		WaitFor(t, "the submission is graded", func() bool {
			_, status := learner.Send("GET /api/v1/class/runs", "")
			return strings.Contains(status, `"passed"`)
		})
	}

	// This process only listens, so no failed write tells it about the switchover.
	listener, err := postgres.Open(url, Discard)
	NoError(t, err)
	defer listener.Close()
	var heard atomic.Value
	listener.Listen("test", func(payload string) { heard.Store(payload) })
	expectNotification := func(from string) {
		t.Helper()
		WaitFor(t, "a notification arrives from "+from, func() bool {
			_, err := dbOf(s).Exec(t.Context(), "SELECT pg_notify('test', ?)", from)
			return err == nil && heard.Load() == from
		})
	}

	bensRun := ben.Start(QueuedTask).Commands(FullMarks)
	submitAndPass(ana, ana.Start(QueuedTask).Commands(FullMarks))
	expectNotification("the old primary")

	NoError(t, standby.Promote(old))
	NoError(t, old.SetReadOnly(true))
	WaitFor(t, "the old primary is read-only", func() bool { return old.Exec("postgres", "CREATE TEMP TABLE t ()") != nil })
	submitAndPass(ben, bensRun)
	expectNotification("the new primary")
	NoError(t, s.Ready(t.Context()))

	NoError(t, standby.SetReadOnly(true))
	WaitFor(t, "the server is not ready without a writable host", func() bool { return s.Ready(t.Context()) != nil })
	NoError(t, standby.SetReadOnly(false))
	WaitFor(t, "the server is ready", func() bool { return s.Ready(t.Context()) == nil })
	ana.Save(ana.Start(QueuedTask).Commands(1))
}
