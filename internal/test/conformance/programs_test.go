package conformance

import (
	"encoding/json"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/test/testrelease"
)

type programAttempt struct {
	exercise, name, file string
	old, new             string // an edit to the file
	seen                 string // part of the feedback; empty if it passes
	in                   fs.FS  // the exercises that have the file
}

var todaysExercises = os.DirFS("../../../exercises")

// programAttempts are the starters of the programming exercises and other wrong clients that use the Go client and gRPC.
// They run in real time. The remaining wrong clients run in virtual time, in wasm/program_test.go.
var programAttempts = []programAttempt{
	{
		"complete-watcher", "does not require a leader", "solution.go",
		"clientv3.WithRequireLeader(context.Background())", "context.Background()", "still watches through", todaysExercises,
	},
	{exercise: "exact-counter", name: "starter", file: "starter.go", in: todaysExercises, seen: "expected 20, found 2"},
	{
		exercise: "complete-watcher", name: "starter", file: "starter.go", in: todaysExercises,
		seen: `/mirror/color is "green"`,
	},
	{exercise: "fenced-worker", name: "starter", file: "starter.go", in: todaysExercises, seen: "/report/1 was written"},
}

// solutions returns today's solutions, and those of the releases whose code differs from all later ones.
func solutions(t *testing.T) (attempts []programAttempt) {
	seen := map[string]bool{}
	add := func(name string, sources fs.FS) {
		for _, file := range must(fs.Glob(sources, "*/solution.go")) {
			code := path.Dir(file) + withoutComments(must(fs.ReadFile(sources, file)))
			if !seen[code] {
				a := programAttempt{exercise: path.Dir(file), name: name, file: "solution.go", in: sources}
				attempts = append(attempts, a)
			}
			seen[code] = true
		}
	}
	add("solution", todaysExercises)
	if len(attempts) == 0 {
		t.Fatal("no exercise has a solution.go")
	}
	for _, sources := range testrelease.All(t) {
		add("solution of "+sources.Release, sources.Files)
	}
	return attempts
}

func withoutComments(source []byte) string {
	var tokens scanner.Scanner
	tokens.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	var code strings.Builder
	for _, kind, literal := tokens.Scan(); kind != token.EOF; _, kind, literal = tokens.Scan() {
		code.WriteString(" " + kind.String() + literal)
	}
	return code.String()
}

func TestProgrammingExercises(t *testing.T) {
	t.Parallel()
	for _, a := range append(solutions(t), programAttempts...) {
		t.Run(a.exercise+"/"+a.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			source, client, run := filepath.Join(dir, "main.go"), filepath.Join(dir, "client"), filepath.Join(dir, "run.json")
			text := string(must(fs.ReadFile(a.in, path.Join(a.exercise, a.file))))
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
