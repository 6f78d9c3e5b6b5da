package main

import (
	"context"
	"flag"
	"fmt"
	"os"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/realetcd"
	"quorumlab/server/engine"
)

// labSide runs scripts in lab.wasm, so the results are reproducible.
type labSide struct {
	file   *string
	module *engine.Module
}

func newLabSide(flags *flag.FlagSet) *labSide {
	return &labSide{file: flags.String("lab", "dist/lab.wasm", "the lab's `file`")}
}

func (l *labSide) load(ctx context.Context) error {
	if l.module != nil {
		return nil
	}
	wasm, err := os.ReadFile(*l.file)
	if err == nil {
		l.module, err = engine.Compile(ctx, wasm, built.CacheDir())
	}
	if err != nil {
		return fmt.Errorf("-lab: %w; run `make lab`", err)
	}
	return nil
}

func (l *labSide) run(ctx context.Context, s *realetcd.Script, seed uint64) (realetcd.Transcript, error) {
	return realetcd.RunInLab(engine.PlayWithin(ctx, l.module), s, seed)
}

func (l *labSide) judge(ctx context.Context, s *realetcd.Script, r *realetcd.Record) ([]realetcd.Comparison, error) {
	return r.Judge(s, func(seed uint64) (realetcd.Transcript, error) { return l.run(ctx, s, seed) })
}
