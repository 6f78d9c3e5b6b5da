package processtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/internal/test/built"
	"quorumlab/internal/test/crowd"
	"quorumlab/internal/test/simtest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop/store"
)

func TestTheServerGradesByReplay(t *testing.T) {
	SQLiteOnly(t)
	run := solved(t)
	_, server, people := fullRoom(t, "Solved", "Unsolved")
	for i, want := range []string{"passed", "open"} {
		own, err := people[i].Own(t.Context(), run)
		NoError(t, err)
		if want == "open" {
			replaceIn(own.Inputs[1:], "lab kill leader", "lab until leader")
		}
		NoError(t, people[i].HandIn(t.Context(), own))
		until(t, "the run is graded", func() bool { return standing(t, people[i]) != "waiting" })
		if got := standing(t, people[i]); got != want {
			t.Errorf("%s: %s, want %s", people[i].Name, got, want)
		}
	}
	NoError(t, server.Stop())
}

// replaceIn replaces text in some inputs. The first input of a run holds the exercise, with commands in its hints. The
// server rejects a run without replaying it if that input differs, so a test of the replay must leave it out.
func replaceIn(inputs []recording.Input, old, new string) {
	for i, input := range inputs {
		inputs[i].Data = json.RawMessage(strings.ReplaceAll(string(input.Data), old, new))
	}
}

// TestTamperedRunsAreReplayed_slow hands runs in to a real server, each of somebody else. One
// passes if what was typed in it solves the exercise in a world that nobody has touched.
func TestTamperedRunsAreReplayed_slow(t *testing.T) {
	SQLiteOnly(t)
	run := solved(t)
	type deceit struct {
		name   string
		change func(*recording.Recording)
		state  string
	}
	all := []deceit{
		{"as it was", func(*recording.Recording) {}, "passed"},
		{"nobody was killed", func(r *recording.Recording) { replaceIn(r.Inputs[1:], "lab kill leader", "lab until leader") }, "open"},
		{"another value", func(r *recording.Recording) { replaceIn(r.Inputs[1:], "name Jane", "name John") }, "open"},
		{"cut short", func(r *recording.Recording) {
			r.Inputs = r.Inputs[:len(r.Inputs)/2]
			r.Ticks = r.Inputs[len(r.Inputs)-1].Tick
		}, "open"},
		{"nothing but a loop", func(r *recording.Recording) {
			replaceIn(r.Inputs[1:], "etcdctl endpoint status -w table", "while :; do :; done")
		}, "open"},
		{"easier conditions", func(r *recording.Recording) { replaceIn(r.Inputs[:1], "not up(fallen)", "True") }, "open"},
		{"another seed", func(r *recording.Recording) { r.Seed++ }, "none"},
	}
	for i := range times(t, "TAMPERED", "2") {
		all = append(all, deceit{fmt.Sprint("mutation ", i), nil, ""})
	}
	var names []string
	for _, d := range all {
		names = append(names, d.name)
	}
	_, server, people := fullRoom(t, names...)
	sent := map[string][2]*recording.Recording{} // their own run, and what they made of it
	for i, d := range all {
		own, err := people[i].Own(t.Context(), run)
		if err != nil {
			t.Fatal(err)
		}
		text, err := json.Marshal(own)
		if err != nil {
			t.Fatal(err)
		}
		if d.change != nil {
			changed, err := recording.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			d.change(changed)
			if text, err = json.Marshal(changed); err != nil {
				t.Fatal(err)
			}
		} else {
			text = crowd.Tamper(rand.New(rand.NewPCG(uint64(11+simtest.Round()), uint64(i))), text)
		}
		var refused *crowd.Refused
		if err := people[i].Send(t.Context(), exercise, text); errors.As(err, &refused) && refused.Status < 500 {
			continue
		} else if err != nil {
			t.Errorf("%s: %v", d.name, err)
		}
		changed, err := recording.Parse(text)
		if err != nil {
			t.Errorf("%s: it is no recording, and was taken: %v", d.name, err)
			continue
		}
		sent[d.name] = [2]*recording.Recording{own, changed}
	}
	until(t, "those are judged that end", func() bool {
		for i, d := range all {
			if d.state != "" && standing(t, people[i]) == "waiting" {
				return false
			}
		}
		return true
	})
	endless := 0
	for i, d := range all {
		state := standing(t, people[i])
		if state == "waiting" { // one that goes on for days of its world's time may have ten minutes, after everybody else
			endless++
			continue
		}
		if d.state != "" && state != d.state {
			t.Errorf("%s: %s, expected %s", d.name, state, d.state)
		}
		if both := sent[d.name]; state == "passed" && !solves(t, both[0], both[1]) {
			t.Errorf("%s: it has passed, and what was typed in it solves nothing", d.name)
		}
	}
	t.Logf("%d of %d runs have no end yet", endless, len(all))
	if err := server.Stop(); err != nil {
		t.Error(err)
	}
}

// waits tells whether a run is still to be judged.
func waits(t *testing.T, room *crowd.Room) (waiting bool) {
	t.Helper()
	err := room.With(t.Context(), func(s *store.Store) error {
		waiting = !AllGraded(t, s)
		return nil
	})
	NoError(t, err)
	return waiting
}

// solves replays what was typed in a run in the world of another one, with its exercise.
func solves(t *testing.T, own, changed *recording.Recording) bool {
	t.Helper()
	fresh := *own
	fresh.Ticks, fresh.Inputs = changed.Ticks, own.Inputs[:1:1]
	for _, input := range changed.Inputs {
		if !strings.Contains(string(input.Data), `"spec"`) {
			fresh.Inputs = append(fresh.Inputs, input)
		}
	}
	text, err := json.Marshal(&fresh)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "run.json")
	if err := os.WriteFile(file, text, 0o666); err != nil {
		t.Fatal(err)
	}
	return exec.CommandContext(t.Context(), built.Path(t, "quorumlab"), "grade", file).Run() == nil
}
