package exercises

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"
)

func TestFilesThatCannotBeBrought(t *testing.T) {
	for items, want := range map[string]string{
		"{from: none, to: a}":                     "from: none: there is no such file in some-exercise",
		"{from: ../other, to: a}":                 "expected a file inside the exercise's directory",
		"{from: wrong, to: a}":                    "list the files of a directory one by one",
		"{from: link/a.sh, to: a}":                "symbolic links are not followed",
		"{from: big, to: a}, {from: big, to: b}":  "may have 128 KiB in total",
		"{from: task.md, to: a, mode: 999}":       "expected permissions such as 600",
		"{from: task.md, to: a, machines: node1}": "a cluster without a topology has one filesystem",
	} {
		files := folder(map[string]string{"exercise.yaml": "files: [" + items + "]\n" + good, "big": strings.Repeat("x", 70_000)})
		files["some-exercise/link"] = &fstest.MapFile{Mode: fs.ModeSymlink, Data: []byte("wrong")}
		_, err := Load(Folder{FS: files})
		if err == nil || !strings.Contains(err.Error(), "exercise.yaml:1:") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", items, err, want)
		}
	}
}
