package etcdproc

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// A data directory is its files: while a member has it open, and as long as nobody
// changes anything in it, it is mounted (datadir.go); else it lies in the world's
// filesystem like any other directory, and the next start reads it there.

// dirFor mounts and returns the data directory of a service, which may be new.
func (rt *Runtime) dirFor(s *service, at string) (*disk.Dir, error) {
	for _, other := range rt.Nodes() {
		if other != s.node && other.dataDir == at && rt.Process(other) != nil {
			return nil, fmt.Errorf("the data directory %s is locked by %s", at, other.name)
		}
	}
	wal := s.walPath()
	if mounted := rt.mountedAt(at); mounted != nil && mounted.at() == at && mounted.wal == wal {
		return rt.dirAt(at), nil
	}
	for _, place := range []string{at, cmp.Or(wal, at)} { // either may have been paired with another directory
		if mounted := rt.mountedAt(place); mounted != nil {
			if err := mounted.takeApart(); err != nil {
				return nil, err
			}
		}
	}
	logFile := path.Join(cmp.Or(wal, path.Join(at, defaultWAL)), walFile)
	dir, err := rt.readDir(s, path.Join(at, "member/snap"), logFile)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(rt.files.RemoveAll(logFile), rt.files.RemoveAll(at+"/member")); err != nil {
		return nil, err
	}
	return dir, rt.mountDir(dir, at, wal)
}

// readDir reads a data directory from plain files. If there are none, it returns an empty one.
func (rt *Runtime) readDir(s *service, snapDir, logFile string) (*disk.Dir, error) {
	database, _ := rt.files.ReadFile(path.Join(snapDir, dbFile)) // OpenDir handles missing files
	if n := s.node; len(database) == 0 && rt.expectsDatabase(n, snapDir) {
		rt.Emit(event.DBEvent{Member: n.name, Action: "missing"}.Flat())
	}
	b, err := rt.files.ReadFile(logFile)
	switch {
	case err != nil && len(database) == 0:
		return disk.NewDir(), nil
	case err != nil:
		return nil, event.CauseNoWAL.Wrap(rt.missingWAL(s))
	}
	c, torn, err := decodeLog(b)
	if err != nil {
		return nil, err
	}
	if torn {
		rt.logEntry(s.node, tool.Entry{
			Level: "info", Caller: "etcdserver/bootstrap.go:636", Text: "repaired WAL",
			Fields: []tool.Field{{Key: "error", Value: "unexpected EOF"}},
		})
	}
	var snapshot []byte
	if c.Snapshot != nil {
		snapshot, _ = rt.files.ReadFile(path.Join(snapDir, c.Snapshot.ID+".snap"))
	}
	return member.OpenDir(s.Version, c, snapshot, database)
}

// expectsDatabase reports whether a member has run with this directory, and no event has called it empty since.
func (rt *Runtime) expectsDatabase(n *Node, snapDir string) bool {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return n.lastProc != nil && snapDir == path.Join(n.dataDir, "member/snap") && !n.emptied.Load()
}

// missingWAL explains why a database without a log does not start. etcd treats it as a new member.
func (rt *Runtime) missingWAL(s *service) error {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	_, _, err := rt.identityFor(s.node, s, disk.NewDir())
	return cmp.Or(err, fmt.Errorf("%s has a database but no write-ahead log, and the lab does not simulate starting "+
		"from that; etcdutl snapshot restore creates a data directory from member/snap/db", s.DataDir))
}

// takeApart makes plain files of a mounted data directory, which somebody is about
// to change. One that is in use stays as it is.
func (d *dataDir) takeApart() error {
	if d.inUse() {
		return files.ErrBusy
	}
	all := d.content()
	if all == nil {
		d.rt.forget(d.at())
		return nil
	}
	at, owner := d.at(), d.owner(".")
	dir := d.rt.dirAt(at)
	d.rt.forget(at)
	if d.wal != "" {
		logFile := path.Join(d.wal, walFile)
		if err := d.rt.files.WriteFile(logFile, encodeLog(dir), 0o600); err != nil {
			return err
		}
		_, _ = d.rt.files.Chown(d.wal, owner), d.rt.files.Chown(logFile, owner) // both exist
	}
	if err := d.writeFiles(all, path.Join(at, "member")); err != nil {
		return err
	}
	if owner == "" {
		return nil
	}
	return d.rt.files.Chown(at, owner)
}

