package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// TestUpInNode is the process that startUpInNode starts.
func TestUpInNode(t *testing.T) {
	if file := os.Getenv("UP_TEST_RECORDING"); file != "" {
		cmd := root()
		cmd.SetArgs([]string{"up", "--members", "1", "--record", file})
		fmt.Fprintln(os.Stderr, "up ended with:", cmd.ExecuteContext(t.Context()))
	}
}

// replaceNode makes a script the only node in PATH.
func replaceNode(t *testing.T, script string) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "node"), []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
}

// startUpInNode runs up with its default engine. It returns a pidfd of Node.js, and the output after the cluster is ready.
func startUpInNode(t *testing.T, recording string) (up *exec.Cmd, node int, output io.Reader) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	real, err := exec.LookPath("node")
	must(err)
	pidFile := filepath.Join(t.TempDir(), "pid")
	replaceNode(t, fmt.Sprintf("echo $$ > %q\nPATH=%q exec %q \"$@\"", pidFile, os.Getenv("PATH"), real))
	self, err := os.Executable()
	must(err)
	up = exec.CommandContext(t.Context(), self, "-test.run=^TestUpInNode$")
	up.Env = append(os.Environ(), "UP_TEST_RECORDING="+recording, "TMPDIR="+t.TempDir())
	stderr, err := up.StderrPipe()
	must(err)
	must(up.Start())
	t.Cleanup(func() { _ = up.Wait() }) // the end of the test kills it
	lines := bufio.NewReader(stderr)
	if first, _ := lines.ReadString('\n'); !strings.HasPrefix(first, "The cluster is ready") {
		t.Fatalf("up printed %q", first)
	}
	text, err := os.ReadFile(pidFile)
	must(err)
	pid, err := strconv.Atoi(strings.TrimSpace(string(text)))
	must(err)
	node, err = unix.PidfdOpen(pid, 0)
	must(err)
	t.Cleanup(func() {
		_ = unix.PidfdSendSignal(node, unix.SIGKILL, nil, 0) // it has usually exited
		unix.Close(node)
	})
	return up, node, lines
}

func TestNodeEndsWithUp_slow(t *testing.T) {
	needSite(t)
	up, node, _ := startUpInNode(t, filepath.Join(t.TempDir(), "run.json"))
	if err := up.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	exited, err := 0, error(syscall.EINTR)
	for err == syscall.EINTR {
		exited, err = unix.Poll([]unix.PollFd{{Fd: int32(node), Events: unix.POLLIN}}, 60_000)
	}
	if exited != 1 {
		t.Errorf("Node.js has outlived up (%v)", err)
	}
}

func TestUpSavesTheSessionIfNodeIsKilled_slow(t *testing.T) {
	needSite(t)
	file := filepath.Join(t.TempDir(), "run.json")
	_, node, output := startUpInNode(t, file)
	if err := unix.PidfdSendSignal(node, unix.SIGKILL, nil, 0); err != nil {
		t.Fatal(err)
	}
	said, _ := io.ReadAll(output)
	if want := "up ended with: cannot run the lab: node stopped (signal: killed); "; !strings.Contains(string(said), want) {
		t.Errorf("expected %q in:\n%s", want, said)
	}
	replayed, _, err := quorumlab(t, "", "replay", "--engine", "wazero", file)
	var result struct {
		Events int
		SHA256 string
	}
	if err != nil || json.Unmarshal([]byte(replayed), &result) != nil ||
		!strings.Contains(string(said), fmt.Sprintf("%d events, SHA-256 %s.", result.Events, result.SHA256)) {
		t.Errorf("wazero's replay gives %s (%v), but the session said:\n%s", replayed, err, said)
	}
}

