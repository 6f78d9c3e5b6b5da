package content

import (
	"os"
	"path/filepath"
	"testing"

	"go.yaml.in/yaml/v3"
)

func TestEveryLessonIsInATrack(t *testing.T) {
	text, err := os.ReadFile("tracks.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var tracks []struct{ Steps []struct{ Lesson string } }
	if err := yaml.Unmarshal(text, &tracks); err != nil {
		t.Fatal(err)
	}
	listed := map[string]bool{}
	for _, track := range tracks {
		for _, step := range track.Steps {
			listed[step.Lesson] = true
		}
	}
	lessons, _ := filepath.Glob("*/lesson.md")
	if len(lessons) == 0 {
		t.Fatal("found no lessons")
	}
	for _, file := range lessons {
		if id := filepath.Dir(file); !listed[id] {
			t.Errorf("the lesson %s is in no track of tracks.yaml", id)
		}
	}
}
