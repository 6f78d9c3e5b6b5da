package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/version"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/realetcd/layouts"
	"quorumlab/server/engine"
)

func layoutsCommand(flags *flag.FlagSet) action {
	lab := newLabSide(flags)
	again := flags.Bool("again", false, "first replace the lab's saved measurements with those of the present build")
	return func(ctx context.Context, _ string) error {
		var problems []error
		for _, l := range layouts.All() {
			record, err := l.Load(repository)
			if err != nil {
				return err
			}
			if err := measureInLab(ctx, lab, record, *again); err != nil {
				return err
			}
			if err := record.Check(); err != nil {
				problems = append(problems, err)
				continue
			}
			c, err := record.Compare()
			if err != nil {
				return err
			}
			if !printComparison(record, c) {
				problems = append(problems, fmt.Errorf("%s: the lab and etcd differ in which sites can write", l.Name))
			}
		}
		return errors.Join(append(problems, saveAccuracy())...)
	}
}

func printComparison(record *layouts.Record, c *layouts.Comparison) (agrees bool) {
	fmt.Printf("%s: %d trials of %s\n", record.Layout.Name, len(record.Runs), record.Layout.Command())
	agrees = true
	for _, row := range c.Rows {
		fmt.Printf("  %s: %s\n", row.Etcd.Failure, layouts.Writers(row.Etcd))
		if !row.Agrees() {
			agrees = false
			fmt.Printf("    BUT in the lab: %s\n", layouts.Writers(row.Lab))
		}
	}
	list := func(kind string, figures []layouts.Figure) {
		e := layouts.ErrorOf(figures)
		fmt.Printf("  %d %s: median error %.1f%%, worst %.1f%%\n", len(figures), kind, 100*e.Median, 100*e.Worst)
		for _, f := range figures {
			fmt.Println("   ", f)
		}
	}
	list("latencies", c.Latencies)
	list("median pauses", c.Pauses)
	return agrees
}

// recordLayouts runs the trials that have no measurements yet, on both sides, and updates the stated error.
func recordLayouts(ctx context.Context, etcd etcdSide, lab *labSide, selected []layouts.Layout, again bool) error {
	etcd.options.NoMaturity = true
	for _, l := range selected {
		record, err := l.Load(repository)
		if err != nil {
			return err
		}
		if err := measureInLab(ctx, lab, record, again); err != nil {
			return err
		}
		if err := measureOnEtcd(ctx, &etcd, record, again); err != nil {
			return err
		}
	}
	if len(selected) == 0 {
		return nil
	}
	return saveAccuracy()
}

// quietJobs limits the clusters of a layout with short writes. Each further one would add to their latency.
const quietJobs = 2

// measureOnEtcd saves after each trial, so an interrupted command continues where it stopped.
func measureOnEtcd(ctx context.Context, etcd *etcdSide, record *layouts.Record, again bool) error {
	var due []*layouts.Run
	for i := range record.Runs {
		if run := &record.Runs[i]; again || run.Etcd == nil || record.Etcd != version.Version {
			run.Etcd, due = nil, append(due, run)
		}
	}
	record.Etcd = version.Version
	fmt.Fprintf(os.Stderr, "%d of %d trials of %s need recording\n", len(due), len(record.Runs), record.Layout.Name)
	var saving sync.Mutex
	saved, begin := 0, time.Now()
	jobs := cap(etcd.slots())
	if slices.ContainsFunc(record.Layout.RoundTrips, func(r layout.RoundTrip) bool { return r.Ms <= layout.LongLatencyMs }) {
		jobs = min(jobs, quietJobs)
	}
	_, err := concurrently(ctx, len(due), jobs, func(ctx context.Context, i int) (any, error) {
		script := record.Layout.Script(due[i].Trial)
		result, err := etcd.undisturbedRun(ctx, script)
		if err == nil {
			err = script.CheckSupported(result.Transcript)
		}
		if err != nil {
			return nil, err
		}
		saving.Lock()
		defer saving.Unlock()
		due[i].Etcd, saved = result.Measurements, saved+1
		fmt.Fprintf(os.Stderr, "[%d/%d] %v %s\n", saved, len(due), time.Since(begin).Round(time.Second), script.Name)
		return nil, record.Save(repository)
	})
	return err
}

func measureInLab(ctx context.Context, lab *labSide, record *layouts.Record, again bool) error {
	var due []*layouts.Run
	for i := range record.Runs {
		if run := &record.Runs[i]; again || run.Lab == nil {
			due = append(due, run)
		}
	}
	if len(due) == 0 {
		return nil
	}
	if err := lab.load(ctx); err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "Running %d trials of %s in the lab\n", len(due), record.Layout.Name)
	_, err := concurrently(ctx, len(due), runtime.GOMAXPROCS(0), func(ctx context.Context, i int) (_ any, err error) {
		due[i].Lab, err = realetcd.MeasureInLab(engine.PlayWithin(ctx, lab.module), due[i].Trial)
		return nil, err
	})
	if err != nil {
		return err
	}
	return record.Save(repository)
}

// saveAccuracy leaves the file unchanged while another layout still needs recording.
func saveAccuracy() error {
	text, err := layouts.Accuracy(repository)
	if errors.Is(err, realetcd.ErrOutdated) {
		fmt.Fprintln(os.Stderr, "Warning:", err)
		return nil
	} else if err != nil {
		return err
	}
	return os.WriteFile(layouts.AccuracyFile, []byte(text), 0o644)
}
