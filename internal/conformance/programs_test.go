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
	seen                 string // part of the feedback; empty if it passes
}{
	{exercise: "exact-counter", name: "solution", file: "solution.go"},
	{exercise: "exact-counter", name: "starter", file: "starter.go", seen: "expected 20, found 2"},
	{
		"exact-counter", "assumes that the write happened", "starter.go",
		"return false, err\n\t}\n\treturn result", "return true, nil\n\t}\n\treturn result", "expected 20, found 1",
	},
	{
		"exact-counter", "compares only the ID", "solution.go",
		`clientv3.Compare(clientv3.ModRevision(counter), "=", current.ModRevision),`, "", "The value of /visits",
	},
	{
		"exact-counter", "reads the ID first", "solution.go", "	read, err := client.Get(ctx, counter)",
		`	if applied, err := client.Get(ctx, marker); err != nil || applied.Count > 0 {
			return err == nil, err
		}
		read, err := client.Get(ctx, counter)
		if err != nil {
			return false, err
		}
		if value, kv := must(strconv.Atoi(string(read.Kvs[0].Value))), read.Kvs[0]; value >= 0 {
			result, err := client.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(counter), "=", kv.ModRevision)).
				Then(clientv3.OpPut(counter, strconv.Itoa(value+1)), clientv3.OpPut(marker, "")).Commit()
			return err == nil && result.Succeeded, err
		}`, "expected 20, found 2",
	},
	{
		"exact-counter", "has no deadline", "solution.go",
		"2*time.Second", "time.Hour", "no other request within 10 seconds",
	},

	{exercise: "complete-watcher", name: "solution", file: "solution.go"},
	{exercise: "complete-watcher", name: "starter", file: "starter.go", seen: `/mirror/color is "green"`},
	{
		"complete-watcher", "watches from now", "solution.go",
		"return list.Header.Revision + 1", "return 0", `/mirror/color is "blue"`,
	},
	{
		"complete-watcher", "polls", "solution.go",
		"next, err = follow(client, next)", "_, err = next, rpctypes.ErrCompacted", "was never copied",
	},
	{
		"complete-watcher", "ignores deletions in a list", "solution.go",
		"!listed[string(kv.Key)]", "false", "/config/legacy is deleted",
	},

	{exercise: "fenced-worker", name: "solution", file: "solution.go"},
	{exercise: "fenced-worker", name: "starter", file: "starter.go", seen: "/report/1 was written"},
	{"fenced-worker", "has a long lease", "solution.go", "WithTTL(3)", "WithTTL(60)", "the TTL is 60 seconds"},
	{
		"fenced-worker", "fences only its first write", "solution.go",
		"If(lock.IsOwner())", "If([]clientv3.Cmp{lock.IsOwner()}[:1/page]...)", "had lost the lock",
	},
	{
		"fenced-worker", "releases the lock with its last write", "solution.go",
		`"done"))`, `"done"), clientv3.OpDelete(map[bool]string{true: lock.Key(), false: "none"}[page == 5]))`, "",
	},
	{
		"fenced-worker", "finishes without the lock", "solution.go", "return errLockLost",
		`for must(client.Get(ctx, "/locks/report/", clientv3.WithPrefix())).Count > 0 {
			time.Sleep(50 * time.Millisecond)
		}
		must(client.Put(ctx, fmt.Sprint("/report/", page), "done"))`, "without the lock",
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
