package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestVersionFollowsTheLabHash(t *testing.T) {
	packageVersion, packageCommit = "20261218.1752", "0123abc"
	t.Cleanup(func() { packageVersion, packageCommit = "", "" })
	empty := filepath.Join(t.TempDir(), "lab.wasm")
	if err := os.WriteFile(empty, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	const want = "lab e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855\n" +
		"version 20261218.1752\ncommit 0123abc\n"
	for _, arg := range []string{"version", "--version"} {
		if out, _, err := quorumlab(t, "", arg, "--lab", empty); err != nil || out != want {
			t.Errorf("%s: %v\n%s", arg, err, out)
		}
	}
}
