package workshop

import (
	"testing"
	"time"
)

// TestGlance judges how somebody is doing, by what was heard and when.
func TestGlance(t *testing.T) {
	now := time.Unix(1_000_000, 0)
	ago := func(minutes int) time.Time { return now.Add(-time.Duration(minutes) * time.Minute) }
	e := &Edition{Minutes: 10, Steps: []string{"a", "b", "c"}}
	at := func(typed, moved, seen int) *Work {
		return &Work{Passed: 1, Typed: ago(typed), Moved: ago(moved), Seen: ago(seen)}
	}
	for _, c := range []struct {
		name     string
		standing *Standing
		work     *Work
		latest   bool
		is, why  string
	}{
		{"not begun", nil, nil, false, "none", ""},
		{"at it", nil, at(0, 9, 0), true, "working", ""},
		{"silent", nil, at(6, 9, 0), true, "stuck", "No input for 6 min"},
		{"long at a step", nil, at(0, 11, 0), true, "stuck", "At step 2 for 11 min"},
		{"after the last step", nil, &Work{Passed: 3, Typed: now, Moved: ago(11), Seen: now}, true,
			"stuck", "All steps done for 11 min, but not passed"},
		{"gone", nil, at(0, 30, 4), true, "away", ""},
		{"at another exercise", nil, at(9, 30, 9), false, "begun", ""},
		{"handed in", &Standing{Waiting: 1}, at(9, 30, 9), true, "waiting", ""},
		{"passed", &Standing{Earned: true, Waiting: 1}, at(9, 30, 9), true, "passed", ""},
	} {
		if g := glance(now, e, c.standing, c.work, 1, c.latest); g.Is != c.is || g.Why != c.why {
			t.Errorf("%s: %s (%s), expected %s (%s)", c.name, g.Is, g.Why, c.is, c.why)
		}
	}
}
