// Package runbook runs one script against many seeds of an incident and says on
// how many it holds. A script holds on a seed if the exercise's steps pass
// (recovery) and nothing was broken on the way (safety): no acknowledged write
// is lost, and what the clients below Clients were told is linearizable. What
// it took (cost) is told beside that.
package runbook

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/event"
	"quorumlab/server/author"
	"quorumlab/server/engine"
	"quorumlab/server/verify/prove"
)

// Clients is where the incident's own clients write and read; their history is
// judged for linearizability.
const Clients = "/clients/"

const (
	grace       = 60 * time.Second // of virtual time, after the script's last line
	searchSteps = 1_000_000        // for checking one history; a time limit would depend on the server's load
)

var errIncomplete = errors.New("the script ends in the middle of a command")

// Result is what came of one seed.
type Result struct {
	Seed          uint64
	Holds         bool
	Why           string // it does not hold
	StopsAt       string // the first step that was not passed
	UnavailableMs int64  // without a leader
	Commands      int
	Failed        int // operations of the clients that failed, or are of unknown outcome
	Answered      int
}

// RunIn runs a script with one seed, within the limits of the options. An empty script leaves the incident alone. The
// engine must deliver the [Observed] events. If the script did not run to its end, RunIn returns the reason both as the
// error and in Result.Why.
func RunIn(begin engine.Begin, e *exercises.Exercise, script string, seed uint64, within engine.Options) (Result, error) {
	return run(begin, e, script, engine.PlayOptions{Seed: seed, Host: within})
}

func run(begin engine.Begin, e *exercises.Exercise, script string, options engine.PlayOptions) (Result, error) {
	r := Result{Seed: options.Seed}
	clients := &prove.Observer{Prefix: Clients}
	exercise := engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
	options.World, options.Exercise = e.World, &exercise
	options.Host.OnEvent = watch(clients)
	player, err := engine.StartPlayerIn("", begin, options)
	if player != nil {
		defer player.Close()
	}
	if err == nil {
		err = typed(player, script)
	}
	if err != nil {
		r.Why = err.Error()
		return r, err
	}
	r.judge(e, player.Verdict(), clients)
	return r, nil
}

// Observed are the types of the events that make up the client history.
var Observed = []event.Type{event.Request, event.Reply}

var kinds = engine.EventTypes(Observed...)

// watch gives the clients' events to an observer.
func watch(clients *prove.Observer) func(line []byte) {
	return func(line []byte) {
		if !engine.IsEvent(line, kinds) {
			return
		}
		if e, err := event.Decode(line); err == nil {
			clients.Observe(&e)
		}
	}
}

func typed(player *engine.Player, script string) error {
	for line := range strings.Lines(script) {
		if err := player.Line(strings.TrimSuffix(line, "\n")); err != nil {
			return err
		}
	}
	if player.Incomplete() {
		return errIncomplete
	}
	return player.Wait(grace, player.Decided)
}

// judge looks at safety first: a recovery that lost something is none.
func (r *Result) judge(e *exercises.Exercise, v *engine.Verdict, clients *prove.Observer) {
	r.UnavailableMs, r.Commands, r.StopsAt = v.UnavailableMs, v.Commands, v.StopsAt()
	r.Answered, r.Failed = clients.Counts()
	is, known := true, true
	if !e.MayLose {
		is, known = clients.LinearizableWithin(searchSteps)
	}
	violation := firstViolation(&e.Spec, v)
	switch i := firstNotPassed(v); {
	case !is:
		r.Why = "safety: the client history is not linearizable"
	case !known:
		r.Why = "safety: the client history is too long to check"
	case violation != nil && !v.Passed:
		r.Why = "safety: " + violation.Text
	case i != nil:
		r.Why = fmt.Sprintf("recovery: stops at %s: %s", i.ID, i.Reason())
	default:
		r.Holds = v.Passed
	}
}

