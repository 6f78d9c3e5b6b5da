package build

import (
	"fmt"
	"slices"

	"quorumlab/internal/course/content"
)

// prerequisitesOf returns the lessons that a page recommends reading first. It omits unlisted ones and, in a package,
// those that are not steps: the learner may have finished them in another package, whose progress this one cannot see.
func (b *builder) prerequisitesOf(l *content.Lesson) []Card {
	var cards []Card
	for _, id := range l.Assumes {
		outsidePackage := b.packaged != nil && indexOfLesson(b.packaged.Steps, id) < 0
		if !b.unlisted[id] && !outsidePackage {
			cards = append(cards, b.card(b.lessonByID(id), 0))
		}
	}
	return cards
}

// prerequisitesOutside returns what the lessons among some steps assume, apart from each other, in course order.
func (b *builder) prerequisitesOutside(steps []TrackStep) []Card {
	var cards []Card
	for _, l := range b.listed() {
		assumed := slices.ContainsFunc(steps, func(s TrackStep) bool {
			return s.Exercise == "" && slices.Contains(b.lessonByID(s.Lesson).Assumes, l.ID)
		})
		if assumed && indexOfLesson(steps, l.ID) < 0 {
			cards = append(cards, b.card(l, 0))
		}
	}
	return cards
}

// orderProblems finds steps that precede what they need. A built-in track must also have every prerequisite of its
// lessons, whereas an instructor may know that learners have them already.
func (b *builder) orderProblems(track Track, own bool) []string {
	var problems []string
	report := func(format string, args ...any) {
		problems = append(problems, fmt.Sprintf("track %q: ", track.ID)+fmt.Sprintf(format, args...))
	}
	for i, step := range track.Steps {
		if step.Exercise != "" {
			if indexOfLesson(track.Steps, step.Lesson) > i {
				report("the exercise %q precedes its lesson, %q; move it after that lesson", step.Exercise, step.Lesson)
			}
			continue
		}
		for _, id := range b.lessonByID(step.Lesson).Assumes {
			if at := indexOfLesson(track.Steps, id); at > i {
				report("the lesson %q assumes %q, which comes later; reorder them", step.Lesson, id)
			} else if at < 0 && !own {
				report("the lesson %q assumes %q; add that lesson before it", step.Lesson, id)
			}
		}
	}
	return problems
}

// indexOfLesson returns the step that is the lesson itself, not one of its exercises, or -1.
func indexOfLesson(steps []TrackStep, id string) int {
	return slices.IndexFunc(steps, func(s TrackStep) bool { return s.Lesson == id && s.Exercise == "" })
}
