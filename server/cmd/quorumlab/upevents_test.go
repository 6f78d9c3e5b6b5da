package main

import (
	"errors"
	"net/http"
	"os"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"quorumlab/internal/console"
)

// TestLateFailureClient is a command for up. It fills the recording, and then makes a request that fails.
func TestLateFailureClient(*testing.T) {
	if os.Getenv("UP_TEST_CLIENT") == "" {
		return
	}
	for _, call := range [][2]string{
		{"range", strings.Repeat(" ", 1<<20) + `{"key":"YQ=="}`},
		{"range", strings.Repeat(" ", 2<<20) + `{"key":"YQ=="}`},
		{"range", `{"key":"bGF0ZQ==","revision":99}`},
	} {
		response, err := http.Post(os.Getenv("ETCDCTL_ENDPOINTS")+"/v3/kv/"+call[0], "", strings.NewReader(call[1]))
		if err == nil {
			response.Body.Close()
		}
	}
	os.Exit(3)
}

func TestUpSavesALateFailure_slow(t *testing.T) {
	needSite(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("UP_TEST_CLIENT", "1")
	t.Chdir(t.TempDir())
	if err := os.WriteFile("run.events.jsonl", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	stderr, _ := os.Create("stderr") // a real file, because the session and the command write concurrently
	cmd := root()
	cmd.SetErr(stderr)
	cmd.SetArgs([]string{"up", "--members", "1", "--record", "run.json", "--", self, "-test.run=^TestLateFailureClient$"})
	if err := cmd.ExecuteContext(t.Context()); !errors.Is(err, console.ExitStatus(3)) {
		t.Errorf("up ended with %v", err)
	}
	if errs, _ := os.ReadFile("stderr"); !regexp.MustCompile(`(?s)Saved the first .* to run.events.jsonl`).Match(errs) {
		t.Errorf("up said:\n%s", errs)
	}
	if _, err := console.ReadRecording("run.json"); err != nil {
		t.Error(err)
	}
	if info, _ := os.Stat("run.events.jsonl"); info.Mode().Perm() != 0o600 && runtime.GOOS != "windows" {
		t.Errorf("the events have mode %v", info.Mode())
	}
	events, err := os.ReadFile("run.events.jsonl")
	if !regexp.MustCompile(`"type":"reply".*future revision.*"key":"late"`).Match(events) {
		t.Errorf("the failed request is missing (%v):\n%s", err, events)
	}
}
