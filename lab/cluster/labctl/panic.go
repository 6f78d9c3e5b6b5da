package labctl

var panicVerb = &verb{
	name:     "panic",
	does:     "crash the lab on purpose, to see what that looks like",
	examples: []string{"lab panic"},
	run:      (*call).panic,
}

func (c *call) panic() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	go panic("lab panic: this crash was on purpose")
	<-c.Ctx.Done()
	return errInterrupted
}
