package cli

import (
	"context"
	"sync"

	"quorumlab/internal/console"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// replayProgress replays some recordings, and shows how far they have come together.
type replayProgress struct {
	*engine.Labs
	status     *console.Status
	task       string
	recordings int

	mu   sync.Mutex
	done float64 // in recordings
}

func (p *replayProgress) Replay(ctx context.Context, rec *recording.Recording, opts engine.Options) (*engine.Result, error) {
	counted := 0
	opts.OnTicks = func(ticks int) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.done += float64(ticks-counted) / float64(rec.Ticks)
		counted = ticks
		p.status.Show("%s: %d%%", p.task, int(100*p.done)/p.recordings)
	}
	return p.Labs.Replay(ctx, rec, opts)
}
