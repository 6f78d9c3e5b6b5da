package engine

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"
)

// The code in node*.go runs labs in Node.js, whose WebAssembly compiler produces faster code than wazero.
// The child processes run static/src/node/engine.ts, which uses the same host as the browser.

// NodeConfig describes a [Node].
type NodeConfig struct {
	Script      string // engine.ts, bundled
	MemoryBytes uint64 // the limit for each run; 0 is DefaultMemoryLimitBytes
	Processes   int    // idle processes are stopped to stay within this number; 0 is one more than there are CPUs
	// Live is for runs that serve real clients. V8 optimizes them sooner. They end if their process does, because
	// their inputs have no limit, and repeating them would take longer than a client waits.
	Live bool
}

// Node is a pool of child processes. Each run has one to itself, so that it can be killed at its deadline.
// Processes are reused, because V8 takes seconds to optimize a lab. It is safe for concurrent use.
type Node struct {
	config   NodeConfig
	node     string
	patience []time.Duration // for a reply from a run's first process, and from each replacement; 0 has no limit

	mu   sync.Mutex
	idle []*process // the most recently used is last
	busy int
}

// NewNode finds node on PATH and checks its version. It leaves no process running.
func NewNode(config NodeConfig) (*Node, error) {
	node, err := findNode()
	if err != nil {
		return nil, fmt.Errorf("install Node.js %d or later: %w", MinNodeVersion, err)
	}
	config.MemoryBytes = cmp.Or(config.MemoryBytes, DefaultMemoryLimitBytes)
	config.Processes = cmp.Or(config.Processes, runtime.NumCPU()+1)
	// A process that hangs looks like one in a long tick, such as the restore of a large snapshot. Replacing it by
	// mistake only costs time, and the next one gets longer.
	patience := []time.Duration{30 * time.Second, 5 * time.Minute, 0}
	if config.Live {
		patience = []time.Duration{0}
	}
	return &Node{config: config, node: node, patience: patience}, nil
}

// nodeLab is a lab that runs in the processes of a Node.
type nodeLab struct {
	*Node
	Lab
}

// Load returns a module, once a process has shown that it can load the lab. That process serves the first run.
func (e *Node) Load(ctx context.Context, lab Lab) (*Module, error) {
	p, err := e.acquire(ctx, lab)
	if err != nil {
		return nil, err
	}
	e.release(p)
	return newModule(lab.SHA256, NodeName, nodeLab{e, lab}), nil
}

func (e nodeLab) close(context.Context) error {
	e.StopIdle()
	return nil
}

// StopIdle stops the processes that have no run, and waits for them. The others stop when their runs' contexts end.
func (e *Node) StopIdle() {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, p := range e.idle {
		p.stop()
	}
	e.idle = nil
}

// acquire returns a process that has loaded a lab. Release it after use.
func (e *Node) acquire(ctx context.Context, lab Lab) (*process, error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if p := e.reserve(lab.SHA256); p != nil {
		return p, nil
	}
	p, err := e.spawn(ctx, lab)
	if err == nil {
		return p, nil
	}
	if e.release(nil); ctx.Err() != nil { // which has killed the process
		return nil, context.Cause(ctx)
	}
	return nil, fmt.Errorf("%w: %w", ErrEngine, err)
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
	if e.busy--; p != nil && !p.stopped {
		e.idle = append(e.idle, p)
	}
}
