// Package runner types a script into real bash, next to a cluster of real etcd processes with the lab's addresses.
//
// Each run is a sandbox: a copy of the calling program that is process 1 of new user, network, mount and PID
// namespaces. When that process exits, the kernel removes everything that the run made.
package runner

import (
	"errors"
	"io"
	"time"

	"quorumlab/internal/layout"
	"quorumlab/internal/test/realetcd"
)

// ErrUnavailable means that this system cannot isolate a run. There is no fallback.
var ErrUnavailable = errors.New("cannot run real etcd here")

// Options configure a run.
type Options struct {
	Programs map[string]string // the files of etcd, etcdctl and etcdutl, by those names
	// Releases has the directories of those programs by version, and replaces Programs for a script with a topology.
	Releases map[string]string
	Version  string        // of the release that a topology's machines have installed
	Timeout  time.Duration // of the whole run; required
	// NoHealWait makes a network repair return immediately. Otherwise it waits for TCP to retransmit, so that the next
	// command finds what it would in the lab, where a repair resends at once.
	NoHealWait bool
	// NoMaturity starts the script five seconds earlier, before etcd accepts membership changes.
	NoMaturity bool
	Output     io.Writer `json:"-"` // if set, receives the terminal's output after each line
}

// Result is a run in which every line finished.
type Result struct {
	Transcript   realetcd.Transcript
	Measurements []layout.Measurement // of every `lab measure`, like the lab's events
	// Stall is the longest delay of a timer during the script. A long one is a fault that the script did not ask for.
	Stall time.Duration
}
