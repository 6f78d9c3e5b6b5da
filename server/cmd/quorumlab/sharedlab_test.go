package main

import (
	"context"
	"hash/crc32"
	"sync"

	"quorumlab/server/host"
	"quorumlab/server/internal/labsource"
	"quorumlab/server/labs"
)

// Loading a lab takes most of a second even from the cache, and no command closes one.
func init() {
	labsource.Compile, labsource.CompileInterruptible = compilingOnce(labsource.Compile), compilingOnce(labsource.CompileInterruptible)
}

func compilingOnce(compile labs.Compiler) labs.Compiler {
	type key struct {
		checksum uint32
		cacheDir string
	}
	var modules sync.Map
	return func(ctx context.Context, wasm []byte, cacheDir string) (*host.Module, error) {
		once := sync.OnceValues(func() (*host.Module, error) { return compile(context.WithoutCancel(ctx), wasm, cacheDir) })
		module, _ := modules.LoadOrStore(key{crc32.ChecksumIEEE(wasm), cacheDir}, once)
		return module.(func() (*host.Module, error))()
	}
}
