package grading_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
)

// TestAChangedExercise: a run is judged by the exercise that the workshop began with, also
// when the server has another one under its name by now.
func TestAChangedExercise(t *testing.T) {
	r := NewRoom(t, func(ctx context.Context, client string, e *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
		kept, err := e.Exercise()
		if err != nil || kept.Spec.Title != "As it was" || kept.ForSeed(1).SHA256 != strings.Repeat("a", 64) {
			return nil, verdict.Refuse(verdict.CodeUnknownExercise, "judged by %+v (%v)", kept, err)
		}
		return PassAll(ctx, client, e, decode)
	})
	spec := json.RawMessage(`{"id":"kill-the-leader","title":"As it was","world":{"members":3},"steps":[{"id":"a","title":"A","until":"leader","points":6}]}`)
	w, err := AddWorkshop(t.Context(), r.Store, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "kill-the-leader", Points: 6, Variants: []workshop.Variant{{SHA256: strings.Repeat("a", 64), Spec: spec}}}})
	if err != nil {
		t.Fatal(err)
	}
	bob := r.NewVisitor()
	bob.SendForm("/join", "code", w.Code, "name", "Bob")
	bob.SubmitRun("kill-the-leader", bob.OwnRun("kill-the-leader", 1))
	WaitFor(t, "the run is judged", func() bool { _, body := bob.Visit("/api/v1/class/runs"); return !strings.Contains(body, "waiting") })
	if _, body := bob.Visit("/api/v1/class/runs"); !strings.Contains(body, `"kill-the-leader":"passed"`) {
		_, mine := bob.Visit("/my/")
		t.Errorf("%s\n%s", body, mine)
	}
}
