package content

import (
	"io/fs"
	"os"
	"path"
	"testing"

	"go.yaml.in/yaml/v4"
)

type trackStep struct{ Lesson string }

type track struct {
	Steps   []trackStep
	Modules []struct{ Steps []trackStep }
}

func readTracks(t *testing.T) (tracks []track) {
	text, err := os.ReadFile("../../../content/tracks.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(text, &tracks); err != nil {
		t.Fatal(err)
	}
	return tracks
}

func TestEveryLessonIsInATrack(t *testing.T) {
	tracks := readTracks(t)
	listed := map[string]bool{}
	for _, track := range tracks {
		for _, module := range track.Modules {
			track.Steps = append(track.Steps, module.Steps...)
		}
		for _, step := range track.Steps {
			listed[step.Lesson] = true
		}
	}
	lessons, _ := fs.Glob(Embedded(), "*/lesson.md")
	if len(lessons) == 0 {
		t.Fatal("found no lessons")
	}
	for _, file := range lessons {
		if id := path.Dir(file); !listed[id] {
			t.Errorf("the lesson %s is in no track of tracks.yaml", id)
		}
	}
}
