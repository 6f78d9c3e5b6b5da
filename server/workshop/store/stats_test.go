package store_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

// TestSame shows runs with the same commands and pauses side by side, and no others.
func TestSame(t *testing.T) {
	r := NewRoom(t, PassAll)
	id, code := r.NewInstructor("Ada").NewWorkshop("W", "kill-the-leader")
	lines := []string{"lab kill leader", "etcdctl member list", "etcdctl put a b", "etcdctl get a"}
	for _, c := range []struct {
		name  string
		pause int
		lines []string
	}{
		{"Bob", 100, lines}, {"Eve", 101, lines}, {"Slow", 150, lines}, {"Other", 100, append(slices.Clone(lines[:3]), "etcdctl get --prefix a")}, {"Short", 100, lines[:3]}, {"Short too", 100, lines[:3]},
	} {
		v := r.NewVisitor()
		v.SendForm("/join", "code", code, "name", c.name)
		if status, body := v.SubmitRun("kill-the-leader", v.TypedRun("kill-the-leader", c.pause, c.lines...)); status != 202 {
			t.Fatalf("%s: %d %s", c.name, status, body)
		}
	}
	w, err := r.Store.Records.WorkshopByID(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	book, err := r.Store.Grades.Gradebook(t.Context(), w)
	if err != nil {
		t.Fatal(err)
	}
	if same, err := r.Store.Grades.Same(t.Context(), book); err != nil || len(same) != 1 || same[0].Names != "Bob, Eve" {
		t.Errorf("%v, %v; expected Bob and Eve alone", same, err)
	}
}

// TestStats tells how an exercise went, and where people stop.
func TestStats(t *testing.T) {
	s := OpenStore(t, t.TempDir())
	now := time.Unix(1_800_000_000, 0)
	s.SetClock(func() time.Time { return now })
	ctx := t.Context()
	w, err := AddWorkshop(ctx, s, "ada", workshop.Rules{Title: "W"}, "lab", []*workshop.Edition{{ID: "kill-the-leader", Title: "Kill the leader", Points: 6, Steps: []string{"One", "Two", "Three"}}})
	if err != nil {
		t.Fatal(err)
	}
	for i, passed := range []int{1, 1, 0, 3, 3} {
		l, _, err := AddLearner(ctx, s, w, fmt.Sprint("Seat ", i))
		if err != nil {
			t.Fatal(err)
		}
		began := now
		one := NewsOf(0, "a")
		text, _ := json.Marshal(With(With(one, "passed", passed), "run", strings.Repeat(fmt.Sprint(i), 16)))
		var told workshop.News
		if err := json.Unmarshal(text, &told); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Work.AppendInputs(ctx, l.ID, "kill-the-leader", "", "", &told); err != nil {
			t.Fatal(err)
		}
		if passed == 3 {
			now = now.Add(time.Duration(i) * time.Minute)
			sent, err := AddSubmission(ctx, s, l.ID, "kill-the-leader", []byte(RecordingText("kill-the-leader", 7, 1)))
			if err != nil {
				t.Fatal(err)
			}
			sent.State, sent.Passed, sent.Points, sent.Most, sent.Verdict = workshop.StateJudged, true, 6, 6, "{}"
			if err := StoreResult(ctx, s, sent); err != nil {
				t.Fatal(err)
			}
			now = began
		}
	}
	book, err := s.Grades.Gradebook(ctx, w)
	if err != nil {
		t.Fatal(err)
	}
	stats, err := s.Grades.Outcomes(ctx, book)
	if want := (workshop.Stat{
		Title: "Kill the leader", Begun: 5, Solved: 2, Median: 4 * time.Minute, Stopped: 2, Step: 2, StepTitle: "Two",
	}); err != nil || len(stats) != 1 || stats[0].Stat != want {
		t.Errorf("%+v, %v; expected %+v", stats[0].Stat, err, want)
	}
}
