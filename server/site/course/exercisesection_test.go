package course

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/exercises"
)

func TestExerciseSectionMustExist(t *testing.T) {
	course := t.TempDir()
	lesson := "---\ntitle: T\npart: Ours\norder: 1\nminutes: 5\nsummary: S\nanchors: {old: outer, intro: top}\n---\n" +
		"Intro.\n\n## Outer\n\n### Inner\n"
	if err := os.CopyFS(course, fstest.MapFS{"lessons/health/lesson.md": {Data: []byte(lesson)}}); err != nil {
		t.Fatal(err)
	}
	check := func(lesson, section string) error {
		dir := filepath.Join(course, "exercises", "mine")
		return CheckLessonsExist([]*exercises.Exercise{{Dir: dir, Lesson: lesson, Section: section, SectionLine: 4}})
	}
	for _, section := range []string{"", "outer", "inner", "old", "intro"} {
		if err := check("health", section); err != nil {
			t.Error(err)
		}
	}
	if err := check("watches", "sources"); err != nil {
		t.Error(err)
	}
	// Only the built-in lesson, which the course replaces, has this heading.
	want := `exercise.yaml:4: section: lesson "health" has no heading with the anchor "sources"; its anchors are outer, inner`
	if err := check("health", "sources"); err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}
