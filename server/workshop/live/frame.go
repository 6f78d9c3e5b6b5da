// Package live delivers a run to followers while it is being made.
//
// The database holds a run's inputs, and a [Hub] caches them. Each follower has only a [Cursor], and is sent the
// difference between it and the cache. Nothing is queued per follower, so a slow one delays nobody, and any server can
// resume any stream.
package live

import (
	"encoding/json"
	"net/url"
	"strconv"
	"strings"
)

// Snapshot is the stored state of a topic. It must not change once a [Loader] has returned it.
type Snapshot struct {
	Revision int64
	Run      string          // empty if there is no run
	Begun    json.RawMessage // the recording without inputs
	Inputs   []json.RawMessage
	Tick     int // the run reached this tick with exactly these inputs
	State    any // sent as JSON whenever it changes

	state   json.RawMessage
	version string // identifies state
}

// Horizon reports progress that is not stored: since the snapshot with this revision, only time has passed.
type Horizon struct {
	Topic    string `json:"topic"`
	Revision int64  `json:"revision"`
	Sequence int64  `json:"sequence"` // orders the horizons of one revision
	Tick     int    `json:"tick"`
	Look     int64  `json:"look"` // the earlier instant that the presenter shows, in microseconds; 0 for the present

	// Present lists people who follow the topic on the sending server. Such a message has revision 0, so it moves nothing.
	Present []string `json:"present,omitempty"`
}

// Key is equal for two horizons if the later one makes the earlier one unnecessary.
func (h Horizon) Key() string { return strings.Join(append([]string{h.Topic}, h.Present...), " ") }

// Cursor is what a follower already has.
type Cursor struct {
	Run     string `json:"run"`
	Inputs  int    `json:"count"`
	Tick    int    `json:"tick"`
	Look    int64  `json:"look"`
	Version string `json:"version"`
	Stalled bool   `json:"stalled"` // horizons have stopped arriving
}

// ParseCursor reads a cursor from query parameters with the names of its JSON fields. Invalid numbers count as 0.
func ParseCursor(query url.Values) Cursor {
	number := func(name string) int64 {
		n, _ := strconv.ParseInt(query.Get(name), 10, 64)
		return max(0, n)
	}
	return Cursor{
		Run: query.Get("run"), Inputs: int(min(number("count"), 1<<30)), Tick: int(number("tick")), Look: number("look"),
		Version: query.Get("version"), Stalled: query.Get("stalled") == "true",
	}
}

// Frame takes a follower to a new cursor.
type Frame struct {
	Cursor Cursor `json:"cursor"`
	// Begun is set if the follower must discard its inputs and start again.
	Begun  json.RawMessage   `json:"begun,omitempty"`
	Inputs []json.RawMessage `json:"inputs,omitempty"`
	State  json.RawMessage   `json:"state,omitempty"`
}

// frame returns what a follower at from lacks to reach to.
func (s *Snapshot) frame(from, to Cursor) *Frame {
	f := &Frame{Cursor: to}
	if from.Run != to.Run || from.Inputs > to.Inputs {
		f.Begun, f.Inputs = s.Begun, s.Inputs
	} else {
		f.Inputs = s.Inputs[from.Inputs:]
	}
	if from.Version != to.Version {
		f.State = s.state
	}
	return f
}

// encode returns the frame as JSON. Most frames only move time, and are sent as [tick,look].
func (f *Frame) encode(from Cursor) ([]byte, error) {
	if from.Tick, from.Look = f.Cursor.Tick, f.Cursor.Look; from == f.Cursor {
		return json.Marshal([2]int64{int64(from.Tick), from.Look})
	}
	return json.Marshal(f)
}
