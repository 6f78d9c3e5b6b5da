package engine

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"quorumlab/lab/recording"
)

// The code in node*.go runs labs in Node.js, whose WebAssembly compiler produces faster code than wazero.
// The child processes run static/src/node/engine.ts, which uses the same host as the browser.

// NodeConfig describes an [Node].
type NodeConfig struct {
	Script      string // engine.ts, bundled
	Find        func(sha256 string) (Lab, error)
	MemoryBytes uint64 // the limit for each run; it replaces Options.MemoryLimitBytes
	Processes   int    // idle processes are stopped to stay within this number
}

// Node is a verify.Engine. Each run has a process to itself, so that it can be killed at its deadline.
// Processes are reused, because V8 takes seconds to optimize a lab. It is safe for concurrent use.
type Node struct {
	config  NodeConfig
	node    string
	tiering string // a flag of V8

	mu     sync.Mutex
	idle   []*process // the most recently used is last
	busy   int
	closed bool
}

// NewNode finds node on PATH and checks its version. It leaves no process running.
func NewNode(config NodeConfig) (*Node, error) {
	node, err := findNode()
	if err != nil {
		return nil, fmt.Errorf("install Node.js %d or later: %w", MinNodeVersion, err)
	}
	return &Node{config: config, node: node, tiering: optimizeHotCodeOnly}, nil
}

// Ready checks that Node.js can load a lab.
func (e *Node) Ready(ctx context.Context, lab string) error {
	p, err := e.acquire(ctx, lab)
	if err == nil {
		e.release(p)
	}
	return err
}

// Replay is like Module.Replay.
func (e *Node) Replay(ctx context.Context, rec *recording.Recording, opts Options) (*Result, error) {
	if err := rec.Check(); err != nil {
		return nil, err
	}
	r, inputs, err := e.resume(ctx, rec, opts)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	if err := feedRecording(r, rec, inputs, opts.Enough); err != nil {
		return nil, err
	}
	return &Result{Lab: rec.Lab, Ticks: r.Ticks(), Events: r.Events(), Hash: r.Hash()}, nil
}

// Close stops the idle processes. The others stop when their runs end.
func (e *Node) Close() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, p := range e.idle {
		p.stop()
	}
	e.idle, e.closed = nil, true
}

// acquire returns a process that has loaded a lab. Release it after use.
func (e *Node) acquire(ctx context.Context, lab string) (*process, error) {
	if p := e.reserve(lab); p != nil {
		return p, nil
	}
	p, err := e.spawn(ctx, lab)
	if err != nil {
		e.release(nil)
		return nil, fmt.Errorf("%w: %w", ErrEngine, err)
	}
	return p, nil
}

// reserve takes an idle process of a lab, or makes room for a new one and returns nil.
func (e *Node) reserve(lab string) *process {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.busy++
	for i, p := range slices.Backward(e.idle) {
		if p.lab == lab {
			e.idle = slices.Delete(e.idle, i, i+1)
			return p
		}
	}
	for len(e.idle) > 0 && len(e.idle)+e.busy > e.config.Processes {
		e.idle[0].stop()
		e.idle = e.idle[1:]
	}
	return nil
}

func (e *Node) release(p *process) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.busy--
	switch {
	case p == nil || p.stopped:
	case e.closed:
		p.stop()
	default:
		e.idle = append(e.idle, p)
	}
}
