package engine

import (
	"bytes"
	"context"
	"errors"
	"io"

	"quorumlab/lab/recording"
)

// Resume returns the run of a recording at its latest checkpoint in opts.Checkpoints, or else at tick 0, with the
// inputs that the run has not had yet. OnEvent gets all events from the start in either case. The errors are those of
// [Module.Start].
func (m *Module) Resume(ctx context.Context, rec *recording.Recording, opts Options) (*Run, []recording.Input, error) {
	r, err := m.newRun(ctx, rec, opts)
	if err != nil {
		return nil, nil, err
	}
	restore := func(state io.Reader) (err error) {
		r.instance, err = m.backend.start(r, state, nil)
		return err
	}
	inputs, restored, err := r.log.Resume(rec, restore, r.deliver)
	if err != nil {
		r.Close()
		return nil, nil, errors.Join(ErrEngine, err)
	}
	if !restored {
		if err := r.begin(); err != nil {
			return nil, nil, err
		}
	}
	r.earlier = rec.Inputs[:inputs]
	return r, rec.Inputs[inputs:], nil
}

// Restore continues a run of this world and seed from a state that [Run.WriteState] wrote. Unlike [Module.Resume], it
// has none of the earlier events: OnEvent and [Run.Hash] cover only those that follow.
//
// If old is not nil, Restore closes it and reuses its memory, which is several times faster than having the kernel map
// fresh pages. It must have had the same module, epoch and limits.
func (m *Module) Restore(ctx context.Context, w recording.World, seed uint64, state []byte, opts Options, old *Run) (*Run, error) {
	var spare instance
	opts.Checkpoints = nil
	r, err := m.newRun(ctx, &recording.Recording{Lab: m.sha256, World: w, Seed: seed}, opts)
	if old != nil {
		defer old.Close()
	}
	if err != nil {
		return nil, err
	}
	if old != nil {
		spare = old.detach()
	}
	r.origin = state
	if r.instance, err = m.backend.start(r, bytes.NewReader(state), spare); err != nil {
		return nil, err
	}
	return r, nil
}

// SaveCheckpoint stores the run in Options.Checkpoints, if there are any and the run has not ended.
func (r *Run) SaveCheckpoint() {
	if r.err == nil {
		r.log.Save(r.at.Ticks, r.WriteState)
	}
}

// WriteState writes the state of a checkpoint, which either engine can restore.
func (r *Run) WriteState(w io.Writer) error {
	if r.err != nil {
		return r.err
	}
	return r.instance.writeState(w)
}
