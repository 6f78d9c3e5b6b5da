package exercises

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/readable"
)

// reader reads one folder and collects every mistake in it.
type reader struct {
	folder     Folder
	dir        string // below it
	definition string // the name of its YAML file
	exercise   *Exercise
	texts      []namedText // that the task must tell
	named      []namedText // members in conditions
	machines   int         // how many there may be in the end; members may be added
	mistakes   []error

	isCause    bool
	conditions conditions
	variations []variation
	choice     choice          // nil: the files stand as they are
	used       map[string]bool // the files that any variant has used; see refuseUnread
}

// namedText is a text in quotes in a condition, and where.
type namedText struct{ where, text string }

func (r *reader) file(name string) string { return path.Join(r.dir, name) }

// where is a file of the exercise as messages name it.
func (r *reader) where(name string) string { return path.Join(r.folder.Name, r.dir, name) }

func (r *reader) mistake(where, format string, args ...any) {
	r.mistakes = append(r.mistakes, fmt.Errorf("%s: %s", where, readable.Sprintf(format, args...)))
}

// unreadable reports why a file could not be read. Some filesystems name the file and the line themselves.
func (r *reader) unreadable(where string, err error) {
	_, cause, named := strings.Cut(err.Error(), path.Base(where)+":")
	if !named {
		cause = " " + err.Error()
	}
	r.mistakes = append(r.mistakes, fmt.Errorf("%s:%s", where, cause))
}

func (r *reader) read() {
	if !grader.ValidID(r.exercise.ID) {
		r.mistake(r.where("."), "the directory name is the exercise ID and must be lowercase words joined by hyphens")
	}
	text, err := r.readFile(r.file(r.definition))
	if err != nil {
		r.unreadable(r.exercise.File(), err)
		return
	}
	r.readYAML(text)
	if r.isCause {
		r.readCauseFiles()
		return
	}
	r.exercise.Task = r.text("task.md", "the task description")
	if r.exercise.Kind == Program {
		r.readProgramFiles()
		r.checkTask()
		return
	}
	r.exercise.Solution = r.text("solution.sh", "a reference solution")
	r.exercise.Alternatives = r.scripts("alternatives")
	r.exercise.Wrong = r.scripts("wrong")
	r.checkTask()
	before := len(r.mistakes)
	r.checkWrong()
	r.exercise.Untested, r.mistakes = errors.Join(r.mistakes[before:]...), r.mistakes[:before]
}

func (r *reader) text(name, what string) string {
	if err := coursefs.CheckName(r.folder.FS, r.folder.Name, r.dir, name); err != nil {
		r.mistakes = append(r.mistakes, err)
		return ""
	}
	text, err := r.readFile(r.file(name))
	if errors.Is(err, fs.ErrNotExist) {
		r.mistake(r.where(name), "expected %s in this file", what)
	} else if err != nil {
		r.unreadable(r.where(name), err)
	} else if strings.TrimSpace(string(text)) == "" {
		r.mistake(r.where(name)+":1", "expected %s, but the file is empty", what)
	}
	return string(text)
}

func (r *reader) scripts(dir string) []Script {
	found, _ := fs.Glob(r.folder.FS, r.file(dir)+"/*.sh")
	slices.Sort(found)
	var all []Script
	for _, file := range found {
		text, err := r.readFile(file)
		if err != nil {
			r.unreadable(path.Join(r.folder.Name, file), err)
			continue
		}
		all = append(all, Script{Name: strings.TrimSuffix(path.Base(file), ".sh"), Text: string(text)})
	}
	return all
}

// checkTask holds the task to naming every name that counts.
func (r *reader) checkTask() {
	if r.exercise.Task == "" {
		return // already reported
	}
	for _, t := range r.texts {
		if t.text != "" && !strings.Contains(r.exercise.Task, t.text) {
			r.mistake(t.where, "grading depends on %q, but task.md does not mention it", t.text)
		}
	}
}

var stopsAt = regexp.MustCompile(`^# stops at: *(\S+) *(\n|$)`)

// checkWrong holds the wrong attempts to their rules: two or more, each says
// where it stops, and each step stops one.
func (r *reader) checkWrong() {
	steps := r.exercise.Spec.Steps
	stopped := map[string]bool{}
	for i := range r.exercise.Wrong {
		w := &r.exercise.Wrong[i]
		where := r.where("wrong/"+w.Name+".sh") + ":1"
		match := stopsAt.FindStringSubmatch(w.Text)
		if match == nil {
			r.mistake(where, "the first line must be: # stops at: STEP")
			continue
		}
		w.StopsAt = match[1]
		stopped[w.StopsAt] = true
		if len(steps) > 0 && r.exercise.Spec.StepIndex(w.StopsAt) < 0 {
			r.mistake(where, "%s is not a step; the steps are %s", readable.Text(w.StopsAt), stepIDs(steps))
		}
	}
	if len(r.exercise.Wrong) < 2 {
		r.mistake(r.where("wrong"), "expected at least two wrong attempts, not %d", len(r.exercise.Wrong))
	}
	for _, step := range steps {
		if !stopped[step.ID] {
			r.mistake(r.where("wrong"), "no wrong attempt stops at step %s", step.ID)
		}
	}
}

func stepIDs(steps []grader.Step) string {
	var ids []string
	for _, s := range steps {
		ids = append(ids, s.ID)
	}
	return strings.Join(ids, ", ")
}
