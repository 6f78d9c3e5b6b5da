// Package testlab gives tests the lab that `make lab` built.
package testlab

import (
	"context"
	"os"
	"sync"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/engine"
)

// Module returns dist/lab.wasm, compiled once per process. Do not close it.
func Module(t testing.TB) *engine.Module {
	t.Helper()
	path := built.Path(t, "lab.wasm")
	compile.Do(func() {
		var wasm []byte
		if wasm, compileErr = os.ReadFile(path); compileErr == nil {
			module, compileErr = engine.Compile(context.Background(), wasm, built.CacheDir())
		}
	})
	if compileErr != nil {
		t.Fatal(compileErr)
	}
	return module
}

var (
	compile    sync.Once
	module     *engine.Module
	compileErr error
)
