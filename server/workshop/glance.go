package workshop

import (
	"fmt"
	"time"
)

// When the board shows a learner as away or stuck. A browser reports an open exercise every 30 seconds.
const (
	AwayAfter   = 3 * time.Minute
	SilentAfter = 5 * time.Minute // without an input
	leastStuck  = 8 * time.Minute // without a step
)

// Glance is a cell of the board: how somebody is doing with an exercise.
type Glance struct {
	*Standing
	Is          string // passed, waiting, review, solution, saved, working, stuck, away, begun or none
	Step, Steps int
	Hints       int
	Begun       int           // how often
	Since       time.Duration // at this step
	Why         string        // they are stuck
}

// glance judges by what is known at an instant. work is the run somebody was last at, if
// it is of this exercise; latest tells that they have not gone to another one since.
func glance(now time.Time, e *Edition, st *Standing, work *Work, begun int, latest bool) *Glance {
	if st == nil {
		st = &Standing{}
	}
	g := &Glance{Standing: st, Is: "none", Begun: max(begun, st.Tries), Hints: st.Hints, Steps: len(e.Steps)}
	if work != nil {
		g.Step, g.Hints, g.Since = min(work.Passed, g.Steps), max(work.Hints, st.Hints), now.Sub(work.Moved)
	}
	switch {
	case st.Earned || st.Read:
		g.Is = "passed"
	case st.Waiting > 0:
		g.Is = "waiting"
	case st.NeedsReview():
		g.Is = "review"
	case st.Forfeited || work != nil && work.Revealed: // its steps would look like progress, but earn nothing
		g.Is = "solution"
	case work == nil && (st.Draft || st.Tries > 0), work != nil && IsLesson(e.ID):
		g.Is = "saved"
	case work == nil:
	case g.Steps == 0 && (st.Graded() || !latest): // a private task or a pool does not list its steps
		g.Is = "saved"
	case !latest:
		g.Is = "begun"
	case now.Sub(work.Seen) > AwayAfter:
		g.Is = "away"
	case now.Sub(work.Typed) > SilentAfter:
		g.Is, g.Why = "stuck", fmt.Sprintf("No input for %s", FormatMinutes(now.Sub(work.Typed)))
	case g.Since > max(leastStuck, time.Duration(e.Minutes)*time.Minute):
		g.Is, g.Why = "stuck", fmt.Sprintf("At step %d for %s", g.Step+1, FormatMinutes(g.Since))
		if g.Step == g.Steps {
			g.Why = fmt.Sprintf("All steps done for %s, but not passed", FormatMinutes(g.Since))
		}
	default:
		g.Is = "working"
	}
	return g
}
