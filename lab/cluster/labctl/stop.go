package labctl

var stopVerb = &verb{
	name:     "stop",
	args:     "MEMBER...",
	does:     "stop a member's process gracefully (SIGTERM)",
	more:     "If the member is the leader, it transfers leadership first. That, or an open watch, can take up to 7 seconds.",
	examples: []string{"lab stop m3", "lab stop all"},
	run:      func(c *call) error { return c.each("stopped", c.stop) },
	offers:   members,
}

// stop waits for a member to exit. Ctrl-C ends the wait, but the member already has the signal.
func (c *call) stop(name string) error {
	exited := make(chan error, 1)
	go func() { exited <- c.world.Stop(name) }()
	select {
	case err := <-exited:
		return err
	case <-c.Ctx.Done():
		c.Notice(name + " already has the signal, and will still stop")
		return errInterrupted
	}
}
