package edition

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"quorumlab/exercises"
	"quorumlab/server/internal/workshop"
	"quorumlab/server/saved"
)

// Limits of an archive of exercises.
const (
	MaxArchiveBytes = 2 << 20
	maxFiles        = 2000
	maxTextBytes    = 64 << 10
	maxTaskBytes    = 256 << 10
	// maxMistakes is how many errors are shown at a time.
	maxMistakes = 5
)

const definition = "exercise.yaml"

// textFS reads text files in any encoding, as `--content` does.
type textFS struct{ fs.FS }

func (f textFS) ReadFile(name string) ([]byte, error) {
	data, err := fs.ReadFile(f.FS, name)
	if err != nil || !slices.Contains([]string{".md", ".yaml", ".sh"}, path.Ext(name)) { // an exercise may bring binary files
		return data, err
	}
	return saved.Text(data)
}

// ReadArchive returns the exercises in a ZIP file, at any depth. Every error is one that the uploader can fix.
func ReadArchive(name string, data []byte) ([]*workshop.Edition, error) {
	return readArchive(name, data, exercises.Exam, exercises.Hands)
}

// ReadVersions is [ReadArchive] for new versions of a workshop's exercises, which can be of more kinds than exam tasks.
func ReadVersions(name string, data []byte) ([]*workshop.Edition, error) {
	return readArchive(name, data, exercises.Exam, exercises.Hands, exercises.Runbook, exercises.Program)
}

func readArchive(name string, data []byte, kinds ...string) (all []*workshop.Edition, err error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is extracted
		return nil, workshop.Invalid("the file %s is not a ZIP file. Compress the directory that contains %s, and upload that",
			name, definition)
	}
	for _, f := range archive.File { // Windows can write backslashes
		f.Name = strings.ReplaceAll(f.Name, `\`, "/")
	}
	archive.File = slices.DeleteFunc(archive.File, func(f *zip.File) bool { // macOS adds a file for each
		return strings.HasPrefix(path.Base(f.Name), "._")
	})
	dirs, err := exerciseDirs(name, archive)
	if err != nil {
		return nil, err
	}
	var mistakes []string
	for _, dir := range dirs {
		e, err := read(archive, name, dir, kinds)
		if all = append(all, e); err != nil {
			mistakes = append(mistakes, strings.Split(err.Error(), "\n")...)
		}
	}
	if more := len(mistakes) - maxMistakes; more > 0 {
		mistakes = append(mistakes[:maxMistakes], fmt.Sprintf("and %d more, which `quorumlab exercise check` lists", more))
	}
	if len(mistakes) > 0 {
		return nil, workshop.Invalid("the file cannot be used, because of these errors: %s", strings.Join(mistakes, "; "))
	}
	return all, nil
}

// exerciseDirs also checks the sizes, which the ZIP reader then enforces.
func exerciseDirs(name string, archive *zip.Reader) (dirs []string, err error) {
	if len(archive.File) > maxFiles {
		return nil, workshop.Invalid("the file %s has more than %d files. Include only the exercises", name, maxFiles)
	}
	sizes, misnamed := map[string]uint64{}, ""
	for _, f := range archive.File {
		file := path.Clean("/" + f.Name)[1:]
		switch base := path.Base(file); {
		case f.Flags&1 != 0:
			return nil, workshop.Invalid("the file %s is protected by a password. Upload it without one", name)
		case base == definition:
			dirs = append(dirs, path.Dir(file))
			fallthrough
		case base == "task.md" || path.Ext(base) == ".sh":
			sizes[file] = f.UncompressedSize64
		case strings.HasPrefix(strings.ToLower(base), "exercise.y"):
			misnamed = file
		}
	}
	slices.Sort(dirs)
	switch dirs = slices.Compact(dirs); {
	case misnamed != "":
		return nil, workshop.Invalid("in %s, %s must be named exactly %s", name, misnamed, definition)
	case len(dirs) == 0:
		return nil, workshop.Invalid("the file %s has no %s. Each task is a directory with that file", name, definition)
	case len(dirs) > workshop.MaxPoolTasks:
		return nil, workshop.Invalid("the file %s has more than %d exercises", name, workshop.MaxPoolTasks)
	}
	return dirs, checkSizes(name, dirs, sizes)
}

func checkSizes(name string, dirs []string, sizes map[string]uint64) error {
	for _, dir := range dirs {
		var total uint64
		for file, size := range sizes {
			if dir != "." && !strings.HasPrefix(file, dir+"/") {
				continue
			}
			if total += size; size > maxTextBytes || total > maxTaskBytes {
				return workshop.Invalid("in %s, the exercise %s is too large: the limits are %d kB for a file and %d kB in all",
					name, dir, maxTextBytes>>10, maxTaskBytes>>10)
			}
		}
	}
	return nil
}

func read(archive fs.FS, name, dir string, kinds []string) (*workshop.Edition, error) {
	files, err := fs.Sub(textFS{archive}, dir)
	if err != nil {
		return nil, err
	}
	where := path.Join(name, dir)
	e, err := exercises.Folder{FS: files, Name: where}.LoadOne(".")
	if err != nil {
		return nil, err
	} else if !slices.Contains(kinds, e.Kind) {
		return nil, fmt.Errorf("%s/%s: an uploaded task cannot have kind: %s", where, definition, e.Kind)
	}
	return Of(e)
}
