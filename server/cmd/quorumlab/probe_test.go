package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A condition that looks at the words of one request is found, with a script that shows it.
func TestProbeFindsWhatIsMisjudged_slow(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "one-form")
	if _, _, err := quorumlab(t, "", "exercise", "new", dir); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "exercise.yaml")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	args := withLab(t, "exercise", "probe", "--attempts", "36", "--seeds", "1", dir)
	if out, _, err := quorumlab(t, "", args...); err != nil || !strings.Contains(out, "36 attempts") || !strings.Contains(out, ", 0 unexpected results") {
		t.Errorf("a good exercise: %v\n%s", err, out)
	}
	narrow := strings.Replace(string(text), `acked("name") == "Jane"`, `acked("name") == "Jane" and called("Put") >= 1`, 1)
	if err := os.WriteFile(file, []byte(narrow), 0o666); err != nil {
		t.Fatal(err)
	}
	out, _, err := quorumlab(t, "", args...)
	if err == nil || !strings.Contains(out, "must pass, but does not pass: stops at written") || !strings.Contains(out, "etcdctl txn") {
		t.Errorf("one that knows one form of a request: %v\n%s", err, out)
	}
}
