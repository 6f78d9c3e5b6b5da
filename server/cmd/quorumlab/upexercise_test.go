//go:build unix

package main

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"quorumlab/internal/console"
	"quorumlab/lab/recording"
)

// ownProgram loses the response to the first write, and ends after the second.
const ownProgram = `version: 2
kind: program
title: Write twice
lesson: put-and-get
minutes: 5
level: 1
cluster: {members: 1}
scenario: |
  echo held by $(lab clients hold response a)
  lab clients disconnect
  lab until 'version("a") == 2' && touch twice
steps:
  - {id: first, title: Written, until: revision > 1}
  - {id: second, title: Written twice, check: "[ -f twice ] || fail only once"}
`

// TestUpExerciseClient is the client of ownProgram. It writes twice, and then never exits.
func TestUpExerciseClient(*testing.T) {
	if os.Getenv("UP_TEST_CLIENT") == "" {
		return
	}
	for os.Getenv("UP_TEST_CLIENT") == "flood" { // bytes count even if the member refuses them
		_, _ = http.Post(os.Getenv("ETCDCTL_ENDPOINTS")+"/none", "", bytes.NewReader(make([]byte, 200_000)))
	}
	for range 2 {
		_, err := http.Post(os.Getenv("ETCDCTL_ENDPOINTS")+"/v3/kv/put", "", strings.NewReader(`{"key":"YQ=="}`))
		fmt.Println("put:", err)
	}
	time.Sleep(5 * time.Minute)
}

// sharedOutput collects what up and its command print concurrently.
type sharedOutput struct {
	sync.Mutex
	text bytes.Buffer
}

func (w *sharedOutput) Write(p []byte) (int, error) {
	w.Lock()
	defer w.Unlock()
	return w.text.Write(p)
}

func upOutput(t *testing.T, args ...string) (string, error) {
	var out sharedOutput
	cmd := root()
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	cmd.SetArgs(append([]string{"up"}, args...))
	err := cmd.ExecuteContext(t.Context())
	return out.text.String(), err
}

