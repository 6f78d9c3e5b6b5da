package files

import (
	"cmp"
	"path"
	"slices"
)

// MakeMountPoint turns a directory into the root of an ext4 volume: it keeps its contents, gains a lost+found, and can
// no longer be renamed, replaced or removed. The volume shares its space with the rest of the disk.
func (f *FS) MakeMountPoint(name string) error {
	if f.readOnly {
		return wrap("mount", name, ErrReadOnly)
	}
	lostAndFound := path.Join(name, "lost+found")
	if err := cmp.Or(f.MkdirAll(lostAndFound, 0o700), f.Chown(lostAndFound, "root")); err != nil {
		return err
	}
	clean := f.resolve(name)
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err != nil {
		return wrap("mount", name, err)
	}
	n.mountPoint = true
	return nil
}

// MountPoint returns the root of the volume that holds name.
func (f *FS) MountPoint(name string) string {
	dir := f.Resolve(name)
	for dir != "/" && !f.isMountPoint(f.global(dir)) {
		dir = path.Dir(dir)
	}
	return dir
}

// MountPoints returns the roots of all volumes in order, starting with "/".
func (f *FS) MountPoints() []string {
	all := []string{"/"}
	for _, clean := range f.mountPointsIn(f.global("/")) {
		all = append(all, f.local(clean))
	}
	return all
}

func (f *FS) isMountPoint(clean string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	return err == nil && n.mountPoint
}

// mountPointsIn returns the mount points at and under a path, in order.
func (f *FS) mountPointsIn(clean string) (found []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	var visit func(n *node, at string)
	visit = func(n *node, at string) {
		if n.mountPoint {
			found = append(found, at)
		}
		for name, child := range n.children {
			if child.children != nil {
				visit(child, path.Join(at, name))
			}
		}
	}
	if n, err := f.lookup(clean); err == nil {
		visit(n, clean)
	}
	slices.Sort(found)
	return found
}
