package engine

import (
	"context"
	"io"

	"quorumlab/lab/recording"
)

// Restore continues a run of this world and seed from a state that [Run.WriteState] wrote. Unlike [Module.Resume], it
// has none of the earlier events: OnEvent and [Run.Hash] cover only those that follow.
//
// If old is not nil, Restore closes it and reuses its memory, which is several times faster than having the kernel map
// fresh pages. It must have had the same memory limit.
func (m *Module) Restore(ctx context.Context, w recording.World, seed uint64, state io.Reader, opts Options, old *Run) (*Run, error) {
	if old != nil {
		defer old.Close()
	}
	opts.Checkpoints = nil
	r, err := m.newRun(ctx, &recording.Recording{Lab: m.sha256, World: w, Seed: seed}, opts)
	if err != nil {
		return nil, err
	}
	if old != nil {
		clear(old.linear.bytes)
		r.spare, old.linear.region = old.linear.region, region{}
	}
	if err := r.restore(state); err != nil {
		return nil, err
	}
	return r, nil
}
