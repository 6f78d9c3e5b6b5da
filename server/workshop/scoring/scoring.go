// Package scoring decides what a verified run is worth in a workshop. It has no storage and no
// clock, so the same runs and settings always give the same grade.
package scoring

import (
	"math"
	"time"
)

// Window holds the dates of an item. A zero time means that there is no such date.
type Window struct{ Opens, Due, Closes time.Time }

// Extend moves the due and closing dates to until, if they are earlier.
func (w Window) Extend(until time.Time) Window {
	for _, date := range []*time.Time{&w.Due, &w.Closes} {
		if !date.IsZero() && until.After(*date) {
			*date = until
		}
	}
	return w
}

// Closed reports whether the window has closed by a time.
func (w Window) Closed(at time.Time) bool { return !w.Closes.IsZero() && !at.Before(w.Closes) }

// Late reports whether a time is after the due date.
func (w Window) Late(at time.Time) bool { return !w.Due.IsZero() && at.After(w.Due) }

// Earliest returns the earliest time that is not zero, or zero.
func Earliest(times ...time.Time) (earliest time.Time) {
	for _, t := range times {
		if !t.IsZero() && (earliest.IsZero() || t.Before(earliest)) {
			earliest = t
		}
	}
	return earliest
}

// Decision is what staff decided about a run that missed a deadline. The values are stored.
type Decision int

const (
	Undecided      Decision = iota
	Migrated                // from an earlier release: counts, with the late penalty if it arrived after the due date
	AcceptedOnTime          // counts without the late penalty
	Declined
	AcceptedLate // counts, with the late penalty
)

// Run is a run with the points that its replay earned.
type Run struct {
	Points   int
	Received time.Time
	Entry    string // the learner entry that it was stored for
	Attempt  string // the exam attempt, if any
	Decision Decision
	Most     int  // the points that its replay could earn
	Apart    bool // it is not the one run of a sealed exam task
	Dropped  bool // it was that run, until staff declined work that may have been done while the exam was stopped
}

// Gap is a time during which work on an exam attempt does not count. A zero Before means that it has not ended.
type Gap struct{ After, Before time.Time }

// DecidedWork is the work between a deadline and a run that staff declined or accepted as late. A run is graded at
// several points, and none of those may escape the decision if the deadline moves.
type DecidedWork struct {
	Decision       Decision
	Entry, Attempt string
	From, To       time.Time
}

// Policy holds everything that affects one learner's grade for one exercise.
type Policy struct {
	Window
	LatePercent            int         // what a late run keeps
	HintCost, SolutionCost int         // percent of the earned points
	Hints                  []time.Time // when each distinct hint was first opened
	Solution               time.Time   // when the solution was first viewed

	Attempts        map[string][]Gap // for each exam attempt that is within the limit
	AttemptRequired bool
	Decided         []DecidedWork
	Worth           int // unless 0, a run's points are scaled to this maximum
}

// MissedSince returns why a run needs staff approval to count, and the first moment at which that applied. If the run
// needs no approval, it returns received and "".
func (p *Policy) MissedSince(received time.Time, attempt string) (since time.Time, why string) {
	gaps, allowed := p.Attempts[attempt]
	since = received
	if !allowed && (p.AttemptRequired || attempt != "") { // a restore can lose an attempt
		since, why = time.UnixMicro(1), "not part of an allowed exam attempt"
	}
	for _, gap := range gaps {
		if !received.After(gap.After) {
			break
		} else if gap.Before.IsZero() {
			since, why = gap.After.Add(time.Microsecond), "received after the exam ended"
		} else if received.Before(gap.Before) {
			since, why = gap.After.Add(time.Microsecond), "received while the exam was stopped"
		}
	}
	if p.Closed(received) {
		return Earliest(since, p.Closes), "received after closing"
	}
	return since, why
}

// Score is the value of a run, with the reasons for it.
type Score struct {
	Counts   bool
	Decision Decision // its own, or that of [DecidedWork]
	Missed   string   // see [Policy.MissedSince]
	Points   float64  // what the run earns if it counts
	OnTime   float64  // the same without the late penalty
	Late     bool
	Hints    int  // opened before the run was received
	Solution bool // viewed before the run was received
	HelpCost int  // percent
}

// decisionOn returns a run's own decision, or else that of the nearest later run whose work includes it.
func (p *Policy) decisionOn(run Run) Decision {
	nearest := DecidedWork{Decision: run.Decision}
	for _, d := range p.Decided {
		includes := run.Entry == d.Entry && run.Attempt == d.Attempt && !run.Received.Before(d.From) && !run.Received.After(d.To)
		if includes && run.Decision == Undecided && (nearest.To.IsZero() || d.To.Before(nearest.To)) {
			nearest = d
		}
	}
	return nearest.Decision
}

// Score applies the policy to a run. Help that the learner opened afterwards costs nothing.
func (p *Policy) Score(run Run) Score {
	s := Score{Decision: p.decisionOn(run)}
	_, s.Missed = p.MissedSince(run.Received, run.Attempt)
	if run.Dropped && s.Missed == "" {
		s.Missed = "possibly entered while the exam was stopped"
	}
	if run.Apart && s.Missed == "" {
		s.Missed = "not a continuation of the task's run"
	}
	s.Late = s.Decision == AcceptedLate ||
		s.Decision != AcceptedOnTime && (p.Late(run.Received) || s.Missed != "" && s.Decision != Migrated)
	s.Counts = s.Decision != Declined && (s.Missed == "" || s.Decision != Undecided)
	for _, opened := range p.Hints {
		if !opened.After(run.Received) {
			s.Hints++
		}
	}
	s.HelpCost = s.Hints * p.HintCost
	if s.Solution = !p.Solution.IsZero() && !p.Solution.After(run.Received); s.Solution {
		s.HelpCost += p.SolutionCost
	}
	s.HelpCost = min(s.HelpCost, 100)
	hundredths := run.Points * (100 - s.HelpCost)
	if p.Worth > 0 && run.Most > 0 {
		hundredths = (hundredths*p.Worth + run.Most/2) / run.Most
	}
	s.OnTime = float64(hundredths) / 100
	if s.Late {
		hundredths = (hundredths*p.LatePercent + 50) / 100
	}
	s.Points = float64(hundredths) / 100
	return s
}

// SameTerms reports whether a run would be worth the same if it arrived at another time, also after reopening, and would
// be on the same side of a viewed solution.
func (p *Policy) SameTerms(run Run, other time.Time) bool {
	x, y := p.Score(run), p.Score(Run{Received: other, Entry: run.Entry, Attempt: run.Attempt})
	return p.Late(run.Received) == p.Late(other) && x.Missed == y.Missed && x.Decision == y.Decision &&
		x.HelpCost == y.HelpCost && x.Solution == y.Solution
}

// Round rounds a sum of points to hundredths, the precision of every grade.
func Round(points float64) float64 { return math.Round(points*100) / 100 }
