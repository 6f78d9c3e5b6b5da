package files

import (
	"io/fs"
	"path"
	"strings"
	"time"
)

// maxLinks bounds how many links one path may lead through.
const maxLinks = 40

// Symlink makes a symbolic link at name; target need not exist.
func (f *FS) Symlink(target, name string) error {
	return f.alter(f.at(name), func() error { return f.symlink(target, name) })
}

func (f *FS) symlink(target, name string) error {
	if f.readOnly {
		return wrap("symlink", name, ErrReadOnly)
	}
	clean := f.at(name)
	if _, _, ok := f.mounted(clean); ok {
		return wrap("symlink", name, ErrNotPermitted)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	dir, base, err := f.parent(clean)
	if err == nil && dir.children[base] != nil {
		err = ErrExist
	}
	if err == nil {
		f.links = true
		err = f.add(dir, base, &node{mode: fs.ModeSymlink | 0o777, time: f.now(), data: []byte(target)})
	}
	return wrap("symlink", name, err)
}

// Readlink tells where a symbolic link leads; ErrInvalid if name is none.
func (f *FS) Readlink(name string) (string, error) {
	clean := f.at(name)
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err == nil && n.mode&fs.ModeSymlink == 0 {
		err = ErrInvalid
	}
	if err != nil {
		return "", wrap("readlink", name, err)
	}
	return string(n.data), nil
}

// Lstat is Stat that describes a link itself.
func (f *FS) Lstat(name string) (Entry, error) {
	clean := f.at(name)
	if _, _, ok := f.mounted(clean); ok {
		return f.Stat(name)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err != nil {
		return Entry{}, wrap("lstat", name, err)
	}
	return f.owned(n.entry(path.Base(clean))), nil
}

// Resolve gives the path that a name leads to, without links.
func (f *FS) Resolve(name string) string {
	if f.place != nil { // the mapping cannot be reversed
		return Clean(name)
	}
	return f.local(f.resolve(name))
}

// resolve is Resolve on the volume.
func (f *FS) resolve(name string) string { return f.follow(f.global(name), true, 0) }

// at is the clean path of a name on the volume, with the links above its last element followed.
func (f *FS) at(name string) string { return f.follow(f.global(name), false, 0) }

func (f *FS) follow(clean string, last bool, count int) string {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.links {
		return clean
	}
	for {
		next := f.once(clean, last)
		if count++; next == clean || count > maxLinks {
			return next
		}
		clean = next
	}
}

// once follows the first link on a path; f.mu is held.
func (f *FS) once(clean string, last bool) string {
	at, parts := f.root, elements(clean)
	for i, part := range parts {
		if at = at.children[part]; at == nil || i == len(parts)-1 && !last {
			return clean
		}
		if at.mode&fs.ModeSymlink != 0 {
			target := string(at.data) + "/" + strings.Join(parts[i+1:], "/")
			if !strings.HasPrefix(target, "/") {
				return f.onVolume(f.local("/"+strings.Join(parts[:i], "/")) + "/" + target)
			}
			return f.global(target)
		}
	}
	return clean
}

// Chtimes sets when a file was changed.
func (f *FS) Chtimes(name string, when time.Time) error {
	return f.change("chtimes", name, func(n *node) { n.time = when })
}

// Chown sets the owner of a file, "user" or "user:group"; it stops nobody.
func (f *FS) Chown(name, owner string) error {
	return f.modify(f.resolve(name), true, func() error { return f.chown(name, owner) })
}

// ChownEntry is Chown for one entry. Chown gives away all of a mounted tree.
func (f *FS) ChownEntry(name, owner string) error {
	clean := f.resolve(name)
	tree, inside, _ := f.mounted(clean)
	owned, ok := tree.(interface{ ChownEntry(name, owner string) })
	if !ok || f.readOnly {
		return f.Chown(name, owner)
	}
	return f.modify(clean, true, func() error { owned.ChownEntry(inside, owner); return nil })
}

func (f *FS) chown(name, owner string) error {
	if f.readOnly {
		return wrap("chown", name, ErrReadOnly)
	}
	if tree, _, ok := f.mounted(f.resolve(name)); ok {
		if owned, ok := tree.(Owned); ok {
			owned.Chown(owner)
			return nil
		}
	}
	return f.change("chown", name, func(n *node) { n.owner = owner })
}

// Chmod sets the permission bits of a file that is not mounted.
func (f *FS) Chmod(name string, mode fs.FileMode) error {
	return f.alter(f.resolve(name), func() error {
		return f.change("chmod", name, func(n *node) { n.mode = n.mode&^fs.ModePerm | mode.Perm() })
	})
}

func (f *FS) change(op, name string, do func(*node)) error {
	if f.readOnly {
		return wrap(op, name, ErrReadOnly)
	}
	clean := f.resolve(name)
	if _, _, ok := f.mounted(clean); ok {
		return wrap(op, name, ErrNotPermitted)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	n, err := f.lookup(clean)
	if err == nil {
		do(n)
		f.changes++
	}
	return wrap(op, name, err)
}
