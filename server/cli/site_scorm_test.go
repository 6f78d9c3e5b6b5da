package cli

import (
	"os"
	"path/filepath"
	"testing"
)

func TestAFailedWriteLeavesNothingBehind(t *testing.T) {
	dir := t.TempDir()
	occupied := filepath.Join(dir, "a.zip")
	if err := os.Mkdir(occupied, 0o777); err != nil {
		t.Fatal(err)
	}
	err := writeWhole(occupied, []byte("data"))
	if left, _ := os.ReadDir(dir); err == nil || len(left) != 1 {
		t.Errorf("got %v, and the directory has %v", err, left)
	}
}
