package workshop

import (
	"encoding/json"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/server/workshop/scoring"
)

// RunCorrection is what corrections have done to a run's result.
type RunCorrection struct {
	Points, Most int         // of the run's own result
	Regrade      string      // the correction whose regrade replaces that, if any
	Applied      Corrections // those that the result comes from
	Waiting      bool        // for a regrade
	Review       bool        // a regrade waits for staff
	// Lower is the result of the latest correction, if the run keeps an earlier one because no grade may fall.
	Lower *scoring.Result
}

// resultKey names a regrade or, without a correction, a run's own result.
type resultKey struct{ submission, correction string }

// AddRegrade records a regrade. It needs its Verdict if the item has a correction of a step.
func (p *Policies) AddRegrade(r Regrade) {
	p.regrades[resultKey{r.Submission, r.Correction}] = r
}

// AddVerdict records a run's own verdict, which a correction of a step needs.
func (p *Policies) AddVerdict(submission, verdict string) {
	p.AddRegrade(Regrade{Submission: submission, Verdict: verdict})
}

// correct replaces a judged run's result by the corrected one: first by its regrades in order, and then for steps.
func (p *Policies) correct(run *Submission) {
	run.Correction = nil
	corrections := p.workshop.Corrections.Of(run.Exercise, run.Attempt)
	if len(corrections) == 0 || run.State != StateJudged {
		return
	}
	own := scoring.Result{Passed: run.Passed, Points: run.Points, Most: run.Most}
	result, done := own, &RunCorrection{Points: run.Points, Most: run.Most}
	for _, c := range corrections {
		r := p.regrades[resultKey{run.ID, c.ID}]
		regraded := scoring.Result{Passed: r.Passed, Points: r.Points, Most: r.Most}
		switch r.State {
		case RegradeWaiting:
			done.Waiting = true
		case RegradeReview:
			done.Review = !corrections.IsSuperseded(c.ID)
		case RegradeSame:
			if done.accepts(c, own, result) {
				result, done.Regrade, done.Applied = own, "", nil
			}
		case Regraded, RegradeAccepted:
			if done.accepts(c, regraded, result) {
				result, done.Regrade, done.Applied = regraded, c.ID, Corrections{c}
			}
		}
	}
	if ofSteps := corrections.where(func(c *Correction) bool { return c.Step != "" }); len(ofSteps) > 0 {
		corrected, unprotected := correctSteps(result, p.regrades[resultKey{run.ID, done.Regrade}].Verdict, ofSteps)
		if unprotected.Below(corrected) {
			done.Lower = &unprotected
		}
		if corrected != result {
			result, done.Applied = corrected, append(done.Applied, ofSteps...)
		}
	}
	run.Passed, run.Points, run.Most = result.Passed, result.Points, result.Most
	run.Correction = done
}

// accepts reports whether the result with a new version replaces the current one, and otherwise notes it.
func (done *RunCorrection) accepts(c *Correction, offered, current scoring.Result) bool {
	if !c.MayLower && offered.Below(current) {
		done.Lower = &offered
		return false
	}
	done.Lower = nil
	return true
}

// correctSteps gives credit for steps, and then leaves out others. A run that viewed the solution still earns nothing.
// It also returns the result that the run would have if every omission could lower it.
func correctSteps(result scoring.Result, verdictJSON string, corrections Corrections) (corrected, unprotected scoring.Result) {
	var verdict grader.Verdict
	if json.Unmarshal([]byte(verdictJSON), &verdict) != nil || verdict.Revealed {
		return result, result
	}
	// recount applies the credits, and the omissions that a filter selects.
	recount := func(omits func(*Correction) bool) scoring.Result {
		steps := make([]scoring.Step, len(verdict.Steps))
		for i, step := range verdict.Steps {
			steps[i] = scoring.Step{Points: step.Points, Of: step.Of}
			for _, c := range corrections.where(func(c *Correction) bool { return c.Step == step.ID }) {
				steps[i].Credited = c.Kind == GiveCredit
				steps[i].LeftOut = c.Kind == LeaveOut && omits(c)
			}
		}
		return result.Recount(steps)
	}
	protected := recount(func(c *Correction) bool { return c.MayLower })
	all := recount(func(*Correction) bool { return true })
	if all.Below(protected) {
		return protected, all
	}
	return all, all
}

