package grader

import (
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
)

// A sealed exam task has no result until [Grader.EndSealed]. The steps that describe an end state are then judged on the
// cluster alone, whatever happened before. The other steps describe an action, and stay passed once it was performed.

// incidentPatienceMicros is how long after the end of a sealed incident the cluster may take to count as recovered.
const incidentPatienceMicros = 30_000_000

// sealedState is the grader's state for a sealed task.
type sealedState struct {
	endMicros  int64            // when the judgment of the end state began; 0 until then
	unmet      map[*step]string // the end states that were false since then, with what was seen
	givenSteps map[*step]bool   // those that were true before the learner did anything
	givenRules []string         // the default rules that the task's own setup breaks

	givenDamage []damage.Finding // what it leaves for the audit to find
	leftDamage  []damage.Finding // what the audit has found at the end

	// restarted is set once the lab's restarts have ended. The default rules are then judged as they were before.
	restarted bool

	commands int  // how many had started at the last tick
	warned   bool // a `never` condition was true when the latest command started
	damaged  bool // the learner had broken a default rule by then
	breaches []breach
}

// breach is the first time that a `never` condition became true.
type breach struct {
	Violation
	rule *never
	// These describe the cluster just before the command that caused the breach. If one is true, that command may have
	// been a repair.
	afterWarning bool // a `never` condition was true
	afterDamage  bool // none was, but the learner had broken a default rule
}

// Seal returns the spec of an exercise as a task of a sealed exam, under another ID. It has no hints or explanations.
// It has no [Step.Fatal] rules either: such a step already loses its points, and a deduction would charge it twice.
func (s *Spec) Seal(id string) *Spec {
	sealed := *s
	sealed.ID, sealed.Exam, sealed.Sealed, sealed.Par, sealed.Steps = id, true, true, Par{}, slices.Clone(s.Steps)
	for i := range sealed.Steps {
		sealed.Steps[i].Hints, sealed.Steps[i].Explain = nil, ""
		sealed.Steps[i].Fatal = nil
	}
	return &sealed
}

// IsEndState reports whether a sealed task judges the step on the cluster as it is at the end.
func (s *Step) IsEndState() bool { return s.Final || s.Stays }

// EndMicros returns an upper bound on the time between [Grader.EndSealed] and the verdict.
func (s *Spec) EndMicros() int64 {
	micros := int64(0)
	for _, step := range s.Steps {
		micros = max(micros, step.HoldMicros)
	}
	for _, step := range s.Steps {
		perRestart := proofPatienceMicros + max(rebootSteadyMicros, step.HoldMicros) + 2*pollMicros
		micros += int64(len(step.targets())) * perRestart
	}
	if s.Incident != nil { // any machine may have become an etcd member, and the first reboot may be repeated
		reboots := int64(len(s.World.MachineNames()) + 1)
		micros += incidentPatienceMicros + reboots*(rebootPatienceMicros+rebootSteadyMicros)
	}
	if !s.allowed().skipsAudit() { // a write may hang before the patience begins, and again at its end
		micros += auditPatienceMicros + 2*writePatienceMicros
	}
	return micros + 2*pollMicros
}

// LastInputTick is the latest tick at which a sealed task can end and still get its verdict within a recording.
func (s *Spec) LastInputTick() int {
	return recording.MaxTicks - int(s.EndMicros()/recording.TickMicros) - 1
}

// EndSealed ends the attempt at a sealed task. The verdict follows within [Spec.EndMicros].
func (g *Grader) EndSealed() { g.ended = true }

// noteDamage runs at each tick of a sealed task, before any rule is judged.
func (g *Grader) noteDamage() {
	st := &g.sealed
	if st.unmet == nil {
		st.unmet, st.givenSteps, st.givenRules = map[*step]string{}, map[*step]bool{}, g.ruleViolations()
		if g.isAudited() {
			st.givenDamage = g.findDamage()
		}
	}
	if g.ended && st.endMicros == 0 {
		st.endMicros = g.model.NowMicros()
	}
	if commands := g.model.Commands(); commands != st.commands && len(st.breaches) < len(g.nevers) {
		st.commands, st.warned = commands, len(g.activeNevers()) > 0
		st.damaged = !st.warned && len(g.newViolations()) > 0
	}
}

