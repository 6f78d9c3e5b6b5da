// Package engine runs lab.wasm. Each instance is one simulation with its own clock, randomness and events.
//
//   - A [Module] is a lab in one of two engines, and a [Run] is one of its simulations. Only what a Run cannot do itself
//     differs between them: wazero*.go runs the lab in this process, and node*.go in child processes, which is faster.
//     Those use static/src/core/host.ts, like the browser. All give the same event hash for the same lab, seed and inputs.
//   - [Labs] finds the lab that made a recording: today's, or that of an earlier release.
//   - A [Player] types a script into a simulation, and a [Follower] reads the grader's verdict from the events.
//
// The package checkpoint, below it, has the format and the storage of checkpoints.
//
// May import: grader, internal/datadir, server/released.
package engine
