package site

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

func TestGoInstalledByAPackageManager(t *testing.T) {
	out, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	goroot := filepath.Join(t.TempDir(), "Program Files") // and no LICENSE in it
	if err := os.Mkdir(goroot, 0o777); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"src", "pkg", "lib", "VERSION", "go.env"} {
		if err := os.Symlink(filepath.Join(strings.TrimSpace(string(out)), name), filepath.Join(goroot, name)); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("GOROOT", goroot)
	t.Setenv("QUORUMLAB_LAB_TOOLCHAIN", "")
	found := map[string]*Notice{}
	if err := programs[0].collect("../..", found); err != nil {
		t.Fatal(err)
	}
	notice := found["Go's runtime and standard library "+runtime.Version()]
	if notice == nil || !strings.HasPrefix(notice.Version, "go1.") || !strings.Contains(notice.Text, "The Go Authors") {
		t.Errorf("got %+v", notice)
	}
}
