package transcript

import (
	"fmt"
	"time"

	"quorumlab/lab/observe/scenario"
)

// This file keeps the result of a Kubernetes replay from depending on the seed.

const (
	// quietPeriod is longer than a controller's delay before it retries after a conflict.
	quietPeriod = 150 * time.Millisecond
	// quietTimeout limits the wait for a cluster that never stops writing.
	quietTimeout = 2 * time.Second

	nodeLeasePeriod = 10 * time.Second
	betweenSyncs    = 500 * time.Millisecond // a kubelet syncs once per second
)

// awaitControllers waits until the controllers have reacted to a command that has no recorded duration. Real
// controllers do so while the next kubectl process starts, but the lab's kubectl starts instantly.
func (p *replayPlayer) awaitControllers() error {
	for end := p.passed() + quietTimeout; ; {
		left := min(end, p.lastCommit+quietPeriod) - p.passed()
		if left <= 0 {
			return nil
		}
		if err := p.Advance(int(left / replayTickTakes)); err != nil {
			return err
		}
	}
}

// alignClock waits until the time since boot is a multiple of period, plus offset. Elections take a random time,
// which would otherwise shift all later steps relative to periodic work and to timestamps in whole seconds.
func (p *replayPlayer) alignClock(period, offset time.Duration) error {
	return p.Wait((period + offset - p.passed()%period) % period)
}

// slowDisk slows a member's disk and starts a write that changes no key. A slow disk has no effect until the next
// write, and the cluster's own may be seconds away if its components are restarting.
func (p *replayPlayer) slowDisk(s *scenario.Step, member string) error {
	const write = "etcdctl " + flags + " --command-timeout=100ms del /no-such-key"
	return p.try(s, fmt.Sprintf("lab disk %s slow %gms && { %s || true; }", member, s.FdatasyncDelayMs, write))
}
