package workshop

import (
	"cmp"
	"encoding/json"
	"fmt"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop/scoring"
)

// A run's handicap is how long shorter runs that arrive after it may overtake it.
const (
	MaxHandicap        = 10 * time.Minute
	scriptHandicap     = MaxHandicap / 2
	UnfinishedHandicap = MaxHandicap // additional, because no one is waiting for the result
)

// handicapOf is proportional to the estimated cost of a replay.
func handicapOf(rec *recording.Recording) time.Duration {
	const perMemberTick, kubernetesFactor = 500 * time.Microsecond, 3
	handicap := time.Duration(rec.Ticks*rec.World.Size()) * perMemberTick
	if rec.World.Topology != "" {
		handicap *= kubernetesFactor
	}
	return min(handicap, MaxHandicap)
}

// LabOf returns the lab that a submission names, or "" for a runbook script.
func LabOf(submission []byte) string {
	var run struct{ Lab string }
	if json.Unmarshal(submission, &run) != nil {
		return ""
	}
	return run.Lab
}

// MaxTries is how many runs of one exercise a learner can submit.
const MaxTries = 500

// States of a submission.
const (
	StateWaiting = "waiting" // to be replayed
	StateJudged  = "judged"
	StateRefused = "refused" // it is no run of this exercise; the verdict says why
	StateFailed  = "failed"  // grading gave up; staff can retry it
)

// Submission is a run that somebody handed in.
type Submission struct {
	ID, Learner, Exercise, State string
	Passed                       bool
	Points, Most                 int
	Verdict                      string
	Sent                         time.Time

	Unfinished bool // the server made it from saved inputs
	Decision   scoring.Decision
	Score      scoring.Score // only set where the workshop's settings have been applied
	Attempt    string        // the exam attempt, if any

	Decided     time.Time // zero if there is no decision, or an earlier release stored it
	MissedSince time.Time // see [scoring.Policy.MissedSince]; as it was when staff decided

	Role  RunRole
	Trace string // equal for submissions with the same inputs

	Incident     uint64 // its number, if the item deals incidents; see [Edition.DealsIncidents]
	Debriefed    bool   // its replay reached the incident's debrief
	AfterDebrief bool   // set with Score: another run had reached that debrief, so this one never counts

	// Correction is set with Score if corrections cover the run. Passed, Points and Most are then the corrected ones.
	Correction *RunCorrection
}

// ErrTries says that there were too many.
var ErrTries = fmt.Errorf("you can submit at most %d runs of an exercise", MaxTries)

// Upload is a recording or a script that is ready to be stored.
type Upload struct {
	Learner, Exercise, Attempt string
	Packed                     []byte
	SHA256, Lab, Trace         string
	Deeds, Pauses              string // for finding identical runs
	Help                       []string
	Unfinished                 bool
	Handicap                   time.Duration
	Incident                   uint64 // see [Submission]
}

// NewRawUpload prepares a text for storing without parsing it, as a script needs.
func NewRawUpload(learner, exercise string, text []byte) (*Upload, error) {
	packed, err := Compress(text)
	sum := Hash(string(text))
	return &Upload{
		Learner: learner, Exercise: exercise, Packed: packed, SHA256: sum, Trace: sum, Lab: LabOf(text),
		Handicap: scriptHandicap,
	}, err
}

// NewRecordingUpload prepares a recording for storing. own must be the learner's variant of the exercise.
func NewRecordingUpload(learner string, rec *recording.Recording, e *Edition, own *Variant, attempt string) (*Upload, error) {
	text, err := json.Marshal(rec)
	if err != nil {
		return nil, err
	}
	run, err := NewRawUpload(learner, e.ID, text)
	if err != nil {
		return nil, err
	}
	pauses, err := json.Marshal(PausesIn(rec))
	if err != nil {
		return nil, err
	}
	run.Attempt, run.Help, run.Deeds, run.Pauses = attempt, HelpIn(rec.Inputs), commandsHash(rec, e, own), string(pauses)
	run.Handicap = handicapOf(rec)
	if e.DealsIncidents() {
		run.Incident = rec.Seed
	}
	run.Trace, err = traceOf(*rec)
	return run, err
}

// DefaultLab names the lab for a script, so that every grader gives it the same result, whatever its release.
func (run *Upload) DefaultLab(lab string) { run.Lab = cmp.Or(run.Lab, lab) }

// traceOf is equal for runs that differ only in how long they continue after the last input.
func traceOf(rec recording.Recording) (string, error) {
	rec.Ticks = 0
	text, err := json.Marshal(rec)
	return Hash(string(text)), err
}

// A saved run is replayed past its last input, so that the last command takes effect even if the
// device failed immediately afterwards. The maximum avoids replaying hours in an idle tab.
const (
	minSettleTicks = 120 * 1_000_000 / recording.TickMicros
	maxSettleTicks = 5 * minSettleTicks
)

// TruncateRun returns the run up to its nth input, followed by time to settle.
func TruncateRun(rec recording.Recording, n int) *recording.Recording {
	if n < len(rec.Inputs) {
		rec.Ticks = rec.Inputs[n].Tick
	}
	rec.Inputs = rec.Inputs[:n]
	last := rec.Inputs[n-1].Tick
	rec.Ticks = min(max(rec.Ticks, last+minSettleTicks), last+maxSettleTicks, recording.MaxTicks)
	return &rec
}

// ScriptMark starts a stored runbook script. A recording starts with a brace.
const ScriptMark = "script\n"
