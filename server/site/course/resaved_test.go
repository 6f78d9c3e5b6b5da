package course

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/tools/txtar"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/internal/test/resave"
	"quorumlab/internal/test/simtest"
	"quorumlab/server/workshop/edition"
)

// everySwitch is an exam task with each kind of value that an exercise has.
var everySwitch = resave.Files{
	"exercises/a/exercise.yaml": `version: 2
title: Ours
kind: exam
lesson: health
minutes: 10
level: 1
any_order: true
cluster: {members: 3, tls: true, snapshot_count: 100}
files: [{from: hosts.txt, to: ~/}, {from: größe.json, to: ~/, mode: 600}, {from: a.yml, to: ~/}, {from: a.bin, to: ~/}]
allow: {insecure: true, separate_clusters: false}
steps:
  - {id: down, title: Stop m1, until: not up(m1), stays: true, points: 10, hold: 5s}
  - {id: up, title: Start m2, check: etcdctl get a, final: false, points: 10, hold: 5s}
never: [{when: quorum_lost, say: No quorum., fatal: true}]
`,
	"exercises/a/task.md":     "Stop m1.\n",
	"exercises/a/solution.sh": "lab kill m1\n",
	"exercises/a/hosts.txt":   "m1\nm2\n",
	"exercises/a/größe.json":  "{}\n",
	"exercises/a/a.yml":       "a: b\n",
	"exercises/a/a.bin":       "\xff\xfe\x00\x00\r\n",
}

// sampleCourses returns small courses: each exercise and lesson of the sample course, and built-in ones.
func sampleCourses(t *testing.T) map[string]resave.Files {
	archive, err := txtar.ParseFile("testdata/course.txtar")
	if err != nil {
		t.Fatal(err)
	}
	samples := map[string]resave.Files{"every-switch": everySwitch}
	add := func(name string, data []byte) {
		parts := strings.Split(name, "/")
		sample := strings.Join(parts[:min(2, len(parts)-1)], "/")
		if samples[sample] == nil {
			samples[sample] = resave.Files{}
		}
		samples[sample][name] = string(data)
	}
	for _, f := range archive.Files {
		add(f.Name, f.Data)
	}
	builtIn := map[string]fs.FS{"exercises": exercises.Embedded(), "lessons": content.Embedded()}
	for _, pattern := range []string{"exercises/exact-counter/*", "exercises/split-six/*.*", "lessons/exam.md"} {
		dir, pattern, _ := strings.Cut(pattern, "/")
		names, _ := fs.Glob(builtIn[dir], pattern)
		for _, name := range names {
			data, _ := fs.ReadFile(builtIn[dir], name)
			add(path.Join(dir, name), data)
		}
	}
	return samples
}

