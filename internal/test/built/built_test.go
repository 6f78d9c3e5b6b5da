package built

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// recorder notes how a test would have ended.
type recorder struct {
	testing.TB
	ended string
}

func (r *recorder) Skipf(format string, args ...any) {
	r.ended = "skip: " + fmt.Sprintf(format, args...)
}
func (r *recorder) Fatalf(format string, args ...any) {
	r.ended = "fail: " + fmt.Sprintf(format, args...)
}

func TestMissingFileSkipsOnlyAPlainGoTest(t *testing.T) {
	root := t.TempDir()
	for _, file := range []string{".go-version", "dist/lab.wasm", "nested/go.mod"} {
		path := filepath.Join(root, file)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(filepath.Join(root, "nested"))
	const advice = "dist/probe.wasm has not been built: run `make test-build`"
	for _, test := range []struct{ file, ci, makeLevel, want string }{
		{"lab.wasm", "true", "1", ""},
		{"probe.wasm", "", "", "skip: " + advice},
		{"probe.wasm", "true", "", "fail: " + advice},
		{"probe.wasm", "", "1", "fail: " + advice},
	} {
		t.Setenv("CI", test.ci)
		t.Setenv("MAKELEVEL", test.makeLevel)
		r := &recorder{TB: t}
		if path := Path(r, test.file); r.ended != test.want || path != filepath.Join(root, "dist", test.file) {
			t.Errorf("%+v: got %s and %q", test, path, r.ended)
		}
	}
}
