// Package processtest tests workshops on the built binary, which replays runs in the real lab and can be killed.
package processtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/crowd"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
)

func TestMain(m *testing.M) { RunTests(m) }

// times is how often something is tried: more under `make prove`.
func times(t *testing.T, variable, usual string) int {
	n, err := strconv.Atoi(cmp.Or(os.Getenv(variable), usual))
	if err != nil {
		t.Fatal(variable, err)
	}
	return n
}

// fullRoom is a workshop with people in it, and its server.
func fullRoom(t *testing.T, names ...string) (*crowd.Room, *crowd.Server, []*crowd.Learner) {
	t.Helper()
	room, err := crowd.Prepare(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	server := start(t, room)
	if err := room.Open(t.Context(), server, exercise); err != nil {
		t.Fatal(err)
	}
	var people []*crowd.Learner
	for _, name := range names {
		l, err := room.Join(t.Context(), server, name)
		if err != nil {
			t.Fatal(err)
		}
		people = append(people, l)
	}
	return room, server, people
}

func start(t *testing.T, room *crowd.Room) *crowd.Server {
	t.Helper()
	server, err := crowd.Start(t.Context(), built.Path(t, "quorumlab"), room.Folder)
	if err != nil {
		t.Fatal(err)
	}
	return server
}

const exercise = "kill-the-leader"

// solved is a run that passes with every seed.
func solved(t *testing.T) *recording.Recording {
	t.Helper()
	run, err := crowd.Play(t.Context(), built.Path(t, "quorumlab"), exercise, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// TestNothingAcknowledgedIsLost_slow kills a server in the middle of a room that types and hands
// in, again and again. What was acknowledged is there, once, and is judged once.
func TestNothingAcknowledgedIsLost_slow(t *testing.T) {
	SQLiteOnly(t)
	run := solved(t)
	var names []string
	for i := range 8 {
		names = append(names, fmt.Sprint("Learner ", i))
	}
	room, server, people := fullRoom(t, names...)
	chance := rand.New(rand.NewPCG(1, 1))
	judged := map[string]bool{}
	hear := func() {
		for _, id := range server.Judged() {
			if judged[id] {
				t.Errorf("submission %s was judged twice", id)
			}
			judged[id] = true
		}
	}
	busy := make([]*busy, len(people))
	for i, l := range people {
		own, err := l.Own(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		busy[i] = newBusy(l, own)
	}
	for round := range times(t, "KILLS", "2") {
		if round > 0 {
			server = start(t, room)
		}
		var all sync.WaitGroup
		before := make([]int64, len(busy))
		for i, b := range busy {
			b.URL, before[i] = server.URL, b.heard.Load()
			all.Go(func() {
				if err := b.work(t.Context()); err != nil {
					t.Errorf("round %d: %v", round, err)
				}
			})
		}
		for i, b := range busy { // on a slow machine, an early kill would interrupt nothing
			until(t, b.Name+" is typing", func() bool { return b.heard.Load() > before[i] || t.Failed() })
		}
		time.Sleep(time.Duration(50+chance.IntN(1000)) * time.Millisecond)
		if err := server.Kill(); err != nil {
			t.Fatal(err)
		}
		all.Wait()
		hear()
		if lost, err := room.Lost(t.Context(), people); err != nil || lost > 0 {
			t.Fatalf("round %d: %d inputs and runs that were acknowledged are not there, or twice (%v)", round, lost, err)
		}
	}
	server = start(t, room)
	until(t, "all are judged", func() bool { return !waits(t, room) })
	for _, b := range busy {
		b.URL = server.URL
		if state := standing(t, b.Learner); state != "passed" {
			t.Errorf("%s has handed in runs that pass, and is told %q", b.Name, state)
		}
	}
	if err := server.Stop(); err != nil {
		t.Error(err)
	}
	hear()
	typed, handed := 0, 0
	for _, b := range busy {
		typed += int(b.heard.Load())
		handed += b.HandedIn()
	}
	if typed < len(people) || handed < len(people) || len(judged) == 0 {
		t.Errorf("%d inputs and %d runs were acknowledged, and %d judged: that proves nothing", typed, handed, len(judged))
	}
}

// busy is somebody who types and hands in without a pause.
type busy struct {
	*crowd.Learner
	own    *recording.Recording
	typing *crowd.Typing
	heard  atomic.Int64 // inputs that were acknowledged
}

func newBusy(l *crowd.Learner, own *recording.Recording) *busy {
	return &busy{Learner: l, own: own, typing: l.Begin(own)}
}

// work goes on until the server is gone. A run that was not acknowledged is handed in again
// the next time.
func (b *busy) work(ctx context.Context) error {
	next := *b.own
	next.Ticks += b.HandedIn() // no two are the same
	err := b.HandIn(ctx, &next)
	for err == nil {
		if b.typing.Done() {
			b.typing = b.Begin(b.own)
		}
		if err = b.typing.Next(ctx); err == nil {
			b.heard.Add(1)
		}
	}
	var refused *crowd.Refused
	if errors.As(err, &refused) {
		return err
	}
	return ctx.Err()
}

// standing is how a learner stands with the exercise.
func standing(t *testing.T, l *crowd.Learner) string {
	t.Helper()
	all, err := l.Standing(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return all[exercise]
}

// patience is what a server may need on a busy machine.
const patience = 10 * time.Minute

func until(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for begun := time.Now(); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Since(begun) > patience {
			t.Fatalf("not within %v: %s", patience, what)
		}
	}
}
