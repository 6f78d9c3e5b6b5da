package labctl

import (
	"slices"
	"strings"

	"quorumlab/lab/recording"
)

// concealer is a World that can hide its faults from the caller, as it does in an exam.
type concealer interface {
	Concealed() bool
}

// concealed reports whether the command may show only what real tools would. It can still change everything.
func (c *call) concealed() bool {
	world, ok := c.world.(concealer)
	return ok && world.Concealed()
}

// observedState is what an operator can tell without a diagnosis: whether the process runs, and whether it responds.
func observedState(m Member) string {
	if m.State == "paused" || m.State == "up" && slices.Contains(m.Dropped, recording.ClientPort) {
		return "unreachable"
	}
	return m.State
}

// observedRow is a member's row in lab status, with no more than `etcdctl endpoint status` reports. That does not tell
// a candidate from a follower.
func observedRow(m Member) string {
	state := observedState(m)
	if state != "up" {
		return m.Name + "\t" + state + strings.Repeat("\t-", 7)
	}
	if m.Role != "leader" {
		m.Role = "follower"
	}
	return statusRow(m)
}
