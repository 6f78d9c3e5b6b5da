package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"

	"quorumlab/internal/test/realetcd"
)

var errDiffers = errors.New("the lab or a lesson differs from etcd")

func compareCommand(flags *flag.FlagSet) action {
	etcd, lab := newEtcdSide(flags), newLabSide(flags)
	etcd.allowNoHealWait(flags)
	return func(ctx context.Context, name string) error {
		script, err := readScript(name)
		if err != nil {
			return err
		}
		if err := lab.load(ctx); err != nil {
			return err
		}
		record, err := etcd.record(ctx, script)
		if err != nil {
			return err
		}
		comparisons, err := lab.judge(ctx, script, record)
		for _, c := range comparisons {
			fmt.Print(c)
		}
		if len(realetcd.Differences(comparisons)) > 0 {
			return errDiffers
		}
		if commands := record.Unsupported(); len(commands) > 0 {
			return fmt.Errorf("not supported on real etcd, and not compared: %s", strings.Join(commands, ", "))
		}
		return err
	}
}

func checkCommand(flags *flag.FlagSet) action {
	etcd, lab := newEtcdSide(flags), newLabSide(flags)
	return func(ctx context.Context, names string) error {
		scripts, err := repository.Select(names)
		if err != nil {
			return err
		}
		if err := lab.load(ctx); err != nil {
			return err
		}
		if err := updateRecords(ctx, etcd, scripts, false); err != nil {
			return err
		}
		return check(ctx, lab, scripts)
	}
}

func check(ctx context.Context, lab *labSide, scripts []*realetcd.Script) error {
	var agreeing, contained atomic.Int64
	_, err := concurrently(ctx, len(scripts), runtime.NumCPU(), func(ctx context.Context, i int) (any, error) {
		s := scripts[i]
		record, err := repository.Record(s)
		if err != nil {
			return nil, err
		}
		comparisons, err := lab.judge(ctx, s, record)
		differences := realetcd.Differences(comparisons)
		for _, contradiction := range record.Contradictions(s) {
			differences = append(differences, fmt.Sprintln(contradiction))
		}
		if ctx.Err() != nil {
			return nil, ctx.Err()
		} else if err != nil { // a lab that hangs or crashes disagrees
			differences = []string{fmt.Sprintln(err)}
		}
		if len(differences) > 0 {
			fmt.Printf("%s  To see the script: dist/real-etcd show %s\n", strings.Join(differences, ""), s.Name)
			return nil, nil
		}
		fmt.Printf("%s: agrees\n", s.Name)
		agreeing.Add(1)
		if !slices.ContainsFunc(comparisons, func(c realetcd.Comparison) bool { return c.Unseen() > 0 }) {
			contained.Add(1)
		}
		return nil, nil
	})
	if err != nil {
		return err
	}
	fmt.Printf("\n%d of %d agree. In %d of those, every outcome of the lab also occurred on etcd.\n",
		agreeing.Load(), len(scripts), contained.Load())
	if int(agreeing.Load()) < len(scripts) {
		return errDiffers
	}
	return nil
}
