package store_test

import (
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store/livestore"
	"quorumlab/server/workshop/store/sqldb"
)

// On PostgreSQL, a write that waits for the whole workshop also blocks every write that arrives after it.
func TestHelpingALearnerDoesNotWaitForOthers(t *testing.T) {
	PostgresOnly(t)
	c := NewCourse(t, "task="+ExerciseA)
	ctx, s, w := t.Context(), c.Store, c.Workshop()
	ana, ben := c.NewClient().Join("Ana").Learner, c.NewClient().Join("Ben").Learner
	for name, help := range map[string]func() error{
		"watching":        func() error { return s.Live.Watch(ctx, w, ana, c.Now.Add(time.Minute)) },
		"a note":          func() error { return s.Live.SendNote(ctx, w, ana, &livestore.Note{ID: "1", Message: "Hi"}, true) },
		"lowering a hand": func() error { return s.Live.LowerHand(ctx, w, ana) },
	} {
		bensUpload, err := dbOf(s).Read.DB.Begin()
		NoError(t, err)
		NoError(t, sqldb.LockLearner(ben).Take(bensUpload))
		done := make(chan error, 1)
		go func() { done <- help() }()
		WaitFor(t, name+" finishes or waits for a lock", func() bool {
			return len(done) > 0 || len(Column(t, s, "SELECT pid FROM pg_locks WHERE NOT granted")) > 0
		})
		if len(done) == 0 {
			t.Errorf("%s waits for another learner's upload", name)
		}
		NoError(t, bensUpload.Rollback())
		NoError(t, <-done)
	}
}
