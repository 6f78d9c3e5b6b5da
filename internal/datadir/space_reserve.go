package datadir

import (
	"crypto/rand"
	"errors"
	"io"
	"os"
)

// The code in space*.go measures free disk space and sets some aside for emergencies.

// ReserveBytes is the size of a [Reserve].
const ReserveBytes = 8 << 20

// Reserve is the path of a file that only occupies space. Unlike a free-space threshold, it also
// works when another program fills the disk.
type Reserve string

// Hold creates the file unless it exists.
func (r Reserve) Hold() error {
	if info, err := os.Stat(string(r)); err == nil && info.Size() == ReserveBytes {
		return nil
	}
	file, err := os.OpenFile(string(r), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.CopyN(file, rand.Reader, ReserveBytes) // a file system could compress zeros
	if err = errors.Join(err, file.Close()); err != nil {
		r.Release()
	}
	return err
}

// Release deletes the file and reports whether that freed any space.
func (r Reserve) Release() bool { return os.Remove(string(r)) == nil }
