package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"sync"
	"time"

	"quorumlab/internal/conformance/runner"
	"quorumlab/internal/realetcd"
)

// etcdSide runs scripts on real etcd, a limited number at a time.
type etcdSide struct {
	options runner.Options
	slots   func() chan struct{}
	launch  <-chan time.Time // spreads the starts of clusters, which take most of a run's CPU time
}

func newEtcdSide(flags *flag.FlagSet) *etcdSide {
	jobs := countFlag(flags, "jobs", 6, "the `number` of real clusters at a time")
	e := &etcdSide{
		options: runner.Options{Programs: map[string]string{}},
		slots:   sync.OnceValue(func() chan struct{} { return make(chan struct{}, *jobs) }),
		launch:  time.Tick(500 * time.Millisecond),
	}
	for _, name := range []string{"etcd", "etcdctl", "etcdutl"} {
		e.options.Programs[name] = besideProgram("etcd/" + name)
	}
	flags.DurationVar(&e.options.Timeout, "timeout", 10*time.Minute, "the time limit of one run on real etcd")
	return e
}

func (e *etcdSide) allowNoHealWait(flags *flag.FlagSet) {
	flags.BoolVar(&e.options.NoHealWait, "no-heal-wait", false, "do not wait for TCP to retransmit after a network repair")
}

func (e *etcdSide) run(ctx context.Context, script *realetcd.Script) (*runner.Result, error) {
	for _, path := range e.options.Programs {
		if _, err := os.Stat(path); err != nil {
			return nil, fmt.Errorf("%w; run `make dist/real-etcd`", err)
		}
	}
	e.slots() <- struct{}{}
	defer func() { <-e.slots() }()
	select {
	case <-e.launch:
		return runner.Run(ctx, script, e.options)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
