package etcdproc

// SetPower switches a machine that has no operating system. Without power, it answers nothing, not even with a reset.
// When the power returns, a member that was running starts again, as an enabled service would.
func (rt *Runtime) SetPower(name string, on bool) error {
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	n.host.Power(on)
	rt.mu.Lock()
	restart := on && n.interrupted
	n.interrupted = !on && (n.interrupted || n.proc != nil && !n.stopping)
	rt.mu.Unlock()
	if restart {
		return rt.Start(name, nil)
	} else if !on {
		rt.Down(n, "no power")
	}
	return nil
}
