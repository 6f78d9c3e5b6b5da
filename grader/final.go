package grader

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

const (
	// The final check starts this long after the learner's last command. Supervisors and controllers on machines take
	// longer to act on a change.
	settleMicros           = 2_000_000
	settleOnMachinesMicros = 5_000_000
	// commandPatienceMicros bounds the wait for a command that may never exit, such as a watch.
	commandPatienceMicros = 90_000_000
	// partialSettleMicros is the idle time after which an unfinished attempt loses the points for work that was undone.
	// It is shorter than the time that every player gives a run after its last command.
	partialSettleMicros = 20_000_000
)

// RuleBroken starts the feedback of a last step that is held open by a rule.
const RuleBroken = "a rule is broken: "

// activity tracks the learner's most recent command. Earlier ones may keep running in other terminals.
type activity struct {
	session    int   // in which it is running; 0 once it has exited
	lastMicros int64 // when it started or exited
	acted      bool  // a command has exited or injected a fault since the last tick
}

func (a *activity) observe(e *event.Event) {
	a.acted = a.acted || e.Type == event.Exit || e.Type == event.Fault
	switch {
	case e.Session == 0:
	case e.Type == event.Command:
		a.session, a.lastMicros = e.Session, e.T
	case e.Type == event.Echo, e.Type == event.Exit && (a.session == 0 || a.session == e.Session):
		a.session, a.lastMicros = 0, e.T
	}
}

// idleAt returns when the learner will have been idle for the given time.
func (a *activity) idleAt(micros int64) int64 {
	if a.session != 0 {
		return a.lastMicros + commandPatienceMicros
	}
	return a.lastMicros + micros
}

// finalCheck is the state of the check that precedes the verdict.
type finalCheck struct {
	waiting       bool  // the page was told that the check is pending
	requested     bool  // the learner asked for a check in this tick
	postponed     bool  // the page was told that the answer to that waits for the audit's writes
	retryMicros   int64 // the earliest time of the next try
	partialMicros int64 // when an unfinished attempt was last rechecked
}

// finalDue returns when the final check can next run.
func (g *Grader) finalDue() int64 {
	settle := int64(settleMicros)
	if g.spec.World.HasComputers() {
		settle = settleOnMachinesMicros
	}
	due := max(g.activity.idleAt(settle), g.final.retryMicros)
	if g.activity.session != 0 && g.spec.hasTargets() {
		// One line that reboots several machines outlasts the patience, and may still undo the work.
		due = max(due, g.turnMicros+commandPatienceMicros)
	}
	return due
}

// finish advances the final check, and reports whether the verdict can be given if every step is decided.
func (g *Grader) finish(now int64) bool {
	if slices.ContainsFunc(g.steps, func(s *step) bool { return s.state != Passed && !s.withheld }) {
		g.setWaiting(false)
		g.auditing.reported = nil
		due := g.activity.idleAt(partialSettleMicros)
		rebooting := g.proof.step != nil // the lab's own reboot must not cost points
		if !rebooting && (g.final.requested || now >= due && g.final.partialMicros < due) {
			g.final.partialMicros = now
			g.recheck(now)
		}
		return true
	}
	last := g.steps[len(g.steps)-1]
	if now < g.finalDue() && !g.final.requested {
		g.setWaiting(!last.withheld)
		return false
	}
	g.final.retryMicros = now + pollMicros
	if _, done := g.audit(now); !done {
		g.setWaiting(!last.withheld)
		return false
	}
	g.setWaiting(false)
	broken, before := g.brokenRules(), last.withheld
	reason := strings.Join(slices.Concat(broken, g.activeNevers()), " ")
	if reason == "" {
		if last.withheld = false; before {
			g.decide(last, Passed, now)
		}
		return g.recheck(now) && g.verifyLasting(now)
	}
	if !before && !g.recheck(now) {
		return false
	}
	if !before && len(broken) > 0 {
		v := Violation{AtMicros: now, Step: last.ID, Text: strings.Join(broken, " ")}
		g.broken = append(g.broken, v)
		g.say(event.ViolationEvent{Text: v.Text, Step: v.Step}.Flat())
	}
	if reason = RuleBroken + reason; reason != last.seen {
		last.withheld, last.seen = true, reason
		g.setState(last, Active, now)
	}
	return false
}

// recheck reopens the passed steps whose end state no longer holds, and reports whether there were none.
func (g *Grader) recheck(now int64) bool {
	intact := true
	for _, s := range g.steps {
		if (s.Final || g.isStillNeeded(s)) && !g.confirm(s, now) {
			intact = false
		}
	}
	return intact
}

