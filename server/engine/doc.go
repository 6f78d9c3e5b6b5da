// Package engine runs lab.wasm. Each instance is one simulation with its own clock, randomness and events.
//
//   - A [Module] runs it in this process, with wazero (host.go and run.go). static/src/core/host.ts is the same in
//     TypeScript, and both give the same event hash for the same lab, seed and inputs.
//   - A [Node] runs it in child processes, which is faster (node*.go).
//   - [Labs] finds the lab that made a recording: today's, or that of an earlier release.
//   - A [Player] types a script into a simulation, and a [Follower] reads the grader's verdict from the events.
//
// The package checkpoint, below it, has the format and the storage of checkpoints.
//
// May import: grader, internal/datadir, server/released.
package engine
