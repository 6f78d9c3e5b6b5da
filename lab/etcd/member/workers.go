package member

import "time"

// shortestPeriod keeps a configured interval of a few nanoseconds from stalling the simulation.
const shortestPeriod = 100 * time.Millisecond

// every runs a job periodically until the process exits.
func (m *Member) every(period time.Duration, job func()) {
	for m.pauseFor(max(period, shortestPeriod)) {
		m.cfg.Host.WaitWhilePaused()
		job()
	}
}
