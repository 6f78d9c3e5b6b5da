package runner

import (
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// preciseTimer is a timerfd(2). Go's own timers fire up to a millisecond late, which is more than the round trip within
// a site. It is not safe for concurrent use.
type preciseTimer struct {
	fd   int
	file *os.File
}

func newPreciseTimer() preciseTimer {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	exitOn(err, 1)
	return preciseTimer{fd, os.NewFile(uintptr(fd), "timer")}
}

// lateness adds up how late this sandbox's packets and fsyncs have been, as a time.Duration.
var lateness atomic.Int64

func (t preciseTimer) sleepUntil(due time.Time) {
	if d := time.Until(due); d > 0 {
		exitOn(unix.TimerfdSettime(t.fd, 0, &unix.ItimerSpec{Value: unix.NsecToTimespec(int64(d))}, nil), 1)
		var expirations [8]byte
		_, err := t.file.Read(expirations[:])
		exitOn(err, 1)
	}
	lateness.Add(int64(time.Since(due)))
}

func (t preciseTimer) close() { t.file.Close() }