// newViolations describes how the learner has broken the default rules.
func (g *Grader) newViolations() []string {
	given := func(text string) bool { return slices.Contains(g.sealed.givenRules, text) }
	return slices.DeleteFunc(g.ruleViolations(), given)
}

// newDamage describes what the audit has found and the setup did not break. The setup's fault can spread by itself, so in
// a task that is not solved, only what was traced to the learner counts.
func (g *Grader) newDamage(solved bool) []string {
	st := &g.sealed
	return describeDamage(slices.DeleteFunc(slices.Clone(st.leftDamage), func(f damage.Finding) bool {
		onBrokenMachine := slices.ContainsFunc(st.givenDamage, func(given damage.Finding) bool {
			return slices.Equal(given.Machines, f.Machines)
		})
		if solved {
			return slices.ContainsFunc(st.givenDamage, f.Same)
		}
		return onBrokenMachine || !f.ByLearner
	}))
}

// noteBreach defers the cost of a `never` condition to the end, where it is charged once.
func (g *Grader) noteBreach(n *never, v Violation) {
	st := &g.sealed
	if !slices.ContainsFunc(st.breaches, func(b breach) bool { return b.rule == n }) {
		st.breaches = append(st.breaches, breach{v, n, st.warned, st.damaged})
	}
}

// judgeEnd watches each end state for as long as it must hold, and then gives the verdict.
func (g *Grader) judgeEnd(now int64) {
	st, watching := &g.sealed, false
	g.judgeNevers()
	for _, s := range g.steps {
		g.follow(s, now)
		if _, failed := st.unmet[s]; failed || !s.IsEndState() || now > st.endMicros+s.HoldMicros {
			continue
		}
		if now == st.endMicros && s.check != nil {
			s.check.stale = nil
		}
		if holds, err := g.holds(s); !holds || err != nil {
			st.unmet[s] = g.examine(s).text
		} else {
			watching = watching || now < st.endMicros+s.HoldMicros
		}
	}
	if watching {
		return
	}
	var audited bool
	if st.leftDamage, audited = g.audit(now); !audited {
		return
	}
	met := func(s *step) bool {
		_, unmet := st.unmet[s]
		return s.IsEndState() && !unmet || !s.IsEndState() && s.state == Passed
	}
	if needed := g.neededRestarts(met); len(needed) > 0 && g.isSafe(needed) {
		g.startRestarts(needed, met, now)
		return
	}
	g.concludeSealed(now)
}

// endSealedRestarts charges a failed restart to its own step only. The other steps were judged before it.
func (g *Grader) endSealedRestarts(last restart, problem string) {
	g.sealed.restarted = true
	if problem != "" {
		seen := "after the lab " + last.describe("ed") + ": " + problem
		g.sealed.unmet[last.step] = seen
		if !last.step.IsEndState() {
			g.reportStep(last.step, Failed, seen)
		}
	}
	g.concludeSealed(g.model.NowMicros())
}

func (g *Grader) concludeSealed(now int64) {
	g.decideEnd(now)
	g.deductAtEnd()
	g.conclude()
}

// deduct records a violation that may have happened earlier.
func (g *Grader) deduct(v Violation) {
	g.broken = append(g.broken, v)
	g.lostBy += v.Points
	g.say(event.ViolationEvent{At: v.AtMicros, Text: v.Text, Step: v.Step, Seen: v.Seen, Penalty: v.Points}.Flat())
}

// scoreSealed follows [Verdict.score]. A recording that stops before the end was judged earns nothing, because its
// steps may have been undone.
func (v *Verdict) scoreSealed() {
	if !v.Complete {
		v.Points = 0
	}
	v.Passed = v.Passed && v.Points == v.Of
}
