package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
)

// world is a simulation in wazero, with what its imports read and change.
type world struct {
	lab      *wazeroLab
	run      *Run
	ctx      context.Context // the run's, with this world
	instance api.Module
	exports  struct{ buffer, boot, input, tick api.Function }
	linear   *linear
	memory   api.Memory
	stack    [1]uint64

	clock  clock
	random splitMix64
	words  []byte // on fd 1 and 2 during the call
	calls  uint
}

type worldKey struct{}

func worldOf(ctx context.Context) *world { return ctx.Value(worldKey{}).(*world) }

var errOutside = errors.New("an address outside the memory")

func (m *wazeroLab) start(r *Run, state io.Reader, old instance) (instance, error) {
	var spare region
	if old, ok := old.(*world); ok {
		clear(old.linear.bytes)
		spare, old.linear.region = old.linear.region, region{}
		old.close()
	}
	if r.world.Etcd != "" && m.compiled.ExportedFunctions()["choosesEtcd"] == nil {
		spare.free()
		return nil, &Refused{Text: "world.etcd: this lab is from a release that cannot choose the version of etcd"}
	}
	w, err := m.instantiate(r, spare)
	if err != nil {
		return nil, err
	}
	if state != nil {
		err = w.restore(state)
	} else {
		err = w.begin()
	}
	if err != nil {
		w.close()
		return nil, err
	}
	w.notePosition()
	return w, nil
}

// instantiate returns a world in which no code has run. spare is zeroed memory for it, or empty.
func (m *wazeroLab) instantiate(r *Run, spare region) (*world, error) {
	w := &world{lab: m, run: r, clock: clock{epochNanos: r.epochNanos}, random: splitMix64{state: r.seed}}
	w.ctx = context.WithValue(r.ctx, worldKey{}, w)
	w.linear = &linear{limit: cmp.Or(r.options.MemoryLimitBytes, DefaultMemoryLimitBytes), budget: r.options.Memory, region: spare}
	config := wazero.NewModuleConfig().WithName("").WithStartFunctions()
	instance, err := m.runtime.InstantiateModule(experimental.WithMemoryAllocator(w.ctx, w.linear), m.compiled, config)
	if err != nil {
		if w.linear.short {
			return nil, fmt.Errorf("host: %w", ErrMemory)
		}
		return nil, fmt.Errorf("host: %w: %w", ErrEngine, err)
	}
	w.instance, w.memory = instance, instance.Memory()
	w.exports.buffer = instance.ExportedFunction("buffer")
	w.exports.boot = instance.ExportedFunction("boot")
	w.exports.input = instance.ExportedFunction("input")
	w.exports.tick = instance.ExportedFunction("tick")
	if w.exports.buffer == nil || w.exports.boot == nil || w.exports.input == nil || w.exports.tick == nil {
		w.close()
		return nil, fmt.Errorf("host: %w: not a lab.wasm: it does not export buffer, boot, input and tick", ErrEngine)
	}
	return w, nil
}

func (w *world) begin() error {
	if initialize := w.instance.ExportedFunction("_initialize"); initialize != nil {
		if _, err := w.call(initialize); err != nil {
			return err
		}
	}
	rejected, err := w.give(w.run.boot, w.exports.boot)
	if err == nil && rejected {
		return w.run.refusal()
	}
	return err
}

// step runs only one tick, because the next call costs nothing.
func (w *world) step(inputs [][]byte, ticks int) (rejected bool, err error) {
	defer w.notePosition()
	for _, text := range inputs {
		if rejected, err = w.give(text, w.exports.input); err != nil {
			return false, err
		}
	}
	if ticks > 0 {
		if _, err = w.call(w.exports.tick); err == nil {
			w.run.at.Ticks++
		}
	}
	return rejected, err
}

func (w *world) notePosition() {
	w.run.at.NowMicros, w.run.at.MemoryBytes = int64(w.clock.now/1000), int64(len(w.linear.bytes))
}

func (w *world) close() { _ = w.instance.Close(context.Background()) } // it has no files that could fail to close

func (w *world) give(text []byte, to api.Function) (rejected bool, err error) {
	address, err := w.call(w.exports.buffer, uint64(len(text)))
	if err != nil {
		return false, err
	}
	if !w.memory.Write(uint32(address), text) {
		return false, w.explain(errOutside)
	}
	status, err := w.call(to, uint64(len(text)))
	return uint32(status) != 0, err
}

// call runs one export. The world's last words are those of this call.
func (w *world) call(f api.Function, params ...uint64) (uint64, error) {
	if w.ctx.Err() != nil {
		return 0, context.Cause(w.ctx)
	}
	if w.isLate() {
		return 0, ErrDeadline
	}
	w.words = w.words[:0]
	copy(w.stack[:], params)
	if err := f.CallWithStack(w.ctx, w.stack[:]); err != nil {
		return 0, w.explain(err)
	}
	return w.stack[0], nil
}

// explain converts the error of a call to the reason for which the run has ended.
func (w *world) explain(err error) error {
	switch {
	case errors.Is(err, ErrDeadline):
		return ErrDeadline
	case errors.Is(err, errInterrupted):
		return context.Cause(w.ctx)
	case w.linear.short:
		return ErrMemory
	}
	w.notePosition()
	return w.run.crashed(cmp.Or(strings.TrimRight(string(w.words), " \n"), "the simulation stopped: "+err.Error()))
}

// emit is the module's one way out: an event's line.
func emit(ctx context.Context, _ api.Module, stack []uint64) {
	w := worldOf(ctx)
	w.enter()
	w.run.emitted(w.bytes(u32(stack[0]), u32(stack[1])))
}

// enter begins each import: the deadline is looked at once in 256.
func (w *world) enter() {
	w.calls++
	if w.calls%256 == 0 {
		w.look()
	}
}

// look ends the run if its deadline has passed.
func (w *world) look() {
	if w.isLate() {
		panic(ErrDeadline)
	}
}

func (w *world) isLate() bool {
	until := w.run.options.Deadline
	return !until.IsZero() && time.Now().After(until)
}
