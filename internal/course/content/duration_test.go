package content

import (
	"fmt"
	"strings"
	"testing"
)

func TestMinutesAreEstimatedUnlessStated(t *testing.T) {
	words := func(n int) string { return strings.Repeat("word | ", n) + "\n\n" }
	for _, test := range []struct {
		name, field, body string
		minutes           int
		advice            string
	}{
		{name: "empty", minutes: 1},
		{name: "words", body: words(600), minutes: 3},
		{name: "sources", body: words(600) + "## Sources\n\n" + words(600), minutes: 3},
		{name: "blocks", body: strings.Repeat("```sh optional\nls\n```\n\n", 9), minutes: 3},
		{name: "blocks that do not run", body: strings.Repeat("```sh norun\nls\n```\n\n", 9), minutes: 1},
		{name: "questions", body: strings.Repeat("> [!PREDICT]\n> Why?\n\n", 12), minutes: 3},
		{name: "longest", body: words(4000), minutes: 20},
		{name: "too long", body: words(4200), minutes: 21, advice: "length"},
		{name: "stated", field: "minutes: 7\n", body: words(4200), minutes: 7},
		{name: "stated too long", field: "minutes: 13\n", minutes: 13, advice: "minutes"},
	} {
		text := "---\ntitle: T\npart: Ours\norder: 1\nsummary: S\n" + test.field + "---\n\n" + test.body
		lesson, err := Read("x", "x.md", []byte(text), true)
		if err != nil || lesson.Minutes != test.minutes {
			t.Errorf("%s: got %d minutes and %v, want %d", test.name, lesson.Minutes, err, test.minutes)
		}
		for _, rule := range []string{"length", "minutes"} {
			if got := strings.Contains(fmt.Sprint(Advice(lesson)), ": "+rule+": "); got != (rule == test.advice) {
				t.Errorf("%s: advice on %s: %v", test.name, rule, got)
			}
		}
	}
	_, err := Read("x", "x.md", []byte("---\ntitle: T\norder: 1\nminutes: 0\nsummary: S\n---\n"), false)
	if !strings.Contains(fmt.Sprint(err), "minutes: expected a duration of at least 1") {
		t.Errorf("minutes: 0: got %v", err)
	}
}
