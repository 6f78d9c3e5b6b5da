package grader

import "quorumlab/lab/observe/damage"

// Version is the format of the exercises that this release compiles.
const Version = 3

// storedVersions are the formats in which a workshop or a recording can have an exercise. They are never converted,
// because a corrected copy must still load in the lab that recorded the runs.
var storedVersions = []int{0, 2, Version}

// allowed returns the exceptions in force. An exercise in an earlier format could not declare exceptions to later
// rules, and those might make it impossible to solve, so it is exempt from them.
func (s *Spec) allowed() Allow {
	allow := s.Allow
	if s.Version == 0 { // the first format had no default rules
		allow = Allow{Delete: []string{"*"}, SeparateClusters: true, Insecure: true}
	}
	if s.Version < 3 {
		allow.Broken = []Exception{{Kind: damage.Machine}}
	}
	return allow
}
