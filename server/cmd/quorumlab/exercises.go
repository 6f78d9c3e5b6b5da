package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"quorumlab/exercises"
	"quorumlab/grader"
	"quorumlab/server/judge"
	"quorumlab/server/labs"
	"quorumlab/server/released"
	"quorumlab/server/saved"
)

// loadExercises gives the embedded exercises, and then those of folders: each
// is an exercise, or holds exercises. One of a folder takes the place of an
// earlier one with its id.
func loadExercises(folders []string) ([]*exercises.Exercise, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		more, err := loadFolder(folder)
		if err != nil {
			return nil, err
		}
		all = exercises.Replace(all, more)
	}
	return all, nil
}

// loadFolder reads an exercise, a folder of exercises, or an instructor's
// folder, which has one of that name.
func loadFolder(folder string) ([]*exercises.Exercise, error) {
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	if _, err := os.Stat(filepath.Join(absolute, "exercise.yaml")); err == nil {
		parent := exercises.Folder{FS: saved.Folder(filepath.Dir(absolute)), Name: filepath.Join(folder, "..")}
		one, err := parent.LoadOne(filepath.Base(absolute))
		return []*exercises.Exercise{one}, err
	}
	info, err := os.Stat(absolute)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		return nil, fmt.Errorf("%s is a file; expected the directory of an exercise", folder)
	}
	if at := below(folder, "exercises"); at != "" {
		folder = at
	}
	files := saved.Folder(folder)
	many, err := exercises.Load(exercises.Folder{FS: files, Name: folder})
	err = errors.Join(err, misnamed(files, folder, "exercise.yaml"))
	if err == nil && len(many) == 0 {
		err = fmt.Errorf("%s: no exercise.yaml found in this directory or its direct subdirectories", folder)
	}
	return many, err
}

// known are the exercises that recordings may be about, in all their variants.
type known struct {
	course []judge.Exercise // the embedded ones
	own    []judge.Exercise // those of folders
}

func loadKnown(folders []string) (*known, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	k := &known{course: judgeables(all)}
	var loaded []*exercises.Exercise
	for _, folder := range folders {
		more, err := loadFolder(folder)
		if err != nil {
			return nil, err
		}
		loaded = exercises.Replace(loaded, more)
		k.own = beside(k.own, judgeables(slices.DeleteFunc(more, isCause)))
	}
	// An added cause changes the list of choices in every incident. Recordings with either list can be graded.
	sets := [][]*exercises.Exercise{nil}
	if slices.ContainsFunc(loaded, isCause) {
		sets = append(sets, loaded)
	}
	for _, causes := range sets {
		levels, _, err := exercises.OnCall(causes)
		if err != nil {
			return nil, err
		}
		k.course = append(k.course, judgeables(levels)...)
	}
	return k, nil
}

// by gives what recordings of each lab may be about: today's, or exactly what
// the release of that lab had. Those of folders are known beside either.
func (k *known) by(labs *labs.Labs) judge.Known {
	return func(lab string) ([]judge.Exercise, error) {
		if _, err := labs.Find(lab); err != nil {
			return nil, err
		}
		var then []judge.Exercise
		for _, e := range released.ExercisesOf(lab) {
			spec, err := grader.Parse(e.JSON)
			if err != nil {
				return nil, err
			}
			then = append(then, judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: spec})
		}
		if lab == labs.Today() {
			then = append(then, k.course...)
		}
		return beside(then, k.own), nil
	}
}

// beside gives exercises and more of them; those of more take the place of those
// with their ids.
func beside(all, more []judge.Exercise) []judge.Exercise {
	again := func(e judge.Exercise) bool {
		return slices.ContainsFunc(more, func(m judge.Exercise) bool { return m.Spec.ID == e.Spec.ID })
	}
	return append(slices.DeleteFunc(slices.Clone(all), again), more...)
}

func judgeables(all []*exercises.Exercise) []judge.Exercise {
	var some []judge.Exercise
	for _, e := range all {
		for _, variant := range e.Variants {
			some = append(some, judgeable(variant))
		}
	}
	return some
}

func judgeable(e *exercises.Exercise) judge.Exercise {
	return judge.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
}
