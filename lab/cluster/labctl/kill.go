package labctl

var killVerb = &verb{
	name:     "kill",
	args:     "MEMBER...",
	does:     "kill -9 a member's process",
	more:     "The member loses any data that it has not synced to disk. Its data directory is preserved.",
	examples: []string{"lab kill leader", "lab kill m1 m2", "lab kill followers"},
	run:      func(c *call) error { return c.each("killed", c.world.Kill) },
	offers:   members,
}
