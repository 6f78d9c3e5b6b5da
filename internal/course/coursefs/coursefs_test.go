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

// unopenable lists its files, but fails the test if one is opened.
type unopenable struct {
	fs.StatFS
	t *testing.T
}

func (u unopenable) Open(name string) (fs.File, error) {
	u.t.Errorf("%s was opened", name)
	return nil, fs.ErrInvalid
}

func TestAFileIsRefusedBeforeItIsRead(t *testing.T) {
	files := New(unopenable{fstest.MapFS{
		"task.md":    {Data: make([]byte, maxSourceBytes+1)},
		"starter.go": {Data: make([]byte, maxOtherBytes+1)},
		"pipe.sh":    {Mode: fs.ModeNamedPipe},
	}, t}, "c")
	for name, want := range map[string]string{
		"task.md":    "the file is larger than the limit of 1 MiB",
		"starter.go": "the file is larger than the limit of 2 MiB",
		"pipe.sh":    "expected a regular file",
	} {
		if _, err := fs.ReadFile(files, name); err == nil || err.Error() != filepath.Join("c", name)+": "+want {
			t.Errorf("%s: got %v, want %s", name, err, want)
		}
	}
}

func TestABrokenLinkToALessonIsAnError(t *testing.T) {
	link := &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte("moved")}
	err := CheckNames(New(fstest.MapFS{"a": link, ".#a": link, ".venv": link}, "c"), "c", "lesson.md")
	if err == nil || err.Error() != "c/a: file does not exist" {
		t.Errorf("got %v", err)
	}
}
