package content

import (
	"path"
	"slices"
	"strings"

	"quorumlab/internal/course/coursefs"
)

// TracksFile lists the tracks of a site. It is next to the lesson directories.
const TracksFile = "tracks.yaml"

// CourseFiles are the optional files next to the lesson directories.
var CourseFiles = []string{BrandFile, TracksFile, examFile}

const lessonFile = "lesson.md"

// checkFiles refuses the files of a custom course that look like its source, but would not be read.
func (f Folder) checkFiles() error {
	if err := coursefs.CheckNames(f.FS, f.Name, lessonFile); err != nil || !f.Own {
		return err
	}
	const rule = "the lessons of a course are NAME/lesson.md, site.yaml, tracks.yaml and exam.md"
	return coursefs.RefuseUnread(f.FS, f.Name, ".", rule, func(name string) bool {
		isLesson, _ := path.Match("*/"+lessonFile, name)
		isRead := func(file string) bool { return name == coursefs.YAML(f.FS, file) }
		lacksExtension := func(file string) bool { return strings.EqualFold(stem(name), stem(file)) }
		looksRead := coursefs.IsSource(name) || slices.ContainsFunc(CourseFiles, lacksExtension) && isPlainText(name)
		return looksRead && !isLesson && !slices.ContainsFunc(CourseFiles, isRead)
	})
}

func stem(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }

func isPlainText(name string) bool {
	return name == stem(name) || strings.EqualFold(path.Ext(name), ".txt")
}

// CheckLessonDir is the check of [Course] for the directory of a single custom lesson.
func CheckLessonDir(dir string) error {
	return coursefs.RefuseUnread(coursefs.Dir(dir), dir, ".", "the text of a lesson is lesson.md", func(name string) bool {
		return coursefs.IsSource(name) && name != lessonFile
	})
}
