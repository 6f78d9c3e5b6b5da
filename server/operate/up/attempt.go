package up

import (
	"encoding/json"

	"quorumlab/grader"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// attempt follows the grader of a programming exercise, which runs inside the simulation.
type attempt struct {
	follower *engine.Follower
	graded   chan struct{}
}

// load queues the exercise for the first tick.
func (s *Session) load(e *engine.Exercise) error {
	s.attempt = &attempt{follower: engine.Follow(e.Spec), graded: make(chan struct{})}
	s.log.state.Exercise = &recording.Exercise{ID: e.Spec.ID, SHA256: e.SHA256}
	data, err := json.Marshal(map[string]any{
		"type": "exercise", "id": e.Spec.ID, "sha256": e.SHA256, "spec": json.RawMessage(e.JSON),
	})
	if err == nil {
		data, err = recording.Canonical(data)
	}
	s.Input(data)
	return err
}

func (a *attempt) see(line []byte) {
	if a == nil || a.follower.Done {
		return
	}
	if a.follower.See(line); a.follower.Done {
		close(a.graded)
	}
}

// Finish tells the grader that the learner's client has exited. The session must have an exercise.
func (s *Session) Finish() { s.enqueue(&input{Type: "finish"}) }

// Graded is closed when the exercise has a result, which can be while the client is still running.
func (s *Session) Graded() <-chan struct{} { return s.attempt.graded }

// Verdict returns the result. [Session.Graded] must be closed.
func (s *Session) Verdict() grader.Verdict { return s.attempt.follower.Report.Verdict() }
