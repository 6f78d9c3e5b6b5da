package author

import (
	"path/filepath"
	"slices"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
)

// This file lists the pages that a lesson may link to, other than lessons, without building the site.

const catalog = "/exercises/"

// LinkTargets returns the addresses of the built-in pages, and of the exercises in the courses that the lessons belong to.
func LinkTargets(lessons []*content.Lesson) ([]string, error) {
	pages, err := content.AllPages()
	if err != nil {
		return nil, err
	}
	ids, err := builtInExercises()
	if err != nil {
		return nil, err
	}
	for _, l := range lessons {
		if l.Own {
			ids = append(ids, exercisesBeside(l)...)
		}
	}
	pages = append(pages, catalog)
	for _, id := range ids {
		pages = append(pages, catalog+id+"/")
	}
	return pages, nil
}

// builtInExercises leaves out the exam tasks that are not in the mock exam, because they have no page.
func builtInExercises() (ids []string, err error) {
	exam, err := content.ReadExam(content.Folder{FS: content.Embedded()})
	if err != nil {
		return nil, err
	}
	all, err := exercises.All()
	for _, e := range all {
		if e.Kind != exercises.Exam || slices.Contains(exam.Tasks, e.ID) {
			ids = append(ids, e.ID)
		}
	}
	return ids, err
}

// exercisesBeside returns the IDs in COURSE/exercises for COURSE/lessons/NAME/lesson.md. An instructor's exam tasks
// have no page. An exercise that does not load is included: `exercise check` reports that.
func exercisesBeside(l *content.Lesson) (ids []string) {
	dir := filepath.Join(filepath.Dir(l.File), "..", "..", "exercises")
	folder := exercises.Folder{FS: coursefs.Dir(dir), Name: dir}
	for _, id := range coursefs.DirsWith(folder.FS, "exercise.yaml") {
		if e, err := folder.LoadOne(id); err != nil || e.Kind != exercises.Exam {
			ids = append(ids, id)
		}
	}
	return ids
}