// confirm reopens a passed step that no longer holds, and reports false if it did so.
func (g *Grader) confirm(s *step, now int64) bool {
	if s.settled || s.state != Passed || g.holdsNow(s) {
		return true
	}
	s.holdMicros, s.reopened = -1, true
	s.nearest = nearestMiss{} // it was passed since
	g.setState(s, Active, now)
	return false
}

// isStillNeeded reports whether a step must hold until a later one that has not passed.
func (g *Grader) isStillNeeded(s *step) bool {
	if s.HoldsUntil == "" {
		return false
	}
	later := g.steps[g.spec.StepIndex(s.HoldsUntil)]
	return later.state != Passed && !later.withheld && !later.reopened
}

// hasPrerequisites confirms the steps that must hold until one whose own condition is true, and reports whether all do.
func (g *Grader) hasPrerequisites(s *step, now int64) bool {
	for _, earlier := range g.steps {
		if earlier.HoldsUntil == s.ID && !s.reopened && s.holdMicros < 0 {
			g.confirm(earlier, now)
		}
	}
	return g.missingPrerequisite(s) == nil
}

// missingPrerequisite returns a step that must hold until another one and does not, or nil.
func (g *Grader) missingPrerequisite(s *step) *step {
	for _, earlier := range g.steps {
		if earlier.HoldsUntil == s.ID && earlier.state != Passed {
			return earlier
		}
	}
	return nil
}

func (g *Grader) setWaiting(waiting bool) {
	if waiting == g.final.waiting {
		return
	}
	g.final.waiting = waiting
	e := event.CheckEvent{Kind: "final"}
	if waiting {
		e.State = "waiting"
	}
	g.say(e.Flat())
}

// RequestCheck is "Check my work". At the end of the tick the grader rechecks the attempt, without waiting for the
// learner to be idle, and emits a check event that lists the unmet requirements. If only a reboot
// remains, that event is "waiting", and the verdict or a second event follows the reboot.
func (g *Grader) RequestCheck() error {
	if g.spec.Exam {
		return errors.New("check: not available in an exam")
	}
	if g.incident != nil {
		return errors.New("check: not available in an incident; use lab resolve")
	}
	if g.spec.IsProgram() {
		return errors.New("check: a programming exercise is checked when its client exits")
	}
	g.final.requested = true
	for _, s := range g.steps {
		if s.check != nil {
			s.check.stale = nil
		}
	}
	return nil
}

// postponeAnswer tells the page once that a requested check needs more ticks, so that it resumes a paused run.
func (g *Grader) postponeAnswer() {
	if g.final.requested && !g.final.postponed {
		g.final.postponed = true
		g.say(event.CheckEvent{Kind: "requested", State: "auditing"}.Flat())
	}
}

// answerRequest emits one line for each unmet requirement, and the explanation after a preface.
func (g *Grader) answerRequest(preface string) {
	g.final.requested, g.final.postponed = false, false
	var lines []string
	for _, s := range g.steps {
		switch {
		case s.withheld && !strings.HasPrefix(s.seen, RuleBroken):
			lines = append(lines, s.expected()+": "+s.seen)
		case s.withheld || s.skipped:
		case s.state == Active:
			if g.see(s); s.present != blockedByRule { // the rule has a line of its own
				lines = append(lines, s.expected()+": "+s.present)
			}
		case s.state == Failed:
			lines = append(lines, s.expected()+": "+s.seen)
		case s.state == Holding:
			lines = append(lines, s.expected()+": true now, but not yet for long enough")
		}
	}
	// While steps are open, a violation may be the fault itself, which the learner is meant to find.
	spoiler := g.spec.Fault != "" && len(lines) > 0
	lines = append(lines, g.activeNevers()...)
	if !spoiler && !g.isRestarting() { // a reboot makes the data unavailable
		lines = append(lines, g.brokenRules()...)
	}
	for i, line := range lines {
		lines[i] = strings.ReplaceAll(line, "\n", " ")
	}
	answer := event.CheckEvent{Kind: "requested", OK: len(lines) == 0, Unmet: strings.Join(lines, "\n")}
	if g.isRestarting() && !g.done {
		answer.State = "waiting"
	} else if !answer.OK && g.explain != nil && g.auditing.reported == nil { // a finding has its cause already
		answer.Explanation = strings.TrimSpace(preface + cmp.Or(g.explain(g.unmet(lines)), g.futileRepairs()))
	}
	g.reportObstacle() // first, so that the answer is the newer of the two
	g.say(answer.Flat())
}
