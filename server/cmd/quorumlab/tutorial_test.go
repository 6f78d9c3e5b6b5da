package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/console"
	"quorumlab/internal/test/crowd"
)

// `play` stands in for the browser, both in the sandbox and as the learner.
func TestTutorial_slow(t *testing.T) {
	needSite(t)
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	run := func(stdin, line string) {
		t.Helper()
		if out, errs, err := quorumlab(t, stdin, strings.Fields(line)...); err != nil {
			t.Fatalf("%s: %v\n%s%s", line, err, out, errs)
		}
	}
	page, err := os.ReadFile("../../../docs/write/tutorial.md")
	must(err)
	commands := regexp.MustCompile(`(?m)^\$ quorumlab (.*)`).FindAllStringSubmatch(string(page), -1)
	typed := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	if len(commands) != 4 || commands[0][1] != "serve" || len(typed) != 2 {
		t.Fatalf("the tutorial has other steps: %q %q", commands, typed)
	}
	t.Chdir(t.TempDir())
	run(typed[0][1]+typed[1][1], "play --strict --record run.json")
	run("", commands[1][1]+" --seeds 2")
	run("", commands[2][1]+" --seeds 1")

	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Minute) // the server may have to compile the lab
	defer cancel()
	room, err := crowd.Prepare(ctx, "class")
	must(err)
	server := &crowd.Server{URL: listenUntilCleanup(t, commands[3][1])}
	sandbox, err := http.Head(server.URL + regexp.MustCompile(`:8080(.*?)>`).FindStringSubmatch(string(page))[1])
	if err != nil || sandbox.StatusCode != http.StatusOK {
		t.Errorf("the link to the sandbox: %v, %v", sandbox, err)
	}
	must(room.Open(ctx, server, "our-outage"))
	learner, err := room.Join(ctx, server, "Learner")
	must(err)
	const attempt = "play --exercises course --exercise our-outage --record attempt.json"
	if _, _, err := quorumlab(t, "", strings.Fields(attempt)...); err != notPassed {
		t.Fatalf("an untouched attempt: %v", err)
	}
	rec, err := console.ReadRecording("attempt.json")
	must(err)
	rec, err = learner.Own(ctx, rec)
	must(err)
	run("lab start all\nlab firewall all 2380 accept\n", fmt.Sprint(attempt, " --seed ", rec.Seed))
	rec, err = console.ReadRecording("attempt.json")
	must(err)
	must(learner.HandIn(ctx, rec))
	must(crowd.Await(ctx, func() (bool, error) {
		standing, err := learner.Standing(ctx)
		return standing["our-outage"] == "passed", err
	}))
}

// listenUntilCleanup runs a serve command on a free port, and returns its URL.
func listenUntilCleanup(t *testing.T, line string) string {
	ctx, stop := context.WithCancel(t.Context())
	logged, log := io.Pipe()
	cmd, ended := root(), make(chan error, 1)
	cmd.SetOut(log)
	cmd.SetArgs(strings.Fields(line + " --addr 127.0.0.1:0"))
	go func() { ended <- log.CloseWithError(cmd.ExecuteContext(ctx)) }()
	t.Cleanup(func() { stop(); <-ended })
	lines := bufio.NewScanner(logged)
	for lines.Scan() {
		var entry struct{ Msg, URL string }
		if json.Unmarshal(lines.Bytes(), &entry) == nil && entry.Msg == "listening" {
			go io.Copy(io.Discard, logged)
			return strings.TrimSuffix(entry.URL, "/")
		}
	}
	t.Fatalf("%s: %v", line, lines.Err())
	return ""
}

func TestARunWithoutFromGetsAHint(t *testing.T) {
	_, _, err := quorumlab(t, "", "exercise", "new", t.TempDir(), "run.json")
	if err == nil || !strings.Contains(err.Error(), "put --from before its name") {
		t.Errorf("got %v", err)
	}
}
