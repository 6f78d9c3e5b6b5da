// Package files is the filesystem of a world: directories and regular files in
// memory, and mounted trees whose listing and content are made by their owner
// (a member's data directory). Everything on it is deterministic: times come
// from the clock it is given, listings are sorted, and sizes are bounded, so
// that a full disk is an error and never the end of the world.
package files

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab"
)

// The limits of a filesystem.
const (
	MaxBytes     = 64 << 20 // all regular files together
	MaxFileBytes = 16 << 20 // one regular file
	MaxNodes     = 16384    // files and directories together
	MaxNameBytes = 255      // one element of a path
	MaxDepth     = 64       // elements of a path
)

// FS is one filesystem. Paths are slash separated and absolute; a relative one
// is taken from the root. Errors are *fs.PathError with Linux's texts, and
// match io/fs's sentinels and this package's. An FS is safe for concurrent
// use; an operation on it takes no virtual time.
type FS struct {
	*volume
	under string // what stands before its paths on the volume: "" or a machine's place

	readOnly bool

	clock func() time.Time         // of a machine; nil uses the volume's
	place func(name string) string // maps the paths of a container; nil outside one

	observer *Observer // may be nil
	altering func(path string) (done func())
}

// volume is what an FS and its views share.
type volume struct {
	now func() time.Time

	mu     sync.Mutex
	root   *node
	bytes  int64
	nodes  int
	mounts []mount // longest path first
	links  bool    // there are symbolic links

	changes uint64 // of regular files and where they are

	imported int64 // bytes, by which the limits are raised

	padding int64            // of all files
	usage   map[string]int64 // cached disk usage, by machine
	usageAt uint64           // the value of changes for which usage is valid
}

// node is a directory (children is not nil), a device, a symbolic link or a
// regular file.
type node struct {
	mode     fs.FileMode
	time     time.Time
	data     []byte // a link's target
	padding  int64  // zeros after data, which are not stored
	shared   bool   // data has readers, so a write must copy it
	owner    string
	device   byte
	children map[string]*node

	mountPoint bool // see MakeMountPoint
}

type mount struct {
	path      string
	dir, base string // of path
	tree      Tree
}

func mountAt(clean string, tree Tree) mount {
	return mount{clean, path.Dir(clean), path.Base(clean), tree}
}

// New makes a filesystem with the devices and the directories that every Linux
// has; now gives the times of its files.
func New(now func() time.Time) *FS {
	f := &FS{volume: &volume{now: now}}
	f.root = f.directory(0o755)
	f.furnish()
	return f
}

// furnish makes the directories that every Linux has.
func (f *FS) furnish() {
	top, _ := f.lookup(f.global("/"))
	top.children["dev"] = f.devices()
	top.children["tmp"] = f.directory(0o777)
	for _, name := range []string{"/etc", "/home", "/mnt", "/opt", "/root", "/run", "/srv", "/usr", "/var", "/usr/local", "/var/backups", "/var/lib", "/var/log", "/var/tmp"} {
		n := f.directory(0o755)
		n.owner = "root"
		parent, _ := f.lookup(f.global(path.Dir(name)))
		parent.children[path.Base(name)] = n
	}
}

func (f *FS) directory(mode fs.FileMode) *node {
	return &node{mode: fs.ModeDir | mode.Perm(), time: f.now(), children: map[string]*node{}}
}

// Entry describes a file or a directory.
type Entry struct {
	Name   string // the last element of its path
	Bytes  int64
	Mode   fs.FileMode
	Time   time.Time
	Target string // of a symbolic link
	Owner  string // "user" or "user:group"; "" is whoever works here
}

// IsDir tells a directory from a file.
func (e Entry) IsDir() bool { return e.Mode.IsDir() }

// Info gives e as io/fs has it.
func (e Entry) Info() fs.FileInfo { return entryInfo{e} }

type entryInfo struct{ entry Entry }

func (i entryInfo) Name() string       { return i.entry.Name }
func (i entryInfo) Size() int64        { return i.entry.Bytes }
func (i entryInfo) Mode() fs.FileMode  { return i.entry.Mode }
func (i entryInfo) ModTime() time.Time { return i.entry.Time }
func (i entryInfo) IsDir() bool        { return i.entry.IsDir() }
func (i entryInfo) Sys() any           { return nil }

func (n *node) entry(name string) Entry {
	e := Entry{Name: name, Bytes: n.size(), Mode: n.mode, Time: n.time, Owner: n.owner}
	if n.mode&fs.ModeSymlink != 0 {
		e.Target = string(n.data)
	}
	return e
}

// Clean makes name absolute and shortest.
func Clean(name string) string { return path.Clean("/" + name) }

// lookup finds the node at a clean path; f.mu is held.
func (f *FS) lookup(clean string) (*node, error) {
	at := f.root
	for _, element := range elements(clean) {
		if at.children == nil {
			return nil, ErrNotDirectory
		}
		next := at.children[element]
		if next == nil {
			return nil, ErrNotExist
		}
		at = next
	}
	return at, nil
}

