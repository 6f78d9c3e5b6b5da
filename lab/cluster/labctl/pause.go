package labctl

var pauseVerb = &verb{
	name:     "pause",
	args:     "MEMBER...",
	does:     "freeze a member's process (SIGSTOP)",
	more:     "The member stops responding until you resume it. It is not aware of how long it was paused.",
	examples: []string{"lab pause leader"},
	run:      func(c *call) error { return c.each("paused", c.world.Pause) },
	offers:   members,
}
