package files

import (
	"errors"
	"io/fs"
	"path"
	"strings"
)

// Remove removes a file or an empty directory.
func (f *FS) Remove(name string) error {
	clean := f.at(name)
	return wrap("remove", name, f.modify(clean, false, func() error { return f.remove(clean) }))
}

func (f *FS) remove(clean string) error {
	if f.readOnly {
		return ErrReadOnly
	}
	if f.isMountPoint(clean) {
		return ErrBusy
	}
	if tree, inside, ok := f.mounted(clean); ok {
		return removeMounted(tree, inside)
	}
	if f.holdsVisibleMount(clean) {
		return ErrNotEmpty
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	dir, base, err := f.parent(clean)
	if err != nil {
		return err
	}
	n := dir.children[base]
	if n == nil {
		return ErrNotExist
	}
	if len(n.children) > 0 {
		return ErrNotEmpty
	}
	return f.unlink(dir, base)
}

func removeMounted(tree Tree, inside string) error {
	entry, err := tree.Stat(inside)
	if err != nil {
		return err
	}
	if entry.IsDir() {
		if entries, err := tree.List(inside); err == nil && len(entries) > 0 {
			return ErrNotEmpty
		}
	}
	return tree.Remove(inside)
}

// RemoveAll removes name and everything below it, mounted trees included. A
// name that does not exist is no error. An error has the path of the entry that remains.
//
// As on Linux, a busy mount point does not stop the removal of everything else. A [Generated] tree does, because on
// Linux it would go too, and a learner cannot expect a partial removal.
func (f *FS) RemoveAll(name string) error {
	clean := f.at(name)
	if below := f.generatedBelow(clean); below != "" {
		return wrap("unlinkat", path.Join(name, below), ErrNotPermitted)
	}
	err := f.modify(clean, false, func() error { return f.removeAll(clean) })
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if kept, ok := errors.AsType[*keptEntry](err); ok {
		return wrap("unlinkat", path.Join(name, strings.TrimPrefix(kept.path, clean)), kept.error)
	}
	return wrap("unlinkat", name, err)
}

// keptEntry is the failure to remove something inside a directory.
type keptEntry struct {
	error
	path string
}

// generatedBelow returns the relative path of a [Generated] tree inside a directory, or "".
func (f *FS) generatedBelow(clean string) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, m := range f.mounts {
		_, generated := m.tree.(interface{ generated() })
		if below, inside := strings.CutPrefix(m.path, clean+"/"); generated && inside {
			return below
		}
	}
	return ""
}

