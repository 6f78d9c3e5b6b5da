package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/released"
)

func TestAReleaseIsStoredInACloneWithoutDist(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.MkdirAll(folder, 0o777); err != nil {
		t.Fatal(err)
	}
	made := &release{wasm: []byte("lab"), exercises: []byte("{}\n")}
	made.about.Lab.SHA256 = hash(made.wasm)
	to := filepath.Join(folder, "0123456")
	if err := (&keeping{cache: t.TempDir()}).write(made, to); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{released.AboutFile, released.LabFile, released.ExercisesFile, released.RunsFile} {
		if _, err := os.Stat(filepath.Join(to, name)); err != nil {
			t.Error(err)
		}
	}
}

func TestARecordingCannotTakeTheNameOfABuiltInRun(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "tls.json"), nil, 0o666); err != nil {
		t.Fatal(err)
	}
	if _, err := recordingsIn(dir); err == nil || !strings.Contains(err.Error(), "tls.json: a built-in golden run") {
		t.Errorf("got %v", err)
	}
}
