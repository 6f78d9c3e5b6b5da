package build_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// TestEarlierReleasesStandBesideTheCourse_slow in a folder for a static host: pages
// are told of them, and the service worker is not.
func TestEarlierReleasesStandBesideTheCourse_slow(t *testing.T) {
	o := ofBinary(t, whole(t, nil), nil)
	o.Earlier = true
	built, err := build.Site(o)
	if err != nil {
		t.Fatal(err)
	}
	out := t.TempDir()
	if err := built.Write(t.Context(), out); err != nil {
		t.Fatal(err)
	}
	page, worker := read(t, out, "lab/index.html"), read(t, out, "sw.js")
	for _, f := range site.Earlier() {
		info, err := os.Stat(filepath.Join(out, f.Path))
		if f.Bytes > 25<<20 {
			if !os.IsNotExist(err) {
				t.Errorf("%s is over 25 MiB and must be written only in compressed form: %v", f.Path, err)
			}
		} else if err != nil || info.Size() != f.Bytes {
			t.Errorf("%s: %v", f.Path, err)
		}
		if strings.Contains(worker, f.Path) {
			t.Errorf("the service worker keeps %s", f.Path)
		}
	}
	for _, lab := range site.EarlierLabs() {
		if want := `{"url":"` + lab.Path + `","sha256":"` + lab.SHA256 + `",`; !strings.Contains(page, `"labs":[`) || !strings.Contains(page, want) {
			t.Errorf("the page is not told of %s:\n%s", want, page)
		}
		for _, suffix := range []string{".br", ".gz"} {
			if _, err := os.Stat(filepath.Join(out, lab.Path+suffix)); err != nil {
				t.Error(err)
			}
		}
	}
}
