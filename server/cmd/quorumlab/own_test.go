package main

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"quorumlab/server"
	"quorumlab/server/site"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
)

// ownDir is an instructor's folder: one lesson, one exercise of two variants.
const ownDir = "testdata/own-course"

// TestOwnCourseIsServed: page, map, search, offline, links from the course.
func TestOwnCourseIsServed(t *testing.T) {
	needSite(t)
	files, _, err := course.Served(ownDir, "", slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	app := server.New(server.Config{Static: files})
	get := func(address string, header ...string) string {
		r := httptest.NewRequest("GET", address, nil)
		for i := 0; i < len(header); i += 2 {
			r.Header.Set(header[i], header[i+1])
		}
		w := httptest.NewRecorder()
		app.ServeHTTP(w, r)
		if w.Code != 200 {
			t.Errorf("GET %s: %d", address, w.Code)
		}
		if len(header) > 0 && w.Header().Get("Content-Encoding") != header[1] {
			t.Errorf("GET %s: %v", address, w.Header())
		}
		return w.Body.String()
	}
	home := get("/")
	_, rest, _ := strings.Cut(home, `data-search="`)
	index, _, _ := strings.Cut(strings.TrimPrefix(rest, "."), `"`)
	for _, test := range []struct{ name, text, want string }{
		{"page", get("/lessons/our-backups/"), "<h1>Our backups</h1>"},
		{"words of the glossary", get("/lessons/our-backups/"), `data-term="quorum"`},
		{"exercise", get("/lessons/our-backups/"), `data-start-exercise="save-before-you-break"`},
		{"the lesson before", get("/lessons/restrict-client-port/"), `rel="next" href="../../lessons/our-backups/"`},
		{"map", home, `<a href="./lessons/our-backups/" title=`},
		{"catalog", get("/exercises/"), `data-exercise="save-before-you-break"`},
		{"part of the map", home, "At our house"},
		{"a lesson of the course", home, `<a href="./lessons/put-and-get/">`},
		{"search", get(index), `"u":"/exercises/save-before-you-break/"`},
		{"service worker", get("/sw.js"), `{"url":"/lessons/our-backups/","integrity":`},
	} {
		if !strings.Contains(test.text, test.want) {
			t.Errorf("%s lacks %s", test.name, test.want)
		}
	}
	get("/lessons/our-backups/", "Accept-Encoding", "br")
	get(index, "Accept-Encoding", "gzip")
}

// TestOwnExerciseIsJudged_slow in each of its variants, beside those of the course.
func TestOwnExerciseIsJudged_slow(t *testing.T) {
	lab := withLab(t)
	all, err := course.LoadFolder(ownDir)
	if err != nil {
		t.Fatal(err)
	}
	files, known, err := course.Served(ownDir, "", slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	compiled := grading.StartVerifier(t.Context(), &course.LabSource{File: labFile}, nil, known, grading.VerifierOptions{Replays: 1}, slog.New(slog.DiscardHandler))
	app := server.New(server.Config{Static: files, Judge: compiled.Judge})
	for i, variant := range all[0].Variants {
		record := filepath.Join(t.TempDir(), "run.json")
		args := append(lab, "play", "--exercises", ownDir, "--exercise", variant.ID, "--seed", strconv.Itoa(i+1), "--record", record)
		if _, _, err := quorumlab(t, variant.Solution+"sleep 3\n", args...); err != nil {
			t.Fatal(err)
		}
		run, err := os.ReadFile(record)
		if err != nil {
			t.Fatal(err)
		}
		r := httptest.NewRequest("POST", "/api/v1/verdicts", bytes.NewReader(run))
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		app.ServeHTTP(w, r)
		var verdict struct {
			Passed         bool
			Points         int
			ExerciseSha256 string
		}
		if err := json.Unmarshal(w.Body.Bytes(), &verdict); err != nil || !verdict.Passed || verdict.Points != 3 || verdict.ExerciseSha256 != variant.SHA256 {
			t.Errorf("%s: %d %s", variant.Solution, w.Code, w.Body)
		}
	}
}

// brokenCourse is the folder with one text of one file replaced.
func brokenCourse(t *testing.T, file, old, changed string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "course")
	if err := os.CopyFS(dir, os.DirFS(ownDir)); err != nil {
		t.Fatal(err)
	}
	name := filepath.Join(dir, file)
	text, err := os.ReadFile(name)
	if err != nil || !strings.Contains(string(text), old) {
		t.Fatalf("%s in %s: %v", old, file, err)
	}
	if err := os.WriteFile(name, []byte(strings.Replace(string(text), old, changed, 1)), 0o666); err != nil {
		t.Fatal(err)
	}
	return dir
}

// TestMistakesAreToldBeforeItListens_slow, by serve and by site alike.
func TestMistakesAreToldBeforeItListens_slow(t *testing.T) {
	needSite(t)
	const lesson, exercise = "lessons/our-backups/lesson.md", "exercises/save-before-you-break/exercise.yaml"
	for _, test := range []struct{ file, old, changed, want string }{
		{lesson, "[at hand](/lab/)", "[at hand](/lib/)", lesson + ":25: broken link to /lib/"},
		{lesson, "order: 1", "order: first", lesson + ":4: front matter: expected an integer, not \"first\""},
		{lesson, "exercise: save", "exercise: safe", lesson + `:1: exercise: unknown exercise "safe-before-you-break"`},
		{exercise, "lesson: our-backups", "lesson: backups", exercise + `:2: lesson: unknown lesson "backups"`},
		{exercise, "quorum_lost", "quorum_lots", exercise + ":22:11: unknown name quorum_lots; did you mean quorum_lost?"},
	} {
		dir := brokenCourse(t, test.file, test.old, test.changed)
		for _, args := range [][]string{{"serve", "--addr", "127.0.0.1:0"}, {"site", "--out", filepath.Join(t.TempDir(), "public")}} {
			out, _, err := quorumlab(t, "", append(args, "--content", dir)...)
			if err == nil || !strings.Contains(err.Error(), "\n"+filepath.Join(dir, test.want)) || out != "" {
				t.Errorf("%s: got %v and %q, expected %s", args[0], err, out, test.want)
			}
		}
	}
}

func TestSiteIsWritten_slow(t *testing.T) {
	needSite(t)
	out := filepath.Join(t.TempDir(), "public")
	told, _, err := quorumlab(t, "", "site", "--out", out, "--content", ownDir, "--url", "https://lab.example/")
	if err != nil || !strings.HasPrefix(told, out+": ") {
		t.Fatal(err, told)
	}
	for file, want := range map[string]string{
		"lessons/our-backups/index.html": "Our backups",
		"sitemap.xml":                    "<loc>https://lab.example/lessons/our-backups/</loc>",
		"_headers":                       "Content-Security-Policy",
	} {
		text, err := os.ReadFile(filepath.Join(out, file))
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s: %v, it should have %s", file, err, want)
		}
	}
	embedded, err := site.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	wasm, _ := filepath.Glob(filepath.Join(out, embedded.List.Lab.Path+"*"))
	if len(wasm) != 2 {
		t.Errorf("want the lab as .gz and .br: %q", wasm)
	}
	for want, args := range map[string][]string{
		"is not empty; choose a new directory":                        {"site", "--out", out},
		"--out is required: specify the output directory":             {"site"},
		"--content: none: no such file or directory":                  {"site", "--out", filepath.Join(out, "x"), "--content", "none"},
		"--content: ../.. must contain lessons/NAME/lesson.md or exe": {"serve", "--content", "../.."},
	} {
		if _, _, err := quorumlab(t, "", args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, expected %s", args, err, want)
		}
	}
}

// TestAnInstructorsFolderIsChecked_slow by its own rules, whichever part of it is
// named.
func TestAnInstructorsFolderIsChecked_slow(t *testing.T) {
	for _, folder := range []string{ownDir, ownDir + "/lessons", ownDir + "/lessons/our-backups"} {
		out, _, err := quorumlab(t, "", withLab(t, "lesson", "check", "--seeds", "1", folder)...)
		if err != nil || !strings.HasSuffix(out, "  ok\n") {
			t.Errorf("%s: %v\n%s", folder, err, out)
		}
	}
	for _, folder := range []string{ownDir, ownDir + "/exercises", ownDir + "/exercises/save-before-you-break"} {
		out, _, err := quorumlab(t, "", withLab(t, "exercise", "check", "--seeds", "2", folder)...)
		if err != nil || !strings.HasSuffix(out, "8 passed, 0 failed\n") {
			t.Errorf("%s: %v\n%s", folder, err, out)
		}
	}
}
