package workshop

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop/scoring"
)

// In a sealed exam, each task has one main run per attempt, which only grows. Browsers upload runs under any number of
// IDs, and the server stores them all. The functions in this file decide which inputs are part of the main run.

// MaxTaskRuns is how many runs of one sealed task an attempt can store. Each change of device adds one.
const MaxTaskRuns = 100

// MaxSealedInputs leaves room in a recording for the input with which the server ends the task.
const MaxSealedInputs = recording.MaxInputs - 1

// SavedRun is what one browser has uploaded for a sealed task.
type SavedRun struct {
	*Work
	*recording.Recording
	Received []time.Time // when each input arrived
	Doubts   []int       // the positions from which inputs may have been entered while the exam was stopped
}

// DecidedRun is a graded run that staff have accepted or declined.
type DecidedRun struct {
	Inputs   []recording.Input
	Declined bool
}

// TaskRuns is everything that is stored for one sealed task in one attempt.
type TaskRuns struct {
	Saved   []*SavedRun
	Decided []DecidedRun
}

// MainRun is the run that counts, and that the learner continues.
type MainRun struct {
	recording.Recording
	Source *SavedRun // has its inputs, and perhaps more; nil if there are none
	Doubts []int     // as in [SavedRun], in order, without those that staff have accepted
}

// shared returns how many inputs two runs have in common at their start.
func shared(a, b []recording.Input) (n int) {
	for n < min(len(a), len(b)) && a[n].Tick == b[n].Tick && sameInput(a[n].Data, b[n].Data) {
		n++
	}
	return n
}

func sameInput(a, b []byte) bool {
	if bytes.Equal(a, b) {
		return true
	}
	x, err := recording.Canonical(a)
	y, _ := recording.Canonical(b) // if only this one fails, they differ
	return err == nil && bytes.Equal(x, y)
}

func (r *SavedRun) inputs() []recording.Input { return r.Recording.Inputs }

// Containing returns a saved run that starts with some inputs, or nil.
func (t TaskRuns) Containing(inputs []recording.Input) *SavedRun {
	for _, r := range t.Saved {
		if shared(r.inputs(), inputs) == len(inputs) {
			return r
		}
	}
	return nil
}

// Main returns the inputs that joined the main run when they arrived, as amended by staff: without doubted inputs that
// they declined, and with late ones that they accepted. A decision can thus be undone until the learner continues.
func (t TaskRuns) Main() (m MainRun) {
	for _, r := range t.Saved {
		if r.Joined > len(m.Inputs) {
			m.Source, m.Inputs = r, r.inputs()[:r.Joined]
		}
		m.Doubts = append(m.Doubts, slices.DeleteFunc(slices.Clone(r.Doubts), func(at int) bool { return at >= r.Joined })...)
	}
	slices.Sort(m.Doubts)
	for _, d := range t.Decided {
		if n := shared(d.Inputs, m.Inputs); !d.Declined && n == min(len(d.Inputs), len(m.Inputs)) {
			m.Doubts = slices.DeleteFunc(m.Doubts, func(at int) bool { return at < n })
		}
	}
	for _, d := range t.Decided {
		if d.Declined && len(m.Doubts) > 0 && m.Doubts[0] < len(d.Inputs) && shared(d.Inputs, m.Inputs) == len(d.Inputs) {
			m.Inputs, m.Doubts = m.Inputs[:m.Doubts[0]], nil
		}
	}
	for _, d := range t.Decided {
		extends := len(d.Inputs) > len(m.Inputs) && shared(d.Inputs, m.Inputs) == len(m.Inputs)
		if source := t.Containing(d.Inputs); !d.Declined && extends && source != nil {
			m.Source, m.Inputs = source, d.Inputs
		}
	}
	if m.Source != nil {
		m.Recording = t.upTo(m.Source, len(m.Inputs))
	}
	return m
}

// upTo returns a run with its first n inputs, and the time that is known to have passed before another one.
func (t TaskRuns) upTo(source *SavedRun, n int) recording.Recording {
	rec := *source.Recording
	if n < len(rec.Inputs) {
		rec.Ticks, rec.Inputs = rec.Inputs[n].Tick, rec.Inputs[:n]
	}
	for _, r := range t.Saved {
		if len(r.inputs()) == n && shared(r.inputs(), rec.Inputs) == n {
			rec.Ticks = max(rec.Ticks, r.Ticks)
		}
	}
	return rec
}

