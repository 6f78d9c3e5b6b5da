package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestVersionFollowsTheLabHash(t *testing.T) {
	packageVersion, packageCommit = "20261218.1752", "0123abc"
	t.Cleanup(func() { packageVersion, packageCommit = "", "" })
	stub := filepath.Join(t.TempDir(), "lab.wasm")
	if err := os.WriteFile(stub, []byte("\x00asm"), 0o666); err != nil {
		t.Fatal(err)
	}
	const want = "lab cd5d4935a48c0672cb06407bb443bc0087aff947c6b864bac886982c73b3027f\n" +
		"version 20261218.1752\ncommit 0123abc\n"
	for _, arg := range []string{"version", "--version"} {
		if out, _, err := quorumlab(t, "", arg, "--lab", stub); err != nil || out != want {
			t.Errorf("%s: %v\n%s", arg, err, out)
		}
	}
}
