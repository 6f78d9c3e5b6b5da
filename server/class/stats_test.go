package class

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
)

// typed is a run of somebody's own version, with a line each second.
func (v *visitor) typed(exercise string, pause int, lines ...string) string {
	v.t.Helper()
	var rec recording.Recording
	if err := json.Unmarshal([]byte(v.run(exercise, 0)), &rec); err != nil {
		v.t.Fatal(err)
	}
	for i, text := range lines {
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: i * pause, Data: json.RawMessage(fmt.Sprintf(`{"type":"line","session":1,"text":%q}`, text))})
	}
	rec.Ticks = 1000
	text, err := json.Marshal(rec)
	if err != nil {
		v.t.Fatal(err)
	}
	return string(text)
}

// TestSame shows runs with the same commands and pauses side by side, and no others.
func TestSame(t *testing.T) {
	r := newRoom(t, pass)
	id, code := r.instructor("Ada").workshop("W", "kill-the-leader")
	lines := []string{"lab kill leader", "etcdctl member list", "etcdctl put a b", "etcdctl get a"}
	for _, c := range []struct {
		name  string
		pause int
		lines []string
	}{
		{"Bob", 100, lines}, {"Eve", 101, lines}, {"Slow", 150, lines}, {"Other", 100, append(slices.Clone(lines[:3]), "etcdctl get --prefix a")}, {"Short", 100, lines[:3]}, {"Short too", 100, lines[:3]},
	} {
		v := r.visitor()
		v.post("/join", "code", code, "name", c.name)
		if status, body := v.handIn("kill-the-leader", v.typed("kill-the-leader", c.pause, c.lines...)); status != 202 {
			t.Fatalf("%s: %d %s", c.name, status, body)
		}
	}
	w, err := r.store.workshopByID(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	book, err := r.store.Gradebook(t.Context(), w)
	if err != nil {
		t.Fatal(err)
	}
	if same, err := r.store.Same(t.Context(), book); err != nil || len(same) != 1 || same[0].Names != "Bob, Eve" {
		t.Errorf("%v, %v; expected Bob and Eve alone", same, err)
	}
}

// TestDeeds leaves out what is the learner's own: their words.
func TestDeeds(t *testing.T) {
	e := &Edition{Variants: []Variant{{Solution: "etcdctl put colour red"}, {Solution: "etcdctl put animal cat"}}}
	rec := func(key, value string) *recording.Recording {
		rec := &recording.Recording{}
		for _, text := range []string{"ls", "etcdctl get " + key, "etcdctl put " + key + " " + value, "etcdctl get " + key} {
			rec.Inputs = append(rec.Inputs, recording.Input{Data: json.RawMessage(fmt.Sprintf(`{"type":"line","text":%q}`, text))})
		}
		return rec
	}
	red, cat, dog := deeds(rec("colour", "red"), e, &e.Variants[0]), deeds(rec("animal", "cat"), e, &e.Variants[1]), deeds(rec("animal", "dog"), e, &e.Variants[1])
	if red == "" || red != cat || red == dog {
		t.Errorf("%s, %s, %s; expected the first two alike", red, cat, dog)
	}
}

// TestStats tells how an exercise went, and where people stop.
func TestStats(t *testing.T) {
	s := openStore(t, t.TempDir())
	now := time.Unix(1_800_000_000, 0)
	s.setClock(func() time.Time { return now })
	ctx := t.Context()
	w, err := s.NewWorkshop(ctx, "ada", Rules{Title: "W"}, "lab", nil, []*Edition{{ID: "kill-the-leader", Title: "Kill the leader", Points: 6, Steps: []string{"One", "Two", "Three"}}})
	if err != nil {
		t.Fatal(err)
	}
	for i, passed := range []int{1, 1, 0, 3, 3} {
		l, _, err := s.Join(ctx, w, fmt.Sprint("Seat ", i))
		if err != nil {
			t.Fatal(err)
		}
		began := now
		one := news(0, "a")
		text, _ := json.Marshal(with(with(one, "passed", passed), "run", strings.Repeat(fmt.Sprint(i), 16)))
		var told News
		if err := json.Unmarshal(text, &told); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Hear(ctx, l.ID, "kill-the-leader", "", &told); err != nil {
			t.Fatal(err)
		}
		if passed == 3 {
			now = now.Add(time.Duration(i) * time.Minute)
			sent, err := s.Submit(ctx, l.ID, "kill-the-leader", []byte(run("kill-the-leader", 7, 1)), "")
			if err != nil {
				t.Fatal(err)
			}
			sent.State, sent.Passed, sent.Points, sent.Most, sent.Verdict = judged, true, 6, 6, "{}"
			if err := s.Judged(ctx, sent); err != nil {
				t.Fatal(err)
			}
			now = began
		}
	}
	book, err := s.Gradebook(ctx, w)
	if err != nil {
		t.Fatal(err)
	}
	stats, err := s.Stats(ctx, book)
	if want := (Stat{
		Title: "Kill the leader", Begun: 5, Solved: 2, Median: 4 * time.Minute, Stopped: 2, Step: 2, StepTitle: "Two",
	}); err != nil || len(stats) != 1 || *stats[0] != want {
		t.Errorf("%+v, %v; expected %+v", *stats[0], err, want)
	}
}
