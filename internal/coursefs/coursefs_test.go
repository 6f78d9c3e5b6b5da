package coursefs

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestDirReadsTextsAndNothingElse(t *testing.T) {
	dir := t.TempDir()
	for name, data := range map[string]string{"a.md": "\xef\xbb\xbfa\r\n", "a.png": "\r\n\x00\xff", "b.yaml": "x: \xe4\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(data), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	files := Dir(dir).(fs.ReadFileFS)
	for name, want := range map[string]string{"a.md": "a\n", "a.png": "\r\n\x00\xff"} {
		if got, err := files.ReadFile(name); err != nil || string(got) != want {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
	if _, err := files.ReadFile("b.yaml"); err == nil || !strings.HasPrefix(err.Error(), filepath.Join(dir, "b.yaml")+":1: ") {
		t.Errorf("got %v", err)
	}
}

func TestLookalikes(t *testing.T) {
	files := fstest.MapFS{}
	for _, name := range []string{"a/Lesson.md", "b/lesson.md.txt", "c/lesson.md", "c/lesson.md.txt", "d/lesson.markdown", "e/notes.md"} {
		files[name] = &fstest.MapFile{}
	}
	var got []string
	for _, dir := range []string{"a", "b", "c", "d", "e"} {
		got = append(got, Lookalikes(files, dir, "lesson.md")...)
	}
	if !slices.Equal(got, []string{"a/Lesson.md", "b/lesson.md.txt", "d/lesson.markdown"}) {
		t.Errorf("got %v", got)
	}
	if got := Lookalikes(fstest.MapFS{"x/exercise.yml": {}}, "x", "exercise.yaml"); len(got) != 1 {
		t.Errorf("got %v", got)
	}
}
