package course

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"quorumlab/grader"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
	"quorumlab/server/released"
	"quorumlab/server/verify"
)

// LoadExercises gives the embedded exercises, and then those of folders: each
// is an exercise, or holds exercises. One of a folder takes the place of an
// earlier one with its id.
func LoadExercises(folders []string) ([]*exercises.Exercise, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	for _, folder := range folders {
		more, err := LoadFolder(folder)
		if err != nil {
			return nil, err
		}
		all = exercises.Replace(all, more)
	}
	return all, nil
}

// LoadFolder reads an exercise, a folder of exercises, or an instructor's
// folder, which has one of that name.
func LoadFolder(folder string) ([]*exercises.Exercise, error) {
	if err := coursefs.CheckDir(folder); err != nil {
		return nil, err
	}
	absolute, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	if isExercise(coursefs.Dir(absolute)) {
		parent := exercises.Folder{FS: coursefs.Dir(filepath.Dir(absolute)), Name: filepath.Join(folder, "..")}
		one, err := parent.LoadOne(filepath.Base(absolute))
		return []*exercises.Exercise{one}, err
	}
	if at := below(folder, exercisesDir); at != "" {
		if err := checkLayout(folder); err != nil {
			return nil, err
		}
		folder = at
	}
	many, err := exercises.Load(exercises.Folder{FS: coursefs.Dir(folder), Name: folder})
	if err == nil && len(many) == 0 {
		err = fmt.Errorf("%s: no exercise.yaml found in this directory or its direct subdirectories", folder)
	}
	return many, err
}

// isExercise includes a directory with an exercise.yml, or with a misnamed file, which loading then reports.
func isExercise(files fs.FS) bool {
	const name = "exercise.yaml"
	hasExercises := coursefs.Exists(files, exercisesDir) || coursefs.DirsWith(files, name) != nil
	return coursefs.Exists(files, name) || !hasExercises && coursefs.Lookalikes(files, ".", name) != nil
}

// Known are the exercises that recordings may be about, in all their variants.
type Known struct {
	Course []engine.Exercise // the embedded ones
	Own    []engine.Exercise // those of folders
}

func LoadKnown(folders []string) (*Known, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	k := &Known{Course: Judgeables(all)}
	var loaded []*exercises.Exercise
	for _, folder := range folders {
		more, err := LoadFolder(folder)
		if err != nil {
			return nil, err
		}
		loaded = exercises.Replace(loaded, more)
		k.Own = Beside(k.Own, Judgeables(slices.DeleteFunc(more, isCause)))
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
		k.Course = append(k.Course, Judgeables(levels)...)
	}
	return k, nil
}

// By gives what recordings of each lab may be about: today's, or exactly what
// the release of that lab had. Those of folders are known beside either.
func (k *Known) By(labs *engine.Labs) verify.Known {
	return func(lab string) ([]engine.Exercise, error) {
		if _, err := labs.Find(lab); err != nil {
			return nil, err
		}
		var then []engine.Exercise
		for _, e := range released.ExercisesOf(lab) {
			spec, err := grader.Parse(e.JSON)
			if err != nil {
				return nil, err
			}
			then = append(then, engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: spec})
		}
		if lab == labs.Today() {
			then = append(then, k.Course...)
		}
		return Beside(then, k.Own), nil
	}
}

// Beside gives exercises and more of them; those of more take the place of those
// with their ids.
func Beside(all, more []engine.Exercise) []engine.Exercise {
	again := func(e engine.Exercise) bool {
		return slices.ContainsFunc(more, func(m engine.Exercise) bool { return m.Spec.ID == e.Spec.ID })
	}
	return append(slices.DeleteFunc(slices.Clone(all), again), more...)
}

func Judgeables(all []*exercises.Exercise) []engine.Exercise {
	var some []engine.Exercise
	for _, e := range all {
		for _, variant := range e.Variants {
			some = append(some, Judgeable(variant))
		}
	}
	return some
}

func Judgeable(e *exercises.Exercise) engine.Exercise {
	return engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}
}

func ExercisesToCheck(folders []string) ([]*exercises.Exercise, error) {
	if len(folders) == 0 {
		return exercises.All()
	}
	var all []*exercises.Exercise
	for _, folder := range folders {
		some, err := LoadFolder(folder)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	if err := CheckLessonsExist(all); err != nil {
		return nil, err
	}
	all, err := playableCauses(all)
	if err != nil {
		return nil, err
	}
	return all, checkTexts(all)
}

// SourceDir returns the directory of an exercise. For a built-in one, it is relative to the root of the repository.
func SourceDir(e *exercises.Exercise) string {
	if IsBuiltIn(e) {
		return path.Join("exercises", e.Dir)
	}
	return e.Dir
}

// IsBuiltIn reports whether e is a built-in exercise, or a variant of one.
func IsBuiltIn(e *exercises.Exercise) bool {
	builtIn, _ := exercises.Find(e.ID)
	return builtIn != nil && slices.Contains(builtIn.Variants, e)
}

// FindExercise gives the exercise of an id.
func FindExercise(id string, folders []string) (*exercises.Exercise, error) {
	all, err := LoadExercises(folders)
	if err != nil {
		return nil, err
	}
	names := ""
	for _, e := range slices.Backward(all) { // those of a folder come last, and first
		if e.ID == id && !isCause(e) {
			return e, nil
		}
		names = " " + e.ID + names
	}
	if e, err := findIncidents(id, all); e != nil || err != nil {
		return e, err
	}
	return nil, fmt.Errorf("there is no exercise %.80q; expected one of:%s", id, names)
}
