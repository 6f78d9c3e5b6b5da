package workshop

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop/scoring"
)

// Verification returns how far the server is with the latest work on an item.
func (st *Standing) Verification() string {
	switch {
	case st.Waiting > 0:
		return "verifying"
	case st.NeedsReview():
		return "review"
	case st.Pending && !st.Passed:
		return "saved"
	case st.Graded() || st.Withheld:
		return "verified"
	}
	return "none"
}

// Standing is a person's result for one item.
type Standing struct {
	Tries, Waiting int       // submitted runs, and those of them that are not verified yet
	Passed         bool      // a run that counts has passed
	Points         float64   // of the best run, or of the override
	Most           int       // points available
	Late           bool      // Points would be higher if all work had been on time
	Reason         string    // for the override
	Best           string    // the submission that counts
	Sent           time.Time // when that arrived
	Refusal        string    // why the newest run was rejected, if no run counts

	Unfinished bool // the best run was graded from saved inputs and did not pass
	Pending    bool // saved inputs will be graded, or a run will be graded again
	Unverified bool // the latest inputs have no result yet
	Failed     bool // a run could not be graded
	HelpCost   int  // percent that the best run lost for hints and the solution
	Hints      int  // distinct hints opened in all runs
	Solution   bool // the solution was viewed
	Draft      bool // a runbook has a draft, or a lesson was opened
	Read       bool // a lesson was read to its end

	AfterSolution bool // Points are those of a run that followed a view of the solution
	Forfeited     bool // the solution was viewed, and costs all points of later work
	Earned        bool // a run has passed that is not such work

	// Held is the best run that does not count, if accepting it would raise the grade. Undecided runs come first.
	Held *Submission
	// Flagged is the best run, if it has work that may have been done during a pause and staff have not decided on it.
	Flagged *Submission
	// FirstUnmet is the index of the first step that the best run did not meet, or -1. Only statistics load it.
	FirstUnmet int
	// Withheld is set in a learner's view of a result that staff have not released; see [Workshop.Withhold].
	Withheld bool
	// SetAside is set in such a view if a run of a sealed task waits for staff, whatever it would earn.
	SetAside bool

	Attempt    string  // the exam attempt of the best run, if any
	Corrected  string  // the reasons for the corrections that changed Points
	Credited   bool    // Points come from a correction instead of a run
	Recounted  bool    // the best run's points include credit for a step, or leave one out
	Calculated float64 // what Points would be without the override, if there is one
	LeftOut    bool    // a correction has taken the item out of everyone's total

	// Rest is set for a task of a pool that is left out, unless its grade is an override.
	Rest *RestOfExam

	held         [2]*Submission // the best undecided run, and the best declined one
	onTime       float64        // what Points would be if no run were late
	afterDebrief float64        // the most that a run would have earned, had it not followed its debrief
}

// Standings are results by person and item key.
type Standings map[string]map[string]*Standing

// Of returns a result, and adds an empty one if there is none.
func (all Standings) Of(learner, key string) *Standing {
	if all[learner] == nil {
		all[learner] = map[string]*Standing{}
	}
	if all[learner][key] == nil {
		all[learner][key] = &Standing{}
	}
	return all[learner][key]
}

// Add includes a scored run in the result.
func (st *Standing) Add(run Submission) {
	st.Tries += Bit(!run.Unfinished)
	st.Pending = st.Pending || run.Correction != nil && run.Correction.Waiting
	st.Unverified = run.State == StateWaiting && run.Unfinished // runs are added in the order of their arrival
	switch score := run.Score; {
	case run.State == StateFailed:
		st.Failed = true
		st.Waiting += Bit(!run.Unfinished)
	case run.State == StateWaiting && run.Unfinished:
		st.Pending = true
	case run.State == StateWaiting:
		st.Waiting++
	case run.State == StateRefused:
		if st.Best == "" {
			st.Refusal = run.Verdict
		}
	case run.AfterDebrief:
		st.afterDebrief = max(st.afterDebrief, score.OnTime)
	case !score.Counts:
		if best := &st.held[Bit(score.Decision == scoring.Declined)]; *best == nil || score.OnTime > (*best).Score.OnTime {
			*best = new(run)
		}
	default:
		if st.Best == "" || score.Points > st.Points || score.Points == st.Points && run.Passed && !st.Passed {
			st.Best, st.Points, st.Most, st.Sent = run.ID, score.Points, run.Most, run.Sent
			st.HelpCost, st.Unfinished = score.HelpCost, run.Unfinished && !run.Passed
			st.Attempt, st.Corrected = run.Attempt, run.correctedBy()
			st.Recounted = run.recounted()
			st.AfterSolution = score.Solution
			if st.Flagged = nil; run.Role == FlaggedRun && score.Decision == scoring.Undecided {
				st.Flagged = new(run)
			}
		}
		// The best run can be the part that was on time, while the late run that completed it earns less.
		st.onTime = max(st.onTime, score.OnTime)
		st.Late = st.Points < st.onTime
		st.Passed, st.Refusal = st.Passed || run.Passed, ""
		st.Earned = st.Earned || run.Passed && !(score.Solution && st.Forfeited)
	}
	st.Held = nil
	for _, held := range st.held {
		if st.Held == nil && held != nil && held.Score.OnTime > st.Points {
			st.Held = held
		}
	}
}

