package build

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/internal/coursefs"
	"quorumlab/internal/courseyaml"
)

const tracksFile = "tracks.yaml"

var trackID = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

// Track is an ordered selection of lessons and exercises.
type Track struct {
	ID      string      `json:"id"`
	Title   string      `json:"title"`
	Summary string      `json:"-"`
	Minutes int         `json:"-"`
	Exam    bool        `json:"exam,omitempty"`  // the mock exam follows the last step
	Intro   bool        `json:"intro,omitempty"` // the introduction to etcd precedes the first step
	Steps   []TrackStep `json:"steps"`
}

// TrackStep is a lesson or, if Exercise is set, an exercise of that lesson.
type TrackStep struct {
	Lesson   string `json:"lesson"`
	Exercise string `json:"exercise,omitempty"`
	Title    string `json:"title"`
	URL      string `json:"url"`
	Minutes  int    `json:"minutes"`
}

type trackSource struct {
	ID      string       `yaml:"id"`
	Title   string       `yaml:"title"`
	Summary string       `yaml:"summary"`
	Intro   bool         `yaml:"intro"`
	Exam    bool         `yaml:"exam"`
	Steps   []stepSource `yaml:"steps"`
}

type stepSource struct {
	Lesson   string `yaml:"lesson"`
	Exercise string `yaml:"exercise"`
}

// loadTracks reads the tracks of the last lesson directory that defines any, so that a custom course can replace them.
func (b *builder) loadTracks() error {
	for _, dir := range slices.Backward(b.Lessons) {
		file := coursefs.YAML(dir.FS, tracksFile)
		text, err := fs.ReadFile(dir.FS, file)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return err
		}
		if file != tracksFile && courseyaml.IsUnrelated(text, true, "steps") {
			continue
		}
		if err := b.parseTracks(path.Join(dir.Name, file), text, dir.Own); err != nil {
			return err
		}
		b.reconcileTracks(dir.Own)
		break
	}
	return nil
}

func (b *builder) parseTracks(file string, text []byte, own bool) error {
	var sources []trackSource
	root, errs := courseyaml.Decode(text, &sources)
	for i := 0; errs == nil && i < len(sources); i++ {
		errs = courseyaml.WithCause(text, b.addTrack(sources[i], root.Content[i], own))
	}
	var problems content.Problems
	for _, e := range errs {
		problems = append(problems, content.Problem{File: file, Line: e.Line, Text: e.Text})
	}
	if problems != nil {
		return problems
	}
	return nil
}

// addTrack skips invalid steps of a built-in track in a custom course, which may have turned an exercise into an
// exam task, or listed it under another lesson.
func (b *builder) addTrack(source trackSource, node *yaml.Node, own bool) []courseyaml.Error {
	fail := func(at *yaml.Node, format string, args ...any) []courseyaml.Error {
		return []courseyaml.Error{courseyaml.At(at, format, args...)}
	}
	switch {
	case !trackID.MatchString(source.ID):
		return fail(node, "track %d: id must consist of lowercase letters, digits and hyphens", len(b.tracks)+1)
	case slices.ContainsFunc(b.tracks, func(t Track) bool { return t.ID == source.ID }):
		return fail(node, "track %q is defined twice", source.ID)
	case source.Title == "" || len(source.Steps) == 0:
		return fail(node, "track %q: title and steps are required", source.ID)
	}
	track := Track{ID: source.ID, Title: source.Title, Summary: source.Summary, Exam: source.Exam && b.exam != nil}
	if _, ok := b.Kit.Templates[introTemplate]; ok && source.Intro {
		track.Intro = true
		track.Minutes = track.IntroMinutes()
	}
	strict := own || len(b.Exercises) < 2 && b.brand.Lessons == nil
	for n, s := range source.Steps {
		if own {
			delete(b.unlisted, s.Lesson) // now, so that the exercises after it stay on its page
		}
		step, err := b.trackStep(s)
		if err == nil {
			err = track.add(step)
		}
		if err != nil && strict {
			return fail(courseyaml.Field(node, "steps").Content[n], "track %q, step %d: %v", source.ID, n+1, err)
		}
	}
	b.tracks = append(b.tracks, track)
	return nil
}

// add appends a step. A track visits each page once, so that a page has one previous and one next step.
func (t *Track) add(step TrackStep) error {
	if slices.Contains(t.Steps, step) {
		return errors.New("the step is listed twice")
	}
	t.Steps = append(t.Steps, step)
	t.Minutes += step.Minutes
	return nil
}

func (t *Track) visits(lesson string) bool {
	return slices.ContainsFunc(t.Steps, func(s TrackStep) bool { return s.Lesson == lesson })
}

func (b *builder) trackStep(s stepSource) (TrackStep, error) {
	if (s.Lesson == "") == (s.Exercise == "") {
		return TrackStep{}, errors.New("set either lesson or exercise")
	}
	if s.Lesson != "" {
		l := b.lessonByID(s.Lesson)
		if l == nil {
			return TrackStep{}, fmt.Errorf("lesson %q does not exist", s.Lesson)
		}
		return lessonStep(l), nil
	}
	e := b.exercises[s.Exercise]
	if e == nil {
		return TrackStep{}, fmt.Errorf("exercise %q does not exist", s.Exercise)
	}
	if e.config.Kind == exercises.Exam {
		return TrackStep{}, fmt.Errorf("%q is an exam task; set exam: true to end the track with the exam", e.ID)
	}
	return b.exerciseStep(e), nil
}

func lessonStep(l *content.Lesson) TrackStep {
	return TrackStep{Lesson: l.ID, Title: l.Title, URL: address(l), Minutes: l.Minutes}
}

func (b *builder) exerciseStep(e *exercise) TrackStep {
	return TrackStep{Lesson: b.listedUnder(e), Exercise: e.ID, Title: e.Title, URL: b.exerciseAddress(e), Minutes: e.Minutes}
}

func (b *builder) lessonByID(id string) *content.Lesson {
	if i := slices.IndexFunc(b.lessons, func(l *content.Lesson) bool { return l.ID == id }); i >= 0 {
		return b.lessons[i]
	}
	return nil
}

// tracksWith returns the tracks that have a matching step.
func (b *builder) tracksWith(matches func(TrackStep) bool) []Track {
	return slices.DeleteFunc(slices.Clone(b.tracks), func(t Track) bool { return !slices.ContainsFunc(t.Steps, matches) })
}

// Duration splits the track's time into hours and minutes.
func (t Track) Duration() struct{ Hours, Minutes int } {
	return t.Figures().Duration()
}
