package content

import (
	"os"
	"strings"
	"testing"
)

// released-anchors.txt has one line per page: its address, and the heading anchors that any release had there.
func TestReleasedAnchorsStillExist(t *testing.T) {
	lessons, err := Load(Embedded())
	if err != nil {
		t.Fatal(err)
	}
	references, err := References(Folder{FS: Embedded()})
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]string{}
	for _, lesson := range lessons {
		pages["/lessons/"+lesson.ID+"/"] = lesson.HTML
	}
	for _, reference := range references {
		pages[reference.Address()] = reference.Page.HTML
	}
	released, err := os.ReadFile("testdata/released-anchors.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		fields := strings.Fields(line)
		for _, anchor := range fields[1:] {
			if n := strings.Count(pages[fields[0]], ` id="`+anchor+`"`); n != 1 {
				t.Errorf("%s#%s has %d targets; see `anchors` in content/README.md", fields[0], anchor, n)
			}
		}
	}
}

func TestFormerAnchors(t *testing.T) {
	for _, test := range []struct{ entry, html, problem string }{
		{entry: "old: new-name", html: `<h2 id="new-name"><span id="old"></span>New name`},
		{entry: "old: top", html: `<p><span id="old"></span>Intro.`},
		{entry: "old: typo", problem: `lesson.md:7: anchors: old: no heading has the anchor "typo"`},
		{entry: "new-name: top", problem: "is still the anchor of a heading"},
		{entry: `a"><b: top`, problem: "must consist of"},
	} {
		t.Run(test.entry, func(t *testing.T) {
			text := "---\ntitle: T\norder: 1\nminutes: 5\nsummary: S\nanchors:\n  " + test.entry +
				"\n---\nIntro.\n\n## New name\n"
			lesson, err := Read("one", "lesson.md", []byte(text), false)
			if test.problem != "" {
				if err == nil || !strings.Contains(err.Error(), test.problem) {
					t.Fatalf("got %v, want %q", err, test.problem)
				}
				return
			}
			if err != nil || !strings.Contains(lesson.HTML, test.html) {
				t.Fatalf("got %s (%v), want %s", lesson.HTML, err, test.html)
			}
			if why := broken("#old", lesson, nil, nil); why != "" {
				t.Errorf("a link to the former anchor is rejected: %s", why)
			}
		})
	}
}
