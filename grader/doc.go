// Package grader follows an exercise: it reads a compiled exercise, watches
// the world's events and says which steps are done, with reasons. The same
// code runs inside lab.wasm for the learner and, by replay, on a server.
//
// The conditions that an exercise can use are in lab/observe/condition.
//
//   - feedback.go keeps each step's nearest miss. present.go emits a feedback event whenever what blocks the attempt
//     changes, so the message follows rewinding like any other state.
//   - proof.go performs a step's reboot when nothing else remains. Before the verdict, lasting.go restarts whatever has
//     a newer configuration than its process, and audit.go asks for the cluster's damage and applies the exercise's
//     exceptions.
//   - incident.go withholds revealing feedback until it emits the debrief. sealed.go judges the cluster's state when
//     the server appends a finish input.
//
// May import: lab/event, lab/recording, lab/observe/condition, lab/observe/damage.
package grader
