//go:build !wasip1

package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/test/rotation"
	"quorumlab/internal/test/testrelease"
	"quorumlab/server/judge"
)

// TestExercisesOfReleases_slow holds the words of conditions to what they meant: exercises
// that others wrote for a release pass by the same scripts in this lab, and by no other.
func TestExercisesOfReleases_slow(t *testing.T) {
	covered := currentAttempts(t)
	var cases []attemptCase
	for _, sources := range slices.Backward(testrelease.All(t)) {
		all, err := exercises.Load(exercises.Folder{FS: sources.Files, Name: sources.Release})
		if err != nil {
			t.Fatal(err)
		}
		for i, e := range all {
			if slices.Contains(departed, e.ID) || e.Kind == exercises.Program { // internal/test/conformance runs programs
				continue
			}
			scripts := scriptsOf(e.ForSeed(1))
			for n, s := range scripts {
				inTurn := rotation.Round() > 0 && s == rotation.Pick(scripts[1:], i)
				selected := n == 0 || inTurn || sources.Release == firstRelease
				key := keyOf(t, e.ForSeed(1), s)
				if selected && !covered[key] {
					covered[key] = true
					cases = append(cases, releasedAttempt(sources.Release, e, n))
				}
			}
		}
	}
	checkAttempts(t, 1, cases)
}

// releasedAttempt expects script n of a released exercise to end as it did then.
func releasedAttempt(release string, e *exercises.Exercise, n int) attemptCase {
	s := scriptsOf(e)[n]
	return attemptCase{
		name: release + "/" + e.ID + "/" + s.Name,
		forSeed: func(seed uint64) (*exercises.Exercise, string) {
			variant := e.ForSeed(seed)
			return variant, scriptsOf(variant)[n].Text
		},
		problem: func(v *judge.Verdict) string {
			isCorrected := func(name string) bool { return corrected[[3]string{name, s.StopsAt, v.StopsAt()}] }
			if v.StopsAt() == s.StopsAt || isCorrected(e.ID) || isCorrected(e.ID+"/"+s.Name) {
				return ""
			}
			return fmt.Sprintf("it %s, and stopped at %q in its release", describe(v), s.StopsAt)
		},
	}
}

// firstRelease is always played in full. Later releases have slow Kubernetes exercises, so only their solutions are
// played. `make prove` adds the other attempts in turn.
const firstRelease = "9c589c7"

// attemptKey identifies a script, the compiled exercise that grades it, and the expected result.
type attemptKey struct{ exercise, script, stopsAt string }

// keyOf ignores par and the texts for learners, which do not affect the result.
func keyOf(t *testing.T, e *exercises.Exercise, s exercises.Script) attemptKey {
	spec := e.Spec
	spec.Par, spec.Title, spec.Steps = grader.Par{}, "", slices.Clone(spec.Steps)
	for i := range spec.Steps {
		spec.Steps[i].Title, spec.Steps[i].Hints, spec.Steps[i].Explain = "", nil, ""
	}
	spec.Never = slices.Clone(spec.Never)
	for i := range spec.Never {
		spec.Never[i].Say = ""
	}
	compiled, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	return attemptKey{string(compiled), s.Text, s.StopsAt}
}

func scriptsOf(e *exercises.Exercise) []exercises.Script {
	return slices.Concat([]exercises.Script{{Name: "solution", Text: e.Solution}}, e.Alternatives, e.Wrong)
}

// currentAttempts returns the attempts that `make test-exercises` already plays, with the same player and seed.
func currentAttempts(t *testing.T) map[attemptKey]bool {
	attempts := map[attemptKey]bool{}
	for _, e := range builtInExercises(t) {
		e = e.ForSeed(1)
		for _, s := range scriptsOf(e) {
			attempts[keyOf(t, e, s)] = true
		}
	}
	return attempts
}

// departed are exercises whose scripts relied on something that the world does no more,
// whatever conditions say: under 9c589c7 a slow network alone split the vote.
var departed = []string{"split-the-vote"}

// corrected lists attempts that may now end differently: the exercise or one of its scripts, the released step and the
// new one.
var corrected = map[[3]string]bool{
	{"dead-endpoint", "alone", "several"}:     true, // as on etcd, a write that is forwarded to a killed leader fails
	{"runbook-restore", "whole", ""}:          true, // as on etcd, TCP can update the survivor, so that neither file is older
	{"kubeadm-shrink", "rebooted", "deleted"}: true, // the check at the end finds the API server that has returned

	// This script writes once, to a member that may still forward to the killed leader. As on etcd, that write is lost.
	{"dead-endpoint/curl", "", "several"}: true,

	// This script ends its watch 12 seconds after it pauses the leader. As on etcd, a watch there needs 16 to move.
	{"watch-through-failover/several", "", "told"}: true,
}
