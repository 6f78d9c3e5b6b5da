package golden

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

type recorder struct {
	testing.TB
	errors string
}

func (r *recorder) Errorf(format string, args ...any) { r.errors += fmt.Sprintf(format, args...) }

func TestCheck(t *testing.T) {
	for _, test := range []struct{ update, got, wantError, wantFile string }{
		{"", "a\nb\n", "", "a\nb\n"},
		{"", "a\nc\n", "out.txt: line 2 differs\ngot:\nc\n\nwant:\nb\n", "a\nb\n"},
		{"", "a\nb\nc\n", "line 3 ", "a\nb\n"},
		{"", "a\nb", "line 2 ", "a\nb\n"},
		{"", "", "line 1 ", "a\nb\n"},
		{"0", "new\n", "line 1 ", "a\nb\n"},
		{"1", "new\n", "", "new\n"},
	} {
		t.Setenv("UPDATE", test.update)
		file := filepath.Join(t.TempDir(), "out.txt")
		if err := os.WriteFile(file, []byte("a\nb\n"), 0o666); err != nil {
			t.Fatal(err)
		}
		r := &recorder{TB: t}
		Check(r, file, test.got)
		if !strings.Contains(r.errors, test.wantError) || (r.errors == "") != (test.wantError == "") {
			t.Errorf("%+v: reported %q", test, r.errors)
		}
		if text, _ := os.ReadFile(file); string(text) != test.wantFile {
			t.Errorf("%+v: the file holds %q", test, text)
		}
	}
}
