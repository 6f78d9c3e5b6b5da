package engine

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// small is a module with one function, which does nothing.
var small = []byte("\x00asm\x01\x00\x00\x00" + "\x01\x04\x01\x60\x00\x00" + "\x03\x02\x01\x00" + "\x0a\x04\x01\x02\x00\x0b")

// A lab runs whatever has become of the folder for its machine code, and a
// folder that was damaged is whole again at the second start.
func TestUnusableCache(t *testing.T) {
	for _, test := range []struct {
		name   string
		break_ func(t *testing.T, dir string)
		says   string
		mends  bool
	}{
		{"untouched", func(*testing.T, string) {}, "", true},
		{"truncated", func(t *testing.T, dir string) { truncate(t, dir) }, "cannot cache the compiled lab", true},
		{"a file is in its place", func(t *testing.T, dir string) {
			if err := errors.Join(os.RemoveAll(dir), os.WriteFile(dir, nil, 0o600)); err != nil {
				t.Fatal(err)
			}
		}, "not a directory", false},
	} {
		t.Run(test.name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "cache")
			if err := cacheError(t, dir); err != nil {
				t.Fatalf("a fresh folder: %v", err)
			}
			test.break_(t, dir)
			if err := cacheError(t, dir); test.says == "" && err != nil || test.says != "" && (err == nil || !strings.Contains(err.Error(), test.says)) {
				t.Errorf("got %v, expected %q", err, test.says)
			}
			if err := cacheError(t, dir); (err == nil) != test.mends {
				t.Errorf("at the second start: %v", err)
			}
		})
	}
}

func cacheError(t *testing.T, dir string) error {
	t.Helper()
	m, err := Compile(t.Context(), small, dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { m.Close(t.Context()) })
	return m.CacheError()
}

// truncate cuts off the end of all files of machine code.
func truncate(t *testing.T, dir string) {
	t.Helper()
	cut := 0
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		cut++
		return os.Truncate(path, info.Size()/2)
	})
	if err != nil || cut == 0 {
		t.Fatalf("%d files cut: %v", cut, err)
	}
}

func TestForgottenMachineCodeGoes(t *testing.T) {
	dir := t.TempDir()
	old := filepath.Join(dir, "old")
	long := time.Now().Add(-2 * forgotten)
	if err := errors.Join(os.Mkdir(old, 0o700), os.Chtimes(old, long, long)); err != nil {
		t.Fatal(err)
	}
	if err := cacheError(t, dir); err != nil {
		t.Fatal(err)
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 1 || entries[0].Name() == "old" {
		t.Errorf("left: %v, %v", entries, err)
	}
}
