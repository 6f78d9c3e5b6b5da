//go:build !wasip1

package main

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/grader"
)

// An attempt that only a new start can help must end. Otherwise its goal reads "Not met yet" forever.
func TestAttemptsThatCannotPassEnd(t *testing.T) {
	all, executor := builtInExercises(t), native(t)
	for _, test := range []struct{ attempt, reason string }{
		{"snapshot-restore/verifies-after-wipe", "before you verified"},
		{"snapshot-restore/no-backup", "before you verified"},
		{"force-new-cluster/copy-too-late", "before you saved"},
		{"incident-one-down/no-backup", "before you saved"},
		{"incident-two-down/wiped-before-the-snapshot", "before you saved"},
		{"incident-no-backup/start-empty", "before you saved"},
		{"move-the-leader/kill-the-heir-too", "half a second"},
		{"rolling-restart/leader-without-handing-over", "half a second"},
		{"tune-the-timeouts/killed-for-the-rollout", "for a second"},
		{"tls-expired/restart-everything", "was restarted"},
		{"unknown-write/deleted-and-paid-again", "paid twice"},
		{"tune-the-timeouts/killed-last", "for a second"},
		{"old-snapshot/every-number", "more than twice"},
		{"three-leaders-in-a-row/all-at-once", "Too many members are down"},
		{"runbook-roll/leader-without-handing-over", "half a second"},
		{"runbook-slow/leader-killed", "half a second"},
		{"runbook-restore/no-copy", "before you saved"},
		{"runbook-restore/restored-unverified", "before you verified"},
		{"kill-the-leader/wipe-two", "disk was wiped"},
		{"kill-the-leader/in-a-new-cluster", "disk was wiped"},
		{"kill-the-leader/remove-a-follower", "added or removed"},
		{"kill-the-leader/add-a-member", "added or removed"},
		{"put-and-get/in-a-new-cluster", "Every disk was wiped"},
		{"compare-and-swap/in-a-new-cluster", "Every disk was wiped"},
		{"stale-read/in-a-new-cluster", "Every disk was wiped"},
	} {
		t.Run(test.attempt, func(t *testing.T) {
			e, script := wrongAttempt(all, test.attempt)
			verdict := verdictOf(t, executor, e, script)
			if !verdict.Complete || verdict.Passed {
				t.Fatalf("the attempt has not failed, and is at the step %q", verdict.StopsAt())
			}
			if !slices.ContainsFunc(verdict.Violations, func(v grader.Violation) bool { return strings.Contains(v.Text, test.reason) }) {
				t.Errorf("violations: %+v, want %q in one", verdict.Violations, test.reason)
			}
		})
	}
}
