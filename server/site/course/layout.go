package course

import (
	"errors"
	"io/fs"
	"path"
	"path/filepath"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/courseyaml"
)

// checkLayout refuses the parts of a course that are outside the directory in which they are read. The loaders check
// the inside of lessons/ and exercises/. Anything else may be in dir, which can be a repository with another purpose.
func checkLayout(dir string) error {
	files := coursefs.Dir(dir)
	var errs []error
	refuse := func(name, right string) {
		errs = append(errs, coursefs.NotRead(filepath.Join(dir, name), "expected "+filepath.Join(dir, right)))
	}
	for _, parent := range []string{".", exercisesDir} {
		entries, _ := fs.ReadDir(files, parent) // the loader reports an error
		for _, entry := range entries {
			name := path.Join(parent, entry.Name())
			if right := rightPlace(files, name); right != "" && right != name && entry.Name()[0] != '.' {
				refuse(name, right)
			}
		}
	}
	return errors.Join(errs...)
}

// rightPlace returns where a file or directory of a course is read, or "" if it does not look like part of a course.
func rightPlace(files fs.FS, name string) string {
	base := path.Base(name)
	for _, dir := range []string{OwnFolder, exercisesDir} {
		if coursefs.Resembles(name, dir) || coursefs.Resembles(name+"s", dir) {
			if info, err := fs.Stat(files, name); err == nil && info.IsDir() {
				return dir
			}
		}
	}
	for _, file := range content.CourseFiles {
		if coursefs.Resembles(base, file) && !isForAnotherProgram(files, name, file) {
			return path.Join(OwnFolder, file)
		}
	}
	switch {
	case coursefs.Exists(files, coursefs.YAML(files, path.Join(name, "exercise.yaml"))):
		return path.Join(exercisesDir, base)
	case coursefs.Exists(files, path.Join(name, "lesson.md")):
		return path.Join(OwnFolder, base)
	}
	return ""
}

// isForAnotherProgram recognizes a file such as Ansible's site.yml, which only has the name of a course's file.
func isForAnotherProgram(files fs.FS, name, courseFile string) bool {
	text, _ := fs.ReadFile(files, name) // a file that cannot be read is refused
	switch courseFile {
	case content.BrandFile:
		return courseyaml.IsUnrelated(text, false, "name", "logo", "lessons")
	case content.TracksFile:
		return courseyaml.IsUnrelated(text, true, "steps", "modules")
	}
	return false
}

// enclosingCourse returns the course of which dir is the lessons, the exercises or one of either; otherwise "".
func enclosingCourse(dir string) string {
	for _, part := range []string{dir, filepath.Join(dir, "..")} {
		absolute, _ := filepath.Abs(part) // "." has no name
		if name := filepath.Base(absolute); name == OwnFolder || name == exercisesDir {
			return filepath.Join(part, "..")
		}
	}
	return ""
}
