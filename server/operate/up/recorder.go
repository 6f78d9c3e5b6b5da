package up

import (
	"encoding/json"
	"fmt"
	"sync"

	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// headerBytes is reserved for everything in a recording but its inputs.
const headerBytes = 8 << 10

// Recorded is a recording, with what a replay of it must produce.
type Recorded struct {
	recording.Recording
	Events int
	Hash   string
	// Full means that the session has outgrown the limits of a recording, which therefore ends early.
	Full bool
	// Confidential means that the session began with the user's own data. The page never gets its inputs.
	Confidential bool
}

// recorder keeps a session's inputs until one of a recording's limits is reached, and its recent events throughout.
type recorder struct {
	warn  func(kind, text string)
	full  chan struct{}
	mu    sync.Mutex
	state Recorded
	bytes int

	recent *recentLog
}

func newRecorder(rec recording.Recording, warn func(kind, text string)) *recorder {
	rec.Inputs = []recording.Input{}
	return &recorder{
		warn: warn, full: make(chan struct{}), state: Recorded{Recording: rec}, bytes: headerBytes, recent: newRecentLog(),
	}
}

// conceal makes the session confidential, before its first input. Unless record is set, no input is kept.
func (r *recorder) conceal(record bool) {
	r.state.Confidential = true
	if !record {
		r.state.Full = true
		close(r.full)
	}
}

// see takes every event of the run, in order. An attempt at an exercise has no page, and ends with its recording.
func (r *recorder) see(line []byte) {
	if r.state.Exercise == nil { // set before the run starts
		r.recent.See(line)
	}
}

func (r *recorder) input(data json.RawMessage) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state.Full {
		return
	}
	in := recording.Input{Tick: r.state.Ticks, Data: data}
	written, _ := in.MarshalJSON() // data is valid JSON, and escapes can make it six times as long
	switch r.bytes += len(written) + len(","); {
	case r.bytes > recording.MaxBytes:
		r.fill(fmt.Sprintf("%d MiB", recording.MaxBytes>>20))
	case len(r.state.Inputs) == recording.MaxInputs-1: // the page stops following at the limit itself
		r.fill(fmt.Sprintf("%d inputs", recording.MaxInputs))
	default:
		r.state.Inputs = append(r.state.Inputs, in)
	}
}

func (r *recorder) ticked(run *engine.Run) {
	r.recent.Tick()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.state.Full {
		return
	}
	r.state.Ticks++
	r.state.Events, r.state.Hash = run.Events(), run.Hash()
	if r.state.Ticks == recording.MaxTicks {
		r.fill("two hours")
	}
}

func (r *recorder) fill(limit string) {
	r.state.Full = true
	close(r.full)
	text := "the recording has reached its limit of " + limit + ", and ends here"
	if r.state.Exercise == nil {
		text += ". The cluster and its page keep running"
	}
	r.warn(WarnPartialRecording, text)
}

// snapshot shares the inputs, which are only ever appended to.
func (r *recorder) snapshot() Recorded {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.state
}

// RecentEvents returns the latest events of the session, and its earlier faults, elections and failed requests, as
// JSON Lines.
func (s *Session) RecentEvents() []byte { return s.log.recent.Lines() }
