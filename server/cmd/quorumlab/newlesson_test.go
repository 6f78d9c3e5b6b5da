package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/site/course"
)

func TestNewLessonsPassTheCheck(t *testing.T) {
	whole := t.TempDir()
	for _, test := range []struct{ id, failure string }{
		{"first", ""}, {"2nd", ""}, {"first", "already exists"}, {"My lesson", "expected lowercase"},
	} {
		_, _, err := quorumlab(t, "", "lesson", "new", filepath.Join(whole, "lessons", test.id), "--title", `A: "b"`)
		if (err == nil) != (test.failure == "") || err != nil && !strings.Contains(err.Error(), test.failure) {
			t.Fatalf("%s: got %v, want %q", test.id, err, test.failure)
		}
	}
	first := filepath.Join(whole, "lessons/first")
	out, _, err := quorumlab(t, "", withLab(t, "lesson", "check", "--seeds", "1", first)...)
	if err != nil || !strings.HasSuffix(out, "  ok\n") {
		t.Errorf("want no error, warning or advice; got %v\n%s", err, out)
	}
	if lessons, err := course.LoadLessons(whole); err != nil || len(lessons) != 2 || lessons[1].ID != "2nd" {
		t.Errorf("want both lessons in the order of their creation; got %d, %v", len(lessons), err)
	}
}

func TestStyleFailsACustomLessonOnlyWithStrict(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "lessons/mine")
	if err := os.CopyFS(dir, os.DirFS(lessonFolder(t, "## In production", "## Elsewhere"))); err != nil {
		t.Fatal(err)
	}
	for flag, fails := range map[string]bool{"--strict=false": false, "--strict": true} {
		out, _, err := quorumlab(t, "", withLab(t, "lesson", "check", "--seeds", "1", flag, dir)...)
		if (err != nil) != fails || !strings.Contains(out, "## In production") {
			t.Errorf("%s: got %v\n%s", flag, err, out)
		}
	}
}