func (f *FS) removeAll(clean string) error {
	if f.readOnly {
		return ErrReadOnly
	}
	if tree, inside, ok := f.mounted(clean); ok {
		return tree.RemoveAll(inside)
	}
	if f.pinned(clean) {
		return f.removeEach(clean)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	dir, base, err := f.parent(clean)
	if err != nil {
		return err
	}
	if dir.children[base] == nil {
		return ErrNotExist
	}
	return f.unlink(dir, base)
}

// removeEach goes down a directory that holds a mount: the directory itself
// stays if a mount remains.
func (f *FS) removeEach(clean string) error {
	entries, err := f.list(clean)
	if err != nil {
		return err
	}
	var first *keptEntry
	for _, entry := range entries {
		child := path.Join(clean, entry.Name)
		err := f.removeAll(child)
		if err != nil && first == nil && !errors.Is(err, fs.ErrNotExist) && !errors.As(err, &first) {
			first = &keptEntry{err, child}
		}
	}
	if first != nil {
		return first
	}
	if f.pinned(clean) {
		return ErrBusy
	}
	return f.removeAll(clean)
}

// pinned reports whether a tree or a volume is mounted at or under a path, which therefore cannot simply be unlinked.
func (f *FS) pinned(clean string) bool { return f.holdsMount(clean) || len(f.mountPointsIn(clean)) > 0 }

// unlink takes a node and all below it out of dir; f.mu is held.
func (f *FS) unlink(dir *node, base string) error {
	n := dir.children[base]
	if n.mode&fs.ModeDevice != 0 {
		return ErrNotPermitted
	}
	f.release(n)
	f.changes++
	delete(dir.children, base)
	dir.time = f.now()
	return nil
}

// release gives the space of a node and all below it back. An open handle keeps
// its content readable, but it no longer counts.
func (f *FS) release(n *node) {
	f.nodes--
	f.padding -= n.padding
	f.bytes -= int64(len(n.data))
	n.mode |= unlinked
	for _, child := range n.children {
		f.release(child)
	}
}

// unlinked marks a node that is in no directory any more; it is never shown.
const unlinked = fs.ModeIrregular

// Rename moves a file or directory. A file at the target is replaced, and so is
// an empty directory by a directory. Between a mounted tree and the rest, and
// between two trees, it fails with ErrCrossDevice, unless the tree can move itself.
func (f *FS) Rename(from, to string) error {
	source, target := f.at(from), f.at(to)
	return wrap("rename", from, f.modify(source, false, func() error {
		return f.modify(target, false, func() error { return f.rename(source, target) })
	}))
}

func (f *FS) rename(from, to string) error {
	if f.readOnly {
		return ErrReadOnly
	}
	if f.isMountPoint(from) || f.isMountPoint(to) {
		return ErrBusy
	}
	if err := f.checkTarget(from, to); err != nil {
		return err
	}
	fromTree, fromInside, fromMounted := f.mounted(from)
	_, toInside, toMounted := f.mounted(to)
	if mover, ok := fromTree.(Mover); ok && fromInside == "." && !toMounted {
		return f.moveTree(from, to, mover)
	}
	if tree, ok := fromTree.(detachable); ok && fromInside == tree.Subdirectory() && !toMounted {
		return tree.Detach(to)
	}
	switch {
	case fromMounted && toMounted && f.sameMount(from, to):
		if fromInside == "." || toInside == "." {
			return ErrBusy
		}
		return fromTree.Rename(fromInside, toInside)
	case fromMounted:
		if _, err := fromTree.Stat(fromInside); err != nil {
			return err
		}
		return ErrCrossDevice
	case toMounted:
		if _, err := f.Whole().Stat(from); err != nil {
			return err
		}
		return ErrCrossDevice
	case !f.movable(from):
		return ErrBusy
	}
	f.mu.Lock()
	err := f.renameNode(from, to)
	f.mu.Unlock()
	if err == nil {
		f.remount(from, to)
	}
	return err
}

// checkTarget fails if a directory cannot be renamed to a path. Unlike replaceable, it sees mounted trees: without it,
// mv would answer ErrCrossDevice by merging two data directories.
func (f *FS) checkTarget(from, to string) error {
	source, err := f.Whole().Lstat(from)
	if err != nil || !source.IsDir() || from == to {
		return err
	}
	if _, err := f.Whole().Stat(path.Dir(to)); err != nil {
		return err
	}
	entries, err := f.list(to)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case len(entries) > 0:
		return ErrNotEmpty
	}
	return err
}

func (f *FS) sameMount(a, b string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, m := range f.mounts {
		inA := a == m.path || strings.HasPrefix(a, m.path+"/")
		inB := b == m.path || strings.HasPrefix(b, m.path+"/")
		if inA || inB {
			return inA && inB
		}
	}
	return false
}

// renameNode moves between directories; f.mu is held.
func (f *FS) renameNode(from, to string) error {
	fromDir, fromBase, err := f.parent(from)
	if err != nil {
		return err
	}
	moved := fromDir.children[fromBase]
	if moved == nil {
		return ErrNotExist
	}
	if moved.mode&fs.ModeDevice != 0 {
		return ErrNotPermitted
	}
	toDir, toBase, err := f.parent(to)
	if err != nil {
		return err
	}
	if from == to {
		return nil
	}
	if strings.HasPrefix(to, from+"/") {
		return ErrInvalid
	}
	if err := f.replaceable(moved, toDir.children[toBase]); err != nil {
		return err
	}
	if old := toDir.children[toBase]; old != nil {
		f.release(old)
	}
	f.changes++
	delete(fromDir.children, fromBase)
	toDir.children[toBase] = moved
	fromDir.time, toDir.time = f.now(), f.now()
	return nil
}

func (f *FS) replaceable(moved, old *node) error {
	switch {
	case old == nil:
		return nil
	case old.mode&fs.ModeDevice != 0:
		return ErrNotPermitted
	case moved.children != nil && old.children == nil:
		return ErrNotDirectory
	case moved.children == nil && old.children != nil:
		return ErrIsDirectory
	case len(old.children) > 0:
		return ErrNotEmpty
	}
	return nil
}

func (f *FS) holdsVisibleMount(clean string) bool {
	return len(f.mountsIn(clean)) > 0
}
