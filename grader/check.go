package grader

// Inspector examines the cluster itself, where conditions see only its events. cluster.World.NewInspector returns one.
type Inspector interface {
	// RunCheck runs a check script. found explains a failure, and stale reports whether the script's inputs changed.
	RunCheck(script string) (passed bool, found string, stale func() bool)
	// The remaining methods return one sentence for each violation of a default rule.
	DataViolations(mayChange, mayDelete []string) []string
	ClusterViolations() []string
	SecurityViolations() []string
}

const (
	// pollMicros is how often a check's inputs are compared. They are also compared when a command exits.
	pollMicros = 1_000_000
	// maxAgeMicros is how long a result is reused, because the clock is an input that cannot be compared.
	maxAgeMicros = 20_000_000
)

// check is a step's script and its most recent result.
type check struct {
	script string
	passed bool
	found  string
	stale  func() bool // nil before the first run

	ranMicros, polledMicros int64
}

// passes returns a check's result, and runs the script only if that result may be outdated.
func (g *Grader) passes(c *check) bool {
	now := g.model.NowMicros()
	if c.stale != nil && now < c.polledMicros+pollMicros && c.polledMicros >= g.activity.lastMicros {
		return c.passed
	}
	c.polledMicros = now
	if c.stale == nil || now >= c.ranMicros+maxAgeMicros || c.stale() {
		c.passed, c.found, c.stale = g.inspector.RunCheck(c.script)
		c.ranMicros = now
	}
	return c.passed
}

// holdsNow is holds without reusing the result of a check from an earlier tick.
func (g *Grader) holdsNow(s *step) bool {
	if s.check != nil && s.check.ranMicros < g.model.NowMicros() {
		s.check.stale = nil
	}
	holds, err := g.holds(s)
	return holds && err == nil
}
