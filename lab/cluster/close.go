//go:build !wasip1

package cluster

import "time"

// Close powers off every machine and waits for the simulation's goroutines to exit, which a testing/synctest bubble
// requires. lab.wasm does not need it, because a host discards the whole instance.
func (w *World) Close() {
	for _, n := range w.etcd.Nodes() {
		if w.etcd.Process(n) != nil {
			w.etcd.Down(n, "the simulation was closed")
		}
	}
	for _, m := range w.fleet.All() {
		m.Power(false)
	}
	w.shell.Close()
	for range 20 * time.Second / Tick { // long enough for pending requests to time out
		w.RunTick()
	}
	w.net.Close()
}
