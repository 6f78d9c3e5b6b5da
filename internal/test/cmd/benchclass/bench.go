package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"time"

	"quorumlab/internal/test/crowd"
	"quorumlab/lab/recording"
)

// What the workshop has. People type at the first ones, and hand in runs of the very
// first: its solution is the same for everybody and passes with every seed.
var tasks = []string{"kill-the-leader", "put-and-get", "single-point", "quorum-table", "lease-expiry", "split-the-vote", "stale-read", "pre-vote"}

const (
	typed      = 3                // of them
	pause      = 15 * time.Second // of virtual time, between two lines of a run
	pollEvery  = 4 * time.Second  // as static/src/page/class.ts does
	handsIn    = 20               // one in so many hands a run in while all type
	burst      = 20               // runs that are handed in at once in the end
	leastPause = 2 * time.Second  // between two inputs of somebody
	mostPause  = 6 * time.Second
)

type bench struct {
	program  string
	learners int
	boards   int
	lasts    time.Duration

	room   *crowd.Room
	server *crowd.Server
	people []*crowd.Learner
	runs   []*recording.Recording // of tasks
	inputs samples
	looks  samples
}

func say(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

// record plays the solutions of the tasks that learners type.
func record(ctx context.Context, program string, pause time.Duration) (runs []*recording.Recording, err error) {
	for _, task := range tasks[:typed] {
		run, err := crowd.Play(ctx, program, task, pause)
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
	}
	return runs, nil
}

func (b *bench) run(ctx context.Context) (r result, err error) {
	if b.runs, err = record(ctx, b.program, pause); err != nil {
		return r, err
	}
	r.Learners = b.learners
	folder, err := os.MkdirTemp("", "quorumlab-class-")
	if err != nil {
		return r, err
	}
	defer os.RemoveAll(folder)
	if err := b.open(ctx, folder); err != nil {
		return r, err
	}
	defer b.server.Kill() // where it has ended, this does nothing
	begun := time.Now()
	if err := b.join(ctx); err != nil {
		return r, err
	}
	r.Joined = round(time.Since(begun).Seconds())
	say("%d people joined in %.1f s", b.learners, r.Joined)
	if err := b.work(ctx); err != nil {
		return r, err
	}
	r.Inputs = len(b.inputs.all)
	r.InputP50, r.InputP99, r.BoardP99 = b.inputs.part(50), b.inputs.part(99), b.looks.part(99)
	say("%d inputs: p50 %v ms, p99 %v ms; %d board requests: p99 %v ms",
		r.Inputs, r.InputP50, r.InputP99, len(b.looks.all), r.BoardP99)
	if r.PerCore, err = b.judge(ctx); err != nil {
		return r, err
	}
	if r.FollowP99, r.FollowKB, err = b.follow(ctx); err != nil {
		return r, err
	}
	say("following: p99 %v ms, %v kB per minute and follower", r.FollowP99, r.FollowKB)
	if r.MemoryMB, err = b.server.PeakMB(); err != nil {
		return r, err
	}
	r.Submitted = len(b.server.Judged())
	if err := b.server.Stop(); err != nil {
		return r, err
	}
	r.Lost, err = b.room.Lost(ctx, b.people)
	return r, err
}

// open starts the server twice: the first start of a release compiles the lab.
func (b *bench) open(ctx context.Context, folder string) (err error) {
	if b.room, err = crowd.Prepare(ctx, folder); err != nil {
		return err
	}
	if b.server, err = crowd.Start(ctx, b.program, folder); err != nil {
		return err
	}
	if err := b.server.Stop(); err != nil {
		return err
	}
	if b.server, err = crowd.Start(ctx, b.program, folder); err != nil {
		return err
	}
	return b.room.Open(ctx, b.server, tasks...)
}

// together has n people do something at the same time.
func together(n int, do func(i int) error) error {
	errs := make(chan error, n)
	for i := range n {
		go func() { errs <- do(i) }()
	}
	var first error
	for range n {
		if err := <-errs; err != nil && first == nil {
			first = err
		}
	}
	return first
}

func (b *bench) join(ctx context.Context) error {
	b.people = make([]*crowd.Learner, b.learners)
	return together(b.learners, func(i int) (err error) {
		b.people[i], err = b.room.Join(ctx, b.server, fmt.Sprintf("Learner %03d", i))
		return err
	})
}

// work lets everybody type for a while, with boards open.
func (b *bench) work(ctx context.Context) error {
	ada, err := b.room.Instructor(ctx, b.server)
	if err != nil {
		return err
	}
	until := time.Now().Add(b.lasts)
	var boards sync.WaitGroup
	errs := make(chan error, b.boards)
	for i := range b.boards {
		boards.Go(func() { errs <- b.watch(ctx, ada, until, time.Duration(i)*pollEvery/time.Duration(b.boards)) })
	}
	err = together(b.learners, func(i int) error { return b.learn(ctx, until, i) })
	boards.Wait()
	for range b.boards {
		if wrong := <-errs; err == nil {
			err = wrong
		}
	}
	return err
}

// watch is an open board.
func (b *bench) watch(ctx context.Context, ada *crowd.Browser, until time.Time, after time.Duration) error {
	for next := time.Now().Add(after); next.Before(until); next = next.Add(pollEvery) {
		time.Sleep(time.Until(next))
		if err := b.looks.time(func() error { return b.room.Board(ctx, ada) }); err != nil {
			return fmt.Errorf("a board: %w", err)
		}
	}
	return nil
}

// learn is somebody who types one exercise after the other.
func (b *bench) learn(ctx context.Context, until time.Time, i int) error {
	chance := rand.New(rand.NewPCG(1, uint64(i)))
	l := b.people[i]
	rest := func() bool {
		time.Sleep(leastPause + time.Duration(chance.Int64N(int64(mostPause-leastPause))))
		return time.Now().Before(until) && ctx.Err() == nil
	}
	time.Sleep(time.Duration(chance.Int64N(int64(mostPause)))) // nobody begins with the others
	handed := i%handsIn != 0
	for n := range b.runs {
		run, err := l.Own(ctx, b.runs[(i+n)%len(b.runs)])
		if err != nil {
			return err
		}
		for t := l.Begin(run); !t.Done(); {
			if err := b.inputs.time(func() error { return t.Next(ctx) }); err != nil {
				return fmt.Errorf("an input: %w", err)
			}
			if !rest() {
				return nil
			}
			if !handed {
				handed = true
				if err := b.handIn(ctx, l); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (b *bench) handIn(ctx context.Context, l *crowd.Learner) error {
	run, err := l.Own(ctx, b.runs[0])
	if err != nil {
		return err
	}
	if err := l.HandIn(ctx, run); err != nil {
		return fmt.Errorf("a run: %w", err)
	}
	return nil
}

// judge has many hand in at once, and tells how many replays a core makes in a second.
// All of them have to pass.
func (b *bench) judge(ctx context.Context) (perCore float64, err error) {
	var those []*crowd.Learner
	for _, l := range b.people {
		if l.HandedIn() > 0 {
			if err := passed(ctx, l); err != nil {
				return 0, err
			}
		} else if len(those) < burst {
			those = append(those, l)
		}
	}
	before, err := b.server.Computed()
	if err != nil {
		return 0, err
	}
	if err := together(len(those), func(i int) error { return b.handIn(ctx, those[i]) }); err != nil {
		return 0, err
	}
	for _, l := range those {
		if err := passed(ctx, l); err != nil {
			return 0, err
		}
	}
	after, err := b.server.Computed()
	return round(float64(len(those)) / (after - before).Seconds()), err
}

// passed waits until the server has verified somebody's run.
func passed(ctx context.Context, l *crowd.Learner) error {
	for {
		all, err := l.Standing(ctx)
		switch state := all[tasks[0]]; {
		case err != nil:
			return err
		case state == "passed":
			return nil
		case state != "waiting":
			return fmt.Errorf("%s submitted a passing run, but the server reports %q", l.Name, state)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
}
