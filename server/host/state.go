package host

import "bytes"

// State is a world between two ticks: all that another instance of its lab
// needs to go on from there.
type State struct {
	Memory   []byte
	Globals  []uint64 // by number
	NowNanos uint64   // of virtual time since boot
	Random   uint64
	Boot     []byte // what the world has booted from
}

// State copies the world as it is.
//
// Deprecated: Use [Run.WriteState], whose result a host can restore.
func (r *Run) State() (*State, error) {
	s := &State{Memory: bytes.Clone(r.linear.bytes), NowNanos: r.clock.now, Random: r.random.state, Boot: r.boot}
	for _, global := range r.globals() {
		s.Globals = append(s.Globals, global.Get())
	}
	return s, nil
}
