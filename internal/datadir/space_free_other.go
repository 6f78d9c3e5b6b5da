//go:build !(linux || darwin || freebsd || windows)

package diskspace

import "errors"

// Free is not available on this system.
func Free(string) (int64, error) { return 0, errors.ErrUnsupported }