func TestOldNodeIsRefused(t *testing.T) {
	needSite(t)
	replaceNode(t, "echo v24.11.0")
	t.Setenv("QUORUMLAB_DATABASE", "")
	want := "--engine node: install Node.js 26 or later: " + filepath.Join(os.Getenv("PATH"), "node") +
		" is v24.11.0; the engine wazero needs no other software"
	// Each command has a second error, so that it also ends if it accepts this Node.js.
	for _, line := range []string{"serve --engine node --no-grading", "grader --engine node", "up --engine node", "grade --engine node -"} {
		if _, _, err := quorumlab(t, "", strings.Fields(line)...); err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}

func TestUpDoesNotChooseAnOldNode_slow(t *testing.T) {
	needSite(t)
	started := filepath.Join(t.TempDir(), "started")
	replaceNode(t, fmt.Sprintf(`[ "$1" = --version ] && echo v24.11.0 && exit; : > %q`, started))
	if _, errs, err := quorumlab(t, "", "up", "--members", "1", "--", "/bin/sh", "-c", ":"); err != nil {
		t.Errorf("up did not fall back to wazero: %v\n%s", err, errs)
	}
	if _, err := os.Stat(started); err == nil {
		t.Error("up gave the lab to Node.js 24")
	}
}

func TestUpWithoutAWorkingNode_slow(t *testing.T) {
	needSite(t)
	replaceNode(t, `[ "$1" = --version ] && echo v26.0.0 && exit; echo 'bad option' >&2; exit 9`)
	if _, errs, err := quorumlab(t, "", "up", "--members", "1", "--", "/bin/sh", "-c", ":"); err != nil ||
		!strings.HasPrefix(errs, "The cluster is ready") {
		t.Errorf("up did not fall back quietly: %v\n%s", err, errs)
	}
	expect := func(engine, want string) {
		t.Helper()
		if _, _, err := quorumlab(t, "", "up", "--engine", engine); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, expected %s", err, want)
		}
	}
	expect("node", "--engine node: cannot run the lab: node stopped (exit status 9): bad option")
	expect("v8", `--engine: expected auto, node or wazero, not "v8"`)
	t.Setenv("PATH", t.TempDir())
	expect("node", "--engine node: install Node.js")
}

func TestEveryCommandThatRunsALabTakesTheEngine(t *testing.T) {
	t.Setenv("QUORUMLAB_ENGINE", "v8")
	for _, line := range []string{
		"bench", "exercise check", "exercise new x", "exercise probe", "grade x", "grader", "layout", "lesson check", "play",
		"prove", "replay x", "runbook x", "serve", "transcript x", "up",
	} {
		for flag, want := range map[string]string{"": `QUORUMLAB_ENGINE: expected auto, node or wazero, not "v8"`, " --engine=x": `--engine: `} {
			if _, _, err := quorumlab(t, "", strings.Fields(line+flag)...); err == nil || !strings.HasPrefix(err.Error(), want) {
				t.Errorf("%s%s: got %v, want %s", line, flag, err, want)
			}
		}
	}
}

func TestPlayPrefersNodeAndRecordsTheSameInBothEngines_slow(t *testing.T) {
	needSite(t)
	real, err := exec.LookPath("node")
	if err != nil {
		t.Fatal(err)
	}
	started := filepath.Join(t.TempDir(), "started")
	replaceNode(t, fmt.Sprintf("[ \"$1\" = --version ] || : > %q\nPATH=%q exec %q \"$@\"", started, os.Getenv("PATH"), real))
	var runs []string
	for _, engine := range []string{" Wazero", ""} {
		t.Setenv("QUORUMLAB_ENGINE", engine)
		file := filepath.Join(t.TempDir(), "run.json")
		// The attempt fails, so play also waits for the answer to a check.
		out, errs, _ := quorumlab(t, "lab status\n", "play", "--exercise", "kill-the-leader", "--record", file)
		recorded, err := os.ReadFile(file)
		if _, unused := os.Stat(started); err != nil || (unused == nil) != (engine == "") {
			t.Fatalf("with the engine %q: %v; Node.js: %v", engine, err, unused)
		}
		runs = append(runs, out+errs+string(recorded))
	}
	if runs[0] != runs[1] {
		t.Errorf("wazero:\n%s\nnode:\n%s", runs[0], runs[1])
	}
}
