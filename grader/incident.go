package grader

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/observe/damage"
)

const (
	// assessEveryMicros is the resolution of the time to recovery.
	assessEveryMicros = 500_000
	// stalledMicros without a response means that the workload's current request is stuck.
	stalledMicros = 4_000_000

	hiddenProblem  = "the cluster responds, but the incident is not fully repaired"
	notLasting     = "the cluster responds, but the repair would not survive a reboot"
	escalatedEarly = "you escalated before the repair was verified"
	endedByRule    = "a rule was broken"

	unrepairedDiagnosis = " A diagnosis earns its point only together with the repair."
	undiagnosedRecovery = "the cluster recovered automatically, which counts only if you name the cause correctly"
)

// clusterRequirements apply to every incident. Their feedback says no more than a dashboard does.
var clusterRequirements = []struct{ condition, problem string }{
	{"leader", "etcd has no leader"},
	{"all([m.healthy for m in members])", "an etcd member is not healthy"},
	{"len(voters) >= 3 and not learners", "etcd needs at least three members, all of them voting"},
	{"not alarms", "an etcd alarm is active"},
}

// incidentState is the grader's state for an incident. It assesses the repair throughout, to time the recovery, but
// reports nothing until the learner names a cause, and judges that diagnosis only at the end.
type incidentState struct {
	log                   *debriefLog
	requirements          []*condition.Condition
	reboots               rebootTest
	redundant, quorumLost *condition.Condition // see debriefCluster

	named           []string // the latest diagnosis
	namedMicros     int64
	unanswered      bool // the diagnosis has not had feedback yet
	escalated       bool
	dueMicros       int64  // of the next assessment
	recoveredMicros int64  // since when there has been no problem; 0 while there is one
	problem         string // in full, which may reveal the cause
	broken          string // the default rules that the last final check found broken
	vague           string // replaces that in the feedback if it is only damage which may reveal the cause
}

func (g *Grader) compileIncident() error {
	g.incident = &incidentState{log: newDebriefLog(g.spec.Incident.Hosts, g.spec.Incident.Reboot)}
	g.incident.reboots.bootedMicros = map[string]int64{}
	var err error
	if g.incident.redundant, err = compileAt("leader and len(voters) >= 3", g.spec.ID, "incident"); err != nil {
		return err
	}
	if g.incident.quorumLost, err = compileAt("quorum_lost", g.spec.ID, "incident"); err != nil {
		return err
	}
	for _, r := range clusterRequirements {
		compiled, err := compileAt(r.condition, g.spec.ID, "incident")
		if err != nil {
			return err
		}
		g.incident.requirements = append(g.incident.requirements, compiled)
	}
	return nil
}

func (in *incidentState) observe(e *event.Event) {
	in.log.Observe(e)
	in.reboots.observe(e)
	if e.Type != event.Incident || e.What != "resolve" && e.What != "escalate" {
		return
	}
	if e.Text != "" && e.Text != strings.Join(in.named, " ") {
		in.named, in.namedMicros = strings.Fields(e.Text), e.T
	}
	in.escalated, in.unanswered, in.dueMicros = in.escalated || e.What == "escalate", true, 0
}

func (g *Grader) tickIncident(now int64) {
	in, repair := g.incident, g.steps[1]
	if g.version != g.model.Version() || now >= in.dueMicros {
		g.version = g.model.Version()
		redundant, _ := in.redundant.Holds(g.model)
		quorumLost, _ := in.quorumLost.Holds(g.model)
		in.log.Update(now, debriefCluster{Redundant: redundant, QuorumLost: quorumLost})
		g.judgeNevers() // after the update, because a fatal rule ends the incident
	}
	if g.done || now < in.dueMicros {
		return
	}
	in.dueMicros = now + assessEveryMicros
	feedback, detail := g.assessRepair(now)
	if len(in.reboots.pending) > 0 {
		if in.escalated {
			g.endIncident(escalatedEarly)
		}
		if g.done || !g.followReboot(now, feedback == "") {
			return
		}
		in.log.Refuse(now, "after the reboot of "+in.reboots.failed+", "+cmp.Or(detail, feedback))
	}
	if in.problem = cmp.Or(detail, feedback); feedback != "" {
		in.recoveredMicros = 0
	} else if in.recoveredMicros == 0 {
		in.recoveredMicros = now
	}
	if in.escalated {
		g.endIncident(cmp.Or(in.problem, escalatedEarly))
		return
	}
	if g.spec.Sealed {
		g.verifySealed(now)
		return
	}
	if in.named == nil {
		return
	}
	if rebooted := in.reboots.failed; rebooted != "" && feedback == "" {
		feedback = "the repair has not survived a reboot of " + rebooted + " yet"
	} else if rebooted != "" {
		feedback = "after the reboot of " + rebooted + ", " + feedback
	}
	if feedback == "" && now >= max(in.recoveredMicros+repair.HoldMicros, in.namedMicros+settleOnMachinesMicros) {
		if g.isRepaired(now) {
			g.rebootNext(in.reboots.targets(g.spec.Incident), now)
			return
		}
	}
	state := Active
	if feedback == "" {
		state, feedback = Holding, "the cluster has recovered"
	}
	if in.unanswered && in.problem != "" {
		in.log.Refuse(now, in.problem)
	}
	if in.unanswered || state != repair.state || feedback != repair.seen {
		in.unanswered = false
		g.reportStep(repair, state, feedback)
	}
}

