package build

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"quorumlab/content"
	"quorumlab/exercises"
	"quorumlab/internal/yamlerror"
)

const tracksFile = "tracks.yaml"

var trackID = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

// goType matches the end of an error of yaml.v3 that names a type of this package, which authors do not know.
var goType = regexp.MustCompile(` (in type|into) \S*build\.\w+$`)

var yamlType = regexp.MustCompile(`cannot unmarshal !!\w+`)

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
	ID, Title, Summary string
	Exam, Intro        bool
	Steps              []stepSource
}

type stepSource struct{ Lesson, Exercise string }

// loadTracks reads the tracks of the last lesson directory that defines any, so that a custom course can replace them.
func (b *builder) loadTracks() error {
	for _, dir := range slices.Backward(b.Lessons) {
		text, err := fs.ReadFile(dir.FS, tracksFile)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return err
		}
		if err := b.parseTracks(path.Join(dir.Name, tracksFile), text, dir.Own); err != nil {
			return err
		}
		b.reconcileTracks(dir.Own)
		break
	}
	return nil
}

// decodeTracks also returns the node of each track, which knows its line.
func decodeTracks(file string, text []byte) (sources []trackSource, nodes []yaml.Node, err error) {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	if err = decoder.Decode(&sources); err == nil || errors.Is(err, io.EOF) {
		err = yaml.Unmarshal(text, &nodes)
		return sources, nodes, err
	}
	hint := ""
	if mismatch, ok := errors.AsType[*yaml.TypeError](err); ok {
		err = errors.New(yamlType.ReplaceAllString(goType.ReplaceAllString(mismatch.Errors[0], ""), "unexpected value"))
		hint = "; expected a list of tracks with id, title, summary, intro, exam and steps, " +
			"and `lesson: ID` or `exercise: ID` as each step"
	}
	line, message := yamlerror.Explain(text, err)
	return nil, nil, content.Problem{File: file, Line: line, Text: message + hint}
}

// stepLine returns the line of a track's step with index n.
func stepLine(track yaml.Node, n int) int {
	var fields struct{ Steps []yaml.Node }
	if track.Decode(&fields) != nil || n >= len(fields.Steps) {
		return track.Line
	}
	return fields.Steps[n].Line
}

// parseTracks skips invalid steps of a built-in track in a custom course, which may have turned an exercise into an
// exam task, or listed it under another lesson.
func (b *builder) parseTracks(file string, text []byte, own bool) error {
	strict := own || len(b.Exercises) < 2 && b.brand.Lessons == nil
	sources, nodes, err := decodeTracks(file, text)
	if err != nil {
		return err
	}
	for i, source := range sources {
		at := fmt.Sprintf("%s:%d", file, nodes[i].Line)
		switch {
		case !trackID.MatchString(source.ID):
			return fmt.Errorf("%s: track %d: id must consist of lowercase letters, digits and hyphens", at, i+1)
		case slices.ContainsFunc(b.tracks, func(t Track) bool { return t.ID == source.ID }):
			return fmt.Errorf("%s: track %q is defined twice", at, source.ID)
		case source.Title == "" || len(source.Steps) == 0:
			return fmt.Errorf("%s: track %q: title and steps are required", at, source.ID)
		}
		track := Track{ID: source.ID, Title: source.Title, Summary: source.Summary, Exam: source.Exam && b.exam != nil}
		if _, ok := b.Kit.Templates[introTemplate]; ok && source.Intro {
			track.Intro = true
			track.Minutes = track.IntroMinutes()
		}
		for n, s := range source.Steps {
			if own {
				delete(b.unlisted, s.Lesson) // now, so that the exercises after it stay on its page
			}
			step, err := b.trackStep(s)
			if err == nil {
				err = track.add(step)
			}
			if err != nil && strict {
				return fmt.Errorf("%s:%d: track %q, step %d: %w", file, stepLine(nodes[i], n), source.ID, n+1, err)
			}
		}
		b.tracks = append(b.tracks, track)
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