// parent finds the directory that holds (or would hold) clean; f.mu is held.
func (f *FS) parent(clean string) (dir *node, base string, err error) {
	if clean == f.global("/") {
		return nil, "", ErrBusy
	}
	if err := checkNames(clean); err != nil {
		return nil, "", err
	}
	dir, err = f.lookup(path.Dir(clean))
	if err != nil {
		return nil, "", err
	}
	if dir.children == nil {
		return nil, "", ErrNotDirectory
	}
	return dir, path.Base(clean), nil
}

func checkNames(clean string) error {
	parts := elements(clean)
	if len(parts) > MaxDepth {
		return ErrNameTooLong
	}
	for _, part := range parts {
		if len(part) > MaxNameBytes {
			return ErrNameTooLong
		}
	}
	return nil
}

func elements(clean string) []string {
	if clean == "/" {
		return nil
	}
	return strings.Split(clean[1:], "/")
}

// add puts a new node into dir; f.mu is held.
func (f *FS) add(dir *node, name string, n *node) error {
	if f.nodes >= MaxNodes {
		return ErrNoSpace
	}
	f.nodes++
	f.changes++
	dir.children[name] = n
	dir.time = f.now()
	return nil
}

// Stat describes what is at name.
func (f *FS) Stat(name string) (Entry, error) {
	clean := f.resolve(name)
	if tree, inside, ok := f.mounted(clean); ok {
		entry, err := tree.Stat(inside)
		if err != nil {
			return Entry{}, wrap("stat", name, err)
		}
		entry.Name = path.Base(Clean(name))
		return f.owned(entry), nil
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err != nil {
		return Entry{}, wrap("stat", name, err)
	}
	return f.owned(n.entry(path.Base(Clean(name)))), nil
}

// ReadDir lists a directory, sorted by name.
func (f *FS) ReadDir(name string) ([]Entry, error) {
	clean := f.resolve(name)
	entries, err := f.list(clean)
	if err != nil {
		return nil, wrap("open", name, err)
	}
	for i := range entries {
		entries[i] = f.owned(entries[i])
	}
	lab.SortFunc(entries, func(a, b Entry) int { return strings.Compare(a.Name, b.Name) })
	return entries, nil
}

func (f *FS) list(clean string) ([]Entry, error) {
	if tree, inside, ok := f.mounted(clean); ok {
		entry, err := tree.Stat(inside)
		if err != nil {
			return nil, err
		}
		if !entry.IsDir() {
			return nil, ErrNotDirectory
		}
		entries, err := tree.List(inside)
		if _, partial := tree.(Partial); !partial || inside != "." || err != nil {
			return entries, err
		}
		ordinary, err := f.listNodes(clean)
		return slices.Concat(entries, ordinary, f.mountsIn(clean)), err
	}
	entries, err := f.listNodes(clean)
	if err != nil {
		return nil, err
	}
	return append(entries, f.mountsIn(clean)...), nil
}

func (f *FS) listNodes(clean string) ([]Entry, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err != nil {
		return nil, err
	}
	if n.children == nil {
		return nil, ErrNotDirectory
	}
	entries := make([]Entry, 0, len(n.children))
	for name, child := range n.children {
		if !slices.ContainsFunc(f.mounts, func(m mount) bool { return m.base == name && m.dir == clean }) { // hidden by the tree
			entries = append(entries, child.entry(name))
		}
	}
	return entries, nil
}

// Mkdir makes one directory.
func (f *FS) Mkdir(name string, mode fs.FileMode) error {
	return wrap("mkdir", name, f.mkdir(f.at(name), mode))
}

func (f *FS) mkdir(clean string, mode fs.FileMode) error {
	return f.alter(clean, func() error { return f.addDirectory(clean, mode) })
}

func (f *FS) addDirectory(clean string, mode fs.FileMode) error {
	if f.readOnly {
		return ErrReadOnly
	}
	if tree, inside, ok := f.mounted(clean); ok {
		if _, err := tree.Stat(inside); err == nil {
			return ErrExist
		}
		return tree.Mkdir(inside)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if clean == f.global("/") {
		return ErrExist
	}
	dir, base, err := f.parent(clean)
	if err != nil {
		return err
	}
	if dir.children[base] != nil {
		return ErrExist
	}
	return f.add(dir, base, f.directory(mode))
}

// MkdirAll makes a directory and those above it, as far as they are missing.
func (f *FS) MkdirAll(name string, mode fs.FileMode) error {
	clean := f.Resolve(name)
	entry, err := f.Stat(clean)
	if err == nil {
		if entry.IsDir() {
			return nil
		}
		return wrap("mkdir", name, ErrNotDirectory)
	}
	if clean != "/" {
		if err := f.MkdirAll(path.Dir(clean), mode); err != nil {
			return err
		}
	}
	return wrap("mkdir", name, f.mkdir(f.global(clean), mode))
}

// Touch sets a file's time, or makes an empty file if there is none. A directory
// is left as it is.
func (f *FS) Touch(name string) error {
	if entry, err := f.Stat(name); err == nil && entry.IsDir() {
		return nil
	}
	file, err := f.open(name, writable|create|appending, 0o644)
	if err != nil {
		return wrap("touch", name, err)
	}
	if file.node != nil {
		f.mu.Lock()
		file.node.time = f.now()
		f.changes++
		f.mu.Unlock()
	}
	return nil
}
