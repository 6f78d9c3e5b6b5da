package host

import (
	"context"
	"io"

	"quorumlab/lab/recording"
)

// Restore continues a run of this world and seed from a state that [Run.WriteState] wrote. Unlike [Module.Resume], it
// has none of the earlier events: OnEvent, [Run.Events] and [Run.Hash] cover only those that follow.
func (m *Module) Restore(ctx context.Context, w recording.World, seed uint64, state io.Reader, opts Options) (*Run, error) {
	opts.Checkpoints = nil
	r, err := m.newRun(ctx, &recording.Recording{Lab: m.sha256, World: w, Seed: seed}, opts)
	if err != nil {
		return nil, err
	}
	if err := r.restore(state); err != nil {
		return nil, err
	}
	return r, nil
}
