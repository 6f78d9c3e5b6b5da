package etcdutl

import (
	"fmt"
	"time"

	"quorumlab/lab/etcd/tool"
)

// lockPatience is after how long `defrag` says what it waits for.
const lockPatience = time.Second

// exitLockTimeout is the status of a Go program that panics, which is how --timeout ends.
const exitLockTimeout = 2

// awaitLock waits until no member has a database file open, as bbolt waits for the
// lock of the file; hint, if there is one, is printed when that takes long.
func (u *utl) awaitLock(file, hint string) error {
	for waited := time.Duration(0); u.world.Locked(u.Path(file)); waited += lockLook {
		if u.lockTimeout > 0 && waited >= u.lockTimeout {
			fmt.Fprint(u.Stderr, "panic: failed to open database\n\ngoroutine 1 [running]:\n")
			return &tool.Exit{Code: exitLockTimeout}
		}
		if waited == lockPatience && hint != "" && u.Simulated().Minor < 7 {
			fmt.Fprint(u.Stderr, hint)
		}
		if err := u.Sleep(lockLook); err != nil {
			return &tool.Exit{Code: tool.ExitSignal}
		}
	}
	return nil
}

// lockLook is bbolt's pause between two attempts (flockRetryTimeout).
const lockLook = 50 * time.Millisecond
