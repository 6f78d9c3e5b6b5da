package author

import (
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
)

// The code in probe*.go searches for misjudged attempts. It makes new ones of an exercise's
// own scripts by small changes, each of which says whether the result still has to
// pass, must not, or may do either, and shrinks what is a surprise to the smallest
// script that shows it. It is under `quorumlab exercise probe`.

// ProbeAttempt is one that was made by changes.
type ProbeAttempt struct {
	Exercise *exercises.Exercise // the variant that the seed is for
	Seed     uint64
	Base     string   // the script it was made of: solution, alternatives/x, wrong/y
	Changes  []string // what was done to it
	Expect   ProbeExpect
	// Harmless is set by [Prober.Try] if the attempt passed, and its damage had no effect or was repaired.
	Harmless bool

	whole   bool // made of a good script, and no deed is missing
	base    []unit
	applied []applied
	units   []unit
	remains string // of an attempt with damage: a command that succeeds if that is still there
}

// applied is a change with the chance it was made with, so that it can be left out.
type applied struct {
	change *change
	chance uint64
}

// Script is what is typed.
func (a *ProbeAttempt) Script() string { return probeJoin(a.units) }

// Surprise is an attempt that was judged as it must not be.
type Surprise struct {
	Attempt *ProbeAttempt
	Problem string
	Script  string // the smallest that shows it
}

// ProbeAttempts makes n attempts at an exercise, the same for the same seed. Fewer come
// back if its scripts give no more.
func ProbeAttempts(e *exercises.Exercise, seed uint64, n int) []*ProbeAttempt {
	variant := e.ForSeed(seed)
	r := randomFor(e, seed)
	all := Sabotage(e, seed)
	r.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	if e.Kind == exercises.Incident { // its scripts are composed, so a mutation could not be traced to a file
		return all[:min(len(all), n)]
	}
	all = all[:min(len(all), (2*n+r.IntN(3))/3)] // two thirds, also on average over small samples
	damaged := len(all)
	seen := map[string]bool{}
	for range n * 20 {
		if len(all) == n {
			break
		}
		a := draw(variant, seed, r)
		isControl := a != nil && a.Expect == Passes // without one, a grader that passes nothing would look right
		if a != nil && !seen[a.Script()] && (isControl || len(all) > damaged) {
			seen[a.Script()] = true
			all = append(all, a)
		}
	}
	return all
}

func randomFor(e *exercises.Exercise, seed uint64) *rand.Rand {
	id := fnv.New64a()
	id.Write([]byte(e.ID))
	return rand.New(rand.NewPCG(seed, id.Sum64()))
}

// draw makes one attempt; nil if a change does not apply.
func draw(e *exercises.Exercise, seed uint64, r *rand.Rand) *ProbeAttempt {
	a := &ProbeAttempt{Exercise: e, Seed: seed, Base: "solution"}
	script, good := e.Solution, true
	if n := len(e.Alternatives); n > 0 && r.IntN(3) == 0 {
		s := e.Alternatives[r.IntN(n)]
		a.Base, script = "alternatives/"+s.Name, s.Text
	} else if n := len(e.Wrong); n > 0 && r.IntN(4) == 0 {
		s := e.Wrong[r.IntN(n)]
		a.Base, script, good = "wrong/"+s.Name, s.Text, false
	}
	a.base = unitsOf(script)
	for range 1 + r.IntN(2) {
		a.applied = append(a.applied, applied{drawChange(r), r.Uint64()})
	}
	if !a.apply(good) {
		return nil
	}
	return a
}

// apply makes the script, and works out what has to come of it.
func (a *ProbeAttempt) apply(good bool) bool {
	a.units, a.Changes = a.base, nil
	keeps, adds := true, true
	for _, do := range a.applied {
		a.units = do.change.make(a.units, rand.New(rand.NewPCG(do.chance, 1)))
		if len(a.units) == 0 {
			return false
		}
		a.Changes = append(a.Changes, do.change.name)
		keeps = keeps && do.change.keeps
		adds = adds && (do.change.keeps || do.change.adds)
	}
	a.whole = good && adds
	switch {
	case !keeps:
		a.Expect = Anything
	case good:
		a.Expect = Passes
	default:
		a.Expect = Fails
	}
	return true
}

// Prober plays attempts. Its executor has to be safe for concurrent use.
type Prober struct {
	Executor engine.Executor
	// Doubts: an attempt that may pass or not is a surprise as well if all deeds of a
	// good script are in it and it does not pass. Somebody has to read its task.
	Doubts bool
	// Checkpoints, if there are any, saves repeating the setup for each attempt.
	Checkpoints *checkpoint.Cache
}

