package engine

import (
	"bytes"

	"quorumlab/grader"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// Exercise is one that recordings may be about.
type Exercise struct {
	SHA256 string // hex, of JSON
	JSON   []byte // Spec compiled; what a recording carries as "spec"
	Spec   *grader.Spec
}

// Verdict is the grader's, with what it was derived from.
type Verdict struct {
	grader.Verdict
	ExerciseSHA256 string `json:"exerciseSha256"`
	Lab            string `json:"lab"`    // hex SHA-256 of the lab.wasm that judged
	Ticks          int    `json:"ticks"`  // replayed, of 10 ms
	Events         int    `json:"events"` // of these ticks
	EventsSHA256   string `json:"eventsSha256"`
}

// Follower makes a grader's report of the lines of a run's events.
type Follower struct {
	Report *grader.Report
	Loaded bool // the lab has taken the exercise
	Done   bool // the grader has given its verdict, which nothing that follows changes
}

// Follow begins a report on an attempt at an exercise.
func Follow(spec *grader.Spec) *Follower { return &Follower{Report: grader.NewReport(spec)} }

// See takes the next event's line. Lines that are not a grader's are not
// decoded: that would cost more than running the world.
func (f *Follower) See(line []byte) {
	if !IsEvent(line, kinds) {
		return
	}
	e, err := event.Decode(line)
	if err != nil {
		return
	}
	f.Loaded = f.Loaded || e.Type == event.Exercise
	f.Done = f.Done || e.Type == event.Verdict
	f.Report.Observe(&e)
}

// Verdict returns the grader's verdict on a run that ends here.
func (f *Follower) Verdict(e *Exercise, run Result) *Verdict {
	f.Report.End(int64(run.Ticks) * recording.TickMicros)
	return &Verdict{
		Verdict: f.Report.Verdict(), ExerciseSHA256: e.SHA256,
		Lab: run.Lab, Ticks: run.Ticks, Events: run.Events, EventsSHA256: run.Hash,
	}
}

// Followed are the types of events that a Follower has to see, in order.
var Followed = []event.Type{
	event.Ready, event.Command, event.Echo, event.Exercise, event.StepState, event.Violation, event.Finding, event.Verdict,
	event.Check,
}

var kinds = EventTypes(Followed...)

// EventTypes are types of events in the form that Is looks for.
func EventTypes(types ...event.Type) [][]byte {
	var all [][]byte
	for _, t := range types {
		all = append(all, []byte(`"type":"`+string(t)+`"`))
	}
	return all
}

// typeWithin is how far into a line its type stands: after the time.
const typeWithin = 64

// IsEvent says, without decoding it, whether a line is an event of one of these
// types. It may be wrong in saying yes, for an event that quotes another.
func IsEvent(line []byte, types [][]byte) bool {
	head := line[:min(len(line), typeWithin)]
	for _, t := range types {
		if bytes.Contains(head, t) {
			return true
		}
	}
	return false
}
