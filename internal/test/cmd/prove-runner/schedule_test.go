package main

import (
	"fmt"
	"os"
	"os/signal"
	"strings"
	"testing"
	"time"
)

// simulate runs commands of the form "NAME MINUTES SEED" on a virtual clock. The check named "bad" fails.
func simulate(budget time.Duration, checks ...check) (order, summary string) {
	var now time.Time
	s := schedule{seed: 7, budget: budget, now: func() time.Time { return now }}
	s.run = func(name, command string, limit time.Duration) outcome {
		var minutes time.Duration
		var seed int
		_, _ = fmt.Sscan(command, &minutes, &seed)
		order += fmt.Sprint(name, seed, " ")
		if limit > 0 && minutes*time.Minute > limit {
			now = now.Add(limit)
			return stopped
		}
		now = now.Add(minutes * time.Minute)
		return map[string]outcome{"bad": failed}[name]
	}
	var out strings.Builder
	summarize(&out, s.complete(checks), s.seed)
	return strings.TrimSpace(order), strings.Join(strings.Fields(out.String()), " ")
}

func TestSchedule(t *testing.T) {
	checks := []check{{"a", 0, "2 {seed}"}, {"bad", 0, "1 {seed}"}, {"b", 2, "1 {seed*10}"}, {"c", 0, "10 {seed}"}}
	const failure = " FAIL bad 60 s repeat: 1 7 "
	for _, test := range []struct {
		budget         time.Duration
		order, summary string
	}{
		{0, "a7 bad7 b70 c7", "ok a 120 s seed 7" + failure + "ok b 60 s seed 7 ok c 600 s seed 7"},
		{22 * time.Minute, "a7 bad7 b70 c7 a8 b80 a9 a10",
			"ok a 480 s seeds 7 to 10" + failure + "ok b 120 s seeds 7 to 8 ok c 600 s seed 7"},
		{210 * time.Second, "a7 bad7 b70", "ok a 120 s seed 7" + failure + "---- b 30 s did not finish ---- c 0 s did not run"},
	} {
		if order, summary := simulate(test.budget, checks...); order != test.order || summary != test.summary {
			t.Errorf("with %v:\n%s\n%s", test.budget, order, summary)
		}
	}
}

func TestSuccessNeedsACompletedCheck(t *testing.T) {
	for _, test := range []struct {
		failures, incomplete int
		succeeds             bool
	}{{0, 0, true}, {0, 1, true}, {0, 2, false}, {1, 0, false}} {
		if err := conclude(2, test.failures, test.incomplete); (err == nil) != test.succeeds {
			t.Errorf("%+v: %v", test, err)
		}
	}
}

func TestBadSettingsAreNamed(t *testing.T) {
	_, noUnit := newSchedule("45", "")
	_, zero := newSchedule("45m", "0")
	_, typo := choose(checks(limits{}), "race,fuz")
	for want, err := range map[string]error{`BUDGET: expected`: noUnit, `SEED: expected`: zero, `named "fuz"`: typo} {
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestAStoppedCheckLeavesNoProcess(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.MkdirAll(logs, 0o777); err != nil {
		t.Fatal(err)
	}
	// As prove does. If the test was started with SIGINT ignored, its commands would otherwise inherit that.
	_, stop := signal.NotifyContext(t.Context(), os.Interrupt)
	defer stop()
	// The child ignores SIGINT, and would write the file after a second. Without the trap, SIGINT would end its sleep.
	const script = "(trap '' INT; sleep 1; touch survived) >/dev/null 2>&1 & sleep 60"
	if got := run(t.Context(), "slow", script, 100*time.Millisecond); got != stopped {
		t.Errorf("got outcome %d", got)
	}
	if got := run(t.Context(), "after", "sleep 1.2; test ! -e survived", 0); got != passed {
		t.Error("the child has survived")
	}
}
