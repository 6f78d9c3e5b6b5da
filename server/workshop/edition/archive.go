package edition

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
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

// ReadArchive returns the exercises in a ZIP file, at any depth. Every error is one that the uploader can fix.
func ReadArchive(name string, data []byte) ([]*workshop.Edition, error) {
	return readArchive(name, data, exercises.Exam, exercises.Hands)
}

// ReadVersions is [ReadArchive] for new versions of a workshop's exercises, which can be of more kinds than exam tasks.
func ReadVersions(name string, data []byte) ([]*workshop.Edition, error) {
	return readArchive(name, data, exercises.Exam, exercises.Hands, exercises.Runbook, exercises.Program)
}

func readArchive(name string, data []byte, kinds ...string) (all []*workshop.Edition, err error) {
	root, err := openArchive(name, data)
	if err != nil {
		return nil, err
	}
	dirs, err := exerciseDirs(name, root)
	if err != nil {
		return nil, err
	}
	var mistakes []string
	whole := exercises.Folder{FS: coursefs.New(root, name), Name: name}
	if err := whole.RefuseOutside(dirs, "each task is a directory that has "+definition); err != nil {
		mistakes = strings.Split(err.Error(), "\n")
	}
	for _, dir := range dirs {
		e, err := read(zipDir{root.archive, root.links, dir}, path.Join(name, readable.Text(dir)), kinds)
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

// openArchive returns the root of a ZIP file, without the metadata of operating systems and version control.
func openArchive(name string, data []byte) (zipDir, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is extracted
		return zipDir{}, workshop.Invalid("the file %s is not a ZIP file. Compress the directory that contains %s, and upload that",
			name, definition)
	}
	root := zipDir{archive, map[string]*zip.File{}, "."}
	var kept []*zip.File
	seen := map[string]*zip.File{}
	for _, f := range archive.File {
		isDir := f.Mode().IsDir() || strings.HasSuffix(f.Name, `\`) // the paths of its files imply it
		f.Name = cleanName(f.Name)
		if isDir || slices.ContainsFunc(strings.Split(f.Name, "/"), coursefs.IsMetadata) {
			continue
		}
		switch first := seen[f.Name]; {
		case f.Flags&1 != 0:
			return root, workshop.Invalid("the file %s is protected by a password. Upload it without one", name)
		case len(f.Name) > maxPathBytes:
			return root, workshop.Invalid("the file %s has a path of more than %d bytes", name, maxPathBytes)
		case first != nil && first.CRC32 != f.CRC32:
			return root, workshop.Invalid("the file %s has two versions of %s. Compress the directory again, into a new file",
				name, readable.Text(f.Name))
		case first != nil:
			continue
		case len(kept) == maxFiles:
			return root, workshop.Invalid("the file %s has more than %d files. Include only the exercises", name, maxFiles)
		}
		if f.Mode()&fs.ModeSymlink != 0 {
			root.links[f.Name] = f
		}
		seen[f.Name] = f
		kept = append(kept, f)
	}
	archive.File = kept
	return root, nil
}

// exerciseDirs includes the directories whose definition is misnamed, so that reading them reports it.
func exerciseDirs(name string, root zipDir) (dirs []string, err error) {
	for _, f := range root.archive.File {
		if coursefs.Resembles(path.Base(f.Name), definition) && !inStrayDir(root, f.Name) {
			dirs = append(dirs, path.Dir(f.Name))
		}
	}
	slices.Sort(dirs)
	switch dirs = slices.Compact(dirs); {
	case len(dirs) == 0:
		return nil, workshop.Invalid("the file %s has no %s. Each task is a directory with that file", name, definition)
	case len(dirs) > workshop.MaxPoolTasks:
		return nil, workshop.Invalid("the file %s has more than %d exercises", name, workshop.MaxPoolTasks)
	}
	// A link next to the tasks may be a task, which must not go missing.
	for _, link := range slices.Sorted(maps.Keys(root.links)) {
		isSibling := func(dir string) bool { return dir != "." && path.Dir(dir) == path.Dir(link) }
		if !slices.ContainsFunc(dirs, isSibling) || !grader.ValidID(path.Base(link)) {
			continue
		}
		if _, err := root.Stat(link); err != nil {
			return nil, workshop.Invalid("in %s, %s: %v", name, readable.Text(link), err)
		}
	}
	return dirs, nil
}

func inStrayDir(root fs.FS, file string) bool {
	for dir := path.Dir(file); dir != "."; dir = path.Dir(dir) {
		if coursefs.IsStrayDir(root, dir) {
			return true
		}
	}
	return false
}

// checkSizes limits the files that are read for every variant.
func checkSizes(files fs.FS, where string) error {
	var total int64
	for _, pattern := range []string{coursefs.YAML(files, definition), "task.md", "*.sh", "*/*.sh"} {
		names, _ := fs.Glob(files, pattern) // fails only for a malformed pattern
		for _, name := range names {
			info, err := fs.Stat(files, name)
			if err != nil {
				continue // reading it reports the error
			}
			if total += info.Size(); info.Size() > maxTextBytes || total > maxTaskBytes {
				return fmt.Errorf("the exercise %s is too large: the limits are %d kB for a file and %d kB in all",
					where, maxTextBytes>>10, maxTaskBytes>>10)
			}
		}
	}
	return nil
}

func read(dir zipDir, where string, kinds []string) (*workshop.Edition, error) {
	files := coursefs.New(dir, where)
	if err := checkSizes(files, where); err != nil {
		return nil, err
	}
	e, err := exercises.Folder{FS: files, Name: where}.LoadOne(".")
	if err != nil {
		return nil, err
	} else if !slices.Contains(kinds, e.Kind) {
		return nil, fmt.Errorf("%s: an uploaded task cannot have kind: %s", e.File(), e.Kind)
	}
	return Of(e)
}
