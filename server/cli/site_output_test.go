package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyAWholeSiteIsLeft(t *testing.T) {
	for _, failure := range []error{nil, context.Canceled} {
		for _, name := range []string{".", "new"} {
			parent := t.TempDir()
			out := filepath.Join(parent, name)
			err := writeDirectory(out, func(dir string) error {
				return errors.Join(os.WriteFile(filepath.Join(dir, "index.html"), nil, 0o666), failure)
			})
			if !errors.Is(err, failure) {
				t.Fatalf("%s: got %v, want %v", name, err, failure)
			}
			if left, _ := os.ReadDir(parent); failure != nil && len(left) > 0 {
				t.Errorf("%s: a failure left %v", name, left)
			}
			if site, _ := os.ReadDir(out); failure == nil && (len(site) != 1 || site[0].Name() != "index.html") {
				t.Errorf("%s: the site has %v", name, site)
			}
		}
	}
}

func TestABrokenLinkIsKept(t *testing.T) {
	link := filepath.Join(t.TempDir(), "public")
	if err := os.Symlink("unmounted/www", link); err != nil {
		t.Fatal(err)
	}
	err := writeDirectory(link, func(string) error { return nil })
	if _, gone := os.Lstat(link); err == nil || gone != nil {
		t.Errorf("got %v, and for the link %v", err, gone)
	}
}
