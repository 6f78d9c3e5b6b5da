package server

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const sampleMakefile = `
good: test-build
	@echo 'SKIP needs nginx'; echo "NOTE level $(LEVEL)"
tests:
	@echo 'FAILED TestOne'; echo '    repeat: go test -run One'; seq 100; exit 1
other:
	@seq 100; echo 'no such file' >&2; exit 2
install:
	@sleep 0.2; touch installed
use:
	@rm installed
interrupted:
	@kill -INT $$STEPS_PID
test-build:
	@exit 1
`

func TestSummaryOfMakeTest(t *testing.T) {
	script, err := os.ReadFile("../.ci/steps")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "Makefile"), []byte(sampleMakefile), 0o666); err != nil {
		t.Fatal(err)
	}
	for steps, wants := range map[string][]string{
		"quick-good":             {"ok    quick-good", " s\n", "SKIP needs nginx", "NOTE level quick", "1 passed, 0 failed"},
		"quick-tests quick-good": {"FAIL  quick-tests", "TestOne", "repeat: go test -run One", "1 passed, 1 failed"},
		"+quick-install quick-install quick-use quick-tests": {"after running in the background", "2 passed, 1 failed"},
		"quick-test-build +quick-install quick-install":      {"0 passed, 2 failed"},
		"slow-other":                            {"no such file", "repeat: make other LEVEL=slow"},
		"quick-test-build quick-good slow-good": {"did not run", "1 passed, 2 failed"},
	} {
		cmd := exec.Command("bash", append([]string{"-c", string(script), "steps"}, strings.Fields(steps)...)...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "MAKEFLAGS=")
		out, err := cmd.Output()
		_, summary, _ := strings.Cut(string(out), "\nSummary")
		for _, want := range wants {
			if (err == nil) != (steps == "quick-good") || !strings.Contains(summary, want) {
				t.Errorf("%s: %v, want %q in:\n%s", steps, err, want, summary)
			}
		}
	}
	cmd := exec.Command("bash", "-c", "export STEPS_PID=$$\n"+string(script), "steps", "quick-interrupted", "quick-good")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "MAKEFLAGS=")
	if out, err := cmd.CombinedOutput(); err == nil || !strings.HasSuffix(string(out), "during quick-interrupted.\n") {
		t.Errorf("after SIGINT: %v\n%s", err, out)
	}
}
