package coursefs

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"quorumlab/internal/readable"
)

// maxDepth keeps the search short in a directory that has much more than a course.
const maxDepth = 5

var (
	// sourceName also matches a name to which an editor or a browser has added an extension, such as x.sh.txt.
	sourceName = regexp.MustCompile(`(?i)\.(md|markdown|ya?ml|sh|bash)(\.|\s*$)`)
	// otherPurpose matches the names that are not meant as part of a course, whatever their type.
	otherPurpose = regexp.MustCompile(`(?i)^(\.|(readme|license|changelog|contributing)([._]|$)|(node_modules|vendor|venv|lost\+found)$)`)
)

// IsSource reports whether a file is Markdown, YAML or a shell script by its name. Its author expects it to be read.
func IsSource(name string) bool { return sourceName.MatchString(path.Base(name)) }

func isForPeopleOrTools(name string) bool { return otherPurpose.MatchString(name) }

// RefuseUnread returns an error for each file under dir that isUnread selects by its path from dir. Hidden files,
// stray files and documents such as a README are never selected. Links to directories are not followed, because a
// few of them in an upload could stand for millions of files. The errors call files root, and end with rule.
func RefuseUnread(files fs.FS, root, dir, rule string, isUnread func(name string) bool) error {
	var errs []error
	_ = fs.WalkDir(files, dir, func(file string, entry fs.DirEntry, err error) error { // errs has every error
		name := strings.TrimPrefix(file, dir+"/")
		switch {
		case errors.Is(err, fs.ErrNotExist), err == nil && file == dir:
		case err != nil:
			errs = append(errs, fmt.Errorf("%s: %w", readable.Text(path.Join(root, file)), readable.WithoutPath(err)))
		case entry.IsDir() && (isForPeopleOrTools(entry.Name()) || strings.Count(name, "/")+1 >= maxDepth):
			return fs.SkipDir
		case !entry.IsDir() && !isForPeopleOrTools(entry.Name()) && isUnread(name):
			errs = append(errs, NotRead(path.Join(root, file), rule))
		}
		return nil
	})
	if errs == nil {
		return nil
	}
	return errors.New(readable.Errors(errs))
}

// NotRead returns the error for a file or directory that has no effect under its name, or where it is.
func NotRead(name, rule string) error {
	return fmt.Errorf("%s: this is not read; %s. Rename or move it, or start its name with a dot", readable.Text(name), rule)
}
