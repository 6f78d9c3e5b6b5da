package main

import (
	"os"
	"path/filepath"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/simtest"
)

// `make keep` cannot archive a commit in which one of these scripts does not finish.
func TestGoldenScriptsRun(t *testing.T) {
	if simtest.Round() == 0 {
		t.Skip("run it with `make prove ONLY=golden-scripts`")
	}
	built.Path(t, "quorumlab")
	tree := &tree{dir: t.TempDir()}
	dist, err := filepath.Abs("../../../dist")
	if err != nil {
		t.Fatal(err)
	}
	lab, err := os.ReadFile(filepath.Join(dist, "lab.wasm"))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(filepath.Join(tree.dir, "dist"), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(tree.dir, "dist/lab.wasm"), lab, 0o666); err != nil {
		t.Fatal(err)
	}
	recordings := map[string]string{}
	if err := tree.record(filepath.Join(dist, "quorumlab"), recordings); err != nil || len(recordings) == 0 {
		t.Errorf("%d recordings: %v", len(recordings), err)
	}
}
