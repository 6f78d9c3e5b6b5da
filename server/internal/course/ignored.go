package course

import (
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"quorumlab/content"
	"quorumlab/internal/coursefs"
	"quorumlab/internal/readable"
)

// The optional files and directories in lessons/, and in an exercise. Nothing fails without them, so a wrong name
// would go unnoticed.
var (
	courseFiles   = []string{content.BrandFile, "tracks.yaml", "exam.md"}
	exerciseFiles = []string{"exercise.yaml", "task.md", "alternatives", "wrong"}
)

// IgnoredFiles names the files of a custom course that are not read, because of their name or their directory.
func IgnoredFiles(dir string) (warnings content.Problems) {
	if dir == "" {
		return nil
	}
	files := coursefs.Dir(dir)
	for _, name := range []string{OwnFolder, "exercises"} {
		warnings = append(warnings, ignored(dir, ".", name, name)...)
	}
	if below(dir, OwnFolder) == "" && below(dir, "exercises") == "" { // dir may be lessons/ itself
		return warnings
	}
	for _, name := range courseFiles {
		right := coursefs.YAML(files, path.Join(OwnFolder, name))
		warnings = append(warnings, ignored(dir, OwnFolder, name, right)...)
		if !coursefs.Exists(files, right) {
			warnings = append(warnings, ignored(dir, ".", name, right)...)
		}
	}
	for _, id := range coursefs.DirsWith(coursefs.Dir(filepath.Join(dir, "exercises")), "exercise.yaml") {
		warnings = append(warnings, ignoredInExercise(filepath.Join(dir, "exercises", id))...)
	}
	return warnings
}

func ignoredInExercise(dir string) (warnings content.Problems) {
	files := coursefs.Dir(dir)
	for _, name := range exerciseFiles {
		warnings = append(warnings, ignored(dir, ".", name, coursefs.YAML(files, name))...)
	}
	for _, scripts := range []string{"alternatives", "wrong"} {
		entries, _ := fs.ReadDir(files, scripts) // both are optional
		for _, entry := range entries {
			stem, _, _ := strings.Cut(entry.Name(), ".")
			if right := stem + ".sh"; entry.Name() != right && coursefs.Resembles(entry.Name(), strings.ToLower(right)) {
				warnings = append(warnings, ignoredFile(dir, path.Join(scripts, entry.Name()), path.Join(scripts, right)))
			}
		}
	}
	return warnings
}

// ignored lists the files in root/dir that resemble name, other than root/right.
func ignored(root, dir, name, right string) (warnings content.Problems) {
	entries, _ := fs.ReadDir(coursefs.Dir(root), dir) // reading the course reports any error
	for _, entry := range entries {
		if file := path.Join(dir, entry.Name()); file != right && coursefs.Resembles(entry.Name(), name) {
			warnings = append(warnings, ignoredFile(root, file, right))
		}
	}
	return warnings
}

func ignoredFile(root, file, right string) content.Problem {
	return content.Problem{
		File: filepath.Join(root, readable.Text(file)), Line: 1,
		Text: "ignored: only " + filepath.Join(root, readable.Text(right)) + " is read",
	}
}
