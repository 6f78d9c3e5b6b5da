package grader

import (
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func TestNearestMiss(t *testing.T) {
	// Each word is what is seen in one second. Its length is the progress.
	for seen, want := range map[string]string{
		"a a":          "a",
		"a b c":        "c",
		"a bb ccc":     "ccc",
		"a b b c a":    "you came closest from 0:01 to 0:02: b. Now a",
		"a bb bb cc d": "you came closest at 0:03: cc. Now d",
		"aa aa b":      "you came closest from 0:00 to 0:01: aa. Now b",
		"aa b aa":      "aa",
	} {
		var n nearestMiss
		for i, text := range strings.Fields(seen) {
			n.note(finding{text, len(text)}, int64(i)*1e6)
		}
		if got := n.describe(); got != want {
			t.Errorf("%s: got %q, want %q", seen, got, want)
		}
	}
}

func TestExplanationLastsUntilTheNextCommand(t *testing.T) {
	r := newOutcomeRun(t, nil)
	r.explain = func(Unmet) string { return "m1 is down." }
	r.requestCheck()
	if got := r.report.Verdict().Explanation; got != "m1 is down." {
		t.Errorf("after the check: %q", got)
	}
	r.report.Observe(&event.Event{Type: event.Ready})
	r.report.Observe(&event.Event{Type: event.Command, Session: 1})
	if got := r.report.Verdict().Explanation; got != "" {
		t.Errorf("after a command: %q", got)
	}
}

func TestCheckNamesARepairThatDidNotHelp(t *testing.T) {
	r := newOutcomeRun(t, func(s *Spec) { s.Fault = "hidden" })
	r.explain = func(Unmet) string { return "" }
	for range 2 {
		r.Observe(&event.Event{T: r.now, Type: event.Change, Text: "renew other"})
	}
	r.requestCheck()
	if got := r.report.Verdict().Explanation; !strings.HasSuffix(got, "after you ran `renew other`.") {
		t.Errorf("got %q", got)
	}
}
