package build

import (
	"fmt"
	"testing"

	"quorumlab/internal/course/content"
)

func TestWhereANewLearnerStarts(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*builder)
		track  string
		quiz   bool
	}{
		{"the built-in course", func(*builder) {}, "intro", true},
		{"no tracks", func(b *builder) { b.tracks = nil }, "", true},
		{"a custom first lesson", func(b *builder) { b.lessons[0].Own = true }, "", true},
		{"too few questions", func(b *builder) { b.lessons[0].Questions = nil }, "intro", false},
		{"a package of the course", func(b *builder) { b.packaged = &Track{} }, "", false},
		{"a package of a track", func(b *builder) { b.packaged = &b.tracks[0] }, "intro", false},
	} {
		b := &builder{}
		b.tracks = []Track{{ID: "intro", Steps: []TrackStep{{Lesson: "lesson-1"}}}}
		for i := range minQuizLessons {
			lesson := &content.Lesson{}
			lesson.ID, lesson.Questions = fmt.Sprint("lesson-", i), []content.Question{{Key: "1"}}
			b.lessons = append(b.lessons, lesson)
		}
		c.change(b)
		if track, quiz := b.outline().FirstTrack, b.hasQuiz(); track != c.track || quiz != c.quiz {
			t.Errorf("%s: track %q and quiz %v, want %q and %v", c.name, track, quiz, c.track, c.quiz)
		}
	}
}
