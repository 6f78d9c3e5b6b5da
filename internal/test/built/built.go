// Package built gives tests the files that make builds in dist/.
//
// A plain `go test` does not run make. A test that needs a missing file is therefore skipped, with the command that
// builds it. Under make or in CI, where the file must exist, the test fails instead.
package built

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// Path returns the absolute path of dist/NAME, such as "lab.wasm" or "quorumlab". It ends the test if that is missing.
func Path(t testing.TB, name string) string {
	t.Helper()
	path := filepath.Join(Repository(t), "dist", name)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		Missing(t, "dist/"+name)
	} else if err != nil {
		t.Fatal(err)
	}
	return path
}

// Exists reports whether dist/NAME has been built.
func Exists(t testing.TB, name string) bool {
	_, err := os.Stat(filepath.Join(Repository(t), "dist", name))
	return err == nil
}

// Read returns the content of dist/NAME. It ends the test if that is missing.
func Read(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(Path(t, name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// Missing ends a test that needs something that has not been built.
func Missing(t testing.TB, what string) {
	t.Helper()
	end := t.Skipf
	if os.Getenv("CI") != "" || os.Getenv("MAKELEVEL") != "" {
		end = t.Fatalf
	}
	end("%s has not been built: run `make test-build`", what)
}

// Repository returns the top directory. It does not look for go.mod, because some tests are in modules of their own.
func Repository(t testing.TB) string {
	dir, err := os.Getwd()
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".go-version")); err == nil {
			return dir
		}
	}
	t.Fatal("the working directory is outside the repository", err)
	return ""
}

// CacheDir returns the directory in which quorumlab caches compiled labs, or "" if there is none. Tests share it with
// `make run`. It is outside the module, because Go does not cache the result of a test that saw a file there change.
func CacheDir() string {
	base, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(base, "quorumlab")
}