// Try plays an attempt. It gives nil if that was judged as it should be; an error is
// ctx's own.
func (p Prober) Try(ctx context.Context, a *ProbeAttempt) (*Surprise, error) {
	problem, err := p.problem(ctx, a, a.units)
	if problem == "" || err != nil {
		return nil, err
	}
	if strings.HasPrefix(problem, crashed) { // it may not happen again, so neither the base nor shrinking can refute it
		return &Surprise{a, problem, a.Script()}, nil
	}
	if a.Expect == Passes || a.whole { // if the script fails by itself, the changes are not the cause
		unchanged := &ProbeAttempt{Exercise: a.Exercise, Seed: a.Seed, Base: a.Base, Changes: []string{"no change"}, Expect: Passes}
		if was, err := p.problem(ctx, unchanged, a.base); was != "" || err != nil {
			return &Surprise{unchanged, was, probeJoin(a.base)}, err
		}
	}
	if a.remains != "" {
		if problem != passes {
			return &Surprise{a, problem, a.Script()}, nil
		}
		remains, err := p.damageRemains(ctx, a)
		if a.Harmless = !remains; a.Harmless || err != nil {
			return nil, err
		}
		return &Surprise{a, problem, a.Script()}, nil
	}
	units, problem, err := p.shrink(ctx, a, problem)
	return &Surprise{a, problem, probeJoin(units)}, err
}

const (
	// crashed starts the problem of an attempt whose player exited.
	crashed = "has no result: "
	// passes is the problem of an attempt that must fail.
	passes = "passes"
)

func (p Prober) play(ctx context.Context, a *ProbeAttempt, units []unit) (*engine.Outcome, error) {
	e := a.Exercise
	return p.Executor.Play(ctx, &engine.Attempt{
		Exercise: engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}, Seed: a.Seed, Script: probeJoin(units), Grace: engine.Grace(&e.Spec),
		Checkpoints: p.Checkpoints,
	})
}

// problem says what is wrong with the judgement of a script; empty if nothing is.
func (p Prober) problem(ctx context.Context, a *ProbeAttempt, units []unit) (string, error) {
	outcome, err := p.play(ctx, a, units)
	var stuck *engine.Stuck
	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case errors.As(err, &stuck): // it waits for somebody, as some of these have to
		return "", nil
	case errors.As(err, new(*engine.Lost)):
		return crashed + err.Error(), nil
	case err != nil:
		return err.Error(), nil
	}
	v := outcome.Verdict
	if words := nonsense(&v.Verdict); words != "" {
		return words, nil
	}
	switch {
	case (a.Expect == Passes || p.Doubts && a.whole) && !v.Passed && !outcome.Incomplete:
		return "does not pass: " + why(v), nil
	case a.Expect == Fails && v.Passed:
		return passes, nil
	}
	return "", nil
}

func why(v *engine.Verdict) string {
	for i := range v.Steps {
		if s := &v.Steps[i]; s.State != grader.Passed {
			return fmt.Sprintf("stops at %s: %s", s.ID, s.Reason())
		}
	}
	return "a violation"
}

// shrink leaves out changes, and then lines, as long as the surprise stays.
func (p Prober) shrink(ctx context.Context, a *ProbeAttempt, problem string) ([]unit, string, error) {
	good := !strings.HasPrefix(a.Base, "wrong/")
	for i := 0; i < len(a.applied) && len(a.applied) > 1; {
		fewer := *a
		fewer.applied = slices.Delete(slices.Clone(a.applied), i, i+1)
		if !fewer.apply(good) || fewer.Expect != a.Expect {
			i++
			continue
		}
		still, err := p.problem(ctx, &fewer, fewer.units)
		if err != nil {
			return a.units, problem, err
		}
		if still == "" {
			i++
			continue
		}
		*a, problem = fewer, still
	}
	units := a.units
	if a.Expect == Passes || a.whole {
		return units, problem, nil // with a line less it need not pass
	}
	for i := len(units) - 1; i >= 0; i-- {
		fewer := slices.Delete(slices.Clone(units), i, i+1)
		still, err := p.problem(ctx, a, fewer)
		if err != nil {
			return units, problem, err
		}
		if still != "" {
			units, problem = fewer, still
		}
	}
	return units, problem, nil
}