// ApplyCorrections finishes a person's results after all runs and overrides were added. It applies the corrections
// that do not depend on a run.
func (p *Policies) ApplyCorrections(l *Learner, all Standings) {
	w := p.workshop
	if len(w.Corrections) == 0 {
		return
	}
	replaced := map[string]*Correction{} // the draws whose task is left out for this person only
	for _, it := range w.Items {
		corrections := p.correctionsFor(l, it.Key())
		if len(corrections) == 0 {
			continue
		}
		st := all.Of(l.ID, it.Key())
		if it.Kind != ExamItem || len(p.attempts[l.ID]) > 0 || st.Best != "" {
			st.giveCredit(corrections.where(func(c *Correction) bool { return c.Kind == GiveCredit }))
		}
		for _, c := range corrections {
			if c.RemovesColumn() {
				st.setCorrected(0, c)
				st.LeftOut, st.Reason = true, ""
			} else if c.Kind == LeaveOut && c.Step == "" {
				replaced[it.ID] = c
			}
		}
	}
	if len(replaced) > 0 {
		p.gradeOnOtherTasks(l, all, replaced)
	}
}

// correctionsFor returns the corrections that are in effect for what an item is to a person: in a sealed exam, the task
// that they drew.
func (p *Policies) correctionsFor(l *Learner, item string) Corrections {
	attempts := p.attempts[l.ID]
	attempts = attempts[:min(len(attempts), p.workshop.AttemptLimit(l))]
	return p.workshop.Corrections.where(func(c *Correction) bool {
		drawn := slices.ContainsFunc(attempts, func(a ExamAttempt) bool { return c.Covers(item, a.ID) })
		everyone := c.Pool == "" || c.RemovesColumn()
		return c.InEffect() && (drawn || everyone && c.HasItem(item))
	})
}

// giveCredit raises a grade to the credited points, which need no run and which no deduction or penalty reduces.
func (st *Standing) giveCredit(credits Corrections) {
	share := 0.0
	for _, c := range credits {
		if c.Step == "" {
			share = 1
		}
		share += c.StepShare
	}
	if share == 0 {
		return
	}
	if points := scoring.Round(min(share, 1) * float64(credits[0].Worth)); st.Reason != "" {
		st.Calculated = max(st.Calculated, points)
	} else if points > st.Points {
		st.setCorrected(points, credits...)
	}
}

// RestOfExam is the calculation for a task of a pool that is left out.
type RestOfExam struct {
	Points   float64 // in the other tasks
	Most     int
	Earned   float64 // the same share of this task
	MayLower bool    // otherwise, the task's own result counts if it is higher
}

// gradeOnOtherTasks gives each replaced draw the share that the person earned in the rest of the exam. Their percentage is
// thus what it would be without the task, and the exam has the same maximum for everyone.
func (p *Policies) gradeOnOtherTasks(l *Learner, all Standings, replaced map[string]*Correction) {
	points, most := 0.0, 0
	for _, it := range p.workshop.ExamItems() {
		if st := all.Of(l.ID, it.ID); replaced[it.ID] == nil && !st.LeftOut {
			points += st.Points
			most += it.Worth
		}
	}
	share := 1.0 // if nothing is left to fail
	if most > 0 {
		share = min(points/float64(most), 1)
	}
	for item, c := range replaced {
		st, earned := all.Of(l.ID, item), scoring.Round(share*float64(c.Worth))
		if st.Reason != "" {
			continue
		}
		st.Rest = &RestOfExam{Points: scoring.Round(points), Most: most, Earned: earned, MayLower: c.MayLower}
		if c.MayLower || earned > st.Points {
			st.setCorrected(earned, c)
		}
	}
}

// setCorrected gives a grade that comes from corrections instead of a run.
func (st *Standing) setCorrected(points float64, by ...*Correction) {
	st.Points = points
	st.Credited = true
	st.AfterSolution = false
	st.Corrected = Corrections(by).reasons()
	st.Late, st.Unfinished, st.HelpCost, st.Flagged = false, false, 0, nil
	if st.Held != nil && (by[0].Kind == LeaveOut || st.Held.Score.OnTime <= points) {
		st.Held = nil
	}
}

func (all Corrections) reasons() string {
	var reasons []string
	for _, c := range all {
		reasons = append(reasons, strings.TrimSuffix(c.Reason, "."))
	}
	return strings.Join(slices.Compact(reasons), "; ")
}

// correctedBy returns the reasons for the corrections that have changed the run's points, or "".
func (run *Submission) correctedBy() string {
	if c := run.Correction; c != nil && (c.Points != run.Points || c.Most != run.Most) {
		return c.Applied.reasons()
	}
	return ""
}

// recounted reports whether a correction of a step has changed the run's result.
func (run *Submission) recounted() bool {
	return run.Correction != nil && slices.ContainsFunc(run.Correction.Applied, func(c *Correction) bool { return c.Step != "" })
}
