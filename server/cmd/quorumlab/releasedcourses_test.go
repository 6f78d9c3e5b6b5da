package main

import (
	"os"
	"testing"

	"golang.org/x/tools/txtar"

	"quorumlab/server/internal/course"
	"quorumlab/server/site/build"
)

func TestCustomCoursesOfEveryReleaseLoad_slow(t *testing.T) {
	needSite(t)
	archive, err := txtar.ParseFile("testdata/released-courses.txtar")
	if err != nil {
		t.Fatal(err)
	}
	files, err := txtar.FS(archive)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	own, err := course.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	built, err := own.Build(build.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if warnings := built.Warnings(); len(warnings) > 0 {
		t.Error(warnings)
	}
}
