// Package edition turns exercises into the form in which a workshop stores them.
package edition

import (
	"quorumlab/internal/course/exercises"
	"quorumlab/server/site/build"
	"quorumlab/server/workshop"
)

// Of returns an exercise as it is now.
func Of(e *exercises.Exercise) (*workshop.Edition, error) {
	variants, err := build.Variants(e)
	if err != nil {
		return nil, err
	}
	one := &workshop.Edition{
		ID: e.ID, Title: e.Title, Lesson: e.Lesson, Minutes: e.Minutes, Points: e.Spec.Points(),
		Script: e.Kind == exercises.Runbook, MayLose: e.MayLose, Exam: e.Kind == exercises.Exam,
	}
	for _, step := range e.Spec.Steps {
		one.Steps = append(one.Steps, step.Title)
	}
	for i, v := range variants {
		if e.Kind == exercises.Incident {
			one.Incidents = append(one.Incidents, exercises.IncidentKey(&e.Variants[i].Spec))
		}
		one.Variants = append(one.Variants, workshop.Variant(v))
	}
	return one, nil
}
