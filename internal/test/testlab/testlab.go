// Package testlab gives tests the lab that `make lab` built.
package testlab

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"quorumlab/internal/test/built"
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
	path := built.Path(t, "lab.wasm")
	compile.Do(func() {
		var wasm []byte
		if wasm, compileErr = os.ReadFile(path); compileErr == nil {
			module, compileErr = host.Compile(context.Background(), wasm, CacheDir())
		}
	})
	if compileErr != nil {
		t.Fatal(compileErr)
	}
	return module
}

var (
	compile    sync.Once
	module     *host.Module
	compileErr error
)
