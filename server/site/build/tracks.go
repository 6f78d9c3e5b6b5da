package build

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/internal/course/exercises"
)

var trackID = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

// Track is an ordered selection of lessons and exercises.
type Track struct {
	ID      string      `json:"id"`
	Title   string      `json:"title"`
	Summary string      `json:"-"`
	Goal    string      `json:"goal,omitempty"` // how the placement quiz offers the track; the default is Title
	Minutes int         `json:"-"`
	Exam    bool        `json:"exam,omitempty"`  // the mock exam follows the last step
	Intro   bool        `json:"intro,omitempty"` // the introduction to etcd precedes the first step
	Steps   []TrackStep `json:"steps"`

	// Modules divide Steps without gaps. A track need not have any.
	Modules []Module `json:"modules,omitempty"`
	// Original has the indexes of the steps that the track had in its first release, if it has gained others since.
	Original []int `json:"original,omitempty"`

	original []stepSource // the same, as the file lists them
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
	Goal    string       `yaml:"goal"`
	Intro   bool         `yaml:"intro"`
	Exam    bool         `yaml:"exam"`
	Steps   []stepSource `yaml:"steps"`

	Modules  []moduleSource `yaml:"modules"`
	Original []stepSource   `yaml:"original"`
}

type stepSource struct {
	Lesson   string `yaml:"lesson"`
	Exercise string `yaml:"exercise"`
}

// tracksText is a tracks.yaml.
type tracksText struct {
	file string // for messages
	text []byte
	own  bool
}

// findTracks returns the tracks of the last lesson directory that defines any, so that a custom course can replace
// them. The text is empty if none does.
func findTracks(lessons []content.Folder) (tracksText, error) {
	for _, dir := range slices.Backward(lessons) {
		file := coursefs.YAML(dir.FS, content.TracksFile)
		text, err := fs.ReadFile(dir.FS, file)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		return tracksText{path.Join(dir.Name, file), text, dir.Own}, err
	}
	return tracksText{}, nil
}

func (b *builder) loadTracks() error {
	found, err := findTracks(b.Lessons)
	if err != nil {
		return err
	}
	b.ownTracks = found.own
	if err := b.parseTracks(found.file, found.text, found.own); err != nil {
		return err
	}
	b.reconcileTracks(found.own)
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
	for i, track := range b.tracks {
		for _, text := range b.adviseOn(track, own) {
			b.advice = append(b.advice, content.Problem{File: file, Line: root.Content[i].Line, Text: text})
		}
	}
	return nil
}

func failAt(at *yaml.Node, format string, args ...any) []courseyaml.Error {
	return []courseyaml.Error{courseyaml.At(at, format, args...)}
}

func (b *builder) addTrack(source trackSource, node *yaml.Node, own bool) []courseyaml.Error {
	switch {
	case !trackID.MatchString(source.ID):
		return failAt(node, "track %d: id must consist of lowercase letters, digits and hyphens", len(b.tracks)+1)
	case slices.ContainsFunc(b.tracks, func(t Track) bool { return t.hasID(source.ID) }):
		return failAt(node, "track %q is defined twice", source.ID)
	case source.Title == "" || len(source.Steps)+len(source.Modules) == 0:
		return failAt(node, "track %q: title and steps are required", source.ID)
	case len(source.Steps) > 0 && len(source.Modules) > 0:
		return failAt(node, "track %q: set either steps or modules", source.ID)
	}
	track := Track{ID: source.ID, Title: source.Title, Summary: source.Summary, Exam: source.Exam && b.exam != nil}
	track.Goal, track.original = source.Goal, source.Original
	if source.Intro {
		track.Intro = true
		track.Minutes = track.IntroMinutes()
	}
	if errs := b.addSteps(&track, fmt.Sprintf("track %q", source.ID), source.Steps, node, own); errs != nil {
		return errs
	}
	for i, module := range source.Modules {
		if errs := b.addModule(&track, module, courseyaml.Field(node, "modules").Content[i], own); errs != nil {
			return errs
		}
	}
	for n, s := range source.Original {
		step, _ := b.trackStep(s) // an invalid step is not in the track
		if i := slices.Index(track.Steps, step); i >= 0 {
			track.Original = append(track.Original, i)
		} else if b.rejectsInvalidSteps(own) {
			at := courseyaml.Field(node, "original").Content[n]
			return failAt(at, "track %q: original: entry %d is not a step of the track", source.ID, n+1)
		}
	}
	b.tracks = append(b.tracks, track)
	return nil
}

// rejectsInvalidSteps is false for a built-in track in a custom course, which may have turned an exercise into an
// exam task, or listed it under another lesson. Such steps are skipped.
func (b *builder) rejectsInvalidSteps(own bool) bool {
	return own || len(b.Exercises) < 2 && b.brand.Lessons == nil
}

// addSteps appends the steps of the track or module in node. Errors begin with where.
func (b *builder) addSteps(track *Track, where string, steps []stepSource, node *yaml.Node, own bool) []courseyaml.Error {
	for n, s := range steps {
		if own {
			delete(b.unlisted, s.Lesson) // now, so that the exercises after it stay on its page
		}
		step, err := b.trackStep(s)
		// reconcileTracks would drop the track, and a course that lists its original lessons must not lose it.
		added := len(track.original) > 0 && !slices.Contains(track.original, s)
		if !own && added && b.unlisted[step.Lesson] {
			continue
		}
		if err == nil {
			err = track.add(step)
		}
		if err != nil && b.rejectsInvalidSteps(own) {
			return failAt(courseyaml.Field(node, "steps").Content[n], "%s, step %d: %v", where, n+1, err)
		}
	}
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
	return TrackStep{Lesson: b.listedUnder(e), Exercise: e.ID, Title: e.Title, URL: e.URL, Minutes: e.Minutes}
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
