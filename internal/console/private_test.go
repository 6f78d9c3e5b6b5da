//go:build unix

package console

import (
	"os"
	"path/filepath"
	"testing"
)

func TestWritePrivate(t *testing.T) {
	created, replaced := filepath.Join(t.TempDir(), "new"), filepath.Join(t.TempDir(), "old")
	if err := os.WriteFile(replaced, []byte("an earlier, longer text"), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{created, replaced} {
		if err := WritePrivate(path, []byte("secret")); err != nil {
			t.Fatal(err)
		}
		text, _ := os.ReadFile(path)
		if info, _ := os.Stat(path); info.Mode().Perm() != 0o600 || string(text) != "secret" {
			t.Errorf("%s has mode %v and the text %q", filepath.Base(path), info.Mode(), text)
		}
	}
}
