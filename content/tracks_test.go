package content

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

type trackStep struct{ Lesson string }

func readTracks(t *testing.T) (tracks []struct{ Steps []trackStep }) {
	text, err := os.ReadFile("tracks.yaml")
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

// A reader of technical text manages about 200 words a minute. Running a block and reading its output, or choosing an
// answer, each take extra time.
const wordsPerMinute, secondsPerBlock, secondsPerQuestion = 200, 20, 15

// The first track's title promises half an hour, which is the sum of these minutes.
func TestFirstTrackLessonsFitTheirMinutes(t *testing.T) {
	tracks := readTracks(t)
	lessons, err := Course(Folder{Name: "content", FS: os.DirFS(".")})
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range lessons {
		if !slices.Contains(tracks[0].Steps, trackStep{l.ID}) {
			continue
		}
		words := len(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(l.HTML, "")))
		blocks := len(slices.DeleteFunc(slices.Clone(l.Code), func(b Block) bool { return !b.Run }))
		seconds := words*60/wordsPerMinute + blocks*secondsPerBlock + len(l.Questions)*secondsPerQuestion
		t.Logf("%s: %d words, %d blocks, %d questions: %d s", l.ID, words, blocks, len(l.Questions), seconds)
		if seconds > l.Minutes*60+30 {
			t.Errorf("%s takes about %d seconds, but claims %d minutes", l.ID, seconds, l.Minutes)
		}
	}
}