// Withhold removes everything from a learner's exam results that depends on how well they did, unless staff have
// released them.
func (w *Workshop) Withhold(results map[string]*Standing) {
	for _, it := range w.Items {
		if st := results[it.Key()]; st != nil && it.Kind == ExamItem && w.ExamWithheld() {
			st.Credited = false // credit is not a submission
			*st = Standing{
				Tries: st.Tries, Waiting: st.Waiting, Pending: st.Pending, Unverified: st.Unverified,
				Withheld: st.Graded() || st.Held != nil || st.Tries > 0,
				SetAside: it.Sealed() && st.held[0] != nil,
			}
		}
	}
}

// Override applies the latest override of a grade, after all runs were added. One that was removed changes nothing.
func (st *Standing) Override(m Mark) {
	if m.Points >= 0 {
		st.Calculated = st.Points
		st.Points, st.Reason, st.Late, st.Held, st.Flagged = m.Value(), m.Reason, false, nil, nil
		st.Corrected = ""
		st.AfterSolution = false
	}
}

// Graded reports whether there is a grade. No grade differs from a grade of 0.
func (st *Standing) Graded() bool {
	return !st.LeftOut && (st.Best != "" || st.Reason != "" || st.Credited)
}

// staffReason returns why the grade has points from staff instead of a replay, or "".
func (st *Standing) staffReason() string {
	if st.Graded() && (st.Credited || st.Recounted) {
		return cmp.Or(st.Reason, st.Corrected)
	}
	return st.Reason
}

// NeedsReview reports whether staff have yet to accept or decline a run.
func (st *Standing) NeedsReview() bool {
	return st.Held != nil && st.Held.Score.Decision == scoring.Undecided
}

// State returns the state's name in the API and in exports.
func (st *Standing) State() string {
	switch {
	case st == nil || st.Tries == 0 && st.Best == "":
		return "none"
	case st.Passed:
		return "passed"
	case st.Waiting > 0:
		return "waiting"
	}
	return "open"
}

// Summary describes the result in the same words for learners and staff. It is empty without any work.
func (st *Standing) Summary(most int, started bool) string {
	var parts []string
	points := fmt.Sprintf("%s of %s", FormatPoints(st.Points), readable.Count(most, "point"))
	say := func(applies bool, text string) {
		if applies {
			parts = append(parts, text)
		}
	}
	switch {
	case st.LeftOut:
		return "Left out of the total by staff: " + st.Corrected
	case st.Reason != "":
		return points + ", set by staff: " + st.Reason
	case st.Read:
		return "Done"
	case st.SetAside:
		return "Submitted. Some commands count only if staff accept them. Results are not released yet"
	case st.Withheld && st.Tries == 0 && !started:
		return "Results are not released yet"
	case st.Withheld:
		return "Submitted. Results are not released yet"
	case st.Credited:
		parts = append(parts, points)
	case st.Late:
		parts = append(parts, "Late: "+points, "With all work on time, it would be "+FormatPoints(st.onTime))
	case st.Recounted && st.Passed:
		parts = append(parts, "Passed: "+points)
	case st.Recounted:
		parts = append(parts, "Not passed: "+points)
	case st.Passed && st.Unfinished:
		parts = append(parts, "Passed and verified. An unfinished run scored higher and counts: "+points)
	case st.Passed:
		parts = append(parts, "Passed and verified: "+points)
	case st.Unfinished:
		parts = append(parts, "Unfinished, verified so far: "+points)
	case st.Best != "":
		parts = append(parts, "Not passed, verified: "+points)
	case st.Refusal != "":
		parts = append(parts, "Rejected: "+st.Refusal)
	}
	say(st.Corrected != "", "Corrected by staff: "+st.Corrected)
	say(st.Flagged != nil, "Flagged, because some of the work may have been done while the exam was stopped")
	say(st.HelpCost > 0, fmt.Sprintf("%d%% deducted for help", st.HelpCost))
	say(st.Forfeited && st.Points < float64(most), "Work after viewing the solution earns no points")
	say(st.afterDebrief > st.Points, "Work on an incident after its debrief does not count")
	say(st.Waiting > 0 && !st.Failed, "Submitted, waiting for verification")
	say(st.Failed, "A run is saved but could not be verified. Staff can retry it")
	if st.Held != nil && st.Held.Role == FlaggedRun && st.Held.Score.Missed == "" {
		parts = append(parts, "Staff declined work that may have been done while the exam was stopped")
	} else if st.Held != nil {
		parts = append(parts, "A saved run was "+cmp.Or(st.Held.Score.Missed, "received after a deadline"))
		say(st.NeedsReview(), "It counts if staff accept it")
		say(!st.NeedsReview(), "Staff declined it")
	}
	say(st.Unverified && !st.Passed && st.Waiting == 0, "Latest work saved, not verified yet")
	say(len(parts) == 0 && (started || st.Draft), inProgress)
	return strings.Join(parts, ". ")
}

const inProgress = "In progress, saved"

// SummaryWithoutGrade describes an item that has ended without a grade, which counts as 0. It is empty if there is a grade,
// or if [Standing.Summary] has more to say.
func (st *Standing) SummaryWithoutGrade(most int, started bool) string {
	switch st.Summary(most, started) {
	case "", inProgress:
		return "No graded work: 0 of " + readable.Count(most, "point")
	}
	return ""
}

// SummaryAfterExam is [Standing.Summary] for an exam task while no attempt is in progress.
func (st *Standing) SummaryAfterExam(most int, started bool) string {
	return strings.Replace(st.Summary(most, started), inProgress, "Opened, but no command was entered", 1)
}
