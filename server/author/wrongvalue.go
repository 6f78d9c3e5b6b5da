package author

import (
	"fmt"
	"slices"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
)

// This file tests that a goal fails for a wrong value. A run of the draft cannot show that: the default rules would
// reject most wrong values, whatever the goal says.

// acceptedWrongValues returns a problem for each goal that is still met after one of its keys has got another value.
func (d *Draft) acceptedWrongValues() (problems []string) {
	end := d.states.end
	for _, g := range d.goals {
		for _, key := range g.fixedKeys {
			right, exists := end.keys[key]
			if !exists {
				right = event.Op{Op: "delete", Key: key}
			}
			end.apply(event.Op{Op: "put", Key: key, Value: "not " + right.Value})
			rejected := slices.ContainsFunc(g.clauses, func(c clause) bool { return c.until != "" && !end.holds(c.until) })
			end.apply(right)
			if !rejected {
				problems = append(problems, fmt.Sprintf("Step %s also accepts a wrong value for `%s`.", g.id, readable.Text(key)))
			}
		}
	}
	return problems
}

// apply changes a key for the conditions only.
func (s *state) apply(op event.Op) {
	s.model.Observe(&event.Event{Type: event.KV, Rev: s.revision, Ops: []event.Op{op}})
}
