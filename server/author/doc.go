// Package author checks and generates lessons and exercises.
//
//   - draft.go turns the events of a recording into an ordinary exercise.
//   - attempts*.go plays an exercise's solutions and wrong attempts, and probe*.go searches for misjudged ones.
//   - lesson.go types a lesson's blocks, and hiddenerrors*.go finds commands that hide their errors.
//   - trace.go explains a failed setup or check from script events. Learners' runs have none, because they would reveal
//     the checks.
//
// The package transcript, below it, compares the lab with the output of a real cluster.
//
// May import: server/site, lab/kube/object, lab/observe/scenario.
package author
