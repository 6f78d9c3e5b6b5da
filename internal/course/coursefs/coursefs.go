// Package coursefs is the one way to read the files of a course, from a directory or from an archive. It decodes text,
// hides stray files, and knows the names that authors give a file by accident.
package coursefs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/internal/saved"
)

// Files with these extensions are decoded. A source file must be text, but a data file that is not stays as it is.
// Changing the lists changes the hash of an exercise that copies such a file into the lab.
var (
	sourceExtensions = []string{".md", ".yaml", ".yml", ".sh"}
	dataExtensions   = []string{".json", ".txt", ".csv"}
)

// Limits of one file. The longest built-in page has 70 KB, and an image may have 2 MB.
const (
	maxSourceBytes = 1 << 20
	maxOtherBytes  = 2 << 20
)

// Dir returns the files of a course in a directory.
func Dir(dir string) fs.FS { return New(os.DirFS(dir), dir) }

// New returns raw as the files of a course. Errors call it name.
//
// ReadFile returns text in UTF-8 with "\n" line endings. ReadDir, and so Glob, omit stray files, which can still be
// read by name: an exercise may well copy etcd.conf.bak into the lab.
func New(raw fs.FS, name string) fs.FS { return files{raw, name} }

type files struct {
	fs.FS
	name string
}

// Lstat and ReadLink implement [fs.ReadLinkFS], so that readers can recognize symbolic links.
func (f files) Lstat(name string) (fs.FileInfo, error) { return fs.Lstat(f.FS, name) }
func (f files) ReadLink(name string) (string, error)   { return fs.ReadLink(f.FS, name) }

func (f files) Stat(name string) (fs.FileInfo, error) { return fs.Stat(f.FS, name) }

func (f files) ReadDir(name string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(f.FS, name)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool {
		if e.IsDir() {
			return IsStrayDir(f.FS, path.Join(name, e.Name()))
		}
		return IsStray(e.Name())
	}), err
}

func (f files) ReadFile(name string) ([]byte, error) {
	file := filepath.Join(f.name, name)
	data, err := f.readWithinLimit(name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", readable.Text(file), readable.WithoutPath(err))
	}
	if slices.Contains(dataExtensions, path.Ext(name)) {
		return TextOrBytes(data), nil
	}
	if !slices.Contains(sourceExtensions, path.Ext(name)) {
		return data, nil
	}
	text, err := saved.Text(data)
	if at, ok := errors.AsType[*saved.TextError](err); ok {
		return nil, fmt.Errorf("%s:%d: %s", file, at.Line, at.Cause)
	} else if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return text, nil
}

// readWithinLimit looks at a file before it opens it, because reading a pipe or a device may never end.
func (f files) readWithinLimit(name string) ([]byte, error) {
	limit := int64(maxOtherBytes)
	if slices.Contains(sourceExtensions, path.Ext(name)) {
		limit = maxSourceBytes
	}
	switch info, err := fs.Stat(f.FS, name); {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, errors.New("expected a regular file")
	case info.Size() > limit:
		return nil, fmt.Errorf("the file is larger than the limit of %s", readable.Bytes(limit))
	}
	return fs.ReadFile(f.FS, name)
}

// CheckDir returns an error unless dir is a directory.
func CheckDir(dir string) error {
	switch info, err := os.Stat(dir); {
	case err != nil:
		return fmt.Errorf("%s: %w", readable.Text(dir), readable.WithoutPath(err))
	case !info.IsDir():
		return fmt.Errorf("%s is a file; expected a directory", readable.Text(dir))
	}
	return nil
}

// TextOrBytes decodes data if it is text in UTF-8 or UTF-16.
func TextOrBytes(data []byte) []byte {
	if text, err := saved.Text(data); err == nil {
		return text
	}
	return data
}
