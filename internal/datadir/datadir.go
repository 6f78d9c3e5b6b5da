// Package datadir manages the files in a server's data directory.
//
// Administrators run maintenance commands as root while the server runs as another user, so
// a file or directory that root creates here gets the owner of its parent directory.
//
// May import: internal/readable.
package datadir

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"quorumlab/internal/readable"
)

// Ensure creates the file and its directories if they are missing, and verifies that this
// process can write to them. It never opens an existing file, because closing a descriptor
// would release the POSIX locks that SQLite holds on it.
func Ensure(path string) error {
	dir := filepath.Dir(path)
	if err := EnsureDir(dir); err != nil {
		return err
	}
	file, err := create(path)
	if errors.Is(err, fs.ErrExist) {
		return CheckWritable(path)
	} else if err != nil {
		return err
	}
	return file.Close()
}

// EnsureDir creates a private directory if it is missing, and verifies that this process can write to it.
func EnsureDir(dir string) error {
	if err := makeDir(dir); err != nil {
		return fmt.Errorf("cannot create the directory %s: %w", dir, readable.WithoutPath(err))
	}
	return CheckWritable(dir)
}

func makeDir(dir string) error {
	parent := filepath.Dir(dir)
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) || parent == dir {
		return os.MkdirAll(dir, 0o700) // does nothing, or reports why dir is unusable
	}
	if err := makeDir(parent); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return InheritOwner(dir, parent)
}

func create(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	if err := InheritOwner(path, filepath.Dir(path)); err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return file, nil
}

// Write creates a file that must not exist yet, and flushes its content to disk.
func Write(path string, content io.Reader) error {
	file, err := create(path)
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Sync(), file.Close())
}

// Copy is [Write] with the content of another file.
func Copy(from, to string) error {
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	return Write(to, source)
}

// Publish flushes a finished file to disk and renames it.
func Publish(from, to string) error {
	file, err := os.OpenFile(from, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if err := errors.Join(file.Sync(), file.Close()); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	if dir, err := os.Open(filepath.Dir(to)); err == nil {
		_ = dir.Sync() // not supported on Windows and some network file systems
		return dir.Close()
	}
	return nil
}
