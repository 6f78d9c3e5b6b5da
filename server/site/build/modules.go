package build

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/courseyaml"
)

// maxModuleMinutes is about what a learner can do without a break.
const maxModuleMinutes = 90

// Module is a run of a track's steps that teaches one skill.
type Module struct {
	ID      string      `json:"id"`
	Title   string      `json:"title"`
	Outcome string      `json:"-"`     // what the learner will be able to do
	Number  int         `json:"-"`     // in the track, from 1
	First   int         `json:"first"` // the index of its first step in the track
	Steps   []TrackStep `json:"-"`
	Assumes []Card      `json:"-"` // the prerequisites of its lessons that it does not have itself
}

type moduleSource struct {
	ID      string       `yaml:"id"`
	Title   string       `yaml:"title"`
	Outcome string       `yaml:"outcome"`
	Steps   []stepSource `yaml:"steps"`
}

func (b *builder) addModule(track *Track, source moduleSource, node *yaml.Node, own bool) []courseyaml.Error {
	hasID := func(t Track) bool { return t.hasID(source.ID) }
	switch {
	case !trackID.MatchString(source.ID):
		return failAt(node, "track %q, module %d: id must consist of lowercase letters, digits and hyphens",
			track.ID, len(track.Modules)+1)
	case hasID(*track) || slices.ContainsFunc(b.tracks, hasID):
		return failAt(node, "module %q: another module or a track has this id", source.ID)
	case source.Title == "" || source.Outcome == "" || len(source.Steps) == 0:
		return failAt(node, "module %q: title, outcome and steps are required", source.ID)
	}
	first := len(track.Steps)
	if errs := b.addSteps(track, fmt.Sprintf("module %q", source.ID), source.Steps, node, own); errs != nil {
		return errs
	}
	if len(track.Steps) == first { // all were skipped
		return nil
	}
	module := Module{
		ID: source.ID, Title: source.Title, Outcome: source.Outcome, Number: len(track.Modules) + 1,
		First: first, Steps: slices.Clone(track.Steps[first:]),
	}
	module.Assumes = b.prerequisitesOutside(module.Steps)
	track.Modules = append(track.Modules, module)
	return nil
}

// hasID checks the track and its modules. They share one set of IDs, because an LMS identifies a package by either.
func (t Track) hasID(id string) bool {
	return t.ID == id || slices.ContainsFunc(t.Modules, func(m Module) bool { return m.ID == id })
}

// adviseOn lists the flaws of a track that do not break the site. They are no errors, because a release that changes a
// built-in lesson would then break custom courses. A custom track without modules gets no advice.
func (b *builder) adviseOn(track Track, own bool) []string {
	if own && len(track.Modules) == 0 {
		return nil
	}
	var advice []string
	for _, m := range track.Modules {
		if minutes := m.Figures().Minutes; minutes > maxModuleMinutes {
			advice = append(advice, fmt.Sprintf("module %q takes %d minutes; split it into modules of at most %d",
				m.ID, minutes, maxModuleMinutes))
		}
		if last := m.Steps[len(m.Steps)-1]; last.Exercise == "" {
			advice = append(advice, fmt.Sprintf("module %q ends with the lesson %q; end it with an exercise that shows "+
				"its outcome", m.ID, last.Lesson))
		}
	}
	return append(advice, b.orderProblems(track, own)...)
}

// UnknownModuleError is the error of [Site] for a [Packaging] whose module the course does not have.
type UnknownModuleError struct {
	ID    string
	Valid []string
}

func (e *UnknownModuleError) Error() string {
	if len(e.Valid) == 0 {
		return fmt.Sprintf("unknown module %q; this course has no modules", e.ID)
	}
	return fmt.Sprintf("unknown module %q; the modules are %s", e.ID, strings.Join(e.Valid, ", "))
}

// moduleAsTrack returns a track that has only the steps of one module.
func (b *builder) moduleAsTrack(id string) (Track, error) {
	unknown := &UnknownModuleError{ID: id}
	for _, track := range b.tracks {
		for _, m := range track.Modules {
			if m.ID == id {
				return Track{ID: m.ID, Title: m.Title, Summary: m.Outcome, Minutes: m.Figures().Minutes, Steps: m.Steps}, nil
			}
			unknown.Valid = append(unknown.Valid, m.ID)
		}
	}
	return Track{}, unknown
}

// ReadModules returns a course's tracks with only their IDs, titles and modules, without building a site. It checks
// nothing but the YAML, and a step has only the ID that the file gives it.
func ReadModules(lessons []content.Folder) ([]Track, error) {
	found, err := findTracks(lessons)
	if err != nil {
		return nil, err
	}
	var sources []trackSource
	if _, errs := courseyaml.Decode(found.text, &sources); errs != nil {
		return nil, content.Problem{File: found.file, Line: errs[0].Line, Text: errs[0].Text}
	}
	var tracks []Track
	for _, source := range sources {
		track := Track{ID: source.ID, Title: source.Title}
		for _, m := range source.Modules {
			module := Module{ID: m.ID, Title: m.Title, Outcome: m.Outcome}
			for _, step := range m.Steps {
				module.Steps = append(module.Steps, TrackStep{Lesson: step.Lesson, Exercise: step.Exercise})
			}
			track.Modules = append(track.Modules, module)
		}
		tracks = append(tracks, track)
	}
	return tracks, nil
}
