package engine

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine/checkpoint"
	"quorumlab/server/released"
)

// The names of the engines, as --engine takes them.
const (
	WazeroName = "wazero"
	NodeName   = "node"
)

// MaxInputBytes is the size of the largest input, as JSON in canonical form.
const MaxInputBytes = 1 << 20

// DefaultMemoryLimitBytes bounds a world's linear memory if Options do not.
const DefaultMemoryLimitBytes = 1 << 30

// A Module is a lab.wasm that is ready to run in one engine. [Compile] and [Node.Load] make one. It is safe for
// concurrent use, and its runs have the same events in either engine.
type Module struct {
	sha256   string
	host     released.Host // how its worlds are run
	engine   string
	backend  backend
	cacheErr error
}

// backend is the part of a Module that differs between the engines.
type backend interface {
	// start boots the simulation of a run, or restores it if there is a state. It takes over old, which may be nil.
	start(r *Run, state io.Reader, old instance) (instance, error)
	close(ctx context.Context) error
}

// instance is one simulation in one engine. It passes its events to its run, and keeps the run's position current.
type instance interface {
	// step gives some canonical inputs, and then runs ticks as [Run.Advance] does, unless ticks is 0.
	step(inputs [][]byte, ticks int) (rejected bool, err error)
	writeState(w io.Writer) error
	close()
}

func newModule(lab, engine string, b backend) *Module {
	return &Module{sha256: lab, host: released.HostOf(lab), engine: engine, backend: b}
}

// SHA256 names the lab version: the hex SHA-256 of lab.wasm.
func (m *Module) SHA256() string { return m.sha256 }

// Engine returns [WazeroName] or [NodeName].
func (m *Module) Engine() string { return m.engine }

// CacheError says, by a *CacheError, why the machine code is not on disk; nil
// if it is, or should not be.
func (m *Module) CacheError() error { return m.cacheErr }

// Ready returns nil, because a module is already loaded. It lets a Module serve as a verify.Engine.
func (m *Module) Ready(context.Context, string) error { return nil }

// Close frees the machine code, or stops the idle processes. No run may be in use.
func (m *Module) Close(ctx context.Context) error { return m.backend.close(ctx) }

// Options bound and watch a run.
type Options struct {
	// OnEvent gets each event's line, without a newline, as it is emitted: one
	// after the other, on the goroutine that calls the run. The bytes are
	// valid until it returns. The last one may be the host's own crash event.
	OnEvent func(line []byte)
	// OnTicks, if set, is told from time to time how many ticks the run has completed.
	OnTicks func(ticks int)
	// Wake lists further events after which [Run.Advance] returns, for a caller that reacts to them.
	Wake []event.Type
	// MemoryLimitBytes bounds the linear memory; zero is DefaultMemoryLimitBytes. A world that wants more dies of it.
	// In Node.js, NodeConfig.MemoryBytes replaces it.
	MemoryLimitBytes uint64
	// Memory is a budget that this run shares with others; nil is none. A world
	// that finds it empty ends with ErrMemory.
	Memory *Budget
	// Deadline ends the run in real time with ErrDeadline; zero is none. wazero sees it whenever the module calls the
	// host, which it does many times in each tick; anywhere, if the module is interruptible.
	Deadline time.Time
	// Turns, if there are any, lets other runs go on between two ticks. The
	// deadline moves by the time that this takes.
	Turns Turns
	// Enough, if there is one, ends a replay after the tick in which it becomes
	// true. It may depend only on the events that end [Run.Advance].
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
	if err := feedRecording(run, rec, inputs, opts.Enough); err != nil {
		return nil, err
	}
	return &Result{Lab: m.sha256, Ticks: run.Ticks(), Events: run.Events(), Hash: run.Hash()}, nil
}
