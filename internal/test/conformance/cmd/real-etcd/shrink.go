package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"

	"quorumlab/internal/test/realetcd"
)

// shrinkRuns is how often each side runs a candidate. The full rule judges only the shortest one.
const shrinkRuns = 2

func shrinkCommand(flags *flag.FlagSet) action {
	etcd, lab := newEtcdSide(flags), newLabSide(flags)
	return func(ctx context.Context, name string) error {
		script, err := readScript(name)
		if err != nil {
			return err
		}
		if err := lab.load(ctx); err != nil {
			return err
		}
		fails := func(candidates []*realetcd.Script) ([]bool, error) {
			fmt.Fprintf(os.Stderr, "Trying %d scripts\n", len(candidates))
			return concurrently(ctx, len(candidates), cap(etcd.slots()), func(ctx context.Context, i int) (bool, error) {
				return differsClearly(ctx, etcd, lab, candidates[i])
			})
		}
		failed, err := fails([]*realetcd.Script{script})
		if err != nil {
			return err
		}
		if !failed[0] {
			return errors.New("no field differed in every run, so there is nothing to shrink")
		}
		if script, err = realetcd.Shrink(script, fails); err != nil {
			return err
		}
		printScript(script)
		record, err := etcd.record(ctx, script)
		if err != nil {
			return err
		}
		comparisons, err := lab.judge(ctx, script, record)
		for _, c := range comparisons {
			fmt.Fprint(os.Stderr, c)
		}
		return err
	}
}

// differsClearly reports whether a small sample of the two sides has no value of some field in common.
func differsClearly(ctx context.Context, etcd *etcdSide, lab *labSide, s *realetcd.Script) (bool, error) {
	onEtcd, err := etcd.sample(ctx, s, shrinkRuns)
	if err != nil {
		return false, err
	}
	var inLab []realetcd.Transcript
	for seed := range uint64(shrinkRuns) {
		run, err := lab.run(ctx, s, seed+1)
		if err != nil {
			return false, err
		}
		inLab = append(inLab, run)
	}
	comparisons := realetcd.NewRecord(s, s.World.EtcdRelease(), onEtcd).Compare(s, inLab...)
	return slices.ContainsFunc(comparisons, func(c realetcd.Comparison) bool { return c.Clear }), nil
}
