package machine

import (
	"io/fs"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
)

// procFS is /proc. It has the command line and the environment of each process, and nothing else.
type procFS struct {
	files.Generated
	machine *Machine
}

// find returns the process that a name inside /proc belongs to, and the rest of the name.
func (p procFS) find(name string) (*Process, string) {
	pid, file, _ := strings.Cut(name, "/")
	for _, process := range p.machine.Processes() {
		if strconv.Itoa(process.PID) == pid {
			return process, file
		}
	}
	return nil, ""
}

// Stat implements files.Tree. As on Linux, every file has the size 0.
func (p procFS) Stat(name string) (files.Entry, error) {
	entry := files.Entry{Name: name[strings.LastIndex(name, "/")+1:], Mode: fs.ModeDir | 0o555, Time: p.machine.Now()}
	if name == "." {
		return entry, nil
	}
	switch process, file := p.find(name); {
	case process == nil:
		return files.Entry{}, fs.ErrNotExist
	case file == "":
	case file == "cmdline":
		entry.Mode = 0o444
	case file == "environ":
		entry.Mode = 0o400
	default:
		return files.Entry{}, fs.ErrNotExist
	}
	return entry, nil
}

// List implements files.Tree.
func (p procFS) List(name string) (entries []files.Entry, _ error) {
	names := []string{name + "/cmdline", name + "/environ"}
	if name == "." {
		names = nil
		for _, process := range p.machine.Processes() {
			names = append(names, strconv.Itoa(process.PID))
		}
	}
	for _, name := range names {
		if entry, err := p.Stat(name); err == nil {
			entries = append(entries, entry)
		}
	}
	return entries, nil
}

// Read implements files.Tree. Each word ends with a zero byte.
func (p procFS) Read(name string) (content []byte, _ error) {
	if entry, err := p.Stat(name); err != nil || entry.IsDir() {
		return nil, fs.ErrNotExist
	}
	process, file := p.find(name)
	words := process.Args
	if file == "environ" {
		words = process.Environ
	}
	for _, word := range words {
		content = append(append(content, word...), 0)
	}
	return content, nil
}
