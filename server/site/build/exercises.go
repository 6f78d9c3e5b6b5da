package build

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"maps"
	"path"
	"slices"

	"quorumlab/grader"
	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

// exercise is one that the site hands out.
type exercise struct {
	Exercise
	lesson   string
	lessonAt string // where it says so, for messages
	config   ConfigExercise

	section   string // anchor of a heading in the lesson; may be empty
	sectionAt string // file and line, for messages
	own       bool   // an instructor's
	commands  string // see commandsIn
	summary   string // for the catalog
}

// addExercises puts each exercise, compiled, into a file of its own: they are
// no part of lab.wasm. The bytes are those that its hash names.
func (b *builder) addExercises() error {
	b.exercises = map[string]*exercise{}
	var all []*exercises.Exercise
	var mistakes []error
	own := map[*exercises.Exercise]bool{}
	for i, folder := range b.Exercises {
		some, err := loadExercises(folder)
		mistakes = append(mistakes, err)
		all = exercises.Replace(all, some)
		for _, e := range some {
			own[e] = i > 0
		}
	}
	for _, source := range all {
		if source.Kind == exercises.Incident {
			b.ownCauses = append(b.ownCauses, source)
			continue
		}
		mistakes = append(mistakes, b.addExercise(source, own[source]))
	}
	return errors.Join(mistakes...)
}

// loadExercises is exercises.Load, except that a process compiles the built-in exercises only once.
func loadExercises(folder exercises.Folder) (all []*exercises.Exercise, err error) {
	if folder.FS != exercises.Embedded() {
		return exercises.Load(folder)
	}
	builtIn, err := exercises.All()
	for _, e := range builtIn {
		named := *e
		named.Dir = path.Join(folder.Name, e.Dir)
		all = append(all, &named)
	}
	return all, err
}

func (b *builder) addExercise(source *exercises.Exercise, own bool) error {
	file := path.Join(source.Dir, "task.md")
	task, err := content.Markdown(file, []byte(source.Task))
	if err != nil {
		return err
	}
	explain, err := explanation(source)
	if err != nil {
		return err
	}
	e := &exercise{
		Exercise: Exercise{
			ID: source.ID, Title: source.Title, Anchor: "exercise-" + source.ID, Minutes: source.Minutes, Level: source.Level,
			Personal: len(source.Variants) > 1, Runbook: source.Kind == exercises.Runbook,
			Task: template.HTML(withRules(task.HTML, &source.Spec)), Explain: template.HTML(explain.HTML),
		},
		commands: commandsIn(source.Solution),
		summary:  source.Summary,
		lesson:   source.Lesson,
		lessonAt: fmt.Sprintf("%s:%d", source.File(), source.LessonLine),
		config: ConfigExercise{
			ID: source.ID, Lesson: source.Lesson, Points: source.Spec.Points(), Kind: source.Kind, MayLose: source.MayLose, SHA256: source.SHA256, Title: source.Title, Minutes: source.Minutes, World: source.World,
			URL:      b.files.addHashed("exercise-"+source.ID+".json", source.JSON).Path,
			Solution: b.files.addHashed("solution-"+source.ID+".txt", []byte(source.Solution)).Path,
		},
	}
	if source.Kind == exercises.Program {
		starter := b.files.addHashed("starter-"+source.ID+".txt", []byte(source.Starter)).Path
		e.config.Program = &ConfigProgram{starter, source.StarterName, own}
		e.Program, e.commands = true, "" // its solution is not a shell script
	}
	if !own {
		e.HiddenControls = hiddenInExercise(source)
	}
	e.section, e.own = source.Section, own
	e.URL = catalogAddress + e.ID + "/"
	e.sectionAt = fmt.Sprintf("%s:%d", source.File(), source.SectionLine)
	if e.config.Variants, err = b.addVariants(source); err != nil {
		return err
	}
	if par := source.Spec.Par; par != (grader.Par{}) {
		e.config.Par = &ConfigPar{par.Commands, par.UnavailableMs}
	}
	for _, step := range source.Spec.Steps {
		e.Steps = append(e.Steps, Step{step.ID, step.Title, step.Points})
	}
	b.exercises[source.ID] = e
	b.texts = append(b.texts, text{file, "/lessons/" + source.Lesson + "/", task, own})
	return nil
}

