package engine

import (
	"context"
	"errors"
	"io"
	"strconv"
	"sync"

	"github.com/tetratelabs/wazero/api"

	"quorumlab/server/engine/checkpoint"
)

const pageBytes = 64 << 10

var errMismatch = errors.New("the checkpoint does not fit this simulation")

func (w *world) writeState(out io.Writer) error {
	initial, err := w.lab.initial.of(w.lab)
	if err != nil {
		return err
	}
	header := checkpoint.Header{
		Boot: string(w.run.boot), Ticks: w.run.at.Ticks, Events: w.run.events, NowNanos: w.clock.now, Random: w.random.state,
	}
	for _, global := range w.globals() {
		header.Globals = append(header.Globals, strconv.FormatUint(global.Get(), 10))
	}
	return checkpoint.WriteState(out, header, initial, w.linear.bytes)
}

// restore loads a state into a new instance. After an error, the run is as it was before.
func (w *world) restore(state io.Reader) error {
	var header *checkpoint.Header
	err := checkpoint.ReadState(state, func(h *checkpoint.Header) ([]byte, error) {
		header = h
		globals := w.globals()
		if h.Boot != string(w.run.boot) || len(h.Globals) != len(globals) || h.MemoryBytes < w.memory.Size() {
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
		if _, ok := w.memory.Grow((h.MemoryBytes - w.memory.Size()) / pageBytes); !ok {
			return nil, ErrMemory
		}
		return w.linear.bytes, nil
	})
	if err != nil {
		return err
	}
	w.run.at.Ticks, w.clock.now, w.random.state = header.Ticks, header.NowNanos, header.Random
	return nil
}

func (w *world) globals() (all []api.Global) {
	for {
		global := w.instance.ExportedGlobal(globalName(len(all)))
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

func (i *initialMemory) of(m *wazeroLab) ([]byte, error) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.bytes == nil {
		w, err := m.instantiate(&Run{ctx: context.Background()}, region{})
		if err != nil {
			return nil, err
		}
		i.bytes = w.linear.bytes
	}
	return i.bytes, nil
}
