package main

import (
	"context"
	_ "embed"
	"flag"
	"fmt"
	"os"
	"runtime"
	"slices"
	"time"

	"quorumlab/internal/test/realetcd"
)

//go:embed failover.sh
var failoverScript string

func failoverCommand(flags *flag.FlagSet) action {
	etcd, lab := newEtcdSide(flags), newLabSide(flags)
	count := countFlag(flags, "n", 100, "the `number` of samples per side, each on a new cluster")
	return func(ctx context.Context, _ string) error {
		script, err := realetcd.Parse("failover.sh", failoverScript)
		if err != nil {
			return err
		}
		if err := lab.load(ctx); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "Killing %d leaders on each side\n", *count)
		runs, err := concurrently(ctx, *count, runtime.NumCPU(), func(ctx context.Context, i int) (realetcd.Transcript, error) {
			return lab.run(ctx, script, uint64(i+1))
		})
		if err != nil {
			return err
		}
		if err := printFailovers("lab", runs); err != nil {
			return err
		}
		runs, err = etcd.sample(ctx, script, *count)
		if err != nil {
			return err
		}
		return printFailovers("etcd", runs)
	}
}

func printFailovers(side string, runs []realetcd.Transcript) error {
	var times []time.Duration
	slow := 0
	for result, count := range realetcd.Results(runs...) {
		took, err := time.ParseDuration(result)
		if err != nil {
			return fmt.Errorf("%s: %w", side, err)
		}
		times = append(times, slices.Repeat([]time.Duration{took}, count)...)
		if took > 2*time.Second {
			slow += count
		}
	}
	slices.Sort(times)
	n := len(times)
	fmt.Printf("%-4s  median %v, from %v to %v; %d of %d over 2s\n",
		side, (times[(n-1)/2]+times[n/2])/2, times[0], times[n-1], slow, n)
	return nil
}
