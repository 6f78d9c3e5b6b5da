package build

import (
	"errors"
	"maps"
	"slices"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

const exerciseTemplate = "exercise.html"

// ConfigTask is what an exercise's page needs to know besides the exercise.
type ConfigTask struct {
	// ShownBy has the IDs of the lessons that show the exercise. Earlier releases stored its runs under these.
	ShownBy []string `json:"shownBy,omitempty"`
	// Onward lists where a learner without a track can go next, in order of preference.
	Onward []TrackStep `json:"onward,omitempty"`
}

// addExercisePages adds a page for each exercise. That of an exam task has no lab, so opening it starts no clock.
func (b *builder) addExercisePages() error {
	var errs []error
	for _, id := range slices.Sorted(maps.Keys(b.exercises)) {
		e := b.exercises[id]
		isExamTask := e.config.Kind == exercises.Exam
		if isExamTask && !slices.Contains(b.publicExamTasks(), e) {
			continue
		}
		lesson := b.lessonByID(b.listedUnder(e))
		card := b.card(lesson, 0)
		page := Page{
			Kind: "exercise", Address: e.URL, Title: e.Title, Description: lesson.Summary,
			Task: &e.Exercise, TaughtIn: &card,
		}
		if !isExamTask {
			page.Config = b.exerciseConfig(e)
			page.Config.Task = &ConfigTask{ShownBy: b.lessonsShowing(e), Onward: b.onwardFrom(e, lesson)}
			page.Config.Tracks = b.tracksWith(func(s TrackStep) bool { return s.Exercise == e.ID })
		}
		errs = append(errs, b.addPage(e.URL+"index.html", page))
	}
	return errors.Join(errs...)
}

// exerciseConfig is for a page with one exercise. It has no preludes, because an exercise sets up its own cluster.
func (b *builder) exerciseConfig(e *exercise) *Config {
	config := b.config(nil)
	config.World = e.config.World
	config.Preludes = nil
	config.Task = &ConfigTask{}
	config.keepOnlyLessonIDs()
	config.Exercises = append(config.Exercises, e.config)
	if e.config.Kind == exercises.Runbook {
		config.Trials = b.Kit.Assets[TrialsAsset]
	}
	return config
}

func (b *builder) lessonsShowing(e *exercise) []string {
	var ids []string
	for _, l := range b.lessons {
		if l.ID == e.lesson || l.Exercise == e.ID {
			ids = append(ids, l.ID)
		}
	}
	return ids
}

// onwardFrom returns the lesson's other exercises, beginning after e, and then the next lesson.
func (b *builder) onwardFrom(e *exercise, lesson *content.Lesson) []TrackStep {
	var steps []TrackStep
	siblings := b.ofLesson(lesson)
	at := slices.Index(siblings, e)
	for _, other := range slices.Concat(siblings[at+1:], siblings[:at]) {
		steps = append(steps, b.exerciseStep(other))
	}
	listed := b.listed()
	if i := slices.Index(listed, lesson); i >= 0 && i+1 < len(listed) {
		steps = append(steps, lessonStep(listed[i+1]))
	}
	return steps
}
