package checkpoint

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"

	"quorumlab/internal/datadir"
)

const (
	// maxAge is how long a checkpoint is kept without use.
	maxAge = 7 * 24 * time.Hour
	// abandonedAfter is the age at which a temporary file must belong to a process that was killed.
	abandonedAfter = time.Minute
	// minFreeBytes is the disk space that checkpoints leave to everything else, above all to a workshop's database.
	minFreeBytes = 1 << 30
)

// Dir stores checkpoints as files. It is safe for concurrent use, also by several processes, and it never touches a
// file that is not a checkpoint. Whoever can write to the directory can change the result of a run.
type Dir struct {
	Path     string
	MaxBytes int64
	// Warn, if set, gets the errors that make a run slower.
	Warn func(error)

	free func(path string) (int64, error) // replaces diskspace.Free in tests
}

// Cache is the part of a [Dir] that holds one owner's checkpoints. A nil Cache holds none.
type Cache struct {
	dir   *Dir
	owner string
}

var (
	ownerPattern = regexp.MustCompile(`^[\w-]{1,64}$`)
	// A name has the owner, the hash of the recording so far, and the tick.
	namePattern = regexp.MustCompile(`^([\w-]+)\.([0-9a-f]{64})\.(\d{1,9})\.checkpoint(\.\d+)?$`)
)

// For returns an owner's checkpoints, or nil if none can be stored.
func (d *Dir) For(owner string) *Cache {
	if d == nil || d.MaxBytes <= 0 || !ownerPattern.MatchString(owner) {
		return nil
	}
	return &Cache{dir: d, owner: owner}
}

type entry struct {
	fs.DirEntry
	owner, prefix string
	ticks         int
	temporary     bool
}

func (c *Cache) name(prefix string, ticks int) string {
	return fmt.Sprintf("%s.%s.%d.checkpoint", c.owner, prefix, ticks)
}

func (d *Dir) list() (all []entry) {
	files, _ := os.ReadDir(d.Path) // saving reports a directory that is unusable
	for _, file := range files {
		if parts := namePattern.FindStringSubmatch(file.Name()); parts != nil {
			ticks, _ := strconv.Atoi(parts[3])
			all = append(all, entry{file, parts[1], parts[2], ticks, parts[4] != ""})
		}
	}
	return all
}

func (d *Dir) warn(err error) {
	if err != nil && d.Warn != nil && !errors.Is(err, fs.ErrNotExist) { // anyone may remove a checkpoint at any time
		d.Warn(err)
	}
}

func (d *Dir) remove(name string) { d.warn(os.Remove(filepath.Join(d.Path, name))) }

// spareBytes is negative if the disk is too full for checkpoints.
func (d *Dir) spareBytes() int64 {
	measure := datadir.FreeSpace
	if d.free != nil {
		measure = d.free
	}
	free, err := measure(d.Path)
	if err != nil {
		return d.MaxBytes
	}
	return free - minFreeBytes
}

// write creates a file under a temporary name, and renames it when it is complete. It does not sync the file, because
// readers verify its checksum.
func (d *Dir) write(name string, content func(io.Writer) error) error {
	if err := os.MkdirAll(d.Path, 0o700); err != nil {
		return err
	}
	defer d.Trim()
	if d.spareBytes() < 0 {
		return fmt.Errorf("%s: less than %d MB of disk space is free", d.Path, minFreeBytes>>20)
	}
	file, err := os.CreateTemp(d.Path, name+".*")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	if err := errors.Join(content(file), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), filepath.Join(d.Path, name))
}

// Trim removes expired checkpoints, and then the least recently used ones until the limits on size and free space hold.
func (d *Dir) Trim() {
	var kept []fs.FileInfo
	var total int64
	for _, e := range d.list() {
		info, err := e.Info()
		switch {
		case err != nil:
		case time.Since(info.ModTime()) > maxAge, e.temporary && time.Since(info.ModTime()) > abandonedAfter:
			d.remove(e.Name())
		case info.Size() > d.MaxBytes: // evicting others would not make room for it
			d.remove(e.Name())
		case !e.temporary:
			kept, total = append(kept, info), total+info.Size()
		}
	}
	slices.SortFunc(kept, func(a, b fs.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	for limit := min(d.MaxBytes, total+d.spareBytes()); total > limit && len(kept) > 0; kept = kept[1:] {
		d.remove(kept[0].Name())
		total -= kept[0].Size()
	}
}

// Owners returns everyone who has a checkpoint.
func (d *Dir) Owners() (owners []string) {
	for _, e := range d.list() {
		owners = append(owners, e.owner)
	}
	return slices.Compact(owners) // the list is sorted by name
}

// Erase removes the checkpoints, including incomplete ones, that erased selects by their owner and their last use.
func (d *Dir) Erase(erased func(owner string, used time.Time) bool) {
	for _, e := range d.list() {
		if info, err := e.Info(); err == nil && erased(e.owner, info.ModTime()) {
			d.remove(e.Name())
		}
	}
}
