package grader

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/observe/damage"
)

// Exception lets one kind of damage remain at the end. Without Machines and Count, it covers every machine.
type Exception struct {
	Kind     damage.Kind `json:"kind"`
	Machines []string    `json:"machines,omitempty"`
	// Count is a number of machines, whichever they are.
	Count int `json:"count,omitempty"`
}

func (e Exception) isUnlimited() bool { return e.Count == 0 && len(e.Machines) == 0 }

func (e Exception) covers(kind damage.Kind) bool {
	return e.Kind == kind || e.Kind == damage.Machine || e.Kind == damage.Member && kind == damage.Removed
}

// skipsAudit reports whether no damage can count.
func (a Allow) skipsAudit() bool {
	return slices.ContainsFunc(a.Broken, func(e Exception) bool { return e.Kind == damage.Machine && e.isUnlimited() })
}

// Unexcused returns the findings that no exception covers. An exception with a count covers the machines of the first
// findings, so it goes to the member that the task took down, and not to one that a later mistake did.
func (a Allow) Unexcused(found []damage.Finding) (left []damage.Finding) {
	covered := make([][]string, len(a.Broken))
	for i, e := range a.Broken {
		covered[i] = slices.Clone(e.Machines)
	}
	for _, f := range found {
		isAtFault := func(machine string) bool { return slices.Contains(f.Machines, machine) }
		excused, spare := false, -1
		for i, e := range a.Broken {
			if !e.covers(f.Kind) {
				continue
			}
			excused = excused || e.isUnlimited() || slices.ContainsFunc(covered[i], isAtFault)
			if (spare < 0 || e.Kind == f.Kind) && len(covered[i]) < e.Count && len(f.Machines) > 0 {
				spare = i
			}
		}
		switch {
		case excused:
		case spare >= 0:
			covered[spare] = append(covered[spare], f.Machines[0])
		default:
			left = append(left, f)
		}
	}
	return left
}

// auditRule describes the audit for the learner.
func (s *Spec) auditRule() string {
	parts := "members, their connections, disks and certificates"
	if s.World.HasComputers() {
		parts = "members, the control plane and kubelets, with their connections, disks, keys and certificates"
	}
	rule := "Leave nothing broken that worked at the start, or that the task repairs: " + parts + ". Each process must " +
		"be able to restart."
	var permissions []string
	for _, kind := range damage.Kinds {
		for _, e := range s.Allow.Broken {
			if e.Kind == kind.Kind && s.Incident == nil { // the exceptions of an incident would reveal its cause
				permissions = append(permissions, e.describe(kind))
			}
		}
	}
	if permissions == nil {
		return rule
	}
	return rule + " At the end, " + strings.Join(permissions, "; ") + "."
}

func (e Exception) describe(kind damage.Description) string {
	noun := "machine"
	if kind.OfMembers {
		noun = "member"
	}
	switch {
	case kind.OfCluster:
		return kind.Permission
	case e.Count == 1:
		return fmt.Sprintf("one %s %s", noun, kind.Permission)
	case e.Count > 1:
		return fmt.Sprintf("%d %ss %s", e.Count, noun, kind.Permission)
	case e.isUnlimited():
		return fmt.Sprintf("any %s %s", noun, kind.Permission)
	}
	return fmt.Sprintf("`%s` %s", strings.Join(e.Machines, "`, `"), kind.Permission)
}
