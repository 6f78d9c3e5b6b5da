package course

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/site/build"
)

// CheckLessonsExist reports exercises whose lesson is neither built in nor part of the exercise's own course,
// or does not have the exercise's section.
func CheckLessonsExist(all []*exercises.Exercise) error {
	var problems []error
	for _, e := range all {
		var known []string
		for _, folder := range lessonSources(e) {
			known = append(known, LessonIDs(folder.FS)...)
		}
		problems = append(problems, checkSection(e))
		if !slices.Contains(known, e.Lesson) {
			slices.Sort(known)
			problems = append(problems, fmt.Errorf("%s:%d: lesson: unknown lesson %q; the lessons are %s",
				e.File(), e.LessonLine, e.Lesson, strings.Join(slices.Compact(known), ", ")))
		}
	}
	return errors.Join(problems...)
}

// lessonSources lists where an exercise's lesson may be, by precedence: an instructor's course, the repository, and
// the built-in course.
func lessonSources(e *exercises.Exercise) []content.Folder {
	own, repository := filepath.Join(e.Dir, "..", "..", "lessons"), filepath.Join(e.Dir, "..", "..", "content")
	return []content.Folder{
		{FS: coursefs.Dir(own), Name: own, Own: true},
		{FS: coursefs.Dir(repository), Name: repository},
		{FS: content.Embedded()},
	}
}

func checkSection(e *exercises.Exercise) error {
	if e.Section == "" {
		return nil
	}
	file := path.Join(e.Lesson, "lesson.md")
	for _, folder := range lessonSources(e) {
		if !coursefs.Exists(folder.FS, file) {
			continue
		}
		text, err := fs.ReadFile(folder.FS, file)
		if err != nil {
			return err
		}
		dir, err := fs.Sub(folder.FS, e.Lesson) // has its images
		if err != nil {
			return err
		}
		lesson, err := content.ReadIn(dir, e.Lesson, filepath.Join(folder.Name, file), text, folder.Own)
		if err != nil {
			return err
		}
		if _, err := lesson.Section(e.Section); err != nil {
			return fmt.Errorf("%s:%d: section: %w", e.File(), e.SectionLine, err)
		}
		break
	}
	return nil
}

func LessonIDs(lessons fs.FS) (ids []string) {
	files, _ := fs.Glob(lessons, "*/lesson.md") // fails only for a malformed pattern
	for _, file := range files {
		ids = append(ids, path.Dir(file))
	}
	return ids
}

// checkTexts refuses the tasks and explanations that a site would refuse.
func checkTexts(all []*exercises.Exercise) (problems error) {
	for _, e := range all {
		_, err := build.Variants(e)
		problems = errors.Join(problems, err)
	}
	return problems
}
