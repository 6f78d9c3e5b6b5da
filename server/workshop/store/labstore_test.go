package store_test

import (
	"errors"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestOnlyUnusedLabsArePruned(t *testing.T) {
	ctx, c := t.Context(), NewCourse(t, "task="+ExerciseA)
	s := c.Store
	runOf := func(lab string) []byte {
		return []byte(strings.Replace(RecordingText("kill-the-leader", 1, 0), strings.Repeat("b", 64), lab, 1))
	}
	bob := c.NewClient().Join("Bob").Learner
	_, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: "W"}, StoreLab(t, s, "workshop"), []*workshop.Edition{{ID: "a"}})
	NoError(t, err)
	_, err = AddSubmission(ctx, s, bob, "kill-the-leader", runOf(StoreLab(t, s, "submitted")))
	NoError(t, err)
	_, err = s.Work.AppendInputs(ctx, bob, "kill-the-leader", "", "", &workshop.News{Run: workshop.NewID(), Begun: runOf(StoreLab(t, s, "unfinished"))})
	NoError(t, err)
	unused := StoreLab(t, s, "unused")
	NoError(t, s.Labs.PruneLabs(ctx, StoreLab(t, s, "current")))
	for _, content := range []string{"workshop", "submitted", "unfinished", "current"} {
		if got, err := s.Labs.LabWasm(ctx, workshop.Hash(content)); err != nil || string(got) != content {
			t.Errorf("lab %q: %q, %v", content, got, err)
		}
	}
	if _, err := s.Labs.LabWasm(ctx, unused); !errors.Is(err, workshop.ErrNone) {
		t.Errorf("the unused lab: %v", err)
	}
}
