package engine

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
)

// BenchmarkChecks reports the cost of check scripts, default rules and the final check, as the ratio of the
// time to play solutions with and without them. It uses every fourth exercise that has a check script.
func BenchmarkChecks(b *testing.B) {
	all, err := exercises.All()
	if err != nil {
		b.Fatal(err)
	}
	checked := slices.DeleteFunc(slices.Clone(all), func(e *exercises.Exercise) bool {
		return e.Spec.IsProgram() || !slices.ContainsFunc(e.Spec.Steps, func(s grader.Step) bool { return s.Script != "" })
	})
	lab := BuiltLab(b)
	var with, without time.Duration
	for b.Loop() {
		for group := range slices.Chunk(checked, 4) {
			elapsed := playBoth(b, lab, group[0])
			fmt.Printf("%-32s %.2f (%v)\n", group[0].ID, elapsed[0].Seconds()/elapsed[1].Seconds(), elapsed[0])
			with, without = with+elapsed[0], without+elapsed[1]
		}
	}
	b.ReportMetric(with.Seconds()/without.Seconds(), "ratio")
}

// playBoth times the solution with checks and without. The two alternate line by line, so that a change in the
// machine's speed affects both.
func playBoth(b *testing.B, lab *Module, e *exercises.Exercise) (elapsed [2]time.Duration) {
	graded := [2]*Exercise{{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}, withoutChecks(b, e)}
	var players [2]*Player
	both := func(action func(i int) error) {
		for i := range players {
			start := time.Now()
			if err := action(i); err != nil {
				b.Fatalf("%s: %v", e.ID, err)
			}
			elapsed[i] += time.Since(start)
		}
	}
	both(func(i int) (err error) {
		players[i], err = StartPlayer(b.Context(), lab, PlayOptions{World: e.Spec.World, Seed: 1, Exercise: graded[i]})
		return err
	})
	for _, line := range (&Attempt{Script: e.Solution}).lines() {
		both(func(i int) error { return players[i].Line(line) })
	}
	for waited := time.Duration(0); !players[0].Decided() && waited < Grace(&e.Spec); waited += time.Second {
		both(func(i int) error { return players[i].Wait(time.Second, func() bool { return false }) })
	}
	if !players[0].Verdict().Passed {
		b.Errorf("%s: the solution did not pass", e.ID)
	}
	if with, without := players[0].Verdict().Ticks, players[1].Verdict().Ticks; max(with-without, without-with) > with/4 {
		b.Fatalf("%s: runs of %d and %d ticks are not comparable", e.ID, with, without)
	}
	both(func(i int) error { return players[i].Close() })
	return elapsed
}

// withoutChecks returns e as an unversioned exercise that has only its conditions.
func withoutChecks(b *testing.B, e *exercises.Exercise) *Exercise {
	spec := e.Spec
	spec.Version, spec.Start, spec.Fault, spec.Allow = 0, spec.Start+"\n"+spec.Fault, "", grader.Allow{}
	spec.Steps = slices.Clone(spec.Steps)
	for i := range spec.Steps {
		step := &spec.Steps[i]
		step.Script, step.Final = "", false
		if step.Until == "" {
			step.Until = "False"
		}
	}
	compiled, err := json.Marshal(spec)
	if err == nil {
		compiled, err = recording.Canonical(compiled)
	}
	if err != nil {
		b.Fatal(err)
	}
	return &Exercise{SHA256: fmt.Sprintf("%x", sha256.Sum256(compiled)), JSON: compiled, Spec: &spec}
}
