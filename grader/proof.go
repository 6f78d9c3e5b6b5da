package grader

import (
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/condition"
)

// proofPatienceMicros is how long after the start of the last reboot the step must be met. A job that runs every
// minute may find etcd still starting on its first run.
const proofPatienceMicros = 90_000_000

// rebootProof performs the reboots that a step asks for, when a check finds that nothing else remains. Unlike the
// rebootTest of an incident, it judges nothing: the step passes as it would after the learner's own reboots.
type rebootProof struct {
	healthy     *condition.Condition // must be true before each reboot, so that the lab never causes a loss of quorum
	ownedMicros map[string]int64     // of each machine's latest boot that the learner caused
	refused     *step                // whose reboots a broken rule prevented at the latest check

	step        *step    // nil unless the proof is running
	pending     []string // machines whose reboot has not started
	started     []string // the last is the current one
	startMicros int64    // of the current reboot
	bootMicros  int64    // when its machine came back; 0 until then
}

func (g *Grader) compileProof() (err error) {
	if g.spec.hasTargets() {
		g.proof.ownedMicros = map[string]int64{}
		g.proof.healthy, err = compileAt("leader and all([m.healthy and m.leader == leader for m in voters])",
			g.spec.ID, "reboot")
	}
	return err
}

// isRestarting reports whether the lab is rebooting or restarting something to verify the work.
func (g *Grader) isRestarting() bool { return g.proof.step != nil || g.restarts.running() }

func (p *rebootProof) current() string { return p.started[len(p.started)-1] }

func (p *rebootProof) observe(e *event.Event) {
	switch {
	case p.healthy == nil || e.Type != event.Machine || e.State != "on":
	case p.step != nil && p.bootMicros == 0 && e.Member == p.current():
		p.bootMicros = e.T
	default:
		p.ownedMicros[e.Member] = e.T
	}
}

func (p *rebootProof) status() string {
	if p.bootMicros == 0 {
		return "the lab is rebooting " + p.current() + " to verify your work"
	}
	return "the lab has rebooted " + p.current() + ", and is waiting for the result"
}

// startProof starts the reboots if they are all that remains. It leaves them to a learner whose command is still
// running, because that command may be rebooting another member.
func (g *Grader) startProof(now int64) {
	p := &g.proof
	p.refused = nil
	i := slices.IndexFunc(g.steps, func(s *step) bool { return s.state != Passed })
	if p.step != nil || g.restarts.running() || i < 0 || g.activity.session != 0 {
		return
	}
	s, later := g.steps[i], g.steps[i+1:]
	_, ready := g.model.Ready()
	machines := slices.DeleteFunc(slices.Clone(s.Reboot), func(name string) bool {
		return p.ownedMicros[name] > max(ready, s.since()) && g.outdated(target{machine: name}) == ""
	})
	if len(machines) == 0 || s.state != Active || s.withheld || s.while != nil && s.whileMicros == 0 || !g.mayReboot() {
		return
	}
	if g.hazard(s) != "" {
		return
	}
	open := func(s *step) bool { return s.state != Passed && (!s.armed || s.HoldMicros > 0 || !g.holdsNow(s)) }
	if slices.ContainsFunc(later, open) {
		return
	}
	if len(g.brokenRules()) > 0 {
		if g.spec.Fault == "" { // otherwise the rule may reveal the fault
			p.refused = s
			g.setState(s, Active, now)
		}
		return
	}
	for _, next := range later {
		if next.state != Passed {
			next.settled = true
			g.decide(next, Passed, now)
		}
	}
	p.step, p.pending, p.started = s, machines, nil
	g.beginExcusing(now)
	g.rebootPending(now)
}

func (g *Grader) mayReboot() bool {
	healthy, _ := g.proof.healthy.Holds(g.model)
	return healthy && len(g.activeNevers()) == 0
}

func (g *Grader) rebootPending(now int64) {
	p := &g.proof
	p.started, p.pending, p.startMicros, p.bootMicros = append(p.started, p.pending[0]), p.pending[1:], now, 0
	g.setState(p.step, Active, now)
	g.say(event.IncidentEvent{Stage: "reboot", Subject: p.current()}.Flat())
}

// followProof advances a running proof. When that ends, it answers the check that started it.
func (g *Grader) followProof(now int64) {
	p, patience := &g.proof, int64(proofPatienceMicros)
	s := p.step
	if len(p.pending) > 0 {
		patience = rebootPatienceMicros
	}
	steady := p.bootMicros > 0 && now >= p.bootMicros+rebootSteadyMicros
	late := now >= p.startMicros+patience
	switch {
	case s.state == Holding, s.state == Passed && !late: // the final check follows
	case late, steady && s.while != nil && s.whileMicros == 0:
		p.step = nil
		if s.state == Active {
			g.setState(s, Active, now)
		}
		g.answerRequest("The lab rebooted " + strings.Join(p.started, ", ") + " to verify your work. ")
	case steady && s.state == Active && len(p.pending) > 0 && g.mayReboot():
		g.rebootPending(now)
	}
}
