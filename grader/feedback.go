package grader

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// The progress of a step is the number of leading clauses that are true, counted from the last stage that it reached.
const (
	stageUntil = 1 << 16 // while is true; no condition has this many clauses
	stageCheck = 2 * stageUntil
	stageMet   = math.MaxInt32
)

// finding is what the grader saw of a step at one instant.
type finding struct {
	text     string
	progress int
}

// period is a finding with the first and the last time at which it was seen without a break.
type period struct {
	finding
	fromMicros, toMicros int64
}

func (p period) micros() int64 { return p.toMicros - p.fromMicros }

// nearestMiss finds the period in which a step came closest to passing. A learner who makes the wrong partition and
// then heals it needs to read about that partition.
type nearestMiss struct {
	initial       finding // when the step became active
	best, current period  // best has ended
}

// note keeps the period with the most progress. Of equal ones it keeps the last before a setback, and otherwise the
// longest that differs from the initial state, because undoing a mistake passes through brief states of no interest.
func (n *nearestMiss) note(f finding, now int64) {
	n.initial = cmp.Or(n.initial, f)
	ended := n.current
	if f == ended.finding {
		n.current.toMicros = now
		return
	}
	n.current = period{f, now, now}
	winsTie := n.best.finding == n.initial ||
		ended.finding != n.initial && (f.progress < ended.progress || ended.micros() >= n.best.micros())
	if n.best.text == "" || ended.progress > n.best.progress || ended.progress == n.best.progress && winsTie {
		n.best = ended
	}
}

// describe returns the current finding, after the nearest miss if the step has fallen back since.
func (n *nearestMiss) describe() string {
	best, now := n.best, n.current
	undone := best.progress == now.progress && now.finding == n.initial
	if best.text == "" || best.text == now.text || best.progress <= now.progress && !undone {
		return now.text
	}
	from, to := readable.Clock(best.fromMicros), readable.Clock(best.toMicros)
	when := "from " + from + " to " + to
	if from == to {
		when = "at " + from
	}
	return fmt.Sprintf("you came closest %s: %s. Now %s", when, strings.TrimSuffix(best.text, cannotPass), now.text)
}

const (
	cannotPass    = ", so this step cannot pass now"
	blockedByRule = "no step can pass while a rule is broken"
)

// examine describes the first requirement of a step that is unmet now, or else why the step is met.
func (g *Grader) examine(s *step) finding {
	if hazard := g.hazard(s); hazard != "" {
		return finding{hazard, stageCheck}
	}
	if s.while != nil && s.whileMicros == 0 {
		seen := s.while.Seen(g.model)
		if !strings.Contains(seen, ". ") { // a second sentence is the author's way out
			seen += cannotPass
		}
		return finding{seen, s.while.Progress(g.model)}
	}
	g.model.Since(s.since())
	defer g.model.Since(0)
	seen := s.until.Seen(g.model)
	is, err := s.until.Holds(g.model)
	switch {
	case (!is || err != nil) && s.Final: // its progress is not needed
		return finding{seen, stageUntil}
	case !is || err != nil:
		return finding{seen, stageUntil + s.until.Progress(g.model)}
	case s.check != nil && !g.passes(s.check):
		return finding{s.check.found, stageCheck}
	case s.Until == "":
		return finding{"the check passed", stageMet}
	}
	return finding{seen, stageMet}
}

// see returns the feedback for a step, and updates its nearest miss. An end state has none: only the present counts.
func (g *Grader) see(s *step) string {
	found, open := g.seeNow(s)
	s.present = strings.TrimSuffix(found.text, cannotPass)
	if open && s.state != "" && !s.Final && !s.Stays {
		s.nearest.note(found, g.model.NowMicros())
		found.text = s.nearest.describe()
	}
	if s.cutShort && (open || found.progress == stageMet) { // the run may go on, and the text does not follow it
		return found.text + " (when a broken rule ended the attempt)"
	}
	return found.text
}

// seeNow describes a step as it is now. open reports that the finding is an unmet requirement of the step itself.
func (g *Grader) seeNow(s *step) (found finding, open bool) {
	switch {
	case s.skipped:
		return finding{text: noTurn}, false
	case s.withheld:
		return finding{text: s.seen}, false
	case g.restarts.running() && s == g.restarts.pending[0].step && s.state == Active:
		return finding{text: g.restarts.status()}, false
	case s == g.proof.step && s.state == Active:
		return finding{text: g.proof.status()}, false
	case s == g.proof.refused && s.state == Active:
		if broken := g.brokenRules(); len(broken) > 0 {
			return finding{text: "the lab did not reboot, because a rule is broken: " + broken[0]}, false
		}
	}
	found = g.examine(s)
	switch {
	case found.progress < stageMet:
		return found, true
	case s.state == Passed || s.state == Holding:
	case g.missingPrerequisite(s) != nil:
		return finding{text: "this counts only while an earlier step holds: " + g.missingPrerequisite(s).Title}, false
	case g.spec.Sealed && s.armed: // no rule holds a step back
	case len(g.activeNevers()) > 0 && s.state == Failed:
		return finding{text: "a rule was broken"}, false
	case len(g.activeNevers()) > 0:
		return finding{text: blockedByRule}, false
	case !s.armed:
		return finding{text: "this was already true at the start, so it must become false and then true again"}, false
	}
	return found, false
}

// noteBrokenHold records that a step was met until now, but not for long enough.
func (s *step) noteBrokenHold(now int64) {
	text := fmt.Sprintf("this was true for %s of the required %s", words(now-s.holdMicros), words(s.HoldMicros))
	brief := finding{text, stageMet}
	s.nearest.note(brief, s.holdMicros)
	s.nearest.note(brief, now)
}

// The feedback quotes only the beginning of a few commands.
const maxTried, maxTriedBytes = 3, 160

// noteChange remembers, for each active step, the latest commands that changed something.
func (g *Grader) noteChange(e *event.Event) {
	if e.Type != event.Change || e.Text == "" || strings.ContainsAny(e.Text, "`\n") {
		return
	}
	line := e.Text
	if len(line) > maxTriedBytes {
		line = strings.ToValidUTF8(line[:maxTriedBytes], "") + "…"
	}
	for _, s := range g.steps {
		if s.state == Active && !slices.Contains(s.tried, line) {
			s.tried = append(s.tried[max(0, len(s.tried)-maxTried+1):], line)
		}
	}
}

// futileRepairs names the changes that left the first open step as it was. It stands in for the explanation of a
// hidden fault: it tells a learner who repaired the wrong thing so, without saying what the right one is.
func (g *Grader) futileRepairs() string {
	i := g.spec.StepIndex(g.current())
	if g.spec.Fault == "" || i < 0 || len(g.steps[i].tried) == 0 || !g.steps[i].untouched() {
		return ""
	}
	return "This step is still not met after you ran `" + strings.Join(g.steps[i].tried, "`, `") + "`."
}
