//go:build unix

package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"quorumlab/internal/readable"
)

// InheritOwner gives path the owner of the first model that exists and does not belong to
// root. It does nothing unless this process is root and may change owners.
func InheritOwner(path string, models ...string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	for _, model := range models {
		var owner syscall.Stat_t
		if syscall.Stat(model, &owner) != nil || owner.Uid == 0 {
			continue
		}
		err := os.Lchown(path, int(owner.Uid), int(owner.Gid))
		if errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.EINVAL) {
			return nil // no CAP_CHOWN, or the owner is not mapped into this user namespace
		}
		return err
	}
	return nil
}

// CheckWritable explains why this process cannot read and write path. A missing path is not an error.
func CheckWritable(path string) error {
	const readWrite = 0o6 // R_OK | W_OK
	err := syscall.Access(path, readWrite)
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var info syscall.Stat_t
	if !errors.Is(err, fs.ErrPermission) || syscall.Stat(path, &info) != nil {
		return fmt.Errorf("cannot write to %s: %w", path, err)
	}
	return fmt.Errorf("cannot write to %s: %w (owner UID %d, mode %04o; this process runs as UID %d)",
		path, err, info.Uid, info.Mode&0o777, os.Getuid())
}

// MakePrivate restricts to their owner the files in dir that start with prefix and that every user has access to. A
// file that only its group can also read is left as its administrator has set it.
func MakePrivate(dir, prefix string) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("cannot read %s: %w", dir, readable.WithoutPath(err))
	}
	for _, entry := range entries {
		if !strings.HasPrefix(entry.Name(), prefix) {
			continue
		}
		path := filepath.Join(dir, entry.Name())
		info, err := os.Lstat(path)
		if err != nil || !info.Mode().IsRegular() || info.Mode()&0o007 == 0 {
			continue
		}
		if err := os.Chmod(path, info.Mode()&0o700); err != nil {
			return fmt.Errorf("every user has access to %s, and this process cannot change that (%w): run `chmod 600` on it",
				path, readable.WithoutPath(err))
		}
	}
	return nil
}

// OthersCanWrite reports whether every user can write to path.
func OthersCanWrite(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode()&0o002 != 0
}
