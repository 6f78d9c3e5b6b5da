// Package simtest advances a simulation that runs in the test's own process, inside a testing/synctest bubble.
//
// It does not import lab/cluster, so that the tests of that package can use it.
package simtest

import (
	"time"

	"quorumlab/lab/recording"
)

// Simulation is a *cluster.World.
type Simulation interface{ RunTick() }

// Until runs ticks until done returns true, and reports whether that happened within limit of virtual time.
// It calls done before each tick and after the last one.
func Until(s Simulation, limit time.Duration, done func() bool) bool {
	for ; !done(); limit -= recording.TickMicros * time.Microsecond {
		if limit <= 0 {
			return false
		}
		s.RunTick()
	}
	return true
}

// Await calls f in a new goroutine and runs ticks until it returns. If f takes longer than limit of virtual time, Await
// returns false and leaves it running.
func Await(s Simulation, limit time.Duration, f func()) bool {
	done := make(chan struct{}, 1)
	go func() {
		f()
		done <- struct{}{}
	}()
	return Until(s, limit, func() bool { return len(done) > 0 })
}