// firstViolation returns the first violation that explains a failure, or nil. A default rule applies only to the end
// state: it counts while a step still names it.
func firstViolation(spec *grader.Spec, v *engine.Verdict) *grader.Violation {
	for i, violation := range v.Violations {
		namesIt := func(s grader.StepReport) bool { return strings.Contains(s.Seen, violation.Text) }
		saysIt := func(n grader.Never) bool { return n.Say == violation.Text }
		if slices.ContainsFunc(spec.Never, saysIt) || slices.ContainsFunc(v.Steps, namesIt) {
			return &v.Violations[i]
		}
	}
	return nil
}

// firstNotPassed is the step that an attempt stops at, or nil.
func firstNotPassed(v *engine.Verdict) *grader.StepReport {
	for i := range v.Steps {
		if v.Steps[i].State != grader.Passed {
			return &v.Steps[i]
		}
	}
	return nil
}

// Seeds runs a script with many seeds, several at a time, and gives the results
// in the order of the seeds. Seeds go through the exercise's variants in turn;
// script picks the text for one of them. done is called after each seed, from any goroutine.
func Seeds(
	ctx context.Context, module *engine.Module, e *exercises.Exercise, script func(*exercises.Exercise) string,
	first uint64, seeds, jobs int, done func(),
) []Result {
	results := make([]Result, seeds)
	next := make(chan int)
	var workers sync.WaitGroup
	for range min(jobs, seeds) {
		workers.Go(func() {
			for i := range next {
				seed := first + uint64(i)
				variant := e.ForSeed(seed)
				results[i] = runTraced(engine.PlayWithin(ctx, module), variant, script(variant), seed)
				done()
			}
		})
	}
	for i := range seeds {
		next <- i
	}
	close(next)
	workers.Wait()
	return results
}

// runTraced also fails a seed whose setup has failed, because the script has then not met the incident.
func runTraced(begin engine.Begin, e *exercises.Exercise, script string, seed uint64) Result {
	trace := author.Trace{Exercise: e}
	r, _ := run(begin, e, script, engine.PlayOptions{Seed: seed, OnScript: trace.See}) // the error is in r.Why
	if failures := trace.Failures(); len(failures) > 0 {
		r.Holds, r.Why = false, "setup: "+failures[0]
	}
	return r
}

// Summary is many results in one sentence and a few figures.
type Summary struct {
	Holds, Of     int
	WithinPar     int // of those that hold
	Seeds         []uint64
	MedianMs      int64 // without a leader
	WorstMs       int64
	MedianFailed  int // operations of the clients
	WorstFailed   int
	MostCommonWhy string
}

// Sum adds results up.
func Sum(results []Result, par grader.Par) Summary {
	s := Summary{Of: len(results)}
	var unavailable []int64
	var failed []int
	whys := map[string]int{}
	for _, r := range results {
		if r.Holds {
			s.Holds++
			if within(r, par) {
				s.WithinPar++
			}
		} else {
			s.Seeds = append(s.Seeds, r.Seed)
			whys[r.Why]++
			if whys[r.Why] > whys[s.MostCommonWhy] {
				s.MostCommonWhy = r.Why
			}
		}
		unavailable, failed = append(unavailable, r.UnavailableMs), append(failed, r.Failed)
	}
	slices.Sort(unavailable)
	slices.Sort(failed)
	if n := len(results); n > 0 {
		s.MedianMs, s.WorstMs = unavailable[n/2], unavailable[n-1]
		s.MedianFailed, s.WorstFailed = failed[n/2], failed[n-1]
	}
	return s
}

func within(r Result, par grader.Par) bool {
	return (par.UnavailableMs == 0 || r.UnavailableMs <= par.UnavailableMs) && (par.Commands == 0 || r.Commands <= par.Commands)
}

// String is what a learner reads: "holds on 97 of 100: see seed 41".
func (s Summary) String() string {
	text := fmt.Sprintf("seeds passed: %d of %d", s.Holds, s.Of)
	if len(s.Seeds) > 0 {
		text += fmt.Sprintf("; see seed %d", s.Seeds[0])
	}
	return text
}
