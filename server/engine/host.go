package engine

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"time"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"

	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/released"
)

// MaxInputBytes is the size of the largest input, as JSON in canonical form.
const MaxInputBytes = 1 << 20

// DefaultMemoryLimitBytes bounds a world's linear memory if Options do not.
const DefaultMemoryLimitBytes = 1 << 30

// A Module is a compiled lab.wasm. It is safe for concurrent use; its runs
// share the machine code and nothing else.
type Module struct {
	sha256   string
	host     released.Host // how its worlds are run
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
	cache    wazero.CompilationCache
	cacheErr error

	initial *initialMemory
}

// Compile turns the bytes of lab.wasm into machine code, which takes seconds,
// and keeps it in cacheDir for the next process; with no cacheDir it is kept
// in memory only, as it is where [Module.CacheError] says so. Close the module
// when all its runs are closed.
func Compile(ctx context.Context, wasm []byte, cacheDir string) (*Module, error) {
	return compile(ctx, hashOf(wasm), exportGlobals(wasm), cacheDir, "")
}

// CompileInterruptible is Compile for runs of strangers: a deadline, or the end
// of the context, then stops even a loop that never calls the host. Runs take a
// tenth longer for it.
func CompileInterruptible(ctx context.Context, wasm []byte, cacheDir string) (*Module, error) {
	counting, err := countRounds(exportGlobals(wasm))
	if err != nil {
		return nil, fmt.Errorf("host: lab.wasm: %w", err)
	}
	return compile(ctx, hashOf(wasm), counting, cacheDir, "-counting")
}

func hashOf(wasm []byte) string {
	sum := sha256.Sum256(wasm)
	return hex.EncodeToString(sum[:])
}

// compile makes the module of a lab; kind tells apart the machine code that may be
// made of one.
func compile(ctx context.Context, lab string, wasm []byte, cacheDir, kind string) (*Module, error) {
	m := &Module{sha256: lab, host: released.HostOf(lab), initial: new(initialMemory)}
	if cacheDir != "" {
		m.cacheErr = m.kept(ctx, wasm, filepath.Join(cacheDir, lab+kind))
		if m.cacheErr == nil {
			sweep(cacheDir)
			return m, nil
		}
	}
	if err := m.compile(ctx, wasm, wazero.NewCompilationCache()); err != nil {
		return nil, fmt.Errorf("host: lab.wasm: %w", err)
	}
	return m, nil
}

// CacheError says, by a *CacheError, why the machine code is not on disk; nil
// if it is, or should not be.
func (m *Module) CacheError() error { return m.cacheErr }

func (m *Module) compile(ctx context.Context, wasm []byte, cache wazero.CompilationCache) error {
	config := wazero.NewRuntimeConfig().WithCompilationCache(cache).WithDebugInfoEnabled(false)
	m.cache, m.runtime = cache, wazero.NewRuntimeWithConfig(ctx, config)
	if err := m.build(ctx, wasm); err != nil {
		return errors.Join(err, m.Close(ctx))
	}
	return nil
}

// compileWorkers is limited because each worker needs its own memory.
func compileWorkers() int { return min(runtime.NumCPU(), runtime.GOMAXPROCS(0), 4) }

func (m *Module) build(ctx context.Context, wasm []byte) error {
	compiled, err := m.runtime.CompileModule(experimental.WithCompilationWorkers(ctx, compileWorkers()), wasm)
	if err != nil {
		return err
	}
	m.compiled = compiled
	if err := instantiateWasi(ctx, m.runtime, compiled.ImportedFunctions()); err != nil {
		return err
	}
	_, err = m.runtime.NewHostModuleBuilder("lab").NewFunctionBuilder().
		WithGoModuleFunction(api.GoModuleFunc(emit), []api.ValueType{api.ValueTypeI32, api.ValueTypeI32}, nil).
		Export("emit").Instantiate(ctx)
	return err
}

// SHA256 names the lab version: the hex SHA-256 of lab.wasm.
func (m *Module) SHA256() string { return m.sha256 }

