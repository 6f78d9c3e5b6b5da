package conformance

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// programAttempts are the starters and solutions of the programming exercises, and usual errors made from them.
var programAttempts = []struct {
	exercise, name, file string
	old, new             string // an edit to the file
	stopsAt, seen        string // empty if it passes
}{
	{exercise: "exact-counter", name: "solution", file: "solution.go"},
	{exercise: "exact-counter", name: "starter", file: "starter.go", stopsAt: "exact", seen: "expected 20, found 21"},
	{
		"exact-counter", "assumes that the write happened", "starter.go",
		"return false, err\n\t}\n\treturn result", "return true, nil\n\t}\n\treturn result", "exact", "expected 20, found 1",
	},
	{
		"exact-counter", "does not compare", "starter.go",
		`If(clientv3.Compare(clientv3.ModRevision(counter), "=", current.ModRevision))`, "If()", "steady", "after",
	},
	{
		"exact-counter", "has no deadline", "solution.go",
		"2*time.Second", "time.Hour", "survived", "wrote nothing for 10 seconds",
	},

	{exercise: "complete-watcher", name: "solution", file: "solution.go"},
	{exercise: "complete-watcher", name: "starter", file: "starter.go", stopsAt: "relisted", seen: "/mirror/color is green"},
	{
		"complete-watcher", "watches from now", "solution.go",
		"return list.Header.Revision + 1", "return 0", "copied", "/mirror/color is blue",
	},
	{
		"complete-watcher", "polls", "solution.go",
		"next, err = follow(client, next)", "_, err = next, rpctypes.ErrCompacted", "resumed", "was never copied",
	},
	{
		"complete-watcher", "ignores deletions in a list", "solution.go",
		"!listed[string(kv.Key)]", "false", "relisted", "/config/legacy is deleted",
	},

	{exercise: "fenced-worker", name: "solution", file: "solution.go"},
	{exercise: "fenced-worker", name: "starter", file: "starter.go", stopsAt: "fenced", seen: "/report/1 was written"},
	{"fenced-worker", "has a long lease", "solution.go", "WithTTL(3)", "WithTTL(60)", "locked", "such a lease"},
	{
		"fenced-worker", "finishes without the lock", "solution.go", "return errLockLost",
		`for must(client.Get(ctx, "/locks/report/", clientv3.WithPrefix())).Count > 0 {
			time.Sleep(50 * time.Millisecond)
		}
		must(client.Put(ctx, fmt.Sprint("/report/", page), "done"))`, "finished", "without the lock",
	},
}

const mustSource = "\nfunc must[T any](v T, err error) T { if err != nil { panic(err) }; return v }\n"

func TestProgrammingExercises(t *testing.T) {
	t.Parallel()
	for _, a := range programAttempts {
		t.Run(a.exercise+"/"+a.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			source, client, run := filepath.Join(dir, "main.go"), filepath.Join(dir, "client"), filepath.Join(dir, "run.json")
			text := string(must(os.ReadFile(filepath.Join("../../exercises", a.exercise, a.file))))
			if !strings.Contains(text, a.old) {
				t.Fatalf("%s does not contain %q", a.file, a.old)
			}
			if err := os.WriteFile(source, []byte(strings.Replace(text, a.old, a.new, 1)+mustSource), 0o600); err != nil {
				t.Fatal(err)
			}
			if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", client, source).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}

			live, err := exec.CommandContext(bounded(t), binary, "up", "--exercise", a.exercise, "--record", run, "--", client).
				CombinedOutput()
			if (err == nil) != (a.stopsAt == "") || !strings.Contains(string(live), a.seen) {
				t.Fatalf("up ended with %v; expected it to stop at %q with %q:\n%s", err, a.stopsAt, a.seen, live)
			}

			var graded struct {
				Verdict struct {
					Complete     bool
					EventsSHA256 string
					Steps        []struct{ ID, State string }
				}
			}
			out, _ := exec.Command(binary, "grade", "--json", run).Output()
			if err := json.Unmarshal(out, &graded); err != nil || !graded.Verdict.Complete {
				t.Fatalf("grade printed %s (%v)", out, err)
			}
			stopsAt := ""
			for _, step := range graded.Verdict.Steps {
				if step.State != "passed" && stopsAt == "" {
					stopsAt = step.ID
				}
			}
			if stopsAt != a.stopsAt || !strings.Contains(string(live), graded.Verdict.EventsSHA256) {
				t.Errorf("the replay stops at %q, expected %q, and must have the hash of the session:\n%s\n%s",
					stopsAt, a.stopsAt, out, live)
			}
		})
	}
}
