package grader

import (
	"slices"
	"strings"

	"quorumlab/lab/event"
)

// This file verifies that finished work lasts. Before the verdict, the lab restarts each service or machine of a step's
// Lasting and Reboot whose configuration has changed since it started, and requires that the work holds again.

// StartupInspector is an [Inspector] that knows what a restart would find. Without one, nothing is restarted.
type StartupInspector interface {
	// Outdated says, as a clause, what has changed since a service started, or with an empty service since the machine
	// booted. It returns "" if nothing has.
	Outdated(machine, service string) string
	// ForcesNewCluster reports whether etcd on a machine would have --force-new-cluster at its next start.
	ForcesNewCluster(machine string) bool
	// RivalManifests returns the files that define a static Pod of one name differently, or nil.
	RivalManifests(machine, service string) []string
}

// maxRestarts bounds the successful restarts of one target between two commands, because a file may change constantly.
const maxRestarts = 2

// target is a machine to reboot, or a service on it to restart.
type target struct{ machine, service string }

// targets returns everything that the step's work must survive a restart of.
func (s *Step) targets() (all []target) {
	for _, name := range slices.Concat(s.Reboot, s.Lasting) {
		machine, service, _ := strings.Cut(name, "/")
		all = append(all, target{machine, service})
	}
	return all
}

func (s *Spec) hasTargets() bool {
	return slices.ContainsFunc(s.Steps, func(step Step) bool { return len(step.Reboot)+len(step.Lasting) > 0 })
}

func (t target) stopsEtcd() bool { return t.service == "" || t.service == "etcd" }

// describe returns a verb phrase, given the ending of the verb.
func (t target) describe(ending string) string {
	if t.service == "" {
		return "reboot" + ending + " " + t.machine
	}
	return "restart" + ending + " " + t.service + " on " + t.machine
}

// patienceMicros is how long after the start of a restart the work must hold again.
func (t target) patienceMicros(last bool) int64 {
	if last && t.service == "" {
		return proofPatienceMicros
	}
	return rebootPatienceMicros
}

// restart is a target that a step needs restarted.
type restart struct {
	target
	step   *step
	reason string
}

// restartTest is the state of the restarts that precede the verdict.
type restartTest struct {
	pending []restart // the first is under way; empty unless the test is running
	held    []*step   // the steps that must hold again
	broken  []string  // the default rules that were broken before
	asked   bool      // a check waits for the result

	startMicros  int64 // of the current restart
	back         bool  // its machine has booted, or its old process has exited
	steadyMicros int64 // since when the work has held after that; 0 while it does not
	dueMicros    int64 // of the next look

	// These describe the time since the command at commandMicros.
	commandMicros int64
	survived      map[target]int
	failure       string // a sentence about the restart that failed
}

func (t *restartTest) running() bool { return len(t.pending) > 0 }

func (t *restartTest) observe(e *event.Event) {
	if !t.running() {
		return
	}
	current := t.pending[0]
	booted := current.service == "" && e.Type == event.Machine && e.State == "on" && e.Member == current.machine
	t.back = t.back || booted || e.Type == event.Incident && e.What == "restarted"
}

func (t *restartTest) status() string {
	current := t.pending[0]
	return "the lab is " + current.describe("ing") + " to verify your work, because " + current.reason +
		". It waits up to " + words(current.patienceMicros(len(t.pending) == 1)) + " for the result"
}

// sinceLastCommand returns the test, after it has forgotten what happened before the learner's latest command.
func (g *Grader) sinceLastCommand() *restartTest {
	t := &g.restarts
	if t.survived == nil || t.commandMicros != g.activity.lastMicros {
		t.commandMicros, t.survived, t.failure = g.activity.lastMicros, map[target]int{}, ""
	}
	return t
}

// outdated returns what has changed since a target started, or "".
func (g *Grader) outdated(t target) string {
	if inspector, ok := g.inspector.(StartupInspector); ok {
		return inspector.Outdated(t.machine, t.service)
	}
	return ""
}

// hazard says why restarting a step's targets would split the cluster or prove nothing, or returns "". The lab does not
// try that, and the step is not met.
func (g *Grader) hazard(s *step) string {
	inspector, ok := g.inspector.(StartupInspector)
	if !ok {
		return ""
	}
	for _, t := range s.targets() {
		if t.stopsEtcd() && g.model.Voters() > 1 && inspector.ForcesNewCluster(t.machine) {
			return "at its next start, etcd on " + t.machine + " would force a new cluster"
		}
		if files := inspector.RivalManifests(t.machine, t.service); files != nil {
			return "after a reboot, the kubelet on " + t.machine + " may run either of " + strings.Join(files, " and ")
		}
	}
	return ""
}

// neededRestarts returns the outdated targets of the steps that are met.
func (g *Grader) neededRestarts(met func(*step) bool) (needed []restart) {
	survived := g.sinceLastCommand().survived
	for _, s := range g.steps {
		for _, t := range s.targets() {
			losesQuorum := t.stopsEtcd() && g.model.Voters() == 2
			if !met(s) || losesQuorum || survived[t] >= maxRestarts {
				continue
			}
			if reason := g.outdated(t); reason != "" {
				needed = append(needed, restart{t, s, reason})
			}
		}
	}
	return needed
}

// isSafe reports whether the cluster can spare the targets, one at a time.
func (g *Grader) isSafe(restarts []restart) bool {
	if !slices.ContainsFunc(restarts, restart.stopsEtcd) {
		return true
	}
	healthy, _ := g.proof.healthy.Holds(g.model)
	return healthy
}

