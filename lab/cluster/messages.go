package cluster

import (
	"time"

	"quorumlab/lab/network"
)

// What can be done to single messages, and to the time members wait for them.

// DropMessage loses a message that is in flight; again is when TCP sends it anew.
func (w *World) DropMessage(id uint64) (again time.Duration, err error) {
	return w.net.DropMessage(id)
}

// DelayMessage lets a message that is in flight arrive later.
func (w *World) DelayMessage(id uint64, by time.Duration) error {
	return w.net.DelayMessage(id, by)
}

// Next lets the next message of a kind from one host to another be dropped, or
// arrive later.
func (w *World) Next(kind, from, to string, delay time.Duration) error {
	return w.net.Order(network.Order{Msg: kind, From: from, To: to, Delay: delay})
}

// Awaits reports whether a call of [World.Next] still waits for its message.
func (w *World) Awaits(kind, from, to string, delay time.Duration) bool {
	return w.net.Pending(network.Order{Msg: kind, From: from, To: to, Delay: delay})
}
