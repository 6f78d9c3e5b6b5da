package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/server/released"
)

// selectToolchain picks the Go version that reproduces the commit's lab: the one recorded for a release, or else the
// one that the commit pins.
func (t *tree) selectToolchain() error {
	if pinned, err := os.ReadFile(filepath.Join(t.dir, ".go-version")); err == nil {
		t.toolchain = "go" + strings.TrimSpace(string(pinned))
	}
	for _, r := range released.All() {
		if r.Commit == t.commit {
			t.toolchain = r.Go
		}
	}
	if _, err := os.Stat(filepath.Join(t.dir, "wasm/overlay")); err != nil {
		return nil
	}
	out, err := run("", []string{"GOTOOLCHAIN=local"}, "go", "env", "GOVERSION", "GOROOT", "GOMODCACHE")
	if err != nil {
		return err
	}
	env := strings.Split(out, "\n")
	return checkInstalled(t.commit, cmp.Or(t.toolchain, overlayToolchain), env[0], env[1], env[2])
}

// overlayToolchain is the Go version whose standard library the overlay was written for.
const overlayToolchain = "go1.26.8"

// checkInstalled reports whether a Go installation can build a commit that overlays the standard library. The go
// command refuses overlays inside the module cache, which is where it puts the toolchains that it downloads.
func checkInstalled(commit, want, have, goroot, moduleCache string) error {
	if strings.HasPrefix(goroot, moduleCache+string(filepath.Separator)) {
		have += ", downloaded through GOTOOLCHAIN"
	}
	if have == want {
		return nil
	}
	return fmt.Errorf("%.7s patches the Go standard library, so %s must be installed to rebuild it (found %s): "+
		"install it from https://go.dev/dl/, put its bin directory first in PATH, and set GOTOOLCHAIN=local",
		commit, want, have)
}
