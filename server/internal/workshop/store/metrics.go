package store

import (
	"context"
	"math"

	"quorumlab/server/internal/metrics"
)

// queuedAt prefers ready_at, because sent is backdated for saved runs. Postponing a run overwrites ready_at.
const queuedAt = "CASE WHEN postponed = 0 AND ready_at > 0 THEN ready_at ELSE sent END"

// Metrics is a [metrics.StateFunc].
func (s *Store) Metrics(ctx context.Context) (metrics.State, error) {
	state := metrics.State{Streams: s.Live.Streams(), FreeBytes: s.db.storage.free()}
	if state.FreeBytes == math.MaxInt64 {
		state.FreeBytes = -1
	}
	if err := s.db.available(); err != nil {
		return state, err
	}
	var oldest int64
	err := s.db.read.QueryRowContext(ctx, "SELECT count(*), coalesce(min("+queuedAt+"), 0), "+
		"(SELECT count(*) FROM submissions WHERE "+isStalled+") FROM submissions WHERE state = 'waiting'").
		Scan(&state.Waiting, &oldest, &state.Stalled)
	if err != nil {
		return state, err
	}
	if state.Waiting > 0 {
		state.OldestWaiting = max(0, s.db.Now().Sub(timeOf(oldest)))
	}
	state.UsedBytes, _, err = s.db.fileUsage(ctx)
	return state, err
}