// Variant is one variant of an exercise, with all that a page shows of it.
type Variant struct {
	SHA256   string          `json:"sha256"` // of the spec's canonical JSON
	Spec     json.RawMessage `json:"spec"`
	Task     string          `json:"task"`    // HTML
	Explain  string          `json:"explain"` // HTML
	Solution string          `json:"solution"`
}

// Variants gives those of an exercise; one without variations has one.
func Variants(source *exercises.Exercise) ([]Variant, error) {
	var all []Variant
	for _, v := range source.Variants {
		task, err := content.Markdown(path.Join(v.Dir, "task.md"), []byte(v.Task))
		if err != nil {
			return nil, err
		}
		explain, err := explanation(v)
		if err != nil {
			return nil, err
		}
		all = append(all, Variant{v.SHA256, v.JSON, withRules(task.HTML, &v.Spec), explain.HTML, v.Solution})
	}
	return all, nil
}

// addVariants puts the variants of an exercise into one file: they differ by
// words, and pack well together. It gives the file's address; an exercise
// that has none, and is no task of an exam, needs no file.
func (b *builder) addVariants(source *exercises.Exercise) (string, error) {
	if len(source.Variants) < 2 && source.Kind != exercises.Exam {
		return "", nil
	}
	all, err := Variants(source)
	if err != nil {
		return "", err
	}
	text, err := json.Marshal(all)
	return b.files.addHashed("variants-"+source.ID+".json", text).Path, err
}

// explanation renders what is said once an exercise is solved. Its mistakes are
// told where it begins: YAML may have folded its lines.
func explanation(source *exercises.Exercise) (*content.Page, error) {
	file := source.File()
	page, err := content.Markdown(file, []byte(source.Explain))
	var problems content.Problems
	if !errors.As(err, &problems) {
		return page, err
	}
	for i := range problems {
		problems[i].Line, problems[i].Text = source.ExplainLine, "explain: "+problems[i].Text
	}
	return nil, problems
}

// ofLesson are the exercises of a lesson, without the mock exam's: the one that
// it names first.
func (b *builder) ofLesson(lesson *content.Lesson) []*exercise {
	var all []*exercise
	for _, e := range b.exercises {
		if e.config.Kind != exercises.Exam && (e.lesson == lesson.ID || e.ID == lesson.Exercise) {
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, c *exercise) int {
		if a.ID == lesson.Exercise || c.ID == lesson.Exercise {
			return cmp.Compare(b2i(c.ID == lesson.Exercise), b2i(a.ID == lesson.Exercise))
		}
		return cmp.Compare(a.ID, c.ID)
	})
	return all
}

func b2i(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// checkExercises holds every exercise to a lesson that there is, and lessons to
// exercises.
func (b *builder) checkExercises() error {
	var mistakes []error
	for _, id := range slices.Sorted(maps.Keys(b.exercises)) {
		mistakes = append(mistakes, b.resolveLesson(b.exercises[id]))
	}
	for _, lesson := range b.lessons {
		if lesson.Exercise != "" && b.exercises[lesson.Exercise] == nil {
			mistakes = append(mistakes, fmt.Errorf("%s:1: exercise: unknown exercise %q", lesson.File, lesson.Exercise))
		}
	}
	return errors.Join(mistakes...)
}

func (b *builder) resolveLesson(e *exercise) error {
	i := slices.IndexFunc(b.lessons, func(l *content.Lesson) bool { return l.ID == e.lesson })
	if i < 0 {
		return fmt.Errorf("%s: lesson: unknown lesson %q", e.lessonAt, e.lesson)
	}
	return e.resolveSection(b.lessons[i])
}

// resolveSection links the exercise to its section, or reports an unknown anchor.
// An instructor who replaces a built-in lesson need not keep the headings
// that built-in exercises link to.
func (e *exercise) resolveSection(lesson *content.Lesson) error {
	if e.section == "" || lesson.Own && !e.own {
		return nil
	}
	heading, err := lesson.Section(e.section)
	if err != nil {
		return fmt.Errorf("%s: section: %w", e.sectionAt, err)
	}
	e.config.Section = &ConfigSection{heading.Title, address(lesson) + "#" + heading.ID}
	return nil
}
