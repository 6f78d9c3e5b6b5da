package build

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

func TestUnknownSectionFailsTheBuild(t *testing.T) {
	for _, test := range []struct {
		name, section                 string
		ownLesson, ownExercise, fails bool
	}{
		{name: "known", section: "drain"},
		{name: "unknown", section: "typo", fails: true},
		{name: "replaced lesson", section: "typo", ownLesson: true},
		{name: "custom course", section: "typo", ownLesson: true, ownExercise: true, fails: true},
	} {
		b := &builder{parts: parts{exercises: map[string]*exercise{
			"a": {lesson: "one", section: test.section, sectionAt: "a.yaml:3", own: test.ownExercise},
		}}}
		page := content.Page{Contents: []content.Heading{{ID: "drain"}}}
		b.lessons = []*content.Lesson{{ID: "one", Own: test.ownLesson, Page: page}}
		err := b.checkExercises()
		if (err != nil) != test.fails || err != nil && !strings.HasPrefix(err.Error(), "a.yaml:3: section: ") {
			t.Errorf("%s: got %v", test.name, err)
		}
	}
}

func TestEveryExamTaskLinksToASectionWithCommands(t *testing.T) {
	lessons, err := content.Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		if e.Kind != exercises.Exam {
			continue
		}
		i := slices.IndexFunc(lessons, func(l *content.Lesson) bool { return l.ID == e.Lesson })
		if i < 0 {
			t.Errorf("%s: unknown lesson %q", e.ID, e.Lesson)
			continue
		}
		heading, err := lessons[i].Section(e.Section)
		if err != nil {
			t.Errorf("%s: %v", e.ID, err)
			continue
		}
		_, rest, _ := strings.Cut(lessons[i].HTML, ` id="`+heading.ID+`"`)
		if section, _, _ := strings.Cut(rest, "<h2"); !strings.Contains(section, "data-run") {
			t.Errorf("%s: section %q has no runnable block", e.ID, e.Section)
		}
	}
}
