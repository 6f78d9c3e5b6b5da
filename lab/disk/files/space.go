package files

import (
	"path"
	"strings"
	"time"
)

// DiskBytes is the size of a machine's disk. Only files made by Allocate can fill it: others are bounded by MaxBytes.
const DiskBytes = 20 << 30

// Space returns the size of the disk and how much of it is used. Mounted trees do not count.
func (f *FS) Space() (size, used int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.under == "" {
		return f.maxBytes(), f.bytes
	}
	return DiskBytes, f.used()
}

// MountedBytes returns the size of the files in a machine's mounted trees, such as etcd's data directory.
func (f *FS) MountedBytes() (bytes int64) {
	f.mu.Lock()
	mounts := f.mounts
	f.mu.Unlock()
	var add func(tree Tree, dir string)
	add = func(tree Tree, dir string) {
		entries, _ := tree.List(dir) // an empty data directory has none
		for _, entry := range entries {
			if entry.IsDir() {
				add(tree, path.Join(dir, entry.Name))
			} else {
				bytes += entry.Bytes
			}
		}
	}
	for _, m := range mounts {
		if strings.HasPrefix(m.path, f.under+"/") {
			add(m.tree, ".")
		}
	}
	return bytes
}

// HasRoom reports whether a machine's disk has the given number of free bytes.
func (f *FS) HasRoom(bytes int64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.hasRoom(bytes)
}

func (f *FS) hasRoom(bytes int64) bool {
	return f.under == "" || bytes <= 0 || f.bytes+f.padding+bytes <= DiskBytes || f.used()+bytes <= DiskBytes
}

// used returns the size of the machine's files; f.mu is held.
func (f *FS) used() int64 {
	if f.usage == nil || f.usageAt != f.changes {
		f.usage, f.usageAt = map[string]int64{}, f.changes
	}
	if _, ok := f.usage[f.under]; !ok {
		if root, err := f.lookup(f.under); err == nil {
			f.usage[f.under] = root.totalSize()
		}
	}
	return f.usage[f.under]
}

func (n *node) size() int64 { return int64(len(n.data)) + n.padding }

func (n *node) totalSize() int64 {
	total := n.size()
	for _, child := range n.children {
		total += child.totalSize()
	}
	return total
}

// Allocate extends a file with zeros to at least the given size, and creates it if necessary. On a machine, the zeros
// of a large file take disk space but no memory. As on ext4, a file that does not fit keeps all the space that was
// left, and the error is ErrNoSpace.
func (f *FS) Allocate(name string, size int64) error {
	file, err := f.Append(name, 0o644)
	if err != nil {
		return err
	}
	defer file.Close()
	if entry, err := file.Stat(); err != nil || entry.Bytes >= size || !entry.Mode.IsRegular() {
		return err
	}
	if f.under == "" || file.node == nil {
		return file.Truncate(size)
	}
	if f.observer != nil {
		if done := (*f.observer)(file.clean, false); done != nil {
			defer done() // a failure fills the disk too
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	n := file.node
	f.pad(n, n.padding+min(size-n.size(), max(0, DiskBytes-f.used())))
	if n.size() < size {
		return wrap("fallocate", name, ErrNoSpace)
	}
	return nil
}

// pad sets the number of zeros that follow a file's data; f.mu is held.
func (f *FS) pad(n *node, zeros int64) {
	if n.mode&unlinked == 0 {
		f.padding += zeros - n.padding
	}
	n.padding, n.time = zeros, f.now()
	f.changes++
}

// SetClock sets the clock for the modification times of a machine's files. Call it before the files are in use.
func (f *FS) SetClock(now func() time.Time) { f.clock = now }

func (f *FS) now() time.Time {
	if f.clock != nil {
		return f.clock()
	}
	return f.volume.now()
}
