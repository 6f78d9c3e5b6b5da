package build

import (
	"errors"
	"slices"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// selectLessons decides which lessons and tracks the site lists. An unlisted lesson keeps its page, its exercises and
// its questions, because other lessons, explanations, exam reports and workshops link to it.
func (b *builder) selectLessons() error {
	b.unlisted = map[string]bool{}
	for _, l := range b.lessons {
		b.unlisted[l.ID] = !l.Own && b.brand.Lessons != nil && !slices.Contains(b.brand.Lessons, l.ID)
	}
	// An instructor's exercise must be on some listed page.
	var needed []string
	for _, e := range b.exercises {
		if e.own && e.config.Kind != exercises.Exam {
			needed = append(needed, b.listedUnder(e))
		}
	}
	for _, id := range needed {
		delete(b.unlisted, id)
	}
	if err := b.loadTracks(); err != nil {
		return err
	}
	if b.brand.Lessons != nil && len(b.listed()) == 0 {
		return errors.New(b.brand.LessonsAt + ": lessons: the course would be empty; list a lesson, or add your own")
	}
	return nil
}

// reconcileTracks ensures that tracks visit only listed lessons, which progress and the placement quiz rely on. An
// instructor's track lists its lessons. A built-in track is dropped, since its title and summary describe all steps.
func (b *builder) reconcileTracks(own bool) {
	if !own {
		b.tracks = slices.DeleteFunc(b.tracks, func(t Track) bool {
			return slices.ContainsFunc(t.Steps, func(s TrackStep) bool { return b.unlisted[s.Lesson] })
		})
	}
	for _, track := range b.tracks {
		for _, step := range track.Steps {
			delete(b.unlisted, step.Lesson)
		}
	}
}

// listed returns the lessons on the course map, in order.
func (b *builder) listed() []*content.Lesson {
	return slices.DeleteFunc(slices.Clone(b.lessons), func(l *content.Lesson) bool { return b.unlisted[l.ID] })
}

// listedUnder returns the ID of an exercise's lesson or, if that is unlisted, of the first listed one that shows it.
func (b *builder) listedUnder(e *exercise) string {
	if b.unlisted[e.lesson] {
		for _, l := range b.listed() {
			if l.Exercise == e.ID {
				return l.ID
			}
		}
	}
	return e.lesson
}
