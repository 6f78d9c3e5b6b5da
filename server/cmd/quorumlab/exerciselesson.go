package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/content"
	"quorumlab/exercises"
)

// checkLessonsExist reports exercises whose lesson is neither built in nor part of the exercise's own course.
func checkLessonsExist(all []*exercises.Exercise) error {
	var problems []error
	for _, e := range all {
		known := lessonIDs(content.Embedded())
		for _, dir := range []string{"lessons", "content"} { // an instructor's course, and the repository
			known = append(known, lessonIDs(os.DirFS(filepath.Join(e.Dir, "..", "..", dir)))...)
		}
		if !slices.Contains(known, e.Lesson) {
			slices.Sort(known)
			problems = append(problems, fmt.Errorf("%s:%d: lesson: there is no lesson %q; the lessons are %s",
				filepath.Join(e.Dir, "exercise.yaml"), e.LessonLine, e.Lesson, strings.Join(slices.Compact(known), ", ")))
		}
	}
	return errors.Join(problems...)
}

func lessonIDs(lessons fs.FS) (ids []string) {
	files, _ := fs.Glob(lessons, "*/lesson.md") // fails only for a malformed pattern
	for _, file := range files {
		ids = append(ids, path.Dir(file))
	}
	return ids
}
