package grader

import "quorumlab/lab/damage"

// Version is the format of the exercises that this release compiles.
const Version = 3

// migrate converts a stored exercise, such as one that a workshop was given by an earlier release. It could not declare
// exceptions to later rules, and those might make it impossible to solve, so it is exempt from them.
func (s *Spec) migrate() {
	if s.Version == 0 { // the first format had no default rules
		s.Version, s.Allow = 2, Allow{Delete: []string{"*"}, SeparateClusters: true, Insecure: true}
	}
	if s.Version == 2 {
		s.Version, s.Allow.Broken = 3, []Exception{{Kind: damage.Machine}}
	}
}
