// Package testlab gives tests the lab that `make lab` built.
package testlab

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"quorumlab/server/host"
)

// CacheDir returns the directory in which quorumlab caches compiled labs, or "" if there is none. Tests share it with
// `make run`. It is outside the module, because Go does not cache the result of a test that saw a file there change.
func CacheDir() string {
	base, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(base, "quorumlab")
}

// Module returns dist/lab.wasm, compiled once per process. Do not close it.
func Module(t testing.TB) *host.Module {
	t.Helper()
	module, err := compile()
	if err != nil {
		t.Fatal(err)
	}
	return module
}

var compile = sync.OnceValues(func() (*host.Module, error) {
	root, err := os.Getwd()
	for ; err == nil && root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, "go.mod")); err == nil {
			break
		}
	}
	wasm, err := os.ReadFile(filepath.Join(root, "dist/lab.wasm"))
	if err != nil {
		return nil, fmt.Errorf("run `make lab` first: %w", err)
	}
	return host.Compile(context.Background(), wasm, CacheDir())
})
