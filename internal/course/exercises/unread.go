package exercises

import (
	"errors"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"quorumlab/internal/course/coursefs"
)

// attemptFile matches every file in a directory of attempts, also if that directory is misnamed.
var attemptFile = regexp.MustCompile(`(?i)^(wrong|alternative)[^/]*/`)

// markUsed notes that a variant has used a file of the folder, and with it the files that it links to. macOS may list a
// name in another normal form.
func (r *reader) markUsed(file string) {
	file = norm.NFC.String(file)
	if r.used[file] { // also ends a cycle of links
		return
	}
	r.used[file] = true
	if target, err := fs.ReadLink(r.folder.FS, file); err == nil {
		r.markUsed(path.Join(path.Dir(file), target))
	}
}

// refuseUnread refuses the files that look like part of an exercise, but that none of its variants has used. A wrong
// attempt that never runs would make a check pass that should fail.
func (r *reader) refuseUnread(e *Exercise) error {
	scripts := "solution.sh, alternatives/NAME.sh, wrong/NAME.sh"
	if e.Kind == Program {
		scripts = "one starter, one solution"
	}
	rule := "this exercise uses " + r.definition + ", task.md, " + scripts + " and what `files` lists"
	refuseIn := func(dir string) error {
		return coursefs.RefuseUnread(r.folder.FS, r.folder.Name, r.file(dir), rule, func(name string) bool {
			name = path.Join(dir, name)
			looksRead := coursefs.IsSource(name) || attemptFile.MatchString(name) || strings.EqualFold(name, "task.txt")
			return looksRead && !r.used[norm.NFC.String(r.file(name))]
		})
	}
	err := refuseIn(".")
	for _, dir := range []string{"alternatives", "wrong"} {
		if _, notLink := fs.ReadLink(r.folder.FS, r.file(dir)); notLink == nil { // which the search has not followed
			err = errors.Join(err, refuseIn(dir))
		}
	}
	return err
}

// RefuseOutside refuses the files of an exercise that are in none of dirs, so that no exercise goes missing because
// its definition is misnamed or misplaced. The errors end with rule.
func (f Folder) RefuseOutside(dirs []string, rule string) error {
	if coursefs.Exists(f.FS, "incidents/common") { // these are the built-in exercises, and Causes loads the causes
		dirs = append(slices.Clone(dirs), "incidents")
	}
	return coursefs.RefuseUnread(f.FS, f.Name, ".", rule, func(name string) bool {
		resembles := func(wanted string) bool { return coursefs.Resembles(path.Base(name), wanted) }
		contains := func(dir string) bool { return dir == "." || strings.HasPrefix(name, dir+"/") }
		belongsInExercise := slices.ContainsFunc([]string{definitionFile, "task.md", "solution.sh"}, resembles)
		return belongsInExercise && !slices.ContainsFunc(dirs, contains)
	})
}
