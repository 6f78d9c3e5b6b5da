package grader

import (
	"slices"
	"testing"

	"quorumlab/lab/event"
)

// listen returns the feedback events from now on, as "what: text".
func (r *outcomeRun) listen() *[]string {
	var said []string
	emit := r.emit
	r.emit = func(e event.Event) {
		emit(e)
		if e.Type == event.Feedback {
			said = append(said, e.What+": "+e.Text)
		}
	}
	return &said
}

func TestFeedbackFollowsThePresentWithoutACheck(t *testing.T) {
	r := newOutcomeRun(t, nil)
	said := r.listen()
	r.set("a", true)
	r.damage = []string{"A key is gone."}
	r.set("b", true)
	r.wait(3)
	r.damage = nil
	r.set("b", false)
	r.wait(3)
	want := []string{"step: b is off", ": ", "rule: A key is gone.", "step: b is off"}
	if !slices.Equal(*said, want) {
		t.Errorf("got %q, want %q", *said, want)
	}
}

func TestExamHasNoFeedback(t *testing.T) {
	r := newOutcomeRun(t, func(s *Spec) { s.Exam = true })
	said := r.listen()
	r.set("a", true)
	if len(*said) > 0 {
		t.Errorf("got %q", *said)
	}
}
