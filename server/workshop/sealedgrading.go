package workshop

import (
	"encoding/json"
	"slices"
	"time"

	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop/scoring"
)

// RunRole is the place of a submission in a sealed task. Other submissions have none. The values are stored.
type RunRole string

// The roles.
const (
	FinalRun    RunRole = "final"    // the main run as the attempt left it
	FlaggedRun  RunRole = "flagged"  // the same, with inputs that may have been entered while the exam was stopped
	EarlierRun  RunRole = "earlier"  // the main run at a deadline, after which its work is worth less
	DueRun      RunRole = "due"      // the same, as the attempt ended. The learner was told that it counts, so no date replaces it
	SideRun     RunRole = "side"     // any other run; it counts only if staff accept it
	DroppedRun  RunRole = "dropped"  // a flagged run that staff declined; the main run has continued without that work
	ReplacedRun RunRole = "replaced" // it has been continued since, and is neither counted nor listed
	DraftRun    RunRole = "draft"    // a runbook's saved script; until the learner submits it, only its regrade can count
)

// RunToGrade is one state of a sealed task that needs a grade.
type RunToGrade struct {
	recording.Recording
	Entry    string
	Received time.Time // of its last input
	Role     RunRole
}

// ToGrade returns the runs to grade once the attempt has ended. The main run is first. Any others that were graded
// earlier are replaced, except a [DueRun].
func (t TaskRuns) ToGrade(policy *scoring.Policy, attempt string) (all []RunToGrade) {
	add := func(source *SavedRun, n int, role RunRole) {
		if rec := t.upTo(source, n); n > 1 { // the first input only loads the exercise
			all = append(all, RunToGrade{rec, source.Learner, t.arrivals(rec.Inputs)[n-1], role})
		}
	}
	m := t.Main()
	arrivals, later := t.arrivals(m.Inputs), 0.0 // the best terms of any later input
	for n := len(m.Inputs); n > 1; n-- {
		score := policy.Score(scoring.Run{Points: 1, Most: 1, Received: arrivals[n-1], Entry: m.Source.Learner, Attempt: attempt})
		terms := score.Points * float64(Bit(score.Counts))
		switch doubted := len(m.Doubts) > 0 && m.Doubts[0] < n; {
		case n < len(m.Inputs) && terms <= later:
		case doubted:
			add(m.Source, n, FlaggedRun)
		case n < len(m.Inputs):
			add(m.Source, n, EarlierRun)
		default:
			add(m.Source, n, FinalRun)
		}
		later = max(later, terms)
	}
	side := func(source *SavedRun, n int) {
		inputs := source.inputs()[:n]
		listed := func(r RunToGrade) bool { return len(r.Inputs) == n && shared(r.Inputs, inputs) == n }
		if shared(inputs, m.Inputs) == n || slices.ContainsFunc(all, listed) {
			return
		} else if n <= source.Joined { // staff have declined it, and can undo that
			add(source, n, FlaggedRun)
		} else if t.hasDroppedWork(inputs) {
			add(source, n, DroppedRun)
		} else {
			add(source, n, SideRun)
		}
	}
	for _, d := range t.Decided {
		if source := t.longest(d.Inputs, func(r *SavedRun) int { return r.Joined }); source != nil {
			side(source, len(d.Inputs))
		}
	}
	for _, r := range t.Saved {
		source := t.longest(r.inputs(), func(r *SavedRun) int { return len(r.inputs()) })
		side(source, len(source.inputs()))
	}
	return all
}

// hasDroppedWork reports whether a run has doubted inputs that have since left the main run.
func (t TaskRuns) hasDroppedWork(inputs []recording.Input) bool {
	for _, r := range t.Saved {
		common := shared(r.inputs(), inputs)
		if slices.ContainsFunc(r.Doubts, func(at int) bool { return r.Joined <= at && at < common }) {
			return true
		}
	}
	return false
}

// longest returns the first of the saved runs that start with some inputs and have the highest measure, or nil.
func (t TaskRuns) longest(inputs []recording.Input, measure func(*SavedRun) int) (found *SavedRun) {
	for _, r := range t.Saved {
		if shared(r.inputs(), inputs) == len(inputs) && (found == nil || measure(r) > measure(found)) {
			found = r
		}
	}
	return found
}

// NewSealedUpload prepares a run of a sealed task for grading: it gives the last command time to take effect, and then
// ends the task. The trace is that of the learner's inputs alone.
func NewSealedUpload(entry string, rec recording.Recording, e *Edition, own *Variant, attempt string) (*Upload, error) {
	spec, err := grader.Parse(own.Spec)
	if err != nil {
		return nil, err
	}
	if len(rec.Inputs) == 0 {
		return nil, ErrInvalidUpdate
	}
	rec = *TruncateRun(rec, len(rec.Inputs))
	run, err := NewRecordingUpload(entry, &rec, e, own, attempt)
	if err != nil {
		return nil, err
	}
	// The lab has refused any later input, and told the learner so.
	end, judging := min(rec.Ticks, spec.LastInputTick()), recording.MaxTicks-spec.LastInputTick()
	inputs := slices.DeleteFunc(slices.Clone(rec.Inputs), func(in recording.Input) bool { return in.Tick > end })
	inputs = inputs[:min(len(inputs), MaxSealedInputs)] // earlier releases stored one more
	rec.Inputs = append(inputs, recording.Input{Tick: end, Data: json.RawMessage(`{"type":"finish"}`)})
	rec.Ticks = end + judging
	text, err := json.Marshal(rec)
	if err != nil {
		return nil, err
	}
	run.SHA256, run.Help = Hash(string(text)), nil
	run.Packed, err = Compress(text)
	return run, err
}

// NewDecidedRun takes the recording of a submission from [NewSealedUpload].
func NewDecidedRun(text []byte, decision scoring.Decision) (DecidedRun, error) {
	var rec recording.Recording
	err := json.Unmarshal(text, &rec)
	return DecidedRun{slices.DeleteFunc(rec.Inputs, isEnd), decision == scoring.Declined}, err
}

// ListOnce removes the submissions that repeat another one: the browser and the server can both submit the same inputs.
// Of those it keeps the one with the ID best, or else one that staff have decided on, or else the highest.
func ListOnce(runs []*Submission, best string) []*Submission {
	rank := func(run *Submission) []int {
		return []int{Bit(run.ID == best), Bit(run.Decision != scoring.Undecided), run.Points, Bit(!run.Unfinished)}
	}
	type key struct{ trace, entry, attempt string }
	kept := map[key]*Submission{}
	for _, run := range runs {
		k := key{run.Trace, run.Learner, run.Attempt}
		if kept[k] == nil || slices.Compare(rank(run), rank(kept[k])) > 0 {
			kept[k] = run
		}
	}
	return slices.DeleteFunc(slices.Clone(runs), func(run *Submission) bool {
		return run.Trace != "" && kept[key{run.Trace, run.Learner, run.Attempt}] != run
	})
}
