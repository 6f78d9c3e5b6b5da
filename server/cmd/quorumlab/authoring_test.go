package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/site/course"
)

// newExercise runs `exercise new`, and returns the directory and a function that edits its exercise.yaml.
func newExercise(t *testing.T, flags ...string) (dir string, edit func(old, replacement string) string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "exercises", "my-exercise")
	if _, _, err := quorumlab(t, "", append([]string{"exercise", "new", dir}, flags...)...); err != nil {
		t.Fatal(err)
	}
	return dir, func(old, replacement string) string {
		file := filepath.Join(dir, "exercise.yaml")
		text, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(text), old) {
			t.Fatalf("%s lacks %q: %v", file, old, err)
		}
		edited := strings.Replace(string(text), old, replacement, 1)
		if err := os.WriteFile(file, []byte(edited), 0o666); err != nil {
			t.Fatal(err)
		}
		return edited
	}
}

func TestNewKubernetesExercise_slow(t *testing.T) {
	dir, edit := newExercise(t, "--topology", "kubeadm")
	if out, _, err := quorumlab(t, "", withLab(t, "exercise", "check", "--seeds", "1", dir)...); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
	if guide, _ := os.ReadFile("../../../exercises/README.md"); !strings.Contains(string(guide), edit("", "")) {
		t.Error("the Kubernetes example in exercises/README.md differs from what `exercise new` writes")
	}
	_, _, err := quorumlab(t, "", "exercise", "new", "--topology", "ring", dir+"-2")
	if err == nil || !strings.Contains(err.Error(), `--topology: expected kubeadm, stacked, external, bare, not "ring"`) {
		t.Errorf("an unknown topology: %v", err)
	}
}

func TestNewBareExercise(t *testing.T) {
	dir, _ := newExercise(t, "--topology", "bare")
	if out, _, err := quorumlab(t, "", withLab(t, "exercise", "check", "--seeds", "1", dir)...); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestUnknownLessonIsAnError(t *testing.T) {
	dir, edit := newExercise(t)
	edit("lesson: put-and-get", "lesson: mine")
	if _, err := course.ExercisesToCheck([]string{dir}); err == nil || !strings.Contains(err.Error(), `yaml:3: lesson: unknown lesson`) {
		t.Errorf("got %v", err)
	}
	if err := os.CopyFS(filepath.Join(dir, "../../lessons/mine"), os.DirFS("testdata/own-course/lessons/our-backups")); err != nil {
		t.Fatal(err)
	}
	if _, err := course.ExercisesToCheck([]string{dir}); err != nil {
		t.Errorf("with the lesson in the same course: %v", err)
	}
}

func TestPlayShowsTaskAndResultOnStderr(t *testing.T) {
	dir, _ := newExercise(t)
	args := withLab(t, "play", "--exercise", "my-exercise", "--exercises", dir, "-")
	stdout, stderr, err := quorumlab(t, "etcdctl del city\netcdctl put name Jane\nlab kill follower\n", args...)
	if err != notPassed {
		t.Fatal(err)
	}
	for _, want := range []string{"Set the key `name`", "You may change `name`", "not passed", "The key city is missing"} {
		if !strings.Contains(stderr, want) || strings.Contains(stdout, want) {
			t.Errorf("want %q on stderr only; stdout:\n%s\nstderr:\n%s", want, stdout, stderr)
		}
	}
}

func TestAFailedSetupCommandFailsEveryCheck(t *testing.T) {
	dir, edit := newExercise(t)
	edit("start: |\n", "start: |\n  cat missing\n  cat optional || true\n  ! cat absent\n")
	for _, args := range [][]string{
		{"exercise", "check", "--attempt", "solution", dir},
		{"exercise", "probe", "--attempts", "6", dir},
		{"runbook", "my-exercise", "--exercises", dir},
	} {
		out, errs, err := quorumlab(t, "", withLab(t, append(args, "--seeds", "1")...)...)
		text := out + errs
		if err == nil || !strings.Contains(text, "`cat missing` exited") || strings.Count(text, "add `|| true`") != 1 {
			t.Errorf("%q: got %v and\n%s", args, err, text)
		}
	}
}

func TestAFailedCommandInTheStartOfACauseFailsTheCheck_slow(t *testing.T) {
	dir, edit := newExercise(t, "--incident")
	edit("fault: |\n", "start: cat missing; true\nfault: |\n")
	_, errs, err := quorumlab(t, "", withLab(t, "exercise", "check", "--seeds", "1", "--attempt", "solution", dir)...)
	if err == nil || !strings.Contains(errs, "start: `cat missing` exited") {
		t.Errorf("got %v and\n%s", err, errs)
	}
}

func TestAuthoringFlagsAreUsedOrRefused(t *testing.T) {
	for want, args := range map[string][]string{
		"--jobs: expected 1 to":                 {"lesson", "check", "--jobs", "0"},
		"--jobs: expected 1 to 1024, not -1":    {"runbook", "runbook-replace", "--jobs", "-1"},
		"--seeds: expected 1 to":                {"exercise", "check", "--seeds", "1000000000000"},
		"seeds start at 1 and end at":           {"exercise", "check", "--first", "18446744073709551615"},
		"--attempts: expected 1 to":             {"exercise", "probe", "--attempts", "1000000000000"},
		"the probe would prove nothing":         {"exercise", "probe", "--attempts", "2", "put-and-get", "split-six", "nospace"},
		"exact-counter: probe does not support": {"exercise", "probe", "put-and-get", "exact-counter"},
		"--links only lists links":              {"lesson", "check", "--links", "--strict"},
		"--title: remove the control character": {"exercise", "new", filepath.Join(t.TempDir(), "a"), "--title", "a\x1b"},
		"expected one directory":                {"site", "--out", t.TempDir(), "--content", ""},
		"without spaces, ? or #":                {"site", "--out", t.TempDir(), "--url", "https://example.org/\x1b"},
	} {
		if _, _, err := quorumlab(t, "", args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", args, err, want)
		}
	}
}

func TestProbeFindsAMissingFinalCheck_slow(t *testing.T) {
	dir, edit := newExercise(t)
	edit("change: [name]", "delete: [name]")
	edit("    hints:", "    final: false\n    hints:")
	out, _, err := quorumlab(t, "", withLab(t, "exercise", "probe", "--damage", "--seeds", "1", dir)...)
	if err == nil || !strings.Contains(out, "the repair undone") || strings.Contains(out, "data deleted") {
		t.Errorf("%v\n%s", err, out)
	}
}