// verifySealed does for a sealed incident what `lab resolve` does otherwise, but only at the end, and only once.
func (g *Grader) verifySealed(now int64) {
	in, hold := g.incident, g.steps[1].HoldMicros
	switch {
	case !g.ended:
	case in.reboots.failed != "":
		g.endIncident("after the reboot of " + in.reboots.failed + ", " + cmp.Or(in.problem, "the cluster was not stable"))
	case in.problem == "" && now >= in.recoveredMicros+hold && g.isRepaired(now):
		g.rebootNext(in.reboots.targets(g.spec.Incident), now)
	case now >= g.sealed.endMicros+incidentPatienceMicros:
		g.endIncident(cmp.Or(in.problem, in.broken, "the cluster did not stay healthy"))
	}
}

// isRepaired is the final check: the default rules, and the repair step without a cached result.
func (g *Grader) isRepaired(now int64) bool {
	return g.checkRules(now) && g.incident.broken == "" && g.holdsNow(g.steps[1])
}

// checkRules updates what is known of the default rules, and reports false if the audit has no result yet.
func (g *Grader) checkRules(now int64) bool {
	found, done := g.audit(now)
	if !done {
		return false
	}
	own := slices.DeleteFunc(slices.Clone(found), func(f damage.Finding) bool { return !f.ByLearner })
	told := append(g.ruleViolations(), firstDamage(own)...)
	g.incident.vague = ""
	if len(told) == 0 && len(found) > 0 {
		told, g.incident.vague = describeDamage(found), notLasting
		if slices.ContainsFunc(found, func(f damage.Finding) bool { return f.Kind != damage.Restart }) {
			g.incident.vague = hiddenProblem
		}
	}
	g.incident.broken = strings.Join(abridge(told), " ")
	return true
}

// assessRepair returns the first unmet requirement, or "". If the feedback withholds something, detail has it.
func (g *Grader) assessRepair(now int64) (feedback, detail string) {
	in, repair := g.incident, g.steps[1]
	for i, requirement := range in.requirements {
		if holds, _ := requirement.Holds(g.model); !holds {
			return clusterRequirements[i].problem, ""
		}
	}
	request := in.log.LastRequest()
	if !request.OK || now-request.T > stalledMicros {
		return "the workload's requests are failing", ""
	}
	if holds, err := g.holds(repair); !holds || err != nil {
		unmasked := *repair
		unmasked.withheld, unmasked.state = false, Failed
		return hiddenProblem, g.see(&unmasked)
	}
	if request.Keys > 0 && !g.spec.Incident.MayLose {
		return "acknowledged writes are missing. Recover them, or escalate if they are gone", ""
	}
	if in.broken != "" || in.escalated { // otherwise the rules, which are expensive, wait for the final check
		g.checkRules(now)
	}
	if in.vague != "" {
		return in.vague, in.broken
	}
	if broken := cmp.Or(strings.Join(g.activeNevers(), " "), in.broken); broken != "" {
		return RuleBroken + broken, ""
	}
	return "", ""
}

func (g *Grader) reportStep(s *step, state, seen string) {
	s.withheld, s.seen = true, seen
	g.decide(s, state, g.model.NowMicros())
}

// endIncident emits the debrief and the verdict. The repair passes if there is no problem.
func (g *Grader) endIncident(problem string) {
	if g.done {
		return
	}
	in, spec := g.incident, g.spec.Incident
	outcome := debriefOutcome{
		Problem: problem, RecoveredMicros: in.recoveredMicros, EndMicros: g.model.NowMicros(), NamedMicros: in.namedMicros,
		Correct: slices.Equal(slices.Sorted(slices.Values(in.named)), slices.Sorted(slices.Values(spec.CauseIDs()))),
	}
	titles := func(ids []string) string {
		var quoted []string
		for _, id := range ids {
			quoted = append(quoted, `"`+spec.Title(id)+`"`)
		}
		return cmp.Or(strings.Join(quoted, " and "), "no cause")
	}
	g.say(event.IncidentEvent{Stage: "ended"}.Flat())
	switch {
	case outcome.Correct && problem == "":
		outcome.Diagnosis = fmt.Sprintf("You correctly named %s.", titles(in.named))
		g.reportStep(g.steps[0], Passed, outcome.Diagnosis)
	case outcome.Correct:
		outcome.Diagnosis = fmt.Sprintf("You correctly named %s.", titles(in.named)) + unrepairedDiagnosis
		g.reportStep(g.steps[0], Failed, outcome.Diagnosis)
	default:
		outcome.Diagnosis = fmt.Sprintf("You named %s. The answer is %s.", titles(in.named), titles(spec.CauseIDs()))
		g.reportStep(g.steps[0], Failed, outcome.Diagnosis)
	}
	switch {
	case len(g.broken) > 0 && g.broken[len(g.broken)-1].Text == problem: // the verdict has that text as a violation
		g.reportStep(g.steps[1], Failed, endedByRule)
	case problem != "":
		g.reportStep(g.steps[1], Failed, problem)
	case g.spec.Sealed && spec.SelfHealing && !outcome.Correct:
		g.reportStep(g.steps[1], Failed, undiagnosedRecovery)
	default:
		g.reportStep(g.steps[1], Passed, "the cluster has recovered")
	}
	limit := math.MaxInt
	if g.spec.Sealed { // no attempt at a repair may score less than leaving the cluster alone
		limit = g.steps[1].points()
		g.deductBreaches(false, 0, limit)
	}
	for _, finding := range in.log.Findings(outcome) {
		if g.say(finding.Flat()); finding.Kind == "unsafe" {
			v := Violation{AtMicros: g.model.NowMicros(), Text: finding.Text, Points: min(finding.Amount, limit-g.lostBy)}
			if g.spec.Sealed {
				v.AtMicros = finding.At
			}
			g.deduct(v)
		}
	}
	g.conclude()
}
