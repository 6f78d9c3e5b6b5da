package runner

import (
	"cmp"
	"fmt"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// defaultFsync is the lab's.
const defaultFsync = time.Millisecond

// walFileBytes is etcd's wal.SegmentSizeBytes.
const walFileBytes = 64_000_000

// disk delays the fsync and fdatasync calls of a member, with seccomp_unotify(2). Unlike a tracer, that slows no other
// call, and a change applies immediately. As in the lab, a call in progress keeps the delay that it began with.
type disk struct {
	healthy time.Duration
	fsync   atomic.Int64 // a time.Duration; 0 while the disk is healthy
}

// The kernel's seccomp_notif and seccomp_notif_resp.
type (
	notification struct {
		id uint64
		_  [72]byte
	}
	notificationResponse struct {
		id    uint64
		_     [12]byte
		flags uint32
	}
)

// attach applies the disk to the processes that this thread starts.
func (d *disk) attach() error {
	const load, ifEqual, result = unix.BPF_LD | unix.BPF_ABS, unix.BPF_JMP | unix.BPF_JEQ, unix.BPF_RET
	filter := []unix.SockFilter{
		{Code: load}, // the number of the call
		{Code: ifEqual, K: unix.SYS_FSYNC, Jt: 1},
		{Code: ifEqual, K: unix.SYS_FDATASYNC, Jf: 1},
		{Code: result, K: unix.SECCOMP_RET_USER_NOTIF},
		// If it cannot allocate them, etcd makes sparse WAL files, which saves 128 MB of memory per member.
		{Code: ifEqual, K: unix.SYS_FALLOCATE, Jf: 3},
		{Code: load, K: 40}, // the low half of the length, on a little-endian machine
		{Code: ifEqual, K: walFileBytes, Jf: 1},
		{Code: result, K: unix.SECCOMP_RET_ERRNO | uint32(unix.ENOTSUP)},
		{Code: result, K: unix.SECCOMP_RET_ALLOW},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	listener, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER,
		unix.SECCOMP_FILTER_FLAG_NEW_LISTENER, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return fmt.Errorf("seccomp: %w", errno)
	}
	go d.serve(listener)
	return nil
}

// serve returns when the process has exited. It leaves the listener open, because a timer may still use it.
func (d *disk) serve(listener uintptr) {
	for {
		ready := []unix.PollFd{{Fd: int32(listener), Events: unix.POLLIN}}
		if _, err := unix.Poll(ready, -1); err != nil {
			continue // interrupted
		}
		if ready[0].Revents&unix.POLLHUP != 0 {
			return
		}
		var call notification
		if !ioctl(listener, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&call)) {
			continue
		}
		due := time.Now().Add(cmp.Or(time.Duration(d.fsync.Load()), d.healthy))
		go func() {
			timer := newPreciseTimer()
			defer timer.close()
			timer.sleepUntil(due)
			response := notificationResponse{id: call.id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
			ioctl(listener, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&response))
		}()
	}
}

// ioctl fails if a signal has ended or restarted the member's call.
func ioctl(listener, request uintptr, argument unsafe.Pointer) bool {
	for {
		_, _, errno := unix.Syscall(unix.SYS_IOCTL, listener, request, uintptr(argument))
		if errno != unix.EINTR {
			return errno == 0
		}
	}
}
