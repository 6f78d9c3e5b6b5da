package main

import (
	"fmt"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server"
	"quorumlab/server/cli"
	"quorumlab/server/site/course"
	"quorumlab/server/workshop/grading"
)

func TestWatchRefusals(t *testing.T) {
	for want, args := range map[string][]string{
		"requires --content":         nil,
		"no such file":               {"--content", "none"},
		"expected a directory":       {"--content", "main.go"},
		"cannot be used with --data": {"--content", ownDir, "--data", t.TempDir()},
	} {
		_, _, err := quorumlab(t, "", append([]string{"serve", "--watch", "--addr", "invalid"}, args...)...)
		ExpectText(t, fmt.Sprint(err), want)
	}
}

func TestWatchFromAnEmptyDirectory_slow(t *testing.T) {
	needSite(t)
	dir, public := t.TempDir(), &url.URL{Scheme: "http", Host: "localhost", Path: "/etcd"}
	var graded atomic.Pointer[course.Known]
	preview, err := cli.WatchCourse(t.Context(), &course.LabSource{}, dir, public, graded.Store, Discard)
	NoError(t, err)
	app := server.New(server.Config{Static: preview, URL: public})
	await := func(page, text string) {
		t.Helper()
		var w *httptest.ResponseRecorder
		WaitFor(t, text, func() bool {
			w = httptest.NewRecorder()
			app.ServeHTTP(w, NewRequest("", "GET /etcd"+page, "", "Accept-Encoding", "gzip"))
			return strings.Contains(w.Body.String(), text)
		})
		ExpectText(t, w.Body.String(), `<script src="/etcd/dev/reload.js?`)
		ExpectText(t, w.Header().Get("Content-Security-Policy"), "default-src 'none'")
	}
	await("/", "must contain lessons/NAME/lesson.md")

	// A misnamed file is an error that is found without a build.
	draft := brokenCourse(t, ownExercise, "", "")
	NoError(t, os.Rename(filepath.Join(draft, ownExercise), filepath.Join(draft, ownExercise+".txt")))
	NoError(t, os.Remove(dir))
	NoError(t, os.Rename(draft, dir))
	await("/", "must be named exactly exercise.yaml")

	NoError(t, os.Rename(filepath.Join(dir, ownExercise+".txt"), filepath.Join(dir, ownExercise)))
	await("/lessons/our-backups/", "Save before you break")
	if !grading.HasExercise(graded.Load().Own, "save-before-you-break") {
		t.Error("the served exercise is not graded")
	}

	text, err := os.ReadFile(filepath.Join(dir, ownExercise))
	NoError(t, err)
	mistyped := strings.Replace(string(text), "start: ", "start: lab stpo m2; ", 1)
	NoError(t, os.WriteFile(filepath.Join(dir, ownExercise), []byte(mistyped), 0o600))
	await("/", "start: `lab stpo m2` exited")
}
