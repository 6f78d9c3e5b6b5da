package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/grader"
	"quorumlab/lab/cluster"
)

const (
	// exitGrace lets the scenario see the client's last requests.
	exitGrace = time.Second
	// leaderPatience bounds the wait for a leader, which check scripts need.
	leaderPatience = 10 * time.Second
)

// program runs the scenario of a programming exercise, from the first connection of a real client. The attempt ends
// with the scenario or with the client, whichever is first.
type program struct {
	world  *cluster.World
	grader *grader.Grader
	limit  time.Duration // of the scenario
	ended  atomic.Bool
}

func startProgram(w *cluster.World, g *grader.Grader, spec *grader.Spec) (*program, error) {
	// Otherwise a learner could undo the faults, or write the files that tell the steps what has happened.
	if err := w.LockShell("the shell is locked until the client has been graded"); err != nil {
		return nil, err
	}
	p := &program{world: w, grader: g, limit: time.Minute}
	if spec.ScenarioMicros > 0 {
		p.limit = time.Duration(spec.ScenarioMicros) * time.Microsecond
	}
	ctx, stop := context.WithCancel(context.Background())
	var once sync.Once
	begin := func(script string) { once.Do(func() { go p.run(ctx, script) }) }
	connect := w.Extra["connect"]
	w.Extra["connect"] = func(input []byte) error {
		err := connect(input)
		if err == nil {
			begin(spec.Scenario)
		}
		return err
	}
	w.Extra["finish"] = func([]byte) error {
		if !w.Ready() {
			return errors.New("finish: the cluster is not ready")
		}
		time.AfterFunc(exitGrace, stop)
		begin("echo Your client never connected. It must use the addresses in ETCDCTL_ENDPOINTS.")
		return nil
	}
	return p, nil
}

func (p *program) run(ctx context.Context, scenario string) {
	ctx, stop := context.WithTimeout(ctx, p.limit)
	defer stop()
	p.world.RunShown(ctx, scenario)
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		p.world.RunShown(context.Background(), fmt.Sprintf("echo The time limit of %g seconds has expired.", p.limit.Seconds()))
	}
	ctx, stop = context.WithTimeout(context.Background(), leaderPatience)
	defer stop()
	_, _ = p.world.Until(ctx, "leader") // without one, the checks fail and say so
	p.ended.Store(true)
}

// tick takes the place of the grader's own.
func (p *program) tick(nowMicros int64) {
	if p.ended.Load() {
		p.grader.EndProgram()
	}
	if p.grader.Tick(nowMicros); p.grader.Done() {
		p.world.UnlockShell()
	}
}
