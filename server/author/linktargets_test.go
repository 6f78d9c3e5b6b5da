package author

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"quorumlab/internal/course/content"
)

func TestOnlyExercisesWithAPageAreTargets(t *testing.T) {
	course := t.TempDir()
	for id, source := range map[string]string{"ours": "kill-the-leader", "our-exam-task": "cka-drain"} {
		if err := os.CopyFS(filepath.Join(course, "exercises", id), os.DirFS("../../exercises/"+source)); err != nil {
			t.Fatal(err)
		}
	}
	pages, err := LinkTargets([]*content.Lesson{{Own: true, File: filepath.Join(course, "lessons/first/lesson.md")}})
	if err != nil {
		t.Fatal(err)
	}
	for page, want := range map[string]bool{
		"/lab/":                     true,
		"/exercises/":               true,
		"/exercises/split-six/":     true,
		"/exercises/cka-drain/":     true,
		"/exercises/ours/":          true,
		"/exercises/our-exam-task/": false,
		"/exercises/exam-space/":    false, // no longer in the mock exam
		"/exercises/split-sics/":    false,
	} {
		if got := slices.Contains(pages, page); got != want {
			t.Errorf("%s is a target: %t, want %t", page, got, want)
		}
	}
}
