package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"strings"
	"sync"
	"time"

	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/realetcd/layouts"
)

func recordCommand(flags *flag.FlagSet) action {
	etcd, lab := newEtcdSide(flags), newLabSide(flags)
	only := flags.String("only", "", "the `names` to record, such as scenarios,lessons/elections,batch-1,layouts")
	again := flags.Bool("again", false, "also record scripts that have not changed")
	return func(ctx context.Context, _ string) error {
		selected, others := layouts.Select(*only)
		if *only != "" && len(others) == 0 {
			return recordLayouts(ctx, *etcd, lab, selected, *again)
		}
		scripts, err := repository.Select(strings.Join(others, ","))
		if err != nil {
			return err
		}
		if err := updateRecords(ctx, etcd, scripts, *again); err != nil {
			return err
		}
		return errors.Join(review(scripts), recordLayouts(ctx, *etcd, lab, selected, *again))
	}
}

// review updates what depends on the records, and prints each expected output that real etcd contradicts.
func review(scripts []*realetcd.Script) error {
	orphans, err := repository.Orphans()
	if err != nil {
		return err
	}
	for _, file := range orphans {
		fmt.Fprintln(os.Stderr, "Removing", file)
		if err := os.Remove(file); err != nil {
			return err
		}
	}
	var contradicted error
	for _, s := range scripts {
		record, err := repository.Record(s)
		if err != nil {
			return err
		}
		for _, contradiction := range record.Contradictions(s) {
			fmt.Println(contradiction)
			contradicted = errors.New("the records are saved, but etcd contradicts the expected output above")
		}
	}
	list, err := repository.VerifiedLessons()
	if err != nil {
		return err
	}
	return errors.Join(os.WriteFile(realetcd.VerifiedFile, []byte(list), 0o644), contradicted)
}

// controlInterval is the number of scripts between two runs of the control.
const controlInterval = 20

// updateRecords saves each record as soon as it is complete, so an interrupted command continues where it stopped.
func updateRecords(ctx context.Context, etcd *etcdSide, scripts []*realetcd.Script, again bool) error {
	var due []*realetcd.Script
	for _, s := range scripts {
		record, err := repository.Record(s)
		if err != nil && !errors.Is(err, realetcd.ErrOutdated) {
			return err
		}
		if again || record == nil || record.Etcd != s.World.EtcdRelease() {
			due = append(due, s)
		}
	}
	fmt.Fprintf(os.Stderr, "%d of %d scripts need recording\n", len(due), len(scripts))
	var saving sync.Mutex
	saved, begin := 0, time.Now()
	_, err := concurrently(ctx, len(due), cap(etcd.slots())/3+1, func(ctx context.Context, i int) (any, error) {
		if i%controlInterval == 0 {
			if err := runControl(ctx, etcd); err != nil {
				return nil, err
			}
		}
		record, err := etcd.record(ctx, due[i])
		if err != nil {
			return nil, err
		}
		saving.Lock()
		defer saving.Unlock()
		saved++
		fmt.Fprintf(os.Stderr, "[%d/%d] %v %s\n", saved, len(due), time.Since(begin).Round(time.Second), due[i].Name)
		return nil, repository.Save(due[i], record)
	})
	return err
}

// runControl checks that a cluster without faults works under the present load.
func runControl(ctx context.Context, etcd *etcdSide) error {
	control, err := repository.Select("scenarios/control")
	if err != nil {
		return err
	}
	run, err := etcd.undisturbedRun(ctx, control[0])
	if err == nil && realetcd.Results(run.Transcript)["ok=10 terms=0"] == 0 {
		return fmt.Errorf("a cluster without faults failed, so the machine is too busy; try fewer -jobs:\n%s",
			run.Transcript.Output())
	}
	return err
}
