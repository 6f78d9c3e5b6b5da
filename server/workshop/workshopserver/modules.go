package workshopserver

import (
	"quorumlab/server/site/build"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// modulesOf returns the modules that a workshop can assign.
func modulesOf(own *course.Custom) ([]handler.Module, error) {
	tracks, err := build.ReadModules(course.LessonsOf(own))
	var all []handler.Module
	for _, track := range tracks {
		for _, m := range track.Modules {
			module := handler.Module{ID: m.ID, Title: m.Title, Outcome: m.Outcome, Track: track.Title}
			for _, step := range m.Steps {
				unit := step.Exercise
				if unit == "" {
					unit = workshop.LessonPrefix + step.Lesson
				}
				module.Units = append(module.Units, unit)
			}
			all = append(all, module)
		}
	}
	return all, err
}
