package workshop

import (
	"encoding/json"
	"fmt"
	"slices"

	"quorumlab/grader"
	"quorumlab/lab/recording"
)

// RegradeState is how far the regrade of one run is. The values are stored.
type RegradeState string

// The states. Only Regraded and RegradeAccepted replace a run's result.
const (
	RegradeWaiting  RegradeState = "waiting"
	Regraded        RegradeState = "regraded"
	RegradeSame     RegradeState = "same"     // the run's own result is also that of this version
	RegradeNewer    RegradeState = "newer"    // the run began with a later version
	RegradeReview   RegradeState = "review"   // the replays differ, or there is no new result
	RegradeAccepted RegradeState = "accepted" // staff chose the new result
	RegradeKept     RegradeState = "kept"     // staff chose the old one
)

// Regrade is the result of one run with one new version.
type Regrade struct {
	Submission, Correction string
	State                  RegradeState
	Passed                 bool
	Points, Most           int    // Most is 0 without a new result
	Verdict                string // JSON; only loaded where it is needed
	Why                    string // it needs review
}

// RebaseRun returns a run's inputs as a recording of another variant. The lab and the seed stay the same. The
// recording is extended if the new checks may need more time than the old ones.
func RebaseRun(rec recording.Recording, v *Variant) (*recording.Recording, error) {
	spec, err := grader.Parse(v.Spec)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnsupported, err)
	}
	load, err := json.Marshal(map[string]any{"type": "exercise", "id": spec.ID, "sha256": v.SHA256, "spec": v.Spec})
	if err != nil {
		return nil, err
	}
	if load, err = recording.Canonical(load); err != nil {
		return nil, err
	}
	rec.Exercise = &recording.Exercise{ID: spec.ID, SHA256: v.SHA256}
	rec.Inputs = slices.Clone(rec.Inputs)
	lastTick := 0
	for i, in := range rec.Inputs {
		var input struct{ Type string }
		if json.Unmarshal(in.Data, &input) == nil && input.Type == "exercise" {
			rec.Inputs[i].Data = load
		}
		lastTick = in.Tick
	}
	needed := int(spec.EndMicros()/recording.TickMicros) + 1
	if !spec.Sealed { // a sealed run has settled before its last input, which ends it
		needed = max(needed, minSettleTicks)
	}
	rec.Ticks = min(max(rec.Ticks, lastTick+needed), recording.MaxTicks)
	return &rec, nil
}

// delayMarginTicks allows for a prompt that moves again, because the inputs that preceded it had an effect on timing.
const delayMarginTicks = 5

// DelayInputs returns a run whose inputs enter slightly more than a time later, apart from those that load the exercise.
func DelayInputs(rec recording.Recording, micros int64) *recording.Recording {
	ticks := int(micros/recording.TickMicros) + delayMarginTicks
	rec.Ticks = min(rec.Ticks+ticks, recording.MaxTicks)
	rec.Inputs = slices.Clone(rec.Inputs)
	for i, in := range rec.Inputs {
		if in.Tick > 0 {
			rec.Inputs[i].Tick = min(in.Tick+ticks, rec.Ticks)
		}
	}
	return &rec
}
