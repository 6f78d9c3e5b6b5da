// Package exercises reads exercise folders, checks them, and compiles each to
// the JSON that the grader reads. The course's own folders are embedded.
//
// A folder is the exercise's id and holds
//
//	exercise.yaml        the world, the steps, what must never be
//	task.md              what the learner reads
//	solution.sh          a reference solution, in the learner's own shell
//	alternatives/*.sh    other good ways
//	wrong/*.sh           attempts that must not pass; the first line of each is
//	                     "# stops at: STEP"
//
// A programming exercise has starter.EXT and solution.EXT instead of the scripts.
package exercises

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v4"

	builtin "quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
)

// Embedded is the folder of exercises that this build was made with.
func Embedded() fs.FS { return builtin.Folders }

// Exercise is one folder, read and checked.
type Exercise struct {
	ID      string
	Dir     string // the folder, for messages
	Title   string
	Summary string // one line for the catalog; may be empty
	Lesson  string // id of the lesson it belongs to
	Section string // anchor of the heading in Lesson that teaches it; may be empty
	Minutes int
	Level   int    // of difficulty: 1 to 4
	Kind    string // Hands, Runbook, Exam, Incident or Program
	Cause   *Cause // nil unless it describes the cause of an incident
	MayLose bool   // of a runbook: acknowledged writes may be gone in the end
	Explain string // markdown, shown once it is solved
	Task    string // markdown

	// Where the fields lesson, section and explain have their text, for messages; zero
	// if they have none.
	LessonLine, SectionLine, ExplainLine int

	// Starter is the source of a client that fails, and StarterName its file name. Only a Program has them.
	Starter, StarterName string

	Solution     string // a shell script, or the source of a Program's client
	Alternatives []Script
	Wrong        []Script // with StopsAt

	World  recording.World
	Spec   grader.Spec
	JSON   []byte // the compiled spec: what enters the world
	SHA256 string // of JSON, in hex

	// Variants are the exercise with each combination of the words of vary:,
	// itself first. They share the id, and differ in all that a word stands in.
	Variants []*Exercise

	// Untested says what is missing from its wrong attempts, or is nil. A draft can be played without them.
	Untested error

	choice     choice
	sources    []source
	definition string // the name of its YAML file
}

const definitionFile = "exercise.yaml"

// File returns the path of its exercise.yaml or exercise.yml, for messages.
func (e *Exercise) File() string { return path.Join(e.Dir, cmp.Or(e.definition, definitionFile)) }

// The kinds of exercise.
const (
	Hands    = ""         // done at the shell, once
	Runbook  = "runbook"  // the learner writes a script, judged over many seeds
	Exam     = "exam"     // a task of the mock exam: no hints
	Incident = "incident" // a cause, or an incident built from causes
	Program  = "program"  // the learner writes a real client, and runs it with `quorumlab up`
)

// Script is an attempt in the learner's shell.
type Script struct {
	Name    string // file name without .sh
	Text    string
	StopsAt string // of a wrong attempt: the id of the first step it must not pass
}

// All returns the course's own exercises, by id.
var All = sync.OnceValues(func() ([]*Exercise, error) { return Load(Folder{FS: builtin.Folders}) })

// A Folder holds exercises, a folder each.
type Folder struct {
	FS   fs.FS
	Name string // stands before the names of its files in messages; may be empty
}

// Find returns one of the course's own exercises.
func Find(id string) (*Exercise, error) {
	all, err := All()
	if err != nil {
		return nil, err
	}
	for _, e := range all {
		if e.ID == id {
			return e, nil
		}
	}
	return nil, fmt.Errorf("there is no exercise %q", id)
}

// Replace gives exercises and more of them; one of more takes the place of one
// with its id.
func Replace(all, more []*Exercise) []*Exercise {
	again := func(e *Exercise) bool {
		return slices.ContainsFunc(more, func(m *Exercise) bool { return m.ID == e.ID })
	}
	return append(slices.DeleteFunc(slices.Clone(all), again), more...)
}

