package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/internal/etcdversion"
	"quorumlab/internal/test/conformance/runner"
	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/realetcd/procedures"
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
		slots:  sync.OnceValue(func() chan struct{} { return make(chan struct{}, *jobs) }),
		launch: time.Tick(500 * time.Millisecond),
	}
	flags.DurationVar(&e.options.Timeout, "timeout", 10*time.Minute, "the time limit of one run on real etcd")
	return e
}

func (e *etcdSide) allowNoHealWait(flags *flag.FlagSet) {
	flags.BoolVar(&e.options.NoHealWait, "no-heal-wait", false, "do not wait for TCP to retransmit after a network repair")
}

// releaseDir returns the directory with the programs of a release, such as "3.7.4".
func releaseDir(release string) (string, error) {
	version, err := etcdversion.Parse(release)
	if err != nil {
		return "", err
	}
	dir := besideProgram("etcd-" + version.Series())
	if version == etcdversion.Default {
		dir = besideProgram("etcd")
	}
	if _, err := os.Stat(dir); err != nil {
		return "", fmt.Errorf("%w; run `make dist/real-etcd etcd-releases`", err)
	}
	return dir, nil
}

func (e *etcdSide) run(ctx context.Context, script *realetcd.Script) (*runner.Result, error) {
	options := e.options
	if script.World.HasComputers() {
		options.Version = cmp.Or(options.Version, script.World.EtcdRelease())
		options.Releases = map[string]string{}
		for _, release := range procedures.Releases() {
			dir, err := releaseDir(release)
			if err != nil {
				return nil, err
			}
			options.Releases[release] = dir
		}
	} else {
		dir, err := releaseDir(script.World.EtcdRelease())
		if err != nil {
			return nil, err
		}
		options.Programs = map[string]string{}
		for _, name := range []string{"etcd", "etcdctl", "etcdutl"} {
			options.Programs[name] = filepath.Join(dir, name)
		}
	}
	e.slots() <- struct{}{}
	defer func() { <-e.slots() }()
	select {
	case <-e.launch:
		return runner.Run(ctx, script, options)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// A run is discarded, whatever its outcome, if the machine stalled for longer than maxStall.
const (
	maxStall    = 200 * time.Millisecond
	maxDiscards = 8
)

func (e *etcdSide) undisturbedRun(ctx context.Context, script *realetcd.Script) (*runner.Result, error) {
	for range maxDiscards {
		result, err := e.run(ctx, script)
		if err != nil {
			return nil, err
		}
		if result.Stall <= maxStall {
			return result, nil
		}
		fmt.Fprintf(os.Stderr, "%s: discarded a run: a timer was %v late\n", script.Name, result.Stall.Round(time.Millisecond))
	}
	return nil, fmt.Errorf("%s: the machine is too busy; try fewer -jobs", script.Name)
}

func (e *etcdSide) sample(ctx context.Context, script *realetcd.Script, count int) ([]realetcd.Transcript, error) {
	return concurrently(ctx, count, count, func(ctx context.Context, _ int) (realetcd.Transcript, error) {
		result, err := e.undisturbedRun(ctx, script)
		if err != nil {
			return nil, err
		}
		run := result.Transcript
		if !script.Scenario {
			return run, nil
		}
		if realetcd.Results(run)[realetcd.NoResult] > 0 {
			return nil, fmt.Errorf("%s printed no RESULT line:\n%s", script.Name, run.Output())
		}
		return run, script.CheckSupported(run)
	})
}

// record runs a script as often as the rule of comparison requires.
func (e *etcdSide) record(ctx context.Context, script *realetcd.Script) (*realetcd.Record, error) {
	count := realetcd.LessonRuns
	if script.Scenario {
		count = realetcd.FirstRuns
	} else if script.World.Etcd != "" {
		count = realetcd.NewerLessonRuns
	}
	runs, err := e.sample(ctx, script, count)
	if err == nil && script.Scenario && len(realetcd.Results(runs...)) > 1 {
		var more []realetcd.Transcript
		more, err = e.sample(ctx, script, realetcd.EtcdRuns-count)
		runs = append(runs, more...)
	}
	if err != nil {
		return nil, err
	}
	for _, failure := range script.FailedFaults(runs[0]) {
		fmt.Fprintln(os.Stderr, "Warning:", failure)
	}
	return realetcd.NewRecord(script, script.World.EtcdRelease(), runs), nil
}

// concurrently returns f's results for 0 to count-1, computing at most limit at a time. The first error cancels the rest.
func concurrently[T any](ctx context.Context, count, limit int, f func(context.Context, int) (T, error)) ([]T, error) {
	results := make([]T, count)
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(limit)
	for i := range count {
		group.Go(func() (err error) {
			if err = ctx.Err(); err == nil {
				results[i], err = f(ctx, i)
			}
			return err
		})
	}
	return results, group.Wait()
}
