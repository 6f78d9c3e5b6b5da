package engine

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
	"github.com/tetratelabs/wazero"
)

// forgotten is how long machine code is kept that no process has asked for.
const forgotten = 30 * 24 * time.Hour

// CacheError says why machine code is not kept on disk. The lab runs all the
// same, and the next process compiles it again.
type CacheError struct {
	Dir string
	Err error
}

func (e *CacheError) Error() string {
	return fmt.Sprintf("%s: cannot cache the compiled lab, so each start takes a few seconds longer: %v", e.Dir, e.Err)
}

func (e *CacheError) Unwrap() error { return e.Err }

// kept compiles by a folder of machine code, one for each lab, so that one that
// cannot be read goes without the others. It says by a *CacheError that the
// folder is of no use; what cannot be read there is removed.
func (m *wazeroLab) kept(ctx context.Context, wasm []byte, dir string) error {
	cache, err := wazero.NewCompilationCacheWithDir(dir)
	if err != nil {
		return &CacheError{dir, err}
	}
	defer awaitTurn(ctx, dir)()
	if err := m.compile(ctx, wasm, cache); err != nil {
		return &CacheError{dir, errors.Join(err, os.RemoveAll(dir))}
	}
	now := time.Now()
	_ = os.Chtimes(dir, now, now) // says only that it is in use
	return nil
}

// awaitTurn waits while another process is filling the cache directory of a lab, because its result is quicker to load
// than to compile again. The lock only saves work, so a lock that fails or takes too long is ignored.
func awaitTurn(ctx context.Context, dir string) (release func()) {
	if compiled, _ := fs.Glob(os.DirFS(dir), "wazero-*/*"); len(compiled) > 0 {
		return func() {}
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute) // compiling can take over a minute on a busy machine
	defer cancel()
	lock := flock.New(filepath.Join(dir, "lock"))
	_, _ = lock.TryLockContext(ctx, 50*time.Millisecond)
	return func() { _ = lock.Close() }
}

// SweepCache removes the directories of labs that nobody has used for long.
func SweepCache(cacheDir string) {
	entries, err := os.ReadDir(cacheDir)
	if err != nil {
		return
	}
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && entry.IsDir() && time.Since(info.ModTime()) > forgotten {
			_ = os.RemoveAll(filepath.Join(cacheDir, entry.Name())) // the next start tries again
		}
	}
}
