package conformance

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

type programAttempt struct {
	exercise, name, file string
	old, new             string // an edit to the file
	seen                 string // part of the feedback; empty if it passes
}

var exerciseFiles = os.DirFS("../../../exercises")

// programAttempts are the starters of the programming exercises and other wrong clients that use the Go client and gRPC.
// They run in real time. The remaining wrong clients run in virtual time, in wasm/program_test.go.
var programAttempts = []programAttempt{
	{
		"complete-watcher", "does not require a leader", "solution.go",
		"clientv3.WithRequireLeader(context.Background())", "context.Background()", "still watches through",
	},
	{exercise: "exact-counter", name: "starter", file: "starter.go", seen: "expected 20, found 2"},
	{
		exercise: "complete-watcher", name: "starter", file: "starter.go",
		seen: `/mirror/color is "green"`,
	},
	{exercise: "fenced-worker", name: "starter", file: "starter.go", seen: "/report/1 was written"},
}

// solutions returns the solution of each programming exercise.
func solutions(t *testing.T) (attempts []programAttempt) {
	for _, file := range must(fs.Glob(exerciseFiles, "*/solution.go")) {
		attempts = append(attempts, programAttempt{exercise: path.Dir(file), name: "solution", file: "solution.go"})
	}
	if len(attempts) == 0 {
		t.Fatal("no exercise has a solution.go")
	}
	return attempts
}

func TestProgrammingExercises(t *testing.T) {
	t.Parallel()
	for _, a := range append(solutions(t), programAttempts...) {
		t.Run(a.exercise+"/"+a.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			source, client, run := filepath.Join(dir, "main.go"), filepath.Join(dir, "client"), filepath.Join(dir, "run.json")
			text := string(must(fs.ReadFile(exerciseFiles, path.Join(a.exercise, a.file))))
			if !strings.Contains(text, a.old) {
				t.Fatalf("%s does not contain %q", a.file, a.old)
			}
			if err := os.WriteFile(source, []byte(strings.Replace(text, a.old, a.new, 1)), 0o600); err != nil {
				t.Fatal(err)
			}
			if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", client, source).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}

			live, err := exec.CommandContext(bounded(t), binary, "up", "--exercise", a.exercise, "--record", run, "--", client).
				CombinedOutput()
			if (err == nil) != (a.seen == "") || !strings.Contains(string(live), a.seen) {
				t.Fatalf("up ended with %v; expected the feedback %q:\n%s", err, a.seen, live)
			}
			if a.name != "solution" {
				return
			}
			var graded struct{ Verdict struct{ EventsSHA256 string } }
			out, err := exec.Command(binary, "grade", "--json", run).Output()
			if err != nil || json.Unmarshal(out, &graded) != nil ||
				!strings.Contains(string(live), "SHA-256 "+graded.Verdict.EventsSHA256+".") {
				t.Errorf("the replay must pass with the hash of the session, but gave %v: %s\n%s", err, out, live)
			}
		})
	}
}
