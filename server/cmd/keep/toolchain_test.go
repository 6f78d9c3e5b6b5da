package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOverlayNeedsAnInstalledToolchain(t *testing.T) {
	for _, test := range []struct{ name, version, goroot, found string }{
		{"installed", "go1.26.8", "/opt/go", ""},
		{"other version", "go1.27.3", "/opt/go", "(found go1.27.3)"},
		{"downloaded", "go1.26.8", filepath.Join("mod", "toolchain"), "(found go1.26.8, downloaded"},
	} {
		t.Run(test.name, func(t *testing.T) {
			err := checkInstalled("c7c4cfd", "go1.26.8", test.version, test.goroot, "mod")
			want := "go1.26.8 must be installed to rebuild it " + test.found
			if (err == nil) != (test.found == "") || err != nil && !strings.Contains(err.Error(), want) {
				t.Errorf("got %v", err)
			}
		})
	}
}

func TestCommitIsBuiltWithItsPinnedToolchain(t *testing.T) {
	commit := &tree{dir: t.TempDir()}
	if err := os.WriteFile(filepath.Join(commit.dir, ".go-version"), []byte("1.27.3\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	if err := commit.selectToolchain(); err != nil || commit.toolchain != "go1.27.3" {
		t.Errorf("got %q, %v", commit.toolchain, err)
	}
}
