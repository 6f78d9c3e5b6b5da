package files

import (
	"path"
	"slices"
	"strings"

	"quorumlab/lab"
)

// Mover is a Tree that can be moved as a directory can.
type Mover interface {
	Tree
	// Moved tells where the tree is mounted from now on.
	Moved(to string)
}

// detachable is a Partial whose subdirectory can be renamed.
type detachable interface {
	Partial
	// Detach turns the subdirectory into ordinary files at a path of the whole filesystem, and unmounts the tree.
	Detach(to string) error
}

// Owned is a Tree all of which belongs to one user.
type Owned interface {
	Tree
	Chown(owner string)
}

// moveTree moves a mounted tree to a place where there is nothing, or an empty
// directory.
func (f *FS) moveTree(from, to string, tree Mover) error {
	if _, err := tree.Stat("."); err != nil {
		return err
	}
	if strings.HasPrefix(to, from+"/") {
		return ErrInvalid
	}
	f.mu.Lock()
	dir, base, err := f.parent(to)
	if err == nil {
		if there := dir.children[base]; there != nil {
			switch {
			case there.children == nil:
				err = ErrNotDirectory
			case len(there.children) > 0:
				err = ErrNotEmpty
			default:
				err = f.unlink(dir, base)
			}
		}
	}
	if _, partial := tree.(Partial); partial && err == nil {
		err = f.renameNode(from, to)
	}
	f.mu.Unlock()
	if err != nil {
		return err
	}
	f.remount(from, to)
	return nil
}

// remount moves the trees at and below a path along with it.
func (f *FS) remount(from, to string) {
	f.mu.Lock()
	moved := map[string]Mover{}
	f.mounts = slices.Clone(f.mounts)
	for i, m := range f.mounts {
		rest, inside := strings.CutPrefix(m.path, from)
		mover, ok := m.tree.(Mover)
		if inside && ok && (rest == "" || rest[0] == '/') {
			f.mounts[i] = mountAt(path.Join(to, rest), f.mounts[i].tree)
			moved[f.mounts[i].path] = mover
		}
	}
	lab.SortStable(f.mounts, func(a, b mount) int { return len(b.path) - len(a.path) })
	f.mu.Unlock()
	for at, tree := range moved {
		tree.Moved(at)
	}
}

// movable tells whether all trees below a path can be moved.
func (f *FS) movable(clean string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return !slices.ContainsFunc(f.mounts, func(m mount) bool {
		_, ok := m.tree.(Mover)
		return strings.HasPrefix(m.path, clean+"/") && !ok
	})
}
