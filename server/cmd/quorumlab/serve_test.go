package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/cli"
	"quorumlab/server/workshop/workshopserver"
)

// A server that is told to stop answers those whose runs it judges, and ends
// without an error.
func TestStopping_slow(t *testing.T) {
	judging := make(chan struct{})
	judge := func(ctx context.Context, _ string, _ func() (*recording.Recording, error)) (any, error) {
		close(judging)
		<-ctx.Done()
		return nil, context.Cause(ctx)
	}
	read, write := io.Pipe()
	log := slog.New(slog.NewJSONHandler(write, nil))
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		ended <- cli.Serve(ctx, listener, server.New(server.Config{Static: http.NotFoundHandler(), Judge: judge}), log, func(string) {})
		write.Close()
	}()
	var listening struct{ URL string }
	lines := json.NewDecoder(read)
	if err := lines.Decode(&listening); err != nil {
		t.Fatal(err)
	}
	go func() {
		<-judging
		stop()
		_, _ = io.Copy(io.Discard, io.MultiReader(lines.Buffered(), read))
	}()
	begun := time.Now()
	answer, err := http.Post(listening.URL+"api/v1/verdicts", "application/json", strings.NewReader("{}"))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	body, _ := io.ReadAll(answer.Body)
	if answer.StatusCode != http.StatusServiceUnavailable || !bytes.Contains(body, []byte("request again")) {
		t.Errorf("got %d %s", answer.StatusCode, body)
	}
	if err := <-ended; err != nil || time.Since(begun) >= workshopserver.ShutdownTimeout {
		t.Errorf("ended after %v: %v", time.Since(begun), err)
	}
}

// Files that nobody would read, or not as they are meant, are named.
func TestFilesAsAuthorsSaveThem_slow(t *testing.T) {
	needSite(t)
	const lesson = "lessons/our-backups/lesson.md"
	text, err := os.ReadFile(filepath.Join(ownDir, lesson))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ name, text, want string }{
		{"lessons/our-backups/Lesson.md.txt", string(text), "Lesson.md.txt: the file must be named exactly lesson.md"},
		{lesson, string(text) + "\nW\xe4hler\n", "save it as UTF-8"},
		{lesson, "\xef\xbb\xbf" + strings.ReplaceAll(string(text), "\n", "\r\n"), ""},
	} {
		dir := brokenCourse(t, lesson, "", "")
		if err := errors.Join(os.Remove(filepath.Join(dir, lesson)), os.WriteFile(filepath.Join(dir, test.name), []byte(test.text), 0o666)); err != nil {
			t.Fatal(err)
		}
		_, _, err := quorumlab(t, "", "site", "--content", dir, "--out", filepath.Join(t.TempDir(), "site"))
		if test.want == "" && err != nil || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
			t.Errorf("%s: got %v, expected %q", test.name, err, test.want)
		}
	}
}
