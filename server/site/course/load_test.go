package course

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/exercises"
	"quorumlab/server/engine"
)

const sampleLesson = "---\ntitle: Ours\npart: Ours\norder: 1\nminutes: 5\nsummary: S\n---\nText.\n"

// sampleExercise returns the files of an exercise with the title "Ours" in a directory.
func sampleExercise(dir, lesson string) map[string]string {
	return map[string]string{
		dir + "/exercise.yaml": "title: Ours\nlesson: " + lesson + "\nminutes: 5\nlevel: 1\ncluster: {members: 3}\n" +
			"steps:\n  - id: down\n    title: Stop m1\n    until: not up(m1)\n    hints: [Use lab kill.]\n" +
			"    explain: It stopped.\nexplain: Done.\n",
		dir + "/task.md":     "Stop m1.\n",
		dir + "/solution.sh": "lab kill m1\n",
	}
}

// inCourse writes files to a new working directory.
func inCourse(t *testing.T, sets ...map[string]string) {
	t.Helper()
	files := fstest.MapFS{}
	for _, set := range sets {
		for name, text := range set {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
	}
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(filepath.ToSlash(err.Error()), want) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
}

func TestExercisesLoadFromAnyLevelOfACourse(t *testing.T) {
	inCourse(t, sampleExercise("c/exercises/a", "health"), sampleExercise("c/exercises/b", "health"))
	for dir, want := range map[string]string{"c": "[a b]", "c/exercises": "[a b]", "c/exercises/b": "[b]"} {
		loaded, err := LoadFolder(dir)
		if err != nil {
			t.Fatal(err)
		}
		var ids []string
		for _, e := range loaded {
			ids = append(ids, e.ID)
		}
		if got := fmt.Sprint(ids); got != want {
			t.Errorf("%s: got %s, want %s", dir, got, want)
		}
	}
}

func TestLessonsLoadFromAnyLevelOfACourse(t *testing.T) {
	inCourse(t, map[string]string{"c/lessons/ours/lesson.md": sampleLesson})
	for _, path := range []string{"c", "c/lessons", "c/lessons/ours", "c/lessons/ours/lesson.md"} {
		loaded, err := LoadLessons(path)
		if err != nil || len(loaded) != 1 || loaded[0].ID != "ours" {
			t.Errorf("%s: got %d lessons, %v", path, len(loaded), err)
		}
	}
}

func TestDirectoryWithNothingToLoadIsAnError(t *testing.T) {
	inCourse(t, map[string]string{
		"empty/notes.txt":                   "",
		"misnamed/exercises/a/Exercise.yml": "",
		"misnamed/lessons/a/lesson.md.txt":  "",
	})
	for dir, want := range map[string]string{
		"empty":           "empty: no exercise.yaml found",
		"empty/notes.txt": "empty/notes.txt is a file",
		"misnamed":        "misnamed/exercises/a/Exercise.yml: the file must be named exactly exercise.yaml",
	} {
		_, err := LoadFolder(dir)
		wantError(t, err, want)
	}
	for dir, want := range map[string]string{
		"empty":    "empty: no lesson.md found",
		"misnamed": "misnamed/lessons/a/lesson.md.txt: the file must be named exactly lesson.md",
	} {
		_, err := LoadLessons(dir)
		wantError(t, err, want)
	}
	for dir, want := range map[string]string{
		"empty":    "--content: empty must contain",
		"misnamed": "must be named exactly",
	} {
		_, err := Open(dir)
		wantError(t, err, want)
	}
}

func TestCustomExerciseReplacesTheBuiltInOne(t *testing.T) {
	inCourse(t, sampleExercise("c/exercises/split-six", "health"))
	custom, err := FindExercise("split-six", []string{"c"})
	if err != nil || custom.Title != "Ours" || IsBuiltIn(custom) {
		t.Fatalf("got %+v, %v", custom, err)
	}
	builtIn, err := FindExercise("split-six", nil)
	if err != nil || !IsBuiltIn(builtIn) || SourceDir(builtIn) != "exercises/split-six" {
		t.Fatalf("got %+v, %v", builtIn, err)
	}

	// A server must no longer accept recordings of the replaced exercise.
	gradable := Beside(Judgeables([]*exercises.Exercise{builtIn}), Judgeables([]*exercises.Exercise{custom}))
	replaced := func(e engine.Exercise) bool { return e.SHA256 != custom.SHA256 }
	if len(gradable) == 0 || slices.ContainsFunc(gradable, replaced) {
		t.Errorf("got %d gradable exercises, want only the custom one", len(gradable))
	}
}

func TestUnknownExerciseListsTheChoices(t *testing.T) {
	_, err := FindExercise("split-sx", nil)
	wantError(t, err, " split-six")
	_, err = FindProgram("split-six", nil)
	wantError(t, err, `there is no programming exercise "split-six"; expected one of: `)
	wantError(t, err, "exact-counter")
}

func TestExerciseMayUseALessonOfItsOwnCourse(t *testing.T) {
	inCourse(t,
		map[string]string{"c/lessons/ours/lesson.md": sampleLesson},
		sampleExercise("c/exercises/a", "ours"),
		sampleExercise("other/exercises/a", "ours"))
	if _, err := ExercisesToCheck([]string{"c"}); err != nil {
		t.Error(err)
	}
	_, err := ExercisesToCheck([]string{"other"})
	wantError(t, err, `other/exercises/a/exercise.yaml:2: lesson: unknown lesson "ours"`)
}
