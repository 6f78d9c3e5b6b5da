package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestRunbookTellsOnWhichSeedsAScriptHolds_slow(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mine.sh")
	if err := os.WriteFile(file, []byte("sleep 5\nlab status\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name, script string // "" is the exercise's own solution
		want         []string
		fails        bool
	}{
		{"the solution", "", []string{"seeds passed: 2 of 2\n", "cost ", "par "}, false},
		{"one that looks on", file, []string{"seeds passed: 0 of 2; see seed 1\n", "recovery: stops at restarted", "quorumlab play --exercise runbook-roll --seed 1 " + file}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			args := []string{"runbook", "runbook-roll", "--seeds", "2"}
			if test.script != "" {
				args = append(args, test.script)
			}
			out, _, err := quorumlab(t, "", withLab(t, args...)...)
			if (err != nil) != test.fails {
				t.Errorf("got %v", err)
			}
			for _, want := range test.want {
				if !strings.Contains(out, want) {
					t.Errorf("expected %q in\n%s", want, out)
				}
			}
		})
	}
}

func TestABegunExercisePassesItsCheck_slow(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "lose-a-disk")
	if _, _, err := quorumlab(t, "", "exercise", "new", dir); err != nil {
		t.Fatal(err)
	}
	out, _, err := quorumlab(t, "", withLab(t, "exercise", "check", "--seeds", "1", dir)...)
	if err != nil || !strings.HasSuffix(out, "4 passed, 0 failed\n") {
		t.Errorf("got %v\n%s", err, out)
	}
	if _, _, err := quorumlab(t, "", "exercise", "new", dir); err == nil || !strings.Contains(err.Error(), "already exists") {
		t.Errorf("a second time: %v", err)
	}
	if _, _, err := quorumlab(t, "", "exercise", "new", filepath.Join(t.TempDir(), "Lose_A_Disk")); err == nil || !strings.Contains(err.Error(), "lowercase letters") {
		t.Errorf("a bad name: %v", err)
	}
}

// The guide's example is what `exercise new` writes, which passes its check.
func TestTheGuideShowsABegunExercise(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "my-exercise")
	if _, _, err := quorumlab(t, "", "exercise", "new", dir); err != nil {
		t.Fatal(err)
	}
	begun, err := os.ReadFile(filepath.Join(dir, "exercise.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	guide, err := os.ReadFile("../../../exercises/README.md")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(guide), "```yaml\n"+string(begun)+"```\n") {
		t.Errorf("exercises/README.md does not show\n%s", begun)
	}
}
