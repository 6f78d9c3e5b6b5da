package course

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/internal/coursefs"
	"quorumlab/internal/courseyaml"
	"quorumlab/internal/savedtext"
	"quorumlab/server/internal/console"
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
		text, err := fs.ReadFile(folder.FS, file)
		if _, unopened := errors.AsType[*fs.PathError](err); unopened {
			continue
		} else if err != nil {
			return err
		}
		lesson, err := content.Read(e.Lesson, filepath.Join(folder.Name, file), text, folder.Own)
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

// undecodedFiles names the UTF-16 files that enter the lab as they are. That may be the fault that an exercise is about.
func undecodedFiles(e *exercises.Exercise) (warnings content.Problems) {
	for _, f := range e.Spec.Files {
		hasMark := bytes.HasPrefix(f.Data, []byte("\xff\xfe")) || bytes.HasPrefix(f.Data, []byte("\xfe\xff"))
		if _, err := savedtext.Text(f.Data); hasMark && err == nil {
			text := fmt.Sprintf("files: %q is copied in UTF-16, which the lab's tools do not read; save it as UTF-8", f.Path)
			warnings = append(warnings, content.Problem{File: e.File(), Line: 1, Text: text})
		}
	}
	return warnings
}

func yamlWarnings(e *exercises.Exercise) (warnings content.Problems) {
	text, _ := fs.ReadFile(coursefs.Dir(e.Dir), filepath.Base(e.File())) // the exercise has loaded
	for _, w := range courseyaml.Warnings(text) {
		warnings = append(warnings, content.Problem{File: e.File(), Line: w.Line, Text: w.Text})
	}
	return warnings
}

// WarnOfTasks reports what a site would say about the tasks. It fails nothing, because `play` needs no site.
func WarnOfTasks(out io.Writer, all []*exercises.Exercise) {
	for _, e := range all {
		if !IsBuiltIn(e) {
			console.Warn(out, slices.Concat(ignoredInExercise(e.Dir), undecodedFiles(e), yamlWarnings(e)))
		}
		if e.Kind == exercises.Incident { // most of its task is built in
			continue
		}
		file := filepath.Join(e.Dir, "task.md")
		page, err := content.Markdown(file, []byte(e.Task))
		if err != nil {
			fmt.Fprintln(out, "warning: serve and site will refuse this task:", err)
		} else {
			console.Warn(out, page.Warnings(file))
		}
	}
}
