package edition

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"strings"
	"testing"
)

const sampleDefinition = "title: A\nlesson: health\nminutes: 5\nlevel: 1\ncluster: {members: 3}\n" +
	"steps: [{id: down, title: Stop m1, until: not up(m1)}]\n"

// zipOf takes names and contents in turn. A content that starts with -> is a symbolic link.
func zipOf(entries ...string) []byte {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for i := 0; i < len(entries); i += 2 {
		header := &zip.FileHeader{Name: entries[i], Method: zip.Deflate}
		text, isLink := strings.CutPrefix(entries[i+1], "->")
		if isLink {
			header.SetMode(fs.ModeSymlink | 0o777)
		}
		file, _ := archive.CreateHeader(header) // writing to memory cannot fail
		_, _ = file.Write([]byte(text))
	}
	_ = archive.Close()
	return out.Bytes()
}

func taskWith(more string, entries ...string) []byte {
	return zipOf(append(entries, "t/a/exercise.yaml", sampleDefinition+more, "t/a/task.md", "Stop m1.")...)
}

func TestArchivesReadLikeDirectories(t *testing.T) {
	const solution, script = "t/a/solution.sh", "lab kill m1\n"
	for name, data := range map[string][]byte{
		"a link":             taskWith("", solution, "->../common/s.sh", "t/common/s.sh", script),
		"a link to a link":   taskWith("", solution, "->b.sh", "t/a/b.sh", "->c.sh", "t/a/c.sh", script),
		"an unrelated link":  taskWith("", solution, script, "t/venv/bin/python", "->/usr/bin/python3"),
		"a backup of a task": taskWith("", solution, script, "t/a.bak/exercise.yaml", "[", "t/a~/exercise.yaml", "["),
		"a cycle of links":   taskWith("", solution, script, "t/a/self", "->."),
		"an entry twice":     taskWith("", solution, script, solution, script),
		"a backup by name":   taskWith("files: [{from: a.bak, to: ~/}]", solution, script, "t/a/a.bak", "x"),
		"code page 437":      taskWith("files: [{from: ü.txt, to: ~/}]", solution, script, "t/a/\x81.txt", "x"),
		"a name from macOS":  taskWith("files: [{from: ü.txt, to: ~/}]", solution, script, "t/a/u\u0308.txt", "x"),
	} {
		all, err := ReadArchive("t.zip", data)
		if err != nil || len(all) != 1 || all[0].Variants[0].Solution != script {
			t.Errorf("%s: got %d tasks, %v", name, len(all), err)
		}
	}
}

func TestArchiveErrorsNameTheCause(t *testing.T) {
	const solution = "t/a/solution.sh"
	for want, data := range map[string][]byte{
		"solution.sh: the symbolic link to ../../../s.sh leads out": taskWith("", solution, "->../../../s.sh"),
		"t/b: the symbolic link to /home/b leads out":               taskWith("", solution, "a", "t/b", "->/home/b"),
		"wrong/b.sh.txt: this is not read":                          taskWith("", solution, "a", "t/a/wrong", "->../w", "t/w/b.sh.txt", "a"),
		"too many levels of symbolic links":                         taskWith("", solution, "->solution.sh"),
		"links are not followed":                                    taskWith("files: [{from: l, to: a}]", "t/a/l", "->task.md"),
		"is too large":                                              taskWith("", solution, "->big", "t/a/big", strings.Repeat("#", 70_000)),
		"two versions of t/a/solution.sh":                           taskWith("", solution, "a", solution, "b"),
		"t/a/Solution.sh: the file must be named exactly":           taskWith("", "t/a/Solution.sh", "a"),
		"t/b/Exercise.yaml: the file must be named exactly":         taskWith("", solution, "a", "t/b/Exercise.yaml", "a"),
		"a path of more than":                                       taskWith("", strings.Repeat("a/", 600)+"a", "a"),
		"starter.go: the file is larger than 1 MiB": taskWith("kind: program",
			"t/a/starter.go", strings.Repeat("/", 2<<20)),
	} {
		if _, err := ReadVersions("t.zip", data); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func FuzzReadArchive(f *testing.F) {
	f.Add("t/a/solution.sh", "->../b", "t/b", "lab kill m1")
	f.Fuzz(func(_ *testing.T, name1, text1, name2, text2 string) {
		if len(name1)+len(name2) < 1<<16 { // the limit of the format
			_, _ = ReadVersions("t.zip", taskWith("", name1, text1, name2, text2))
		}
	})
}
