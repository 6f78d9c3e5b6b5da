package exercises

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/readable"
)

// maxFileBytes bounds all the files of an exercise. They enter the lab in one input, and are part of every recording.
const maxFileBytes = 128 << 10

var modeForm = &form{name: "octal number", Type: []string{"string", "integer"}, Pattern: `^0?[0-7]{3}$`}

// broughtFile reads one item of the field files.
func (y *yamlReader) broughtFile() value {
	fields := func(f *grader.File, from *string) []field {
		return []field{
			{"from", true, "A file in the exercise's directory.", y.text(from)},
			{"to", true, "Its path in the lab, absolute or in the home directory. After a final /, it keeps its name.",
				y.text(&f.Path)},
			{"machines", false, "The machines of the topology that get it. Defaults to the learner's first machine.",
				y.texts(&f.Machines)},
			{"mode", false, "Its permissions. Defaults to 644, or 755 if it begins with #!.", y.mode(&f.Mode)},
		}
	}
	return value{fieldsForm(fields(new(grader.File), new(string))), func(n *yaml.Node) {
		f, from := grader.File{Mode: -1}, ""
		y.fields(n, "a file", fields(&f, &from))
		if from == "" || f.Path == "" {
			return
		}
		var err error
		f.Data, err = y.readBrought(path.Clean(from))
		if err != nil {
			y.mistake(n, "from: %s: %v", readable.Text(from), err)
			return
		}
		if strings.HasSuffix(f.Path, "/") {
			f.Path += path.Base(from)
		}
		f.Path = strings.TrimPrefix(f.Path, "~/")
		if f.Mode < 0 {
			f.Mode = 0o644
			if bytes.HasPrefix(f.Data, []byte("#!")) {
				f.Mode = 0o755
			}
		}
		e := y.reader.exercise
		e.Spec.Files, y.brought = append(e.Spec.Files, f), append(y.brought, n)
		e.sources = append(e.sources, source{field: "files", file: y.file, line: n.Line, text: f.Path})
	}}
}

func (y *yamlReader) mode(into *int) value {
	return value{modeForm, func(n *yaml.Node) {
		mode, err := strconv.ParseUint(strings.TrimPrefix(n.Value, "0o"), 8, 9)
		if err != nil {
			y.mistake(n, "mode: expected permissions such as 600, not %q", n.Value)
		}
		*into = int(mode)
	}}
}

// readBrought follows no symbolic link, because every learner receives the file.
func (r *reader) readBrought(name string) ([]byte, error) {
	if !fs.ValidPath(name) || name == "." {
		return nil, errors.New("expected a file inside the exercise's directory")
	}
	room := int64(maxFileBytes)
	for _, f := range r.exercise.Spec.Files {
		room -= int64(len(f.Data))
	}
	for part := name; part != "."; part = path.Dir(part) {
		switch info, err := fs.Lstat(r.folder.FS, r.file(part)); {
		case errors.Is(err, fs.ErrNotExist):
			return nil, fmt.Errorf("there is no such file in %s", r.where("."))
		case err != nil:
			return nil, err
		case info.Mode()&fs.ModeSymlink != 0:
			return nil, errors.New("symbolic links are not followed; copy the file instead")
		case part == name && !info.Mode().IsRegular():
			return nil, errors.New("expected a file; list the files of a directory one by one")
		case part == name && info.Size() > room:
			return nil, fmt.Errorf("the files of an exercise may have %d KiB in total", maxFileBytes>>10)
		}
	}
	r.markUsed(r.file(name))
	data, err := fs.ReadFile(r.folder.FS, r.file(name))
	if isUTF16(data) && path.Ext(name) != ".bin" {
		return nil, errors.New("the lab's tools do not read UTF-16; save it as UTF-8, or name it NAME.bin to copy it unchanged")
	}
	if utf8.Valid(data) && bytes.IndexByte(data, 0) < 0 {
		data = r.choice.fill(bytes.ReplaceAll(bytes.TrimPrefix(data, []byte("\ufeff")), []byte("\r\n"), []byte("\n")))
	}
	return data, err
}

func isUTF16(data []byte) bool {
	hasMark := bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff"))
	return hasMark && !bytes.Equal(coursefs.TextOrBytes(data), data)
}

// checkFiles is called once the cluster is known.
func (y *yamlReader) checkFiles() {
	e := y.reader.exercise
	for i, f := range e.Spec.Files {
		for _, name := range f.Machines {
			if !e.World.HasComputers() {
				y.mistake(y.brought[i], "machines: a cluster without a topology has one filesystem; omit this field")
				break
			}
			if names := e.World.MachineNames(); !slices.Contains(names, name) {
				y.mistake(y.brought[i], "machines: there is no %q; the machines are %s", name, strings.Join(names, ", "))
			}
		}
	}
}
