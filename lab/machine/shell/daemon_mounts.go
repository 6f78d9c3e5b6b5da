package shell

import (
	"path"
	"strings"
)

// Mounts maps clean, absolute paths in a container to paths on its machine. It must include "/".
type Mounts map[string]string

// Place returns the machine's path for a file in the container.
func (m Mounts) Place(name string) string {
	name = path.Clean("/" + name)
	dir := name
	for m[dir] == "" && dir != "/" {
		dir = path.Dir(dir)
	}
	return path.Join(m[dir], strings.TrimPrefix(name, dir))
}
