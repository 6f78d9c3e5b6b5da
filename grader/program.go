package grader

import "errors"

// A programming exercise is solved by a real client, while the spec's scenario injects faults. Its steps are graded
// once, when the attempt ends.

// IsProgram reports whether the spec is of a programming exercise.
func (s *Spec) IsProgram() bool { return s.Scenario != "" }

func (s *Spec) checkProgram() error {
	if s.IsProgram() && (s.World.HasComputers() || s.World.Secure() || s.Incident != nil) {
		return errors.New("scenario: requires a cluster without a topology or TLS")
	}
	return nil
}

// EndProgram ends an attempt at a programming exercise. The next tick judges the steps and gives the verdict.
func (g *Grader) EndProgram() { g.ended = true }

func (g *Grader) tickProgram(now int64) {
	if !g.begun {
		g.begun = true
		for _, s := range g.steps {
			s.armed, s.state = true, Active
			g.announce(s, "not graded, because the attempt has not ended", now)
		}
	}
	blocked := g.judgeNevers()
	if g.done || !g.ended {
		return
	}
	reached := true
	for _, s := range g.steps {
		s.skipped = !reached
		if reached && g.holdsNow(s) && !blocked {
			g.decide(s, Passed, now)
		} else {
			g.decide(s, Failed, now)
			reached = g.spec.AnyOrder
		}
	}
	g.conclude()
}
