package server

import (
	"os/exec"
	"strings"
	"testing"
)

// The exit status of `make test` is that of .ci/summary.
func TestSummaryOfMakeTest(t *testing.T) {
	t.Setenv("TEST_RESULTS", t.TempDir())
	for name, script := range map[string]string{
		"good":    "echo 'SKIP needs nginx'",
		"go":      "echo '--- FAIL: TestOne (0.1s)'; seq 100; exit 1",
		"browser": "echo '✖ works offline (12.5ms)'; seq 100; exit 1",
		"other":   "echo 'no such file' >&2; exit 2",
	} {
		if err := exec.Command("../.ci/step", name, "sh", "-c", script).Run(); (err == nil) != (name == "good") {
			t.Errorf("step %s: %v", name, err)
		}
	}
	for name, want := range map[string]string{
		"good":    "SKIP needs nginx",
		"go":      "TestOne",
		"browser": "works offline",
		"other":   "no such file",
		"missing": "did not run",
	} {
		out, err := exec.Command("../.ci/summary", name, "good").Output()
		if (err == nil) != (name == "good") || !strings.Contains(string(out), want) {
			t.Errorf("summary of %s: %v, want %q in:\n%s", name, err, want, out)
		}
	}
}
