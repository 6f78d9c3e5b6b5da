//go:build !linux

package pgtest

import "syscall"

// unprivileged changes nothing: tests can run as root only on Linux.
func unprivileged(...string) (*syscall.SysProcAttr, error) { return nil, nil }
