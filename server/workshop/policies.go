package workshop

import (
	"time"

	"quorumlab/server/workshop/scoring"
)

// cellKey identifies one person's work on one item.
type cellKey struct{ learner, item string }

// debriefKey identifies one of a person's incidents.
type debriefKey struct {
	learner  string
	incident uint64
}

// Policies holds what is needed to score the runs of some people in a workshop.
type Policies struct {
	workshop *Workshop
	items    map[string]Item
	attempts map[string]ExamAttempts
	help     map[cellKey]map[string]time.Time
	decided  map[cellKey][]scoring.DecidedWork
	regrades map[resultKey]Regrade
	debriefs map[debriefKey]Submission // the first run that reached each
}

// NewPolicies takes the exam attempts by person. Add all their help, runs and regrades before scoring a run.
func NewPolicies(w *Workshop, attempts map[string]ExamAttempts) *Policies {
	p := &Policies{workshop: w, items: map[string]Item{}, attempts: attempts, help: map[cellKey]map[string]time.Time{}}
	p.decided = map[cellKey][]scoring.DecidedWork{}
	p.regrades = map[resultKey]Regrade{}
	p.debriefs = map[debriefKey]Submission{}
	for _, it := range w.Items {
		p.items[it.Key()] = *it
	}
	return p
}

// AddHelp records that a person opened a hint or the solution. The earliest time counts.
func (p *Policies) AddHelp(l *Learner, exercise, what string, opened time.Time) {
	key := cellKey{l.ID, exercise}
	if p.help[key] == nil {
		p.help[key] = map[string]time.Time{}
	}
	p.help[key][what] = scoring.Earliest(p.help[key][what], opened)
}

// AddRun records what a run means for others. Declining it or accepting it as late covers the work before it, and its
// debrief ends its incident. Other runs can be omitted.
func (p *Policies) AddRun(l *Learner, run Submission) {
	if run.Debriefed && run.Incident != 0 {
		key := debriefKey{l.ID, run.Incident}
		if first, found := p.debriefs[key]; !found || run.Sent.Before(first.Sent) {
			p.debriefs[key] = run
		}
	}
	if run = p.WithDecision(l, run); run.Decision == scoring.Declined || run.Decision == scoring.AcceptedLate {
		key := cellKey{l.ID, run.Exercise}
		p.decided[key] = append(p.decided[key], scoring.DecidedWork{
			Decision: run.Decision, Entry: run.Learner, Attempt: run.Attempt, From: run.MissedSince, To: run.Sent,
		})
	}
}

// WithDecision returns a run with the decision that applies to it. In earlier releases, declining a run or accepting it
// as late had an effect only while it missed a deadline, and accepting it made no other run count.
func (p *Policies) WithDecision(l *Learner, run Submission) Submission {
	if !run.Decided.IsZero() || run.Decision != scoring.Declined && run.Decision != scoring.AcceptedLate {
		return run
	}
	var why string
	if run.MissedSince, why = p.Of(l, run.Exercise).MissedSince(run.Sent, run.Attempt); why == "" {
		run.Decision = scoring.Undecided
	} else if run.Decision == scoring.AcceptedLate {
		run.MissedSince = run.Sent
	}
	return run
}

// AttemptsOf returns a person's exam attempts.
func (p *Policies) AttemptsOf(l *Learner) ExamAttempts { return p.attempts[l.ID] }

// InitialStandings returns results that include help, but no runs yet.
func (p *Policies) InitialStandings() Standings {
	all := Standings{}
	for key, opened := range p.help {
		st := all.Of(key.learner, key.item)
		_, st.Solution = opened[SolutionHelp]
		st.Hints = len(opened) - Bit(st.Solution)
		st.Forfeited = st.Solution && p.workshop.SolutionCost == 100 && !p.items[key.item].Sealed()
	}
	return all
}

// Of returns the deadlines and costs that apply to a person's runs of an exercise.
func (p *Policies) Of(l *Learner, exercise string) *scoring.Policy {
	w, it := p.workshop, p.items[exercise]
	policy := &scoring.Policy{
		Window: w.WindowOf(it, l), LatePercent: w.Late, HintCost: w.HintCost, SolutionCost: w.SolutionCost,
		Decided: p.decided[cellKey{l.ID, exercise}], Worth: it.Worth,
	}
	if corrections := w.Corrections.EverApplied(exercise); len(corrections) > 0 { // they can change a run's maximum
		policy.Worth = corrections[0].Worth
	}
	if it.Sealed() { // it offers no help
		policy.HintCost, policy.SolutionCost = 0, 0
	}
	for what, opened := range p.help[cellKey{l.ID, exercise}] {
		if what == SolutionHelp {
			policy.Solution = opened
		} else {
			policy.Hints = append(policy.Hints, opened)
		}
	}
	if it.Kind == ExamItem {
		// After a merge, a person can have more attempts than the limit. The first ones count.
		attempts := p.attempts[l.ID]
		policy.AttemptRequired, policy.Attempts = w.ExamAttempts > 0 || it.Sealed(), map[string][]scoring.Gap{}
		for _, a := range attempts[:min(len(attempts), w.AttemptLimit(l))] {
			policy.Attempts[a.ID] = a.gaps(l, it.Sealed())
		}
	}
	return policy
}

// GradesUnfinished is always true for exam tasks, because the clock can end them at any point.
func (p *Policies) GradesUnfinished(exercise string) bool {
	return p.workshop.PartialCredit || p.items[exercise].Kind == ExamItem
}

// Score corrects a run's stored result, and sets its Score. It reports false for a run that the settings exclude from grading.
func (p *Policies) Score(l *Learner, run *Submission) bool {
	*run = p.WithDecision(l, *run)
	passedBefore := run.Passed
	p.correct(run)
	finished := !run.Unfinished || run.Passed && !passedBefore // a wrong check kept the browser from submitting it
	finished = finished || run.Debriefed && run.Incident != 0  // no later run of its incident can replace it
	run.Score = p.Of(l, run.Exercise).Score(scoring.Run{
		Points: run.Points, Received: run.Sent, Entry: run.Learner, Attempt: run.Attempt, Decision: run.Decision,
		Most: run.Most, Apart: run.Role == SideRun, Dropped: run.Role == DroppedRun,
	})
	if run.AfterDebrief = p.followsDebrief(l, run); run.AfterDebrief {
		run.Score.Counts = false
	}
	if run.Role == DraftRun && run.Unfinished && (run.Correction == nil || run.Correction.Regrade == "" || run.Points == 0) {
		return false
	}
	return run.Role != ReplacedRun && (finished || p.GradesUnfinished(run.Exercise))
}

// followsDebrief reports whether a run arrived after another one had revealed the cause of its incident. That includes a
// branch from before the debrief, because a run is as old as its last input.
func (p *Policies) followsDebrief(l *Learner, run *Submission) bool {
	first, found := p.debriefs[debriefKey{l.ID, run.Incident}]
	return found && run.Sent.After(first.Sent) && run.Trace != first.Trace
}
