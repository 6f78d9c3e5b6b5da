package main

import (
	"context"
	"hash/crc32"
	"sync"

	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

// Loading a lab takes most of a second even from the cache, and no command closes one.
func init() {
	course.Compile, course.CompileInterruptible = compilingOnce(course.Compile), compilingOnce(course.CompileInterruptible)
}

func compilingOnce(compile engine.Compiler) engine.Compiler {
	type key struct {
		checksum uint32
		cacheDir string
	}
	var modules sync.Map
	return func(ctx context.Context, wasm []byte, cacheDir string) (*engine.Module, error) {
		once := sync.OnceValues(func() (*engine.Module, error) { return compile(context.WithoutCancel(ctx), wasm, cacheDir) })
		module, _ := modules.LoadOrStore(key{crc32.ChecksumIEEE(wasm), cacheDir}, once)
		return module.(func() (*engine.Module, error))()
	}
}