func writeCourse(t *testing.T, files resave.Files) string {
	tree := fstest.MapFS{}
	for name, text := range files {
		tree[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, tree); err != nil {
		t.Fatal(err)
	}
	return dir
}

// compileDir returns all that the product takes from a directory, apart from paths and line numbers.
func compileDir(dir string) (string, error) {
	own, err := Open(dir)
	if err != nil {
		return "", err
	}
	var parts []any
	for _, folder := range own.Exercises {
		all, err := LoadFolder(folder.Name)
		if err != nil {
			return "", err
		}
		for _, e := range all {
			for _, v := range e.Variants {
				parts = append(parts, v.ID, v.SHA256, v.Spec, v.World, v.Cause, v.Minutes, v.Level, v.Kind, v.MayLose)
				parts = append(parts, v.Task, v.Explain, v.Starter, v.Solution, v.Alternatives, v.Wrong)
			}
		}
	}
	lessons, lessonErr := content.Course(own.Lessons...)
	for _, l := range lessons {
		parts = append(parts, l.ID, l.Meta, l.HTML)
	}
	brand, brandErr := content.ReadBrand(LessonsOf(own)...)
	exam, examErr := content.ReadExam(own.Lessons...)
	if exam != nil {
		parts = append(parts, exam.ExamMeta, exam.Page.HTML)
	}
	text, err := json.Marshal(append(parts, brand.Name, brand.Logo, brand.Lessons))
	return string(text), errors.Join(err, lessonErr, brandErr, examErr)
}

// asUploaded returns what a workshop must store for the exercise in a directory, or "" if it cannot be uploaded.
func asUploaded(t *testing.T, dir string) string {
	ids := coursefs.DirsWith(os.DirFS(dir+"/exercises"), "exercise.yaml")
	if ids == nil {
		return ""
	}
	e, err := exercises.Folder{FS: coursefs.Dir(path.Join(dir, "exercises", ids[0]))}.LoadOne(".")
	if err != nil {
		t.Fatal(err)
	}
	if e.Kind == exercises.Incident {
		return ""
	}
	stored, err := edition.Of(e)
	if err != nil {
		t.Fatal(err)
	}
	text, _ := json.Marshal([]any{stored})
	return string(text)
}

func compileZip(data []byte) (string, error) {
	all, err := edition.ReadVersions("tasks.zip", data)
	text, _ := json.Marshal(all)
	return string(text), err
}

// However a course is saved, it compiles to the same result. If it is damaged, the error names the file and the cause.
func TestResavedCoursesCompileAlike(t *testing.T) {
	from, to := simtest.Seeds(0, 8, 200)
	for name, original := range sampleCourses(t) {
		t.Run(name, func(t *testing.T) {
			dir := writeCourse(t, original)
			want, err := compileDir(dir)
			if err != nil {
				t.Fatal(err)
			}
			wantUpload := asUploaded(t, dir)
			for seed := from; seed < to; seed++ {
				r := rand.New(rand.NewPCG(uint64(seed), uint64(len(want))))
				saved := resave.Course(r, original)
				got, err := compileDir(writeCourse(t, saved))
				wantSame(t, fmt.Sprint("directory, seed ", seed), got, want, err)

				damaged, file, cause := resave.Damage(r, original)
				_, err = compileDir(writeCourse(t, damaged))
				wantError(t, err, file+":")
				wantError(t, err, cause)
				if wantUpload == "" {
					continue
				}
				got, err = compileZip(resave.Zip(r, saved))
				wantSame(t, fmt.Sprint("archive, seed ", seed), got, wantUpload, err)
				_, err = compileZip(resave.Zip(r, damaged))
				wantError(t, err, file+":")
				wantError(t, err, cause)
			}
		})
	}
}

func wantSame(t *testing.T, what, got, want string, err error) {
	t.Helper()
	if err != nil {
		t.Errorf("%s: %v", what, err)
	} else if got != want {
		at := 0
		for at < min(len(got), len(want)) && got[at] == want[at] {
			at++
		}
		at = max(0, at-40)
		t.Errorf("%s:\n got …%.120s\nwant …%.120s", what, got[at:], want[at:])
	}
}

// The property compares spellings with each other. This test has the values themselves.
func TestTrueIsTrueAndFilesAreDecodedInAnUpload(t *testing.T) {
	files := maps.Clone(everySwitch)
	const definition = "exercises/a/exercise.yaml"
	files[definition] = strings.NewReplacer("tls: true", "tls: True", "fatal: true", "fatal: TRUE").Replace(files[definition])
	files[definition+"~"] = "an editor's backup"
	files["exercises/a/hosts.txt"] = "\xff\xfem\x001\x00\r\x00\n\x00"
	files["exercises/a/größe.json"] = "caf\xe9"
	local, err := LoadFolder(writeCourse(t, files))
	if err != nil {
		t.Fatal(err)
	}
	uploaded, err := edition.ReadArchive("tasks.zip", resave.Zip(rand.New(rand.NewPCG(1, 1)), files))
	if err != nil {
		t.Fatal(err)
	}
	for _, spec := range [][]byte{local[0].JSON, uploaded[0].Variants[0].Spec} {
		for _, want := range []string{`"tls":{}`, `"fatal":true`, `"data":"bTEK"`, `"data":"Y2Fm6Q=="`} {
			if !strings.Contains(string(spec), want) {
				t.Errorf("%s is not in %s", want, spec)
			}
		}
	}
}

func TestNoBreakSpaceInSiteYAML(t *testing.T) {
	_, err := compileDir(writeCourse(t, resave.Files{"lessons/site.yaml": "name:\u00a0School\nlessons: [health]\n"}))
	wantError(t, err, "lessons/site.yaml:1: this is a no-break space (U+00A0)")
}
