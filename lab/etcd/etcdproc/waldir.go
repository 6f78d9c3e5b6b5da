package etcdproc

import (
	"io/fs"
	"path"

	"quorumlab/lab/disk/files"
)

// defaultWAL is the directory of the write-ahead log inside a data directory.
const defaultWAL = "member/wal"

// separateWAL returns wal, or "" if that is the default location.
func separateWAL(data, wal string) string {
	if wal == path.Join(data, defaultWAL) {
		return ""
	}
	return wal
}

// walDir is the files.Tree of a --wal-dir. It is mounted and converted to plain files together with its data directory.
type walDir struct {
	files.Refuse
	data *dataDir
}

// Subdirectory implements files.Partial.
func (walDir) Subdirectory() string { return walFile }

// Chown implements files.Owned.
func (w walDir) Chown(owner string) { w.data.Chown(owner) }

func (w walDir) Stat(name string) (files.Entry, error) {
	entry, err := w.data.Stat(".")
	if name == "." || err != nil {
		return entry, err
	}
	log, err := w.Read(name)
	entry.Name, entry.Mode, entry.Bytes = name, 0o600, int64(len(log))
	return entry, err
}

func (w walDir) List(string) ([]files.Entry, error) {
	entry, err := w.Stat(walFile)
	return []files.Entry{entry}, err
}

func (w walDir) Read(name string) ([]byte, error) {
	if dir := w.data.rt.dirAt(w.data.at()); name == walFile && dir != nil && !dir.Empty() {
		return encodeLog(dir), nil
	}
	return nil, fs.ErrNotExist
}

func (w walDir) Write(name string, data []byte, mode fs.FileMode) error {
	return w.data.changed(func(string) error { return w.data.rt.files.WriteFile(path.Join(w.data.wal, name), data, mode) })
}

func (w walDir) Remove(name string) error {
	return w.data.changed(func(string) error { return w.data.rt.files.Remove(path.Join(w.data.wal, name)) })
}

func (w walDir) RemoveAll(name string) error {
	return w.data.changed(func(string) error { return w.data.rt.files.RemoveAll(path.Join(w.data.wal, name)) })
}
