package main

import (
	"context"
	"hash/crc32"
	"os"
	"sync"

	"github.com/spf13/cobra"

	"quorumlab/server/engine"
	"quorumlab/server/site/course"
)

func root() *cobra.Command { return rootFor(&course.LabSource{}) }

// Loading a lab takes most of a second even from the cache, and V8 takes longer to optimize one. No command closes one.
func init() {
	type key struct {
		config engine.NodeConfig
		path   string // some tests replace Node.js
	}
	var pools sync.Map
	course.NewNode = func(config engine.NodeConfig) (*engine.Node, error) {
		once := sync.OnceValues(func() (*engine.Node, error) { return engine.NewNode(config) })
		pool, _ := pools.LoadOrStore(key{config, os.Getenv("PATH")}, once)
		return pool.(func() (*engine.Node, error))()
	}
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