// arrivals returns when the server first had each input of a run.
func (t TaskRuns) arrivals(inputs []recording.Input) []time.Time {
	first := make([]time.Time, len(inputs))
	for _, r := range t.Saved {
		for i := range shared(r.inputs(), inputs) {
			first[i] = scoring.Earliest(first[i], r.Received[i])
		}
	}
	return first
}

// Relation is how an uploaded run relates to the main run. The values appear in the API.
type Relation string

// The relations.
const (
	IsMain   Relation = "main"
	IsBehind Relation = "behind" // the main run has its inputs, and more
	IsHeld   Relation = "held"   // it continues the main run, but arrived after the attempt
	IsFork   Relation = "fork"   // it contradicts the main run, or continues work that was not accepted
)

// Arrival is an upload of a sealed task.
type Arrival struct {
	*recording.Recording             // with all its inputs
	Attempt              ExamAttempt // as it is now
	Now                  time.Time
	Since                time.Time // of the device's previous upload of this run, or zero
	Contact              time.Time // of its previous upload of any task, or zero
	KnownBreaks          *int      // how many of the attempt's breaks the page knew of, if it says
}

// Admission is what becomes of an upload.
type Admission struct {
	Relation Relation
	Kept     int  // how many inputs the main run had
	Grows    bool // the upload's further inputs join the main run
	Doubted  bool // and they may have been entered while the exam was stopped
}

// Admit relates an upload to the runs that were stored before it.
func (t TaskRuns) Admit(u Arrival) Admission {
	m, a := t.Main(), u.Attempt
	common, result := shared(m.Inputs, u.Inputs), Admission{Relation: IsFork, Kept: len(m.Inputs)}
	own := max(1, result.Kept) // the first input only loads the exercise, and is the same in every run
	continuesHeld := func(r *SavedRun) bool { return shared(r.inputs(), u.Inputs) > own }
	switch {
	case m.Source != nil && m.Lab != u.Lab, common < min(len(m.Inputs), len(u.Inputs)):
	case len(u.Inputs) < len(m.Inputs):
		result.Relation = IsBehind
	case len(u.Inputs) == len(m.Inputs):
		result.Relation = IsMain
	case !a.InProgress() && u.Now.After(a.Cutoff):
		result.Relation = IsHeld
	case !slices.ContainsFunc(t.Saved, continuesHeld):
		if times := t.arrivals(m.Inputs); len(times) > 0 {
			u.Since = latest(u.Since, times[len(times)-1])
		}
		result.Relation, result.Grows, result.Doubted = IsMain, true, len(u.Inputs) > own && u.overlapsStop()
	}
	return result
}

// overlapsStop reports whether the clock was stopped at any time at which the upload's new inputs can have been
// entered. A connected page uploads its run when a break ends, so that its later inputs are beyond doubt. If it
// says which breaks it knew of, that also clears the tasks that it did not have open.
func (u Arrival) overlapsStop() bool {
	if u.KnownBreaks != nil {
		u.Since = latest(u.Since, u.Contact)
	}
	for i, b := range u.Attempt.Breaks {
		unknown := u.KnownBreaks != nil && *u.KnownBreaks <= i
		if b.Resumed.After(b.Cutoff) && (unknown || u.Since.Before(b.Resumed)) {
			return true
		}
	}
	return u.Attempt.Reason == Paused && u.Now.After(u.Attempt.Cutoff)
}

// isEnd reports whether an input ends a sealed task, as the lab would read it.
func isEnd(input recording.Input) bool {
	var one struct{ Type string }
	text, err := recording.Canonical(input.Data)
	return err == nil && json.Unmarshal(text, &one) == nil && one.Type == "finish"
}

// CheckSealedInputs refuses inputs with which a browser would have a task graded before the attempt ends.
func CheckSealedInputs(inputs []recording.Input) error {
	if slices.ContainsFunc(inputs, isEnd) {
		return ErrInvalidUpdate
	}
	return nil
}
