// Package testlab gives tests the lab that `make lab` built.
package testlab

import (
	"context"
	"crypto/sha256"
	"fmt"
	"sync"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/server/engine"
)

// Module returns dist/lab.wasm in Node.js, which the build requires. It is loaded once per process. Do not close it.
func Module(t testing.TB) *engine.Module {
	t.Helper()
	return inNode.load(t, func(ctx context.Context, lab engine.Lab) (*engine.Module, error) {
		node, err := engine.NewNode(engine.NodeConfig{Script: string(built.Read(t, "engine.js"))})
		if err != nil {
			return nil, err
		}
		return node.Load(ctx, lab)
	})
}

// InWazero is like [Module], for tests of that engine.
func InWazero(t testing.TB) *engine.Module {
	t.Helper()
	return inWazero.load(t, engine.InWazero(engine.Compile, built.CacheDir()))
}

var inNode, inWazero shared

type shared struct {
	mu     sync.Mutex
	module *engine.Module
}

func (s *shared) load(t testing.TB, load engine.Loader) *engine.Module {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.module == nil {
		wasm := built.Read(t, "lab.wasm")
		lab := engine.Lab{SHA256: fmt.Sprintf("%x", sha256.Sum256(wasm)), Wasm: func() ([]byte, error) { return wasm, nil }}
		module, err := load(context.Background(), lab)
		if err != nil {
			t.Fatal(err)
		}
		s.module = module
	}
	return s.module
}
