package engine

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
)

// wazeroLab is a lab as machine code in this process.
type wazeroLab struct {
	runtime  wazero.Runtime
	compiled wazero.CompiledModule
	cache    wazero.CompilationCache
	initial  initialMemory
}

// Compile turns the bytes of lab.wasm into machine code, which takes seconds,
// and keeps it in cacheDir for the next process; with no cacheDir it is kept
// in memory only, as it is where [Module.CacheError] says so. Close the module
// when all its runs are closed.
func Compile(ctx context.Context, wasm []byte, cacheDir string) (*Module, error) {
	return compile(ctx, hashOf(wasm), exportGlobals(wasm), cacheDir, "")
}

// CompileInterruptible is Compile for runs of strangers: a deadline, or the end
// of the context, then stops even a loop that never calls the host. Runs take a
// tenth longer for it.
func CompileInterruptible(ctx context.Context, wasm []byte, cacheDir string) (*Module, error) {
	counting, err := countRounds(exportGlobals(wasm))
	if err != nil {
		return nil, fmt.Errorf("host: lab.wasm: %w", err)
	}
	return compile(ctx, hashOf(wasm), counting, cacheDir, "-counting")
}

func hashOf(wasm []byte) string {
	sum := sha256.Sum256(wasm)
	return hex.EncodeToString(sum[:])
}

// compile makes the module of a lab; kind tells apart the machine code that may be
// made of one.
func compile(ctx context.Context, lab string, wasm []byte, cacheDir, kind string) (*Module, error) {
	code := new(wazeroLab)
	m := newModule(lab, WazeroName, code)
	if cacheDir != "" {
		m.cacheErr = code.kept(ctx, wasm, filepath.Join(cacheDir, lab+kind))
		if m.cacheErr == nil {
			SweepCache(cacheDir)
			return m, nil
		}
	}
	if err := code.compile(ctx, wasm, wazero.NewCompilationCache()); err != nil {
		return nil, fmt.Errorf("host: lab.wasm: %w", err)
	}
	return m, nil
}

func (m *wazeroLab) compile(ctx context.Context, wasm []byte, cache wazero.CompilationCache) error {
	config := wazero.NewRuntimeConfig().WithCompilationCache(cache).WithDebugInfoEnabled(false)
	m.cache, m.runtime = cache, wazero.NewRuntimeWithConfig(ctx, config)
	if err := m.build(ctx, wasm); err != nil {
		return errors.Join(err, m.close(ctx))
	}
	return nil
}

// compileWorkers is limited because each worker needs its own memory.
func compileWorkers() int { return min(runtime.NumCPU(), runtime.GOMAXPROCS(0), 4) }

func (m *wazeroLab) build(ctx context.Context, wasm []byte) error {
	compiled, err := m.runtime.CompileModule(experimental.WithCompilationWorkers(ctx, compileWorkers()), wasm)
	if err != nil {
		return err
	}
	m.compiled = compiled
	if err := instantiateWasi(ctx, m.runtime, compiled.ImportedFunctions()); err != nil {
		return err
	}
	_, err = m.runtime.NewHostModuleBuilder("lab").NewFunctionBuilder().
		WithGoModuleFunction(api.GoModuleFunc(emit), []api.ValueType{api.ValueTypeI32, api.ValueTypeI32}, nil).
		Export("emit").Instantiate(ctx)
	return err
}

func (m *wazeroLab) close(ctx context.Context) error {
	return errors.Join(m.runtime.Close(ctx), m.cache.Close(ctx))
}
