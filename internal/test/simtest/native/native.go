// Package native runs a simulation in the test's own process, which is several times faster than lab.wasm.
//
// The Go scheduler makes native runs nondeterministic, so [Check] looks for a seed that repeats a failure in lab.wasm.
package native

import (
	"cmp"
	"encoding/json"
	"testing"
	"testing/cryptotest"
	"time"

	"quorumlab/lab/cluster"
	"quorumlab/lab/recording"
)

// Run has the methods of an engine.Run, but computes no event hash.
type Run struct {
	world *cluster.World
	ticks int
}

// Start boots a simulation. It must be called in a synctest bubble, in a test that is not parallel, and the run must be
// closed before the bubble ends. The seed selects keys and certificates, but not the order of events.
func Start(t *testing.T, config recording.World, seed uint64, onEvent func(line []byte)) (*Run, error) {
	epoch, err := time.Parse(time.RFC3339, cmp.Or(config.Epoch, recording.DefaultEpoch))
	if err != nil {
		return nil, err
	}
	time.Sleep(time.Until(epoch)) // a bubble starts in 2000
	cryptotest.SetGlobalRandom(t, seed)
	config.Seed = seed
	world, err := cluster.New(config, onEvent)
	return &Run{world: world}, err
}

func (r *Run) Advance(int) error                { r.ticks++; r.world.RunTick(); return nil }
func (r *Run) Ticks() int                       { return r.ticks }
func (r *Run) NowMicros() int64                 { return int64(r.ticks) * recording.TickMicros }
func (r *Run) Input(data json.RawMessage) error { return r.world.Input(data) }
func (r *Run) Close() error                     { r.world.Close(); return nil }
func (r *Run) Events() int                      { return 0 }
func (r *Run) Hash() string                     { return "" }
