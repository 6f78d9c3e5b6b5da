package engine

import (
	"context"
	"errors"
	"io"
	"strconv"
	"sync"

	"github.com/tetratelabs/wazero/api"

	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
)

const pageBytes = 64 << 10

var errMismatch = errors.New("the checkpoint does not fit this simulation")

// Resume returns the run of a recording at its latest checkpoint in opts.Checkpoints, or else at tick 0, with the
// inputs that the run has not had yet. OnEvent gets all events from the start in either case. The errors are those of
// [Module.Start].
func (m *Module) Resume(ctx context.Context, rec *recording.Recording, opts Options) (*Run, []recording.Input, error) {
	r, err := m.newRun(ctx, rec, opts)
	if err != nil {
		return nil, nil, err
	}
	inputs, restored, err := r.log.Resume(rec, r.restore, r.deliver)
	if err != nil {
		r.Close()
		return nil, nil, errors.Join(ErrEngine, err)
	}
	if !restored {
		if err := r.begin(); err != nil {
			return nil, nil, err
		}
	}
	return r, rec.Inputs[inputs:], nil
}

// SaveCheckpoint stores the run in Options.Checkpoints, if there are any and the run has not ended.
func (r *Run) SaveCheckpoint() {
	if r.err == nil {
		r.log.Save(r.ticks, r.WriteState)
	}
}

// WriteState writes the state of a checkpoint, which either host can restore.
func (r *Run) WriteState(w io.Writer) error {
	initial, err := r.module.initial.of(r.module)
	if err != nil {
		return err
	}
	header := checkpoint.Header{
		Boot: string(r.boot), Ticks: r.ticks, Events: r.events, NowNanos: r.clock.now, Random: r.random.state,
	}
	for _, global := range r.globals() {
		header.Globals = append(header.Globals, strconv.FormatUint(global.Get(), 10))
	}
	return checkpoint.WriteState(w, header, initial, r.linear.bytes)
}

// restore loads a state into a new instance. After an error, the run is as it was before.
func (r *Run) restore(state io.Reader) error {
	if err := r.instantiate(); err != nil {
		return err
	}
	var header *checkpoint.Header
	err := checkpoint.ReadState(state, func(h *checkpoint.Header) ([]byte, error) {
		header = h
		globals := r.globals()
		if h.Boot != string(r.boot) || len(h.Globals) != len(globals) || h.MemoryBytes < r.memory.Size() {
			return nil, errMismatch
		}
		for i, global := range globals {
			value, err := strconv.ParseUint(h.Globals[i], 10, 64)
			if err != nil {
				return nil, err
			}
			if variable, ok := global.(api.MutableGlobal); ok {
				variable.Set(value)
			}
		}
		if _, ok := r.memory.Grow((h.MemoryBytes - r.memory.Size()) / pageBytes); !ok {
			return nil, ErrMemory
		}
		return r.linear.bytes, nil
	})
	if err != nil {
		return errors.Join(err, r.Close())
	}
	r.ticks, r.clock.now, r.random.state = header.Ticks, header.NowNanos, header.Random
	return nil
}

func (r *Run) globals() (all []api.Global) {
	for {
		global := r.instance.ExportedGlobal(globalName(len(all)))
		if global == nil {
			return all
		}
		all = append(all, global)
	}
}

// initialMemory is the memory of an instance in which no code has run. It is made on first use, and freed with its
// module.
type initialMemory struct {
	mu    sync.Mutex
	bytes []byte
}

func (i *initialMemory) of(m *Module) ([]byte, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.bytes == nil {
		r := &Run{module: m, ctx: context.Background()}
		if err := r.instantiate(); err != nil {
			return nil, err
		}
		i.bytes = r.linear.bytes
	}
	return i.bytes, nil
}
