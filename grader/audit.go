package grader

import (
	"fmt"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/damage"
)

// This file enforces the default rule that nothing is left broken. Exercises, incidents and sealed tasks all call
// [Grader.audit] before their verdict.

// Auditor finds what is broken in the cluster. cluster.World.NewAuditor returns one.
type Auditor interface {
	// NoteBaseline records what the cluster consists of.
	NoteBaseline()
	// Damage returns what is broken now, without a write. It takes no virtual time.
	Damage() []damage.Finding
	// TryWrites starts a write through each serving member. Poll the result once per tick.
	TryWrites() (result func() (failed []damage.Finding, done bool))
}

const (
	// auditPatienceMicros is how long damage that no command explains may take to heal, such as an election or the
	// restart of a container.
	auditPatienceMicros = 10_000_000
	// writePatienceMicros bounds the time of [Auditor.TryWrites].
	writePatienceMicros = 6_000_000
	// auditReuseMicros is how long a look at the cluster stays valid without a command, which covers healthy writes.
	auditReuseMicros = 500_000
)

// auditState is what the grader remembers between two audits.
type auditState struct {
	// exempt was broken in the baseline, and its machine has had damage at every look since.
	exempt []damage.Finding
	// reported is the result of the latest audit, until the learner changes something.
	reported []damage.Finding

	commandMicros int64 // the learner's latest command; the remaining fields describe the time since
	seen          []damage.Finding
	seenMicros    int64
	damagedMicros int64                           // since when there has been damage; 0 while there is none
	writes        func() ([]damage.Finding, bool) // nil unless they are under way
	failed        []damage.Finding
	wroteMicros   int64 // when the latest writes ended; 0 if there were none
}

func (a *auditState) observe(e *event.Event) {
	switch {
	case e.Type == event.Change, e.Type == event.Fault:
		a.reported = nil
	case e.Type == event.Incident && (e.What == "reboot" || e.What == "restart"):
		a.wroteMicros = 0
	}
}

// NoteBaseline tells the audit what works at the start. Call it between the start script and the fault.
func (g *Grader) NoteBaseline() {
	if g.isAudited() {
		g.auditor.NoteBaseline()
		g.auditing.exempt = g.auditor.Damage()
	}
}

func (g *Grader) isAudited() bool {
	return g.auditor != nil && !g.spec.IsProgram() && !g.spec.allowed().skipsAudit()
}

// noteRepairs ends the exemption of what has been repaired, so that it cannot be broken again for free.
func (g *Grader) noteRepairs() {
	if len(g.auditing.exempt) > 0 {
		g.findDamage()
	}
}

// findDamage returns what is broken now and was not in the baseline, whether or not the exercise allows it.
func (g *Grader) findDamage() []damage.Finding {
	a, found := &g.auditing, g.auditor.Damage()
	// One finding can hide another on its machine, so an exemption ends only when that machine has none.
	a.exempt = slices.DeleteFunc(a.exempt, func(old damage.Finding) bool {
		return !slices.ContainsFunc(found, func(f damage.Finding) bool { return slices.Equal(f.Machines, old.Machines) })
	})
	return slices.DeleteFunc(found, func(f damage.Finding) bool { return slices.ContainsFunc(a.exempt, f.Same) })
}

// audit returns the damage that the exercise does not allow. done is false while writes are under way, or while the
// damage may still heal. A check on request does not wait for that.
func (g *Grader) audit(now int64) (found []damage.Finding, done bool) {
	a := &g.auditing
	if !g.isAudited() {
		return nil, true
	}
	if a.commandMicros != g.activity.lastMicros {
		*a = auditState{exempt: a.exempt, commandMicros: g.activity.lastMicros}
	}
	if g.awaitsWrites(now) {
		return nil, false
	}
	if a.seenMicros == 0 || now >= a.seenMicros+auditReuseMicros {
		a.seen, a.seenMicros = g.findDamage(), now
	}
	if found = g.spec.allowed().Unexcused(a.seen); len(found) > 0 {
		a.wroteMicros = 0
	} else if a.wroteMicros == 0 || len(a.failed) > 0 && now >= a.wroteMicros+pollMicros {
		a.writes = g.auditor.TryWrites()
		return nil, false
	} else {
		found = a.failed
	}

	if len(found) == 0 {
		a.damagedMicros = 0
	} else if a.damagedMicros == 0 {
		a.damagedMicros = now
	}
	// A sealed task has one result, so even the learner's own restart gets the time to end.
	mayHeal := g.spec.Sealed || !slices.ContainsFunc(found, func(f damage.Finding) bool { return f.ByLearner })
	if len(found) > 0 && mayHeal && now < a.damagedMicros+auditPatienceMicros && !g.final.requested {
		return nil, false
	}
	a.reported = found
	g.traceAudit(found)
	return found, true
}

// awaitsWrites polls the audit's writes, and reports whether they are still under way.
func (g *Grader) awaitsWrites(now int64) bool {
	a := &g.auditing
	if a.writes == nil {
		return false
	}
	failed, done := a.writes()
	if done {
		a.writes, a.failed, a.wroteMicros = nil, g.spec.allowed().Unexcused(failed), now
		g.judged, g.final.retryMicros = false, 0
	}
	return !done
}

// traceAudit tells an author what `allow` would have to list: the findings, and the allowed damage of their kinds.
func (g *Grader) traceAudit(found []damage.Finding) {
	if g.trace == nil {
		return
	}
	for _, f := range slices.Concat(g.auditing.seen, found) {
		if slices.ContainsFunc(found, func(other damage.Finding) bool { return other.Kind == f.Kind }) {
			g.trace(event.ScriptEvent{Source: "broken", Subject: string(f.Kind), Machines: f.Machines}.Flat())
		}
	}
}

// firstDamage describes the most basic of some findings, because its repair often ends the others too.
func firstDamage(found []damage.Finding) []string {
	switch texts := describeDamage(found); len(texts) {
	case 0, 1:
		return texts
	case 2:
		return []string{texts[0] + " One more thing is broken."}
	default:
		return []string{fmt.Sprintf("%s %d more things are broken.", texts[0], len(texts)-1)}
	}
}

// describeDamage returns the texts of some findings, each once.
func describeDamage(found []damage.Finding) (texts []string) {
	for _, f := range found {
		if !slices.Contains(texts, f.Text) {
			texts = append(texts, f.Text)
		}
	}
	return texts
}
