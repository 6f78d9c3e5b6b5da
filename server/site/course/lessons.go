package course

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
)

// LessonsToCheck gives the lessons asked for, and the course they belong to:
// themselves, and those of this binary, which they may link to.
func LessonsToCheck(folders []string) (lessons, course []*content.Lesson, err error) {
	embedded, err := content.Load(content.Embedded())
	if err != nil || len(folders) == 0 {
		return embedded, embedded, err
	}
	var problems []error
	for _, folder := range folders {
		some, err := LoadLessons(folder)
		lessons, problems = append(lessons, some...), append(problems, err)
	}
	course = content.Replace(embedded, lessons)
	content.Sort(course)
	return lessons, course, errors.Join(problems...)
}

// OwnFolder is what an instructor's folder calls that of its lessons: what lies
// in one is not of the course, but beside it.
const OwnFolder = "lessons"

const exercisesDir = "exercises"

// LoadLessons reads a lesson, a folder of lessons, or an instructor's folder,
// which has one of that name.
func LoadLessons(folder string) ([]*content.Lesson, error) {
	if filepath.Base(folder) == "lesson.md" {
		folder = filepath.Dir(folder)
	}
	if err := coursefs.CheckDir(folder); err != nil {
		return nil, err
	}
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	dir := coursefs.Dir(folder)
	text, err := fs.ReadFile(dir, "lesson.md")
	if !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return nil, err
		}
		own := filepath.Base(filepath.Dir(absolute)) == OwnFolder
		one, err := content.ReadIn(dir, filepath.Base(absolute), filepath.Join(folder, "lesson.md"), text, own)
		if own {
			err = errors.Join(err, content.CheckLessonDir(folder))
		}
		return []*content.Lesson{one}, err
	}
	if at := below(folder, OwnFolder); at != "" {
		if err := checkLayout(folder); err != nil {
			return nil, err
		}
		folder, absolute = at, filepath.Join(absolute, OwnFolder)
	}
	files := coursefs.Dir(folder)
	source := content.Folder{FS: files, Name: folder, Own: filepath.Base(absolute) == OwnFolder}
	many, err := content.Course(source)
	brand, brandErr := content.ReadBrand(content.Folder{FS: content.Embedded()}, source)
	_, examErr := content.ReadExam(source)
	err = errors.Join(err, brandErr, examErr)
	if err == nil && len(many) == 0 && brand.Name == "" && brand.Logo == nil && brand.Lessons == nil {
		err = cmp.Or(coursefs.CheckName(files, folder, ".", "lesson.md"),
			fmt.Errorf("%s: no lesson.md found in this directory or its direct subdirectories", folder))
	}
	return many, err
}
