package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"quorumlab/server/engine"
	"quorumlab/server/site/course"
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
	return o.checkCheckpoints()
}

// simulations is how many runs can be in memory at the same time.
func (o VerifierOptions) simulations() int { return worldsPerCore * max(o.Replays, 1) }

// besideNode is the memory that is left for runs if each has a process of Node.js.
func (o VerifierOptions) besideNode(available int64) int64 {
	return available - int64(o.simulations())*nodeMemory
}

// use describes the server's runs, given the memory that is available for them.
func (o VerifierOptions) use(available int64) course.Use {
	return course.Use{
		Untrusted: true, NoRoomForNode: o.besideNode(available) < leastMemory,
		Node: engine.NodeConfig{MemoryBytes: verdictMemoryBytes, Processes: o.simulations()},
	}
}

// memoryBytes is the budget for all runs in an engine.
func (o VerifierOptions) memoryBytes(available int64, engineName string) int64 {
	if engineName == engine.NodeName {
		available = max(leastMemory, o.besideNode(available))
	}
	return cmp.Or(int64(o.MemoryMB)<<20, available)
}

// replayEngine replays recordings and runs runbooks. *engine.Labs is one.
type replayEngine interface {
	verify.Engine
	Begin(ctx context.Context, lab string) (engine.Begin, error)
}
