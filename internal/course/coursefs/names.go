package coursefs

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/readable"
)

// metadata are the names, in lowercase, that operating systems, version control and editors create.
var metadata = []string{
	"__macosx", ".ds_store", ".appledouble", ".trashes", "thumbs.db", "desktop.ini", "$recycle.bin", "@eadir",
	".git", ".hg", ".svn", ".history", ".stversions", ".ipynb_checkpoints",
}

var (
	backupSuffix = regexp.MustCompile(`(?i)(~|\.~\d+~|\.(bak|backup|old|orig|rej|save|tmp|sw[op]))$`)
	// editorFile matches the locks and automatic saves of Emacs, Office and LibreOffice, and the marks on downloads
	// that WSL shows as files.
	editorFile = regexp.MustCompile(`^(\.#|#.*#$|~\$|\.~lock\.)|Zone\.Identifier$`)
)

// IsMetadata reports whether a file or directory with this name is never part of a course.
func IsMetadata(name string) bool {
	return strings.HasPrefix(name, "._") || slices.Contains(metadata, strings.ToLower(name))
}

// IsStray reports whether a file with this name is metadata, a backup or an editor's own file.
func IsStray(name string) bool {
	return IsMetadata(name) || backupSuffix.MatchString(name) || editorFile.MatchString(name)
}

// IsStrayDir reports whether a directory is metadata, or the backup of a directory next to it. Without that original,
// it may be the only copy.
func IsStrayDir(files fs.FS, dir string) bool {
	name := path.Base(dir)
	original := backupSuffix.ReplaceAllString(name, "")
	isBackup := original != name && original != "" && Exists(files, path.Join(path.Dir(dir), original))
	return isBackup || IsMetadata(name)
}

// Exists reports whether there is something with this name, even if it cannot be read.
func Exists(files fs.FS, name string) bool {
	_, err := fs.Lstat(files, name)
	return err == nil
}

// YAML returns the name under which to read NAME.yaml: NAME.yml if only that exists.
func YAML(files fs.FS, name string) string {
	if short := strings.TrimSuffix(name, ".yaml") + ".yml"; !Exists(files, name) && Exists(files, short) {
		return short
	}
	return name
}

// DirsWith lists the direct subdirectories that have a file, in the order of their names.
func DirsWith(files fs.FS, name string) (dirs []string) {
	entries, _ := fs.ReadDir(files, ".") // a directory that cannot be read has none
	for _, entry := range entries {
		if Exists(files, YAML(files, path.Join(entry.Name(), name))) {
			dirs = append(dirs, entry.Name())
		}
	}
	return dirs
}

// Resembles reports whether name is wanted, apart from case and the extensions that editors and browsers add or change.
func Resembles(name, wanted string) bool {
	name = strings.TrimSuffix(strings.ToLower(strings.TrimSpace(name)), ".txt")
	name = strings.NewReplacer(".markdown", ".md", ".yml", ".yaml").Replace(name)
	singular := strings.Replace(wanted, "s.", ".", 1) // track.yaml
	return name == wanted || name == singular || name == wanted+path.Ext(wanted)
}

// Lookalikes lists the paths in dir that resemble a name, unless dir has that exact name.
func Lookalikes(files fs.FS, dir, name string) (found []string) {
	entries, _ := fs.ReadDir(files, dir) // a directory that cannot be read has none
	for _, entry := range entries {
		if entry.Name() == name {
			return nil
		}
		if Resembles(entry.Name(), name) {
			found = append(found, path.Join(dir, entry.Name()))
		}
	}
	return found
}

// CheckName returns an error if dir has a lookalike instead of a file. The error calls files root.
func CheckName(files fs.FS, root, dir, name string) error {
	if Exists(files, YAML(files, path.Join(dir, name))) {
		return nil
	}
	return misnamed(files, root, dir, name)
}

func misnamed(files fs.FS, root, dir, name string) error {
	var errs []error
	for _, file := range Lookalikes(files, dir, name) {
		errs = append(errs, fmt.Errorf("%s: the file must be named exactly %s", readable.Text(path.Join(root, file)), name))
	}
	return errors.Join(errs...)
}

// CheckNames is [CheckName] for each direct subdirectory. It goes by the listed names, as Glob does, so it also reports
// Lesson.md on a filesystem that ignores case.
func CheckNames(files fs.FS, root, name string) error {
	var errs []error
	entries, _ := fs.ReadDir(files, ".") // a directory that cannot be read has none
	for _, entry := range entries {
		_, err := fs.Stat(files, entry.Name())
		if err != nil && !isForPeopleOrTools(entry.Name()) { // a broken link may stand for a lesson or an exercise
			errs = append(errs, fmt.Errorf("%s: %w", readable.Text(path.Join(root, entry.Name())), readable.WithoutPath(err)))
		}
		if file := path.Join(entry.Name(), name); YAML(files, file) == file {
			errs = append(errs, misnamed(files, root, entry.Name(), name))
		}
	}
	return errors.Join(errs...)
}
