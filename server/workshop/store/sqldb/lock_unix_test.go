//go:build unix

package sqldb

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestLockingMakesTheDatabaseAndItsCopiesPrivate(t *testing.T) {
	dir := t.TempDir()
	files := map[string]struct{ before, after os.FileMode }{
		SqliteName:                 {0o644, 0o600},
		SqliteName + WalSuffix:     {0o666, 0o600},
		SqliteName + ".schema-1.0": {0o644, 0o600},
		SqliteName + ".for-group":  {0o640, 0o640},
		"notes.txt":                {0o644, 0o644},
	}
	for name, mode := range files {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chmod(path, mode.before)); err != nil {
			t.Fatal(err)
		}
	}
	release, err := LockDirectory(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	release()
	for name, mode := range files {
		if info, err := os.Stat(filepath.Join(dir, name)); err != nil {
			t.Error(err)
		} else if info.Mode() != mode.after {
			t.Errorf("%s has mode %v, want %v", name, info.Mode(), mode.after)
		}
	}
}
