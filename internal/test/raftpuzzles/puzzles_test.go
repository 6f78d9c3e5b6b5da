package raftpuzzles

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"slices"
	"testing"
	"testing/synctest"
)

// reign is one leader's time in office, as in static/src/page/puzzles/history.ts.
type reign struct {
	Term    uint64
	Leader  int
	Appends int
	Sent    []uint64
}

type puzzle struct {
	Seed     int
	Ask      string
	Reigns   []reign
	Logs     logs
	Running  []int
	Follower int
	Answer   []int // members, indexes, or the commit index alone
}

func TestAnswers_slow(t *testing.T) {
	observers := map[string]func(*testing.T, puzzle, *cluster) []int{
		"election": winners, "commit": commitIndex, "risk": overwritable, "repair": discarded,
	}
	cases, err := os.ReadFile("testdata/cases.jsonl")
	if err != nil || len(cases) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for line := range bytes.Lines(cases) {
		var p puzzle
		if err := json.Unmarshal(line, &p); err != nil {
			t.Fatal(err)
		}
		t.Run(fmt.Sprint(p.Ask, "/", p.Seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				wantLogs(t, play(t, p.Reigns).crash(), p.Logs)
				if got := observers[p.Ask](t, p, play(t, p.Reigns)); !slices.Equal(got, p.Answer) {
					t.Errorf("with the logs %v, raft gives %v, but the puzzle says %v", p.Logs, got, p.Answer)
				}
			})
		})
	}
}

// TestFigure8 plays the table of content/raft-safety/lesson.md, and its other ending.
func TestFigure8(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		history := []reign{
			{Term: 2, Leader: 1, Appends: 1, Sent: []uint64{2, 2, 1, 1, 1}},
			{Term: 3, Leader: 5, Appends: 1, Sent: []uint64{1, 1, 1, 1, 2}},
			{Term: 4, Leader: 1, Appends: 1, Sent: []uint64{3, 2, 2, 1, 1}},
		}
		c := play(t, history)
		commit, onMajority := c.candidate.CommitIndex(), c.crash()
		wantLogs(t, onMajority, logs{{1, 2, 4}, {1, 2}, {1, 2}, {1}, {1, 3}})
		if c.acked[1] != 2 || c.acked[2] != 2 || commit >= 2 {
			t.Errorf("the leader saw %v acknowledged and committed %d; want index 2 from m2 and m3, uncommitted", c.acked, commit)
		}
		c = campaign(t, onMajority, 5, 5, everyone)
		c.replicate(0, everything)
		wantLogs(t, c.crash(), slices.Repeat(logs{{1, 3, 5}}, 5))

		c = play(t, history)
		c.replicate(0, []uint64{3, 3, 3, 1, 1})
		commit = c.candidate.CommitIndex()
		c = campaign(t, c.crash(), 5, 5, everyone)
		if commit != 3 || c.won() {
			t.Errorf("with term 4 on a majority, the commit index is %d and m5 won: %t; want 3 and false", commit, c.won())
		}
		c.crash()
	})
}

// play runs the reigns from the initial logs, and leaves the last leader in office.
func play(t *testing.T, reigns []reign) (c *cluster) {
	disks := slices.Repeat(logs{{1}}, len(everyone))
	for _, r := range reigns {
		if c != nil {
			disks = c.crash()
		}
		c = campaign(t, disks, r.Term, r.Leader, everyone)
		if !c.won() {
			t.Fatalf("m%d cannot win term %d with the logs %v", r.Leader, r.Term, c.crash())
		}
		c.replicate(r.Appends-1, r.Sent)
	}
	return c
}

func wantLogs(t *testing.T, got, want logs) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("the logs are %v, want %v", got, want)
	}
}

func (p puzzle) last() reign { return p.Reigns[len(p.Reigns)-1] }

func winners(t *testing.T, p puzzle, c *cluster) (members []int) {
	disks := c.crash()
	for _, m := range p.Running {
		next := campaign(t, disks, p.last().Term+1, m, p.Running)
		if next.won() {
			members = append(members, m)
		}
		next.crash()
	}
	return members
}

func commitIndex(_ *testing.T, _ puzzle, c *cluster) []int {
	defer c.crash()
	// The puzzle's leader starts at 1. A restarted node starts at 0, because the commit index is not stored.
	return []int{max(1, int(c.candidate.CommitIndex()))}
}

// overwritable lets each survivor try to succeed the leader. A winner then repairs the old leader's log.
func overwritable(t *testing.T, p puzzle, c *cluster) (indexes []int) {
	disks, old := c.crash(), p.last()
	for _, m := range everyone {
		if m == old.Leader {
			continue
		}
		next := campaign(t, disks, old.Term+1, m, everyone)
		next.replicate(0, everything)
		indexes = append(indexes, lost(disks[old.Leader-1], next.crash()[old.Leader-1])...)
	}
	slices.Sort(indexes)
	return slices.Compact(indexes)
}

func discarded(_ *testing.T, p puzzle, c *cluster) []int {
	c.replicate(0, everything)
	return lost(p.Logs[p.Follower-1], c.crash()[p.Follower-1])
}

// lost returns the indexes of the entries that a log no longer has.
func lost(before, after []uint64) (indexes []int) {
	for i, term := range before {
		if i >= len(after) || after[i] != term {
			indexes = append(indexes, i+1)
		}
	}
	return indexes
}
