package workshop

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// sources has an exercise with two variants for each number of points. A negative number makes it private.
func sources(points ...int) (all []TaskSource) {
	for i, n := range points {
		e := &Edition{ID: fmt.Sprint("task-", i), Title: fmt.Sprint("Title ", i), Points: max(n, -n), Exam: true}
		for v := range 2 {
			e.Variants = append(e.Variants, Variant{Task: fmt.Sprint(e.Title, v), Spec: fmt.Appendf(nil,
				`{"id":%q,"title":"T%d","world":{},"version":2,"steps":[{"id":"s","title":"S","until":"leader",`+
					`"points":%d,"hints":["a hint"],"explain":"a reason"}]}`, e.ID, v, e.Points)})
		}
		all = append(all, TaskSource{e, n < 0})
	}
	return all
}

func sealedItems(t *testing.T, c Composition, taken ...string) []*Item {
	items, err := c.Items(&Workshop{}, taken, "lab")
	if err != nil {
		t.Fatal(err)
	}
	return items
}

func TestComposition(t *testing.T) {
	for _, test := range []struct {
		Composition
		taken []string
		want  string
	}{
		{Composition{Sources: sources(5, 7)}, nil, "Title 0: 5; Title 1: 7"},
		{Composition{Sources: sources(5, 7), Draws: 2, Points: 10}, nil, "Title 0: 10; Title 1: 10"},
		{Composition{Sources: sources(5)}, []string{"Title 0"}, "Title 0 2: 5"},
		{Composition{Sources: sources(-5, -7)}, []string{"Private task 1"}, "Private task 2: 5; Private task 3: 7"},
		{Composition{Sources: sources(5, -7, 4), Draws: 2}, []string{"Pool 1, task 1"}, "Pool 2, task 1: 7; Pool 2, task 2: 7"},
		{Composition{}, nil, "choose or upload at least one task"},
		{Composition{Sources: sources(5, 7), Draws: 3}, nil, "you chose 2 tasks, so a learner cannot get 3"},
		{Composition{Sources: sources(slices.Repeat([]int{1}, 41)...), Draws: 3}, nil, "a pool can have at most 40 tasks"},
		{Composition{Sources: sources(slices.Repeat([]int{1}, 31)...)}, nil,
			"an exam can give each learner at most 30 tasks. To offer more, use a pool"},
	} {
		items, err := test.Items(&Workshop{}, test.taken, "lab")
		var got []string
		for _, it := range items {
			got = append(got, fmt.Sprint(it.Edition.Title, ": ", it.Worth))
			for _, v := range it.Edition.Variants {
				spec := string(v.Spec)
				if strings.Contains(spec, "a hint") || strings.Contains(spec, "a reason") || strings.Contains(spec, "task-") {
					t.Errorf("the sealed spec is %s", spec)
				}
			}
		}
		if IsInvalid(err) {
			got = []string{err.Error()}
		}
		if strings.Join(got, "; ") != test.want {
			t.Errorf("got %q and %v, want %s", got, err, test.want)
		}
	}
}

func TestDrawsAreDistinctFairAndKeptAcrossAttempts(t *testing.T) {
	items, w := sealedItems(t, Composition{Sources: sources(1, 2, 3, 4), Draws: 2}), &Workshop{Rules: Rules{Sealed: true}}
	counts := map[string]int{}
	for learner := range 400 {
		first := Hash(fmt.Sprint(learner))[:16]
		second := w.NewAttemptID(&Learner{}, ExamAttempts{{ID: first}})
		var titles []string
		for _, it := range items {
			task, variant, seed := it.Edition.Drawn(first)
			again, _, otherSeed := it.Edition.Drawn(second)
			if again != task || seed == otherSeed || !strings.HasPrefix(variant.Task, task.Title) || slices.Contains(titles, task.Title) {
				t.Fatalf("after %v, the learner draws %+v with %q, and then %+v", titles, task, variant.Task, again)
			}
			titles = append(titles, task.Title)
			counts[variant.Task]++
		}
	}
	for variant, n := range counts { // 100 are expected, with a standard deviation of 9
		if len(counts) != 8 || n < 40 || n > 160 {
			t.Errorf("%s of %d variants was drawn %d times", variant, len(counts), n)
		}
	}
}

func TestWhatALearnerMayFetch(t *testing.T) {
	attempt := func(reason StopReason) ExamAttempts {
		a := ExamAttempt{ID: "a", Began: noon, Minutes: 60}
		if reason != "" {
			a.StopAt(minute(5), reason)
		}
		return ExamAttempts{a}
	}
	for _, test := range []struct {
		name     string
		attempts ExamAttempts
		now      int
		rules    Rules
		want     string
	}{
		{"before", nil, 10, Rules{WithholdExam: true}, ""},
		{"running", attempt(""), 10, Rules{Solutions: true}, "task"},
		{"paused", attempt(Paused), 10, Rules{Solutions: true}, ""},
		{"out of time", attempt(""), 60, Rules{WithholdExam: true, Solutions: true}, ""},
		{"released", attempt(EndedByLearner), 10, Rules{ExamAttempts: 1}, "report"},
		{"released with solutions", attempt(EndedByLearner), 10, Rules{ExamAttempts: 1, Solutions: true}, "report solution"},
		{"with an attempt left", attempt(EndedByLearner), 10, Rules{ExamAttempts: 2, Solutions: true}, "report"},
	} {
		w, l, now := &Workshop{Rules: test.rules}, &Learner{}, minute(test.now)
		got := strings.Repeat("task ", Bit(w.TaskBlocked(now, l, test.attempts) == nil)) +
			strings.Repeat("report ", Bit(w.ReportBlocked(now, l, test.attempts) == nil)) +
			strings.Repeat("solution ", Bit(w.ExamSolutionsShown(now, l, test.attempts)))
		if strings.TrimSpace(got) != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAnExamRefusesALongHold(t *testing.T) {
	for seconds, want := range map[int]string{300: "<nil>", 301: "a hold of more than 5 minutes"} {
		tasks := sources(5)
		v := &tasks[0].Variants[1]
		v.Spec = []byte(strings.Replace(string(v.Spec), `"until"`, fmt.Sprintf(`"holdMicros":%d000000,"until"`, seconds), 1))
		if _, err := (Composition{Sources: tasks}).Items(&Workshop{}, nil, "lab"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%d s: got %v, want %s", seconds, err, want)
		}
	}
}
