package etcdproc

import (
	"cmp"
	"io/fs"
	"path"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/member"
)

// dataDir shows a member's data directory in the world's filesystem, with the
// names etcd gives its files. What the files hold is made when they are read.
type dataDir struct {
	rt   *Runtime
	path string // guarded by rt.mu
	wal  string // the --wal-dir, or "" for the default location
	user string // whom it belongs to; guarded by rt.mu

	others map[string]string // the entries with another owner; guarded by rt.mu
}

// Chown implements files.Owned.
func (d *dataDir) Chown(owner string) {
	d.rt.mu.Lock()
	defer d.rt.mu.Unlock()
	d.user, d.others = owner, nil
}

// ChownEntry changes the owner of one entry, so that chown without -R leaves the rest as it is.
func (d *dataDir) ChownEntry(name, owner string) {
	d.rt.mu.Lock()
	defer d.rt.mu.Unlock()
	if d.others == nil {
		d.others = map[string]string{}
	}
	d.others[name] = owner
}

func (d *dataDir) owner(name string) string {
	d.rt.mu.Lock()
	defer d.rt.mu.Unlock()
	return cmp.Or(d.others[name], d.user)
}

// mountDir shows a data directory in the filesystem. wal is its separate WAL directory, or "".
func (rt *Runtime) mountDir(dir *disk.Dir, at, wal string) error {
	rt.mu.Lock()
	rt.dirs[at] = dir
	rt.mu.Unlock()
	tree := &dataDir{rt: rt, path: at, wal: wal}
	if err := rt.files.Mount(at, tree); err != nil || wal == "" {
		return err
	}
	return rt.files.Mount(wal, walDir{data: tree})
}

// mountedAt returns the mounted data directory that has a path as its own or as its WAL directory, or nil.
func (rt *Runtime) mountedAt(at string) *dataDir {
	tree, inside, _ := rt.files.Mounted(at)
	if wal, ok := tree.(walDir); ok {
		tree = wal.data
	}
	if dir, ok := tree.(*dataDir); ok && inside == "." {
		return dir
	}
	return nil
}

func (rt *Runtime) dirAt(at string) *disk.Dir {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return rt.dirs[at]
}

const (
	walFile = "0000000000000000-0000000000000000.wal"
	dbFile  = "db"
)

// content lists the directory's files by name; nil if it does not exist.
func (d *dataDir) content() map[string]func() []byte {
	d.rt.mu.Lock()
	at := d.path
	dir := d.rt.dirs[at]
	d.rt.mu.Unlock()
	if dir == nil || dir.Empty() {
		return nil
	}
	all := map[string]func() []byte{
		"member/snap/" + dbFile: func() []byte { return d.rt.database(at, dir) },
	}
	if d.wal == "" {
		all[path.Join(defaultWAL, walFile)] = func() []byte { return encodeLog(dir) }
	}
	if s := dir.LatestSnapshot(); s != nil {
		all["member/snap/"+s.Meta.ID+".snap"] = func() []byte { return s.State.Encode() }
	}
	return all
}

// database is the key space in the form of a snapshot file: of the process
// that has the directory open, else of the newest raft snapshot in it.
func (rt *Runtime) database(at string, dir *disk.Dir) []byte {
	for _, n := range rt.Nodes() {
		if p := rt.Process(n); p != nil && n.dataDir == at {
			return p.Database()
		}
	}
	return member.DatabaseOf(dir)
}

// databaseSize is the size that etcd reports. It includes the free pages, which the file's content omits.
func (d *dataDir) databaseSize() int64 {
	at := d.at()
	for _, n := range d.rt.Nodes() {
		if p := d.rt.Process(n); p != nil && n.dataDir == at {
			size, _ := p.Inspect().Store().Size()
			return size
		}
	}
	return member.DatabaseSizeOf(d.rt.dirAt(at))
}

var dirs = map[string][]string{
	".":           {"member"},
	"member":      {"snap", "wal"},
	"member/snap": nil,
	"member/wal":  nil,
}

func (d *dataDir) Stat(name string) (files.Entry, error) {
	all := d.content()
	if all == nil {
		return files.Entry{}, fs.ErrNotExist
	}
	if _, ok := dirs[name]; ok && (name != defaultWAL || d.wal == "") {
		return files.Entry{Name: path.Base(name), Mode: fs.ModeDir | 0o700, Time: time.Now(), Owner: d.owner(name)}, nil
	}
	if name == "member/snap/"+dbFile {
		return files.Entry{Name: dbFile, Mode: 0o600, Bytes: d.databaseSize(), Time: time.Now(), Owner: d.owner(name)}, nil
	}
	if make := all[name]; make != nil {
		return files.Entry{Name: path.Base(name), Mode: 0o600, Bytes: int64(len(make())), Time: time.Now(), Owner: d.owner(name)}, nil
	}
	return files.Entry{}, fs.ErrNotExist
}

func (d *dataDir) List(name string) ([]files.Entry, error) {
	all := d.content()
	subs, ok := dirs[name]
	if all == nil || !ok {
		return nil, fs.ErrNotExist
	}
	var entries []files.Entry
	for _, sub := range subs {
		if e, err := d.Stat(path.Join(name, sub)); err == nil {
			entries = append(entries, e)
		}
	}
	for file := range all {
		if path.Dir(file) == name {
			e, err := d.Stat(file)
			if err != nil {
				return nil, err
			}
			entries = append(entries, e)
		}
	}
	return entries, nil
}

func (d *dataDir) Read(name string) ([]byte, error) {
	if make := d.content()[name]; make != nil {
		return make(), nil
	}
	return nil, fs.ErrNotExist
}

// RemoveAll implements files.Tree.
func (d *dataDir) RemoveAll(name string) error {
	at := d.at()
	if name != "." && name != "member" || d.wal != "" {
		return d.changed(func(at string) error { return d.rt.files.RemoveAll(path.Join(at, name)) })
	}
	if name == "." {
		return d.rt.removeDir(at)
	}
	owner := d.owner(".")
	d.rt.forget(at)
	d.rt.wiped(at)
	return d.rt.files.Chown(at, owner)
}

// Subdirectory implements files.Partial. Like etcd, it leaves the rest of the directory to others.
func (d *dataDir) Subdirectory() string { return "member" }
