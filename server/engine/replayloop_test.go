package engine

import (
	"encoding/json"
	"slices"
	"testing"

	"quorumlab/lab/recording"
)

// replayCounter advances as far as it may, like an engine in another process.
type replayCounter struct {
	ticks, verdict int
	saved          []int // in seconds
}

func (c *replayCounter) Ticks() int                  { return c.ticks }
func (c *replayCounter) Input(json.RawMessage) error { return nil }
func (c *replayCounter) SaveCheckpoint()             { c.saved = append(c.saved, c.ticks/second) }

func (c *replayCounter) Advance(ticks int) error {
	c.ticks = min(c.ticks+ticks, c.verdict)
	return nil
}

func TestWhereCheckpointsAreSaved(t *testing.T) {
	for name, one := range map[string]struct {
		from, lastInput, verdict, end int // in seconds
		want                          []int
	}{
		"a short run":         {0, 3, 999, 9, nil},
		"an unfinished run":   {0, 100, 999, 500, []int{100, 130, 160, 190, 500}},
		"a verdict":           {0, 100, 140, 500, []int{100, 130, 140}},
		"soon after the last": {95, 100, 999, 135, []int{130}},
	} {
		sim := &replayCounter{ticks: one.from * second, verdict: one.verdict * second}
		rec := &recording.Recording{Ticks: one.end * second, Inputs: []recording.Input{{Tick: one.lastInput * second}}}
		err := feedRecording(sim, rec, rec.Inputs, func() bool { return sim.ticks == sim.verdict })
		if err != nil || !slices.Equal(sim.saved, one.want) {
			t.Errorf("%s: saved at %v, want %v (%v)", name, sim.saved, one.want, err)
		}
	}
}
