//go:build linux || darwin || freebsd

package datadir

import "syscall"

// Free returns the bytes that an unprivileged process can still write under dir.
func FreeSpace(dir string) (int64, error) {
	var stat syscall.Statfs_t
	if err := syscall.Statfs(dir, &stat); err != nil {
		return 0, err
	}
	if stat.Blocks == 0 { // some virtual file systems report no size
		return 0, syscall.ENOTSUP
	}
	return int64(stat.Bavail) * int64(stat.Bsize), nil
}
