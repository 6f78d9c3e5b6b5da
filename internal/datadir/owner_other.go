//go:build !unix

package datadir

import (
	"fmt"
	"os"
)

// InheritOwner does nothing: on Windows, a new file inherits its directory's access control list.
func InheritOwner(string, ...string) error { return nil }

// CheckWritable reports a file that has the read-only attribute. A missing path is not an error.
func CheckWritable(path string) error {
	if info, err := os.Stat(path); err == nil && !info.IsDir() && info.Mode()&0o200 == 0 {
		return fmt.Errorf("cannot write to %s: the file is read-only", path)
	}
	return nil
}

// MakePrivate does nothing, because access control lists decide.
func MakePrivate(string, string) error { return nil }

// OthersCanWrite is false, because access control lists decide.
func OthersCanWrite(string) bool { return false }