// verifyLasting ends the final check. It reports whether the verdict can be given, and otherwise starts the test.
func (g *Grader) verifyLasting(now int64) bool {
	all := func(*step) bool { return true }
	needed := g.neededRestarts(all)
	switch {
	case len(needed) == 0:
		return true
	case g.isSafe(needed):
		g.startRestarts(needed, all, now)
	default:
		last := g.steps[len(g.steps)-1]
		last.withheld = true
		last.seen = "the lab must " + needed[0].describe("") + " to verify your work, but not every etcd member is healthy"
		g.setState(last, Active, now)
	}
	return false
}

// startRestarts begins the test. The restarts must be safe.
func (g *Grader) startRestarts(needed []restart, met func(*step) bool, now int64) {
	t := &g.restarts
	t.pending, t.held, t.broken = needed, nil, g.ruleViolations()
	t.asked = g.final.requested || g.proof.step != nil
	g.proof.step = nil
	g.beginExcusing(now)
	rebooted := false // by an earlier step
	for _, s := range g.steps {
		s.settled = s.settled || rebooted && met(s)
		owns := slices.ContainsFunc(needed, func(r restart) bool { return r.step == s })
		if met(s) && !s.settled && (owns || s.IsEndState()) {
			t.held = append(t.held, s)
		}
		rebooted = rebooted || owns && len(s.Reboot) > 0
	}
	g.restartNext(now)
}

func (g *Grader) restartNext(now int64) {
	t := &g.restarts
	next := t.pending[0]
	t.startMicros, t.back, t.steadyMicros = now, false, 0
	if !g.spec.Sealed {
		g.setState(next.step, Active, now)
	}
	if next.service == "" {
		g.say(event.IncidentEvent{Stage: "reboot", Subject: next.machine}.Flat())
	} else {
		g.say(event.IncidentEvent{Stage: "restart", Subject: next.machine, Detail: next.service}.Flat())
	}
}

// tickRestarts replaces the grading of steps while the test runs, so that the lab's own downtime costs nothing.
func (g *Grader) tickRestarts(now int64) {
	t := &g.restarts
	g.judgeNevers()
	if g.done {
		return
	}
	for _, s := range g.steps {
		g.follow(s, now)
	}
	if g.final.requested {
		t.asked = true
		g.answerRequest("")
	}
	if now < t.dueMicros {
		return
	}
	t.dueMicros = now + assessEveryMicros

	current := t.pending[0]
	problem := g.restartProblem()
	switch {
	case problem != "":
		t.steadyMicros = 0
		if now >= t.startMicros+current.patienceMicros(len(t.pending) == 1) {
			g.endRestarts(problem, now)
		}
	case t.steadyMicros == 0:
		t.steadyMicros = now
	case now >= t.steadyMicros+max(rebootSteadyMicros, current.step.HoldMicros):
		g.finishRestart(now)
	}
	g.reportObstacle()
}

// restartProblem returns what has not recovered from the current restart, or "".
func (g *Grader) restartProblem() string {
	t := &g.restarts
	if !t.back {
		return "it did not come back"
	}
	if !g.isSafe(t.pending) {
		return "not every etcd member is healthy"
	}
	for _, s := range t.held {
		if holds, err := g.holds(s); !holds || err != nil {
			return g.examine(s).text
		}
	}
	return ""
}

// finishRestart ends the current restart, after which the steps have held for long enough.
func (g *Grader) finishRestart(now int64) {
	t := g.sinceLastCommand()
	for _, violation := range g.ruleViolations() {
		if !slices.Contains(t.broken, violation) {
			g.endRestarts(violation, now)
			return
		}
	}
	done := t.pending[0]
	t.survived[done.target]++
	if len(t.pending) == 1 {
		g.endRestarts("", now)
		return
	}
	t.pending = t.pending[1:]
	if t.pending[0].step != done.step && !g.spec.Sealed {
		g.decide(done.step, Passed, now)
	}
	g.restartNext(now)
}

// endRestarts ends the test, which has failed if there is a problem.
func (g *Grader) endRestarts(problem string, now int64) {
	t := g.sinceLastCommand()
	last := t.pending[0]
	t.pending = nil
	if g.spec.Sealed {
		g.endSealedRestarts(last, problem)
		return
	}
	if problem == "" || g.holdsNow(last.step) {
		g.decide(last.step, Passed, now)
	} else {
		last.step.holdMicros, last.step.reopened = -1, true
		g.setState(last.step, Active, now)
	}
	g.judged = false
	if problem == "" {
		g.final.requested = t.asked
		return
	}
	t.failure = "The lab " + last.describe("ed") + " to verify your work, because " + last.reason + ". "
	g.recheck(now)
	if !g.spec.Exam {
		g.answerRequest(t.failure)
	}
}

// excuse keeps the downtime of the lab's own restarts from breaking a `never` rule.
type excuse struct {
	sinceMicros int64 // when the lab began to restart
	forfeited   bool  // the learner has changed the cluster since then
}

func (g *Grader) beginExcusing(now int64) { g.excuse = excuse{sinceMicros: now} }

func (g *Grader) noteInterference(e *event.Event) {
	changed := e.Type == event.Change && e.Session > 0 || e.Type == event.Fault
	if changed && (g.activity.session != 0 || g.activity.lastMicros > g.excuse.sinceMicros) {
		g.excuse.forfeited = true
	}
}

// isExcusing reports whether a rule that becomes true now is the lab's doing.
func (g *Grader) isExcusing() bool { return g.isRestarting() && !g.excuse.forfeited }
