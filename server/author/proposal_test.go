package author

import (
	"slices"
	"testing"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/event"
	"quorumlab/lab/observe/damage"
)

func TestProposalReplacesWhatDoesNotCoverTheEndState(t *testing.T) {
	trace := Trace{Exercise: &exercises.Exercise{Spec: grader.Spec{Allow: grader.Allow{
		Change: []string{"a"},
		Broken: []grader.Exception{{Kind: damage.Member, Machines: []string{"m2"}}, {Kind: damage.Slow, Machines: []string{"m1"}}},
	}}}}
	for _, e := range []event.Event{
		{T: 1, What: "broken", Key: "disk", Members: []string{"m1"}}, // repaired since
		{T: 2, What: "broken", Key: "member", Members: []string{"m3"}},
		{T: 2, What: "broken", Key: "member", Members: []string{"m3"}},
		{T: 2, What: "broken", Key: "alarm"},
		{T: 2, What: "allow", Key: "mode", OK: true},
		{T: 2, What: "allow", Key: "mode", OK: true},
	} {
		trace.See(&e)
	}
	want := []string{`change: ["a", "mode"]`, "broken: {member: 1, slow: [m1], alarm: all}"}
	if got := trace.Proposal(); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}