// Load reads every folder of a folder that holds an exercise.yaml. Its error
// joins all mistakes, each with file and, where one is known, line and column.
func Load(folder Folder) ([]*Exercise, error) {
	var all []*Exercise
	dirs := coursefs.DirsWith(folder.FS, definitionFile)
	misnamed := coursefs.CheckNames(folder.FS, folder.Name, definitionFile)
	if misnamed == nil {
		misnamed = folder.RefuseOutside(dirs, "an exercise is a direct subdirectory that has exercise.yaml")
	}
	mistakes := []error{misnamed}
	for _, dir := range dirs {
		e, err := folder.LoadOne(dir)
		if err != nil {
			mistakes = append(mistakes, err)
			continue
		}
		all = append(all, e)
	}
	slices.SortFunc(all, func(a, b *Exercise) int { return strings.Compare(a.ID, b.ID) })
	return all, errors.Join(mistakes...)
}

// LoadOne reads one exercise of a folder; "." is the folder itself, whose
// exercise then has the id "exercise".
func (f Folder) LoadOne(dir string) (*Exercise, error) {
	if err := coursefs.CheckName(f.FS, f.Name, dir, definitionFile); err != nil {
		return nil, err
	}
	definition := coursefs.YAML(f.FS, path.Join(dir, definitionFile))
	text, _ := fs.ReadFile(f.FS, definition)
	// A value that starts with a placeholder is not valid YAML until it is filled in.
	text = placeholder.ReplaceAll(text, []byte("x"))
	root, _ := courseyaml.Parse(text) // the reader of each variant reports the errors
	root = cmp.Or(root, &yaml.Node{})
	builtIn := causeVariations(text, root)
	variations := append(builtIn, readVariations(root)...)
	blank := reader{folder: f, dir: dir, variations: variations, isCause: builtIn != nil, conditions: conditions{}}
	blank.definition, blank.used = path.Base(definition), map[string]bool{}
	first, err := loadVariant(blank, 0)
	if err != nil {
		return nil, err
	}
	first.Variants = []*Exercise{first}
	for n := 1; n < countVariants(variations); n++ {
		variant, err := loadVariant(blank, n)
		if err != nil {
			return nil, fmt.Errorf("in the variant %v: %w", choose(variations, n), err)
		}
		first.Variants = append(first.Variants, variant)
	}
	if err := blank.refuseUnread(first); err != nil {
		return nil, err
	}
	return first, nil
}

func loadVariant(r reader, n int) (*Exercise, error) {
	r.exercise = &Exercise{ID: path.Base(r.dir), definition: r.definition}
	r.exercise.Dir = r.where(".")
	if len(r.variations) > 0 {
		r.choice = choose(r.variations, n)
		r.exercise.choice = r.choice
	}
	if r.isCause {
		r.choice.addMachines()
	}
	if r.dir == "." {
		r.exercise.ID = "exercise"
	}
	r.read()
	if len(r.mistakes) > 0 {
		return nil, errors.New(readable.Errors(r.mistakes))
	}
	if r.isCause { // OnCall compiles it
		return r.exercise, nil
	}
	return r.exercise, r.exercise.compile()
}

// keepEverything is what every runbook is held to that does not say may_lose.
var keepEverything = grader.Never{When: "lost", Say: "A write that was acknowledged is gone.", Fatal: true}

// maxCompiledBytes leaves most of a recording, which contains its exercise, to the learner's inputs.
const maxCompiledBytes = recording.MaxBytes / 4

func (e *Exercise) compile() error {
	e.Spec.ID, e.Spec.Title, e.Spec.World = e.ID, e.Title, e.World
	e.Spec.Version, e.Spec.Exam = grader.Version, e.Kind == Exam
	if e.Kind == Runbook && !e.MayLose {
		e.Spec.Never = append(e.Spec.Never, keepEverything)
	}
	text, err := json.Marshal(&e.Spec)
	if err != nil {
		return err
	}
	if text, err = recording.Canonical(text); err != nil {
		return err
	}
	if len(text) > maxCompiledBytes {
		return fmt.Errorf("%s:1: the scripts, steps and files of an exercise may have %s in total",
			e.File(), readable.Bytes(maxCompiledBytes))
	}
	if _, err := grader.Parse(text); err != nil {
		return fmt.Errorf("%s:1: %w", e.File(), err)
	}
	sum := sha256.Sum256(text)
	e.JSON, e.SHA256 = text, hex.EncodeToString(sum[:])
	return nil
}
