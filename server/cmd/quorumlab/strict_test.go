package main

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"quorumlab/internal/console"
)

// The rules are tested in server/operate. These tests cover what the commands add.

func TestPlayStrict(t *testing.T) {
	needSite(t)
	t.Chdir(t.TempDir())
	for _, c := range []struct{ script, want string }{
		{"\ufeff! false\r\n\r\nlab kill m1\r\n", ""},
		{"true\nlab kil leader; sleep 1\necho later\n", "faults.sh: line 2: `lab kil leader` exited with status 2"},
		{"sleep 1000\necho later\n", "faults.sh: line 1: `sleep 1000` did not finish within 2s of simulated time (--patience)"},
	} {
		if err := os.WriteFile("faults.sh", []byte(c.script), 0o600); err != nil {
			t.Fatal(err)
		}
		out, _, err := quorumlab(t, "", "play", "--strict", "--members", "1", "--patience", "2s", "--record", "run.json",
			"faults.sh")
		if (err == nil) != (c.want == "") || err != nil && err.Error() != c.want || strings.Contains(out, "later") {
			t.Errorf("%q: got %v, want %q\n%s", c.script, err, c.want, out)
		}
		if err := os.Remove("run.json"); err != nil {
			t.Errorf("%q: no recording: %v", c.script, err)
		}
	}
}

func TestUpStrict_slow(t *testing.T) {
	needSite(t)
	if runtime.GOOS == "windows" {
		t.Skip("the commands need sh")
	}
	const kills, waits = "lab kill m1\necho FINISHED$?", "until grep -q FINISHED0 stderr; do sleep 0.05; done"
	for _, c := range []struct {
		name, script, command string
		flags                 []string
		want                  string // in the error, or else in standard error
		status                console.ExitStatus
	}{
		{name: "passes", script: kills, command: waits, flags: []string{"--strict", "--allow", "unnoticed-fault"}},
		{name: "no client notices the fault", script: kills, command: waits, want: "pass --allow unnoticed-fault"},
		{name: "a typo stops the command", script: "lab kil leader; sleep 1000", command: "sleep 1000; true",
			want: "faults.sh: line 1: `lab kil leader` exited with status 2"},
		{name: "a typo ends a session without a command", script: "lab kil leader", want: "exited with status 2"},
		{name: "no write to hold", script: "lab kill $(lab clients hold response /a)", command: "true",
			want: "did not finish before sh exited"},
		{name: "the command fails first", script: "sleep 1000", command: "exit 3",
			want: "did not finish before sh exited", status: 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			if err := os.WriteFile("faults.sh", []byte(c.script), 0o600); err != nil {
				t.Fatal(err)
			}
			args := append([]string{"up", "--members", "1", "--script", "faults.sh"}, c.flags...)
			if c.command != "" {
				args = append(args, "--", "sh", "-c", c.command)
			}
			stderr, _ := os.Create("stderr") // a real file, because the script and the command write concurrently
			defer stderr.Close()
			cmd := root()
			cmd.SetOut(stderr)
			cmd.SetErr(stderr)
			cmd.SetArgs(args)
			err := cmd.ExecuteContext(t.Context())
			text, _ := os.ReadFile("stderr")
			status, _ := errors.AsType[console.ExitStatus](err)
			if err != nil {
				text = append(text, err.Error()...)
			}
			if (err == nil) != (c.want == "") || status != c.status || !strings.Contains(string(text), c.want) {
				t.Errorf("got %v, want status %d and %q in:\n%s", err, c.status, c.want, text)
			}
			if saved, _ := filepath.Glob("quorumlab-up-*.json"); (len(saved) == 1) != (c.want != "") {
				t.Errorf("the recordings are %v", saved)
			}
		})
	}
}
