package files

import (
	"path"
	"strings"

	"quorumlab/lab"
)

// Changes counts the changes of regular files, of their times and of where they are,
// mounted trees apart.
func (f *FS) Changes() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.changes
}

// Found is a regular file that OfSize has found.
type Found struct {
	Path string // on the whole filesystem
	Data []byte // not to be changed, nor kept
}

// OfSize finds all regular files with one of these sizes, mounted trees apart, in
// the order of their paths.
func (f *FS) OfSize(sizes map[int]bool) []Found {
	f.mu.Lock()
	defer f.mu.Unlock()
	var all []Found
	var down func(at string, n *node)
	down = func(at string, n *node) {
		for name, child := range n.children {
			switch {
			case child.children != nil:
				down(path.Join(at, name), child)
			case child.mode.IsRegular() && sizes[len(child.data)]:
				all = append(all, Found{path.Join(at, name), child.data})
			}
		}
	}
	down("/", f.root)
	lab.SortFunc(all, func(a, b Found) int { return strings.Compare(a.Path, b.Path) })
	return all
}
