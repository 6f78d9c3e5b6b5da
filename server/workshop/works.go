package workshop

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// MaxWorks is how often a learner can start an exercise.
const MaxWorks = 1000

// MaxBegunBytes limits the recording without inputs that starts a saved or presented run.
const MaxBegunBytes = 64 << 10

// Work is a run that goes on. The server has each input of it soon after it was given.
type Work struct {
	ID, Learner, Exercise, Device string
	Inputs                        int // that are kept
	Passed, Steps, Hints          int // as the browser says: for the board, never for a mark
	Typed, Moved, Began, Seen     time.Time

	Bytes       int       // of the stored inputs
	GradedSteps int       // Passed when the run was last graded
	GradeAt     time.Time // when to grade the run, or zero

	Attempt string // the exam attempt, if any
	Joined  int    // how many of its inputs have joined the main run of a sealed task; see [TaskRuns]

	Revealed bool // it plays the solution, so its steps earn nothing
}

// News is what a browser says of a run.
type News struct {
	Run    string            `json:"run"`             // an id that the browser made
	Begun  json.RawMessage   `json:"begun,omitempty"` // the recording without inputs; with the first news
	From   int               `json:"from"`            // the place of the first input
	Inputs []json.RawMessage `json:"inputs"`
	Ticks  int               `json:"ticks"`
	Passed int               `json:"passed"`
	Steps  int               `json:"steps"`
	Hints  int               `json:"hints"`
	Take   bool              `json:"take,omitempty"` // this device writes from now on

	Superseded bool `json:"superseded,omitempty"` // another device continued instead: store the run, but do not resume it
	Breaks     *int `json:"breaks,omitempty"`     // see [Arrival]
}

// Reasons why an update of a run is refused.
var (
	ErrDevice     = errors.New("you continued this exercise on another device")
	ErrDiverged   = errors.New("the server has other inputs for this run. Upload it under a new ID")
	ErrGap        = errors.New("inputs before these are missing")
	ErrRunTooLong = fmt.Errorf("this run is too long to store: the limits are %d MB, %d inputs and %d hours",
		recording.MaxBytes>>20, recording.MaxInputs, recording.MaxTicks/360_000)
	ErrTooManyStarts = fmt.Errorf("you can start an exercise at most %d times", MaxWorks)
	ErrTooManyRuns   = fmt.Errorf("an exam task can be continued in a new window at most %d times", MaxTaskRuns)
	ErrInvalidUpdate = errors.New("this is not a valid update of a run")
)

// Check rejects an update that is malformed or exceeds the limits of a recording.
func (n *News) Check() error {
	for _, input := range n.Inputs {
		var one recording.Input
		if json.Unmarshal(input, &one) != nil {
			return ErrInvalidUpdate
		}
	}
	small := func(n int) bool { return n >= 0 && n <= 1000 }
	switch {
	case len(n.Run) < 16 || len(n.Run) > 64 ||
		strings.ContainsFunc(n.Run, func(r rune) bool { return (r < '0' || r > '9') && (r < 'a' || r > 'z') }):
		return ErrInvalidUpdate
	case n.From < 0 || n.Ticks < 0 || !small(n.Passed) || !small(n.Steps) || !small(n.Hints):
		return ErrInvalidUpdate
	case n.Ticks > recording.MaxTicks || n.From > recording.MaxInputs-len(n.Inputs):
		return ErrRunTooLong
	}
	return nil
}
