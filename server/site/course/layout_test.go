package course

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"quorumlab/internal/test/resave"
)

func TestAFileThatWouldNotBeReadIsRefused(t *testing.T) {
	// The value is what the error names, if that is not the file itself.
	for name, named := range map[string]string{
		"lessons/Tracks.yaml":                "",
		"lessons/track.yaml":                 "",
		"lessons/tracks.yaml.txt":            "",
		"lessons/tracks.txt":                 "",
		"lessons/Exam.md":                    "",
		"lessons/intro.md":                   "",
		"lessons/week-1/a/lesson.md":         "",
		"lessons/b/exercise.yaml":            "",
		"tracks.yml":                         "",
		"exercises/site.yaml":                "",
		"Lessons/a/lesson.md":                "Lessons",
		"exercise/b/exercise.yaml":           "exercise",
		"mine/exercise.yaml":                 "mine",
		"exercises/b/lesson.md":              "exercises/b",
		"exercises/week-1/b/exercise.yaml":   "",
		"exercises/incidents/b/exercise.yml": "",
		"exercises/b/task.md":                "",
		"exercises/a/exercise.yml":           "",
		"exercises/a/setup.sh":               "",
		"exercises/a/Alternatives/b.sh":      "",
		"exercises/a/wrong/b.sh.txt":         "",
		"exercises/a/wrong/b":                "",
		"exercises/a/wrong/more/b.sh":        "",
	} {
		files := maps.Clone(everySwitch)
		files[name] = ""
		if named == "" {
			named = name
		}
		_, err := compileDir(writeCourse(t, files))
		wantError(t, err, "/"+named+": this is not read")
		if strings.HasPrefix(name, "exercises/a/") || name == "exercises/b/task.md" {
			_, err = compileZip(resave.Zip(rand.New(rand.NewPCG(1, 1)), files))
			wantError(t, err, "/"+named+": this is not read")
		}
	}
}

func TestPartOfACourseNamesTheWhole(t *testing.T) {
	dir := writeCourse(t, map[string]string{"lessons/a/lesson.md": "", "exercises/b/exercise.yaml": ""})
	for _, part := range []string{"lessons", "exercises/", "lessons/a", "exercises/b"} {
		_, err := Open(dir + "/" + part)
		wantError(t, err, "is only part of a course; pass "+dir)
	}
}

func TestOtherFilesAreHarmless(t *testing.T) {
	files := maps.Clone(everySwitch)
	for _, name := range []string{
		"README.md", "notes.md", "docs/plan.md", ".github/workflows/ci.yml", "lessons/README.md", "lessons/site.yaml~",
		"lessons/.draft.md", "lessons/site.png", "exercises/exercise.schema.json", "exercises/a.bak/exercise.yaml",
		"exercises/a/README.md", "exercises/a/run.json", "exercises/a/wrong/.gitkeep", "exercises/a/wrong/README",
		"exercises/a/wrong/b.sh~", "exercises/__MACOSX/a/._task.md", "exercises/a/.vscode/tasks.yml",
	} {
		files[name] = ""
	}
	files["site.yml"] = "- name: Install etcd\n  hosts: all\n"
	if _, err := compileDir(writeCourse(t, files)); err != nil {
		t.Error(err)
	}
	if _, err := compileZip(resave.Zip(rand.New(rand.NewPCG(1, 1)), files)); err != nil {
		t.Error(err)
	}
}

func TestAnExerciseIsUsedAsWrittenOrRefused(t *testing.T) {
	const definition = "a/exercise.yaml"
	manyNames := "vary:\n"
	for i := range 64 {
		manyNames += fmt.Sprintf("  name%d: [a, b]\n", i)
	}
	for _, test := range []struct{ file, more, want string }{
		{definition, manyNames, "more than the limit of 64 variants"},
		{definition, "par: {unavailable: 500}", `"500" has no unit`},
		{definition, "par: {unavailable: 1ns}", "expected a duration from 1us to 2h"},
		{definition, "start: |\n  true\n  etcdctl put city “Oslo”", "exercise.yaml:15: the shell reads a curly quote"},
		{definition, "start: |\n  echo 'a “b”' # “c”\n  cat <<END\n  “d”\n  END", ""},
		{definition, "start: echo 'a", "exercise.yaml:13: shell syntax"},
		{definition, `start: echo "` + strings.Repeat(`\\`, 300_000) + `"`, "may have 1 MiB in total"},
		{definition, "kind: " + strings.Repeat("a", 100_000), "aaa…aaa"},
		{definition, "files: [{from: wide.conf, to: ~/}]", "the lab's tools do not read UTF-16"},
		{definition, "files: [{from: wide.bin, to: ~/}]", ""},
		{"a/task.md", "![Zones](zones.png)", "task.md:2: image zones.png"},
		{"a/task.md", strings.Repeat("a", 1<<20), "task.md: the file is larger than the limit of 1 MiB"},
	} {
		files := sampleExercise("a", "health")
		files[test.file] += test.more
		const wide = "\xff\xfem\x001\x00"
		inCourse(t, files, map[string]string{"a/wide.conf": wide, "a/wide.bin": wide})
		if _, err := ExercisesToCheck([]string{"a"}); test.want != "" {
			wantError(t, err, test.want)
		} else if err != nil {
			t.Errorf("%q: %v", test.more, err)
		}
	}
}
