// Package raftpuzzles tests the answers of the generated log puzzles (static/src/page/puzzles) against hashicorp/raft.
//
// It contains no rule of Raft. Real nodes play each puzzle's history, which proves that its logs are reachable, and
// the tests observe what the nodes do next. static/test/puzzles.test.ts keeps testdata/cases.jsonl up to date.
package raftpuzzles
