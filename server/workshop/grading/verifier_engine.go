package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"quorumlab/server/engine"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
	"quorumlab/server/verify"
)

// nodeMemory is what a Node.js process needs in addition to its run, mostly for the compiled lab.
const nodeMemory = 256 << 20

// These limits are far above real use. They catch a size in bytes, and keep counts from overflowing.
const (
	maxReplays  = 4096
	maxMemoryMB = 100_000_000
)

// VerifierOptions are the flags that serve and grader share.
type VerifierOptions struct {
	Replays, MemoryMB int
	Engine            string
	Timeout           time.Duration
	Checkpoints       string
	CheckpointMB      uint32
}

// Validate checks the flags, and creates the directory of --checkpoints.
func (o VerifierOptions) Validate() error {
	switch {
	case o.Replays < 1 || o.Replays > maxReplays:
		return fmt.Errorf("--replays: expected 1 to %d, not %d", maxReplays, o.Replays)
	case o.MemoryMB > maxMemoryMB:
		return fmt.Errorf("--memory is in MB, and can be at most %d", maxMemoryMB)
	case o.MemoryMB != 0 && o.MemoryMB < verdictMemoryBytes>>20:
		return fmt.Errorf("--memory: %d MB is not enough; grading one run can use %d MB", o.MemoryMB, verdictMemoryBytes>>20)
	case o.Timeout < time.Second || o.Timeout > 24*time.Hour:
		return errors.New("--grading-timeout: must be between 1s and 24h")
	}
	if err := CheckEngine(o.Engine); err != nil {
		return err
	}
	return o.checkCheckpoints()
}

// CheckEngine checks the value of --engine.
func CheckEngine(name string) error {
	switch {
	case name == "node":
		if _, err := engine.NewNode(engine.NodeConfig{}); err != nil {
			return fmt.Errorf("--engine node: %w", err)
		}
	case name != "wazero":
		return fmt.Errorf("--engine: expected wazero or node, not %q", name)
	}
	return nil
}

// simulations is how many runs can be in memory at the same time.
func (o VerifierOptions) simulations() int { return worldsPerCore * max(o.Replays, 1) }

// memoryBytes is the budget for all of them.
func (o VerifierOptions) memoryBytes() int64 {
	available := worldsMemory()
	if o.Engine == "node" {
		available = max(leastMemory, available-int64(o.simulations())*nodeMemory)
	}
	return cmp.Or(int64(o.MemoryMB)<<20, available)
}

// replayEngine replays recordings and runs runbooks.
type replayEngine interface {
	verify.Engine
	Runbooks(ctx context.Context, lab string) (engine.Begin, error)
}

// newEngine returns the selected engine, which works until ctx ends.
func (o VerifierOptions) newEngine(ctx context.Context, all *engine.Labs) (replayEngine, error) {
	if o.Engine != "node" {
		return wazeroEngine{all}, nil
	}
	script, err := NodeScript()
	if err != nil {
		return nil, err
	}
	node, err := engine.NewNode(engine.NodeConfig{
		Script: script, Find: all.Find, MemoryBytes: verdictMemoryBytes, Processes: o.simulations(),
	})
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, node.Close)
	return nodeEngine{node}, nil
}

// NodeScript returns the program that Node.js runs.
func NodeScript() (string, error) {
	embedded, err := site.Embedded()
	if err != nil {
		return "", err
	}
	kit, err := build.OpenKit(embedded)
	if err != nil {
		return "", err
	}
	return kit.Engine, nil
}

type wazeroEngine struct{ *engine.Labs }

func (e wazeroEngine) Runbooks(ctx context.Context, lab string) (engine.Begin, error) {
	module, err := e.Module(ctx, lab)
	return engine.PlayWithin(ctx, module), err
}

type nodeEngine struct{ *engine.Node }

func (e nodeEngine) Runbooks(ctx context.Context, lab string) (engine.Begin, error) {
	return e.Begin(ctx, lab), e.Ready(ctx, lab)
}