// Ready returns nil, because a module is already compiled. It lets a Module serve as a verify.Engine.
func (m *Module) Ready(context.Context, string) error { return nil }

// Close frees the machine code. No run may be in use.
func (m *Module) Close(ctx context.Context) error {
	return errors.Join(m.runtime.Close(ctx), m.cache.Close(ctx))
}

// Options bound and watch a run.
type Options struct {
	// OnEvent gets each event's line, without a newline, as it is emitted: one
	// after the other, on the goroutine that calls the run. The bytes are
	// valid until it returns. The last one may be the host's own crash event.
	OnEvent func(line []byte)
	// MemoryLimitBytes bounds the linear memory; zero is
	// DefaultMemoryLimitBytes. A world that wants more dies of it.
	MemoryLimitBytes uint64
	// Memory is a budget that this run shares with others; nil is none. A world
	// that finds it empty ends with ErrMemory.
	Memory *Budget
	// Deadline ends the run in real time with ErrDeadline; zero is none. It is
	// seen whenever the module calls the host, which it does many times in
	// each tick; anywhere, if the module is interruptible.
	Deadline time.Time
	// Turns, if there are any, lets other runs go on between two ticks. The
	// deadline moves by the time that this takes.
	Turns Turns
	// Enough, if there is one, ends a replay after the tick in which it becomes
	// true.
	Enough func() bool
	// Checkpoints, if there are any, lets a replay skip the ticks that an earlier one has run. Runs that share them
	// must agree on Enough.
	Checkpoints *checkpoint.Cache
}

// Turns is a run's share of the processor; *verify.Turn is one.
type Turns interface {
	// Over tells whether others should go on first.
	Over() bool
	// Wait returns when it is this run's turn again; its error ends the run.
	Wait(ctx context.Context) error
}

// ErrDeadline says that a run was given up because it took too long.
var ErrDeadline = errors.New("the run exceeded its time limit")

// ErrEngine says that the host could not run a lab, which is not the recording's fault.
var ErrEngine = errors.New("cannot run the lab")

// A Crash says that the world has ended: by a panic, a trap, an exit or for
// want of memory.
type Crash struct {
	Text string // what the program wrote last: a Go stack, if it had one
}

func (c *Crash) Error() string { return "the simulation crashed: " + firstLine(c.Text) }

// Refused says that the world would not take an input, or would not boot. A
// world that refused an input goes on, and the refusal is part of its history.
type Refused struct {
	Text string // the event's
}

func (r *Refused) Error() string { return r.Text }

// OtherLab says that a recording was made by another lab than the one at hand.
type OtherLab struct {
	Recorded, Here string // SHA-256 of lab.wasm
}

func (e *OtherLab) Error() string {
	return fmt.Sprintf("lab: the recording was made by lab %s, but this is lab %s; a replay requires the same build",
		e.Recorded, e.Here)
}

// Result is what a replay comes to.
type Result struct {
	Lab    string `json:"lab"`
	Ticks  int    `json:"ticks"`
	Events int    `json:"events"`
	Hash   string `json:"sha256"`
}

// Replay runs a recording: all of it, or until there is enough. The error is an *OtherLab, a *Crash,
// ErrDeadline, the context's, or says what is wrong with the recording.
func (m *Module) Replay(ctx context.Context, rec *recording.Recording, opts Options) (*Result, error) {
	if err := rec.Check(); err != nil {
		return nil, err
	}
	run, inputs, err := m.Resume(ctx, rec, opts)
	if err != nil {
		return nil, err
	}
	defer run.Close()
	if err := feedRecording(replayed{run}, rec, inputs, opts.Enough); err != nil {
		return nil, err
	}
	return &Result{Lab: m.sha256, Ticks: run.Ticks(), Events: run.Events(), Hash: run.Hash()}, nil
}

// replayed makes a run a replaySimulation.
type replayed struct{ *Run }

func (r replayed) Advance(int) error { return r.Tick() }

func (r replayed) Input(data json.RawMessage) error {
	err := r.Run.Input(data)
	if refused := new(Refused); errors.As(err, &refused) {
		return nil
	}
	return err
}