func TestUpGradesAClient_slow(t *testing.T) {
	needSite(t)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	expect := func(text string, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(text, part) {
				t.Errorf("no %q in:\n%s", part, text)
			}
		}
	}
	self, err := os.Executable()
	check(err)
	t.Setenv("UP_TEST_CLIENT", "1")
	t.Chdir(t.TempDir())
	check(os.Mkdir("twice", 0o700))
	for name, text := range map[string]string{
		"exercise.yaml": ownProgram, "task.md": "Write twice.", "starter.sh": "true", "solution.sh": "true",
	} {
		check(os.WriteFile(filepath.Join("twice", name), []byte(text), 0o600))
	}

	// The client is a grandchild, as with `go run`. The FIFO ends when the last process that has it open does.
	check(syscall.Mkfifo("alive", 0o600))
	gone := make(chan struct{})
	go func() {
		defer close(gone)
		if fifo, err := os.Open("alive"); err == nil {
			_, _ = io.Copy(io.Discard, fifo)
		}
	}()
	out, err := upOutput(t, "--exercises", "twice", "--exercise", "twice", "--seed", "9", "--record", "run.json", "--",
		"sh", "-c", `sleep 3; "$0" -test.run=^TestUpExerciseClient$ 3> alive; true`, self)
	check(err)
	expect(out, "held by m1\n", "EOF\n", "your client is stopped", "twice: passed, 2 of 2")
	select {
	case <-gone:
	case <-time.After(time.Minute):
		t.Error("the client has outlived up")
	}

	passed, err := console.ReadRecording("run.json")
	check(err)
	if expose, connect := passed.Inputs[1], passed.Inputs[2]; connect.Tick != expose.Tick+1 {
		t.Errorf("%d ticks passed between %s and %s", connect.Tick-expose.Tick, expose.Data, connect.Data)
	}
	finish := recording.Input{Tick: passed.Ticks, Data: []byte(`{"type":"finish"}`)}
	edited := func(file string, inputs ...recording.Input) string {
		rec := *passed
		rec.Inputs, rec.Ticks = inputs, passed.Ticks+200
		check(console.WriteRecording(file, &rec))
		out, _, _ := quorumlab(t, "", "grade", "--exercises", "twice", file)
		return out
	}
	expect(edited("same.json", passed.Inputs...), "passed, 2 of 2")

	exercise, ready := passed.Inputs[0], passed.Inputs[1].Tick
	byHand := []byte(`{"text":"etcdctl put a 1; touch twice","type":"line"}`)
	expect(edited("typed.json", exercise, recording.Input{Tick: ready, Data: byHand}, finish), "0 of 2")
	events, _, err := quorumlab(t, "", "replay", "--events", "typed.json")
	check(err)
	expect(events, `"text":"lab: the shell is locked`)
	early := recording.Input{Data: []byte(`{"text":"status","type":"lab"}`)}
	expect(edited("early.json", slices.Insert(slices.Clone(passed.Inputs), 0, early)...), "0 of 2")
	events, _, err = quorumlab(t, "", "replay", "--events", "early.json")
	check(err)
	expect(events, "it must be the first input")
	edited("after.json", append(slices.Clone(passed.Inputs), recording.Input{Tick: passed.Ticks, Data: byHand})...)
	events, _, err = quorumlab(t, "", "replay", "--events", "after.json")
	check(err)
	expect(events, `"text":"OK\n"`)

	// An assignment needs no --exercises, and a client that never connects gets a result too.
	edited("assignment.json", exercise)
	out, err = upOutput(t, "--exercise", "assignment.json", "--", "false")
	if err != console.ExitStatus(1) {
		t.Errorf("up ended with %v", err)
	}
	expect(out, "Your client ended with exit status 1", "never connected", "twice: not passed, 0 of 2")
	saved, _ := filepath.Glob("twice-*.json")
	if len(saved) != 1 {
		t.Fatalf("the recordings are %v", saved)
	}
	if rec, err := console.ReadRecording(saved[0]); err != nil || rec.Seed != 9 || *rec.Exercise != *passed.Exercise {
		t.Errorf("the run is not that of the assignment: %+v, %v", rec, err)
	}

	t.Setenv("UP_TEST_CLIENT", "flood")
	out, err = upOutput(t, "--exercise", "assignment.json", "--", self, "-test.run=^TestUpExerciseClient$")
	if err == nil || !strings.Contains(err.Error(), "cannot be graded") || strings.Contains(out, "time limit") {
		t.Errorf("a client that fills the recording must be stopped at once, but up ended with %v:\n%s", err, out)
	}
}

func TestProgrammingExerciseCommands(t *testing.T) {
	needSite(t)
	starter, task, err := quorumlab(t, "", "exercise", "starter", "exact-counter")
	if err != nil || !strings.HasPrefix(starter, "// This client") || !strings.Contains(task, "`/visits`") {
		t.Errorf("starter: %v\n%s\n%s", err, starter, task)
	}
	for line, want := range map[string]string{
		"exercise starter put-and-get":                   "expected one of: complete-watcher, exact-counter, fenced-worker",
		"play --exercise exact-counter":                  "quorumlab up --exercise exact-counter -- COMMAND",
		"runbook exact-counter":                          "quorumlab up --exercise exact-counter -- COMMAND",
		"up --exercise exact-counter":                    "needs the command that runs your client",
		"up --exercise put-and-get -- true":              `no programming exercise "put-and-get"`,
		"up --exercise exact-counter --tls -- true":      "cannot be used with --exercise",
		"up --exercise exact-counter --strict -- true":   "whose result is the exit status",
		"up --exercise a.json --seed 2 -- true":          "--seed cannot be used with an assignment",
		"up --exercise none.json -- true":                "--exercise: open none.json",
		"up --exercise main.go --record main.go -- true": "--record: main.go would overwrite",
		"up --exercises testdata --port 70000 -- true":   "--exercises requires --exercise",
	} {
		if _, _, err := quorumlab(t, "", strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, expected %s", line, err, want)
		}
	}
}
