package shell

import (
	"path"
	"time"
)

// The code in daemon*.go is what supervisors and the programs that they keep know of each
// other. A program ends in one way, whoever asked for it: its Ended is called.

// ProgramStart says what to run.
type ProgramStart struct {
	PID     int
	Args    []string // the program's name first
	Image   string   // of its container; "" if it has none
	Environ []string // NAME=VALUE, sorted
	User    string
	Unit    string // the systemd unit that starts it, if any
	By      Author // who started that unit, or the script that runs the program
	Dir     string // the working directory; "" is the root
	Version string // of the executable or image, without a "v"; set by the machine
	// UnitText is the unit's file and drop-ins, as systemd has loaded them.
	UnitText string
	// IgnoresHangup is set if it starts with SIGHUP ignored, as under nohup. The Go runtime leaves it so.
	IgnoresHangup bool
	// PodNetwork is set if the container has its own loopback interface instead of the machine's.
	PodNetwork bool
	// HostAliases are the container's additions to /etc/hosts: an IP address for each name.
	HostAliases map[string]string
	// Capabilities are those added to the container's defaults, such as NET_ADMIN. A privileged one has ALL.
	Capabilities []string
	// Place gives the file of the machine that the program means by a path.
	Place func(name string) string
	// Resolve, if set, is Place that also follows a symbolic link as the container would.
	Resolve func(string) string
	// Log takes what it prints, line by line. It is called with locks held, and may not
	// wait.
	Log func(line string)
	// Stdout, if set, receives the standard output of a command instead of Log.
	Stdout func(line string)
	// Ended is called once, on a goroutine of its own, with the exit code.
	Ended func(exit int)
}

// Path returns the machine's path for a file that the program names, which may be relative to Dir.
func (s ProgramStart) Path(name string) string {
	if !path.IsAbs(name) {
		name = path.Join("/", s.Dir, name)
	}
	if s.Resolve != nil {
		return s.Resolve(name)
	}
	return s.Place(name)
}

// Program is one that runs.
type Program interface {
	// Stop asks it to end, as SIGTERM does; Kill ends it. Both return at once.
	Stop()
	Kill()
	// Ready tells whether it has said that it is up, as services of type notify do.
	Ready() bool
	// Healthy answers a probe of its health port.
	Healthy(path string) bool
}

// Exit codes of programs that a signal ended.
const (
	ExitHangup = 129
	ExitKilled = 137
	ExitFailed = 1
)

// Backoff grows from one failure to the next: 10 s, 20 s, 40 s up to 5 minutes, and
// begins anew after ten minutes without one.
type Backoff struct {
	delay time.Duration
	last  time.Time
}

// The kubelet's own figures.
const (
	firstDelay  = 10 * time.Second
	longest     = 5 * time.Minute
	forgetAfter = 2 * longest
)

// Wait is how long to wait since the program ended; the first time not at all.
func (b *Backoff) Wait() time.Duration { return b.delay }

// Next notes a restart.
func (b *Backoff) Next(now time.Time) {
	if b.delay == 0 || now.Sub(b.last) > forgetAfter {
		b.delay = firstDelay
	} else {
		b.delay = min(2*b.delay, longest)
	}
	b.last = now
}
