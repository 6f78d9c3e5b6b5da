package class

import (
	"time"

	"quorumlab/server/internal/scoring"
)

// cellKey identifies one person's work on one item.
type cellKey struct{ learner, item string }

// policies holds what is needed to score the runs of some people in a workshop.
type policies struct {
	workshop *Workshop
	items    map[string]item
	attempts map[string]examAttempts
	help     map[cellKey]map[string]time.Time
}

// newPolicies takes the exam attempts by person. Add all their help before scoring a run.
func newPolicies(w *Workshop, attempts map[string]examAttempts) *policies {
	p := &policies{workshop: w, items: map[string]item{}, attempts: attempts, help: map[cellKey]map[string]time.Time{}}
	for _, it := range w.items {
		p.items[it.Key()] = *it
	}
	return p
}

// addHelp records that a person opened a hint or the solution. The earliest time counts.
func (p *policies) addHelp(l *Learner, exercise, what string, opened time.Time) {
	key := cellKey{l.ID, exercise}
	if p.help[key] == nil {
		p.help[key] = map[string]time.Time{}
	}
	p.help[key][what] = scoring.Earliest(p.help[key][what], opened)
}

// attemptsOf returns a person's exam attempts.
func (p *policies) attemptsOf(l *Learner) examAttempts { return p.attempts[l.ID] }

// initialStandings returns results that include help, but no runs yet.
func (p *policies) initialStandings() standings {
	all := standings{}
	for key, opened := range p.help {
		st := all.of(key.learner, key.item)
		_, st.Solution = opened[solutionHelp]
		st.Hints = len(opened) - bit(st.Solution)
	}
	return all
}

func (p *policies) of(l *Learner, exercise string) *scoring.Policy {
	w, it := p.workshop, p.items[exercise]
	policy := &scoring.Policy{
		Window: w.window(it.Section, l), LatePercent: w.Late, HintCost: w.HintCost, SolutionCost: w.SolutionCost,
	}
	for what, opened := range p.help[cellKey{l.ID, exercise}] {
		if what == solutionHelp {
			policy.Solution = opened
		} else {
			policy.Hints = append(policy.Hints, opened)
		}
	}
	if it.Kind == examItem {
		// After a merge, a person can have more attempts than the limit. The first ones count.
		attempts := p.attempts[l.ID]
		policy.AttemptRequired, policy.Attempts = w.ExamAttempts > 0, map[string]time.Time{}
		for _, a := range attempts[:min(len(attempts), w.attemptLimit(l))] {
			policy.Attempts[a.ID] = scoring.Earliest(a.Expires.Add(examLatency), a.Finished)
		}
	}
	return policy
}

// gradesUnfinished is always true for exam tasks, because the clock can end them at any point.
func (p *policies) gradesUnfinished(exercise string) bool {
	return p.workshop.PartialCredit || p.items[exercise].Kind == examItem
}

// score sets a run's Score. It reports false for a run that the settings exclude from grading.
func (p *policies) score(l *Learner, run *Submission) bool {
	run.Score = p.of(l, run.Exercise).Score(scoring.Run{
		Points: run.Points, Received: run.Sent, Attempt: run.attempt, Decision: run.Decision,
	})
	return !run.Unfinished || p.gradesUnfinished(run.Exercise)
}
