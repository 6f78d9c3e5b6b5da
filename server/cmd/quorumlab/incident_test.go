package main

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
)

func expectInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("expected %q in:\n%s", part, text)
		}
	}
}

func TestPlayIncidentRecordsAGradableRun_slow(t *testing.T) {
	run := filepath.Join(t.TempDir(), "run.json")
	script := "lab status\nssh node01 lab heal\nlab escalate\nlab status\n"
	out, errs, err := quorumlab(t, script, withLab(t, "play", "--incident", "1", "--record", run)...)
	if err != notPassed {
		t.Fatal(err)
	}
	expectInOrder(t, out, `"status" is not available`, `"heal" is not available`, "has ended", "MEMBER")
	expectInOrder(t, errs, "On-call incident (easy)", "0 of 4 points", "Debrief:", "cause", "paged", "Based on")
	graded, _, _ := quorumlab(t, "", withLab(t, "grade", run)...)
	if _, debrief, found := strings.Cut(graded, "Debrief:"); !found || !strings.Contains(errs, debrief) {
		t.Errorf("the replay has another debrief:\n%s", graded)
	}
}

func TestOwnCause_slow(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "unit-disabled")
	if _, _, err := quorumlab(t, "", "exercise", "new", "--incident", dir); err != nil {
		t.Fatal(err)
	}
	list, _, err := quorumlab(t, "", "incident", "list", "--json", "--exercises", dir)
	var causes []struct{ ID string }
	if err != nil || json.Unmarshal([]byte(list), &causes) != nil || !strings.Contains(list, `"id": "unit-disabled"`) {
		t.Fatalf("%v\n%s", err, list)
	}
	script := `lab resolve unit-disable
lab resolve ` + causes[0].ID + `
lab resolve unit-disabled
for h in {{hosts}}; do ssh $h '{{start}}'; done
lab resolve --wait 30s unit-disabled
for h in {{hosts}}; do ssh $h systemctl enable --now etcd; done
lab resolve --wait 30s ` + causes[0].ID + `
`
	out, errs, err := quorumlab(t, script, withLab(t, "play", "--exercise", "unit-disabled", "--exercises", dir)...)
	if err != notPassed {
		t.Fatal(err)
	}
	// A right and a wrong diagnosis get the same feedback, and the last one counts.
	expectInOrder(t, out, `did you mean "unit-disabled"`, "etcd has no leader", "etcd has no leader",
		"the repair would not survive a reboot", "The incident has ended")
	expectInOrder(t, errs, "not passed, 3 of 4 points", `The answer is "Unit disabled"`, "No acknowledged write was lost")
}

func TestInvalidIncidentNumbers(t *testing.T) {
	for _, number := range []string{"0", "-1", "x", "1.5", "1000000000"} {
		_, _, err := quorumlab(t, "", "play", "--incident", number)
		if err == nil || !strings.HasPrefix(err.Error(), "--incident: expected a number from 1") {
			t.Errorf("%q: got %v", number, err)
		}
	}
}

// The repair takes effect after `lab resolve` has returned, and its reboots outlast the time that any attempt gets.
func TestPlayWaitsForTheVerification_slow(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "unit-disabled")
	if _, _, err := quorumlab(t, "", "exercise", "new", "--incident", dir); err != nil {
		t.Fatal(err)
	}
	script := "lab resolve unit-disabled\nfor h in {{hosts}}; do ssh $h systemctl enable --now etcd; done\n"
	_, errs, err := quorumlab(t, script, withLab(t, "play", "--exercise", "unit-disabled", "--exercises", dir)...)
	if err != nil {
		t.Fatal(err)
	}
	expectInOrder(t, errs, ": passed, 4 of 4 points", "Debrief:")
}
