package main

import (
	"fmt"
	"io"
	"strings"
	"time"
)

// A check is a shell command. In it, {seed} stands for the round's seed, and {seed*N} for the first of N seeds that no
// other round has.
type check struct {
	name    string
	rounds  int // the most that are useful; 0 means no limit
	command string
}

// outcome is how one round of a check ended.
type outcome int

const (
	passed outcome = iota
	failed
	stopped // the budget ran out, or the user interrupted it
)

// tally is what has become of a check.
type tally struct {
	check
	passed  int
	failure string        // the command that failed
	last    time.Duration // of its latest round
	total   time.Duration
	stopped bool
}

// schedule runs checks within a budget.
type schedule struct {
	seed   int
	budget time.Duration // 0 runs one round, however long it takes
	now    func() time.Time
	// run runs a command, for at most limit unless that is 0.
	run func(name, command string, limit time.Duration) outcome
}

// complete gives every check one round, in order, before it repeats any with the next seed. A check is repeated only
// if it has not failed, and is likely to end in time.
func (s schedule) complete(checks []check) []*tally {
	var tallies []*tally
	for _, c := range checks {
		tallies = append(tallies, &tally{check: c})
	}
	end := s.now().Add(s.budget)
	for round, ran := 0, true; ran && (round == 0 || s.budget > 0); round++ {
		ran = false
		for _, t := range tallies {
			var limit time.Duration
			if s.budget > 0 {
				limit = end.Sub(s.now())
			}
			if t.failure != "" || t.rounds > 0 && round >= t.rounds || s.budget > 0 && limit <= t.last*5/4 {
				continue
			}
			ran = true
			if !s.runRound(t, s.seed+round, limit) {
				return tallies
			}
		}
	}
	return tallies
}

// runRound reports whether other checks may follow.
func (s schedule) runRound(t *tally, seed int, limit time.Duration) bool {
	command, start := withSeed(t.command, seed), s.now()
	result := s.run(t.name, command, limit)
	t.last = s.now().Sub(start)
	t.total += t.last
	switch result {
	case passed:
		t.passed++
	case failed:
		t.failure = command
	case stopped:
		t.stopped = true
	}
	return !t.stopped
}

// summarize prints a line for each check, and returns how many failed and how many did not complete a round.
func summarize(w io.Writer, tallies []*tally, seed int) (failures int, incomplete []string) {
	for _, t := range tallies {
		state, detail := "ok", ""
		if t.passed > 0 && strings.Contains(t.command, "{seed") {
			detail = fmt.Sprint("seed ", seed)
			if t.passed > 1 {
				detail = fmt.Sprintf("seeds %d to %d", seed, seed+t.passed-1)
			}
		}
		switch {
		case t.failure != "":
			failures++
			state, detail = "FAIL", "repeat: "+t.failure
		case t.passed == 0:
			incomplete = append(incomplete, t.name)
			state, detail = "----", "did not run"
			if t.stopped {
				detail = "did not finish"
			}
		}
		line := fmt.Sprintf("  %-4s  %-18s %5.0f s  %s", state, t.name, t.total.Seconds(), detail)
		fmt.Fprintln(w, strings.TrimRight(line, " "))
	}
	return failures, incomplete
}