// Detach renames member/ to a path that is free. Like a real rename, it needs no space on the machine's disk.
// A process that has the directory open keeps running, but the files no longer follow it.
func (d *dataDir) Detach(to string) error {
	if d.wal != "" {
		return d.changed(func(at string) error { return d.rt.files.Rename(path.Join(at, "member"), to) })
	}
	if err := d.writeFiles(d.content(), to); err != nil {
		return cmp.Or(d.rt.files.RemoveAll(to), err)
	}
	at := d.at()
	d.rt.forget(at)
	d.rt.emptied(at)
	return d.rt.files.Chown(at, d.owner("."))
}

// writeFiles stores the content of member/ as ordinary files under a path, with their owners.
func (d *dataDir) writeFiles(content map[string]func() []byte, to string) error {
	target := func(name string) string { return to + strings.TrimPrefix(name, "member") }
	for name, read := range content {
		if err := d.rt.files.MkdirAll(path.Dir(target(name)), 0o700); err != nil {
			return err
		}
		if err := d.rt.files.WriteFile(target(name), read(), 0o600); err != nil {
			return err
		}
		for ; name != "."; name = path.Dir(name) {
			_ = d.rt.files.Chown(target(name), d.owner(name)) // it was created above
		}
	}
	return nil
}

func (d *dataDir) inUse() bool {
	n := d.rt.ownerOf(d.at())
	return n != nil && d.rt.Process(n) != nil
}

// forget takes a data directory out of the world's books and of its filesystem.
func (rt *Runtime) forget(at string) {
	if mounted := rt.mountedAt(at); mounted != nil && mounted.wal != "" {
		rt.files.Unmount(mounted.wal)
	}
	rt.mu.Lock()
	delete(rt.dirs, at)
	rt.mu.Unlock()
	rt.files.Unmount(at)
}

// Moved implements files.Mover. A process that has the directory open keeps it.
func (d *dataDir) Moved(to string) {
	d.rt.mu.Lock()
	defer d.rt.mu.Unlock()
	from := d.path
	d.rt.dirs[to] = d.rt.dirs[from]
	delete(d.rt.dirs, from)
	d.path = to
	for _, n := range d.rt.Nodes() {
		if n.proc != nil && n.dataDir == from {
			n.dataDir = to
		}
	}
}

func (d *dataDir) at() string {
	d.rt.mu.Lock()
	defer d.rt.mu.Unlock()
	return d.path
}

// changed does to plain files what was asked of a mounted data directory.
func (d *dataDir) changed(do func(at string) error) error {
	at := d.at()
	if err := d.takeApart(); err != nil {
		return err
	}
	return do(at)
}

// Write implements files.Tree.
func (d *dataDir) Write(name string, data []byte, mode fs.FileMode) error {
	return d.changed(func(at string) error { return d.rt.files.WriteFile(path.Join(at, name), data, mode) })
}

// Mkdir implements files.Tree.
func (d *dataDir) Mkdir(name string) error {
	return d.changed(func(at string) error { return d.rt.files.MkdirAll(path.Join(at, name), 0o755) })
}

// Remove implements files.Tree.
func (d *dataDir) Remove(name string) error {
	return d.changed(func(at string) error { return d.rt.files.Remove(path.Join(at, name)) })
}

// Rename implements files.Tree.
func (d *dataDir) Rename(from, to string) error {
	return d.changed(func(at string) error { return d.rt.files.Rename(path.Join(at, from), path.Join(at, to)) })
}
