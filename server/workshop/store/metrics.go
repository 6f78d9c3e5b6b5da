package store

import (
	"context"
	"math"

	"quorumlab/server/workshop/metrics"
	"quorumlab/server/workshop/store/queuestore"
	"quorumlab/server/workshop/store/sqldb"
)

// Metrics is a [metrics.StateFunc].
func (s *Store) Metrics(ctx context.Context) (metrics.State, error) {
	state := metrics.State{Streams: s.Live.Streams(), FreeBytes: s.db.Storage.Free()}
	if state.FreeBytes == math.MaxInt64 {
		state.FreeBytes = -1
	}
	if err := s.db.Available(); err != nil {
		return state, err
	}
	var oldest int64
	err := s.db.Read.QueryRowContext(ctx, "SELECT count(*), coalesce(min("+queuestore.QueuedAt+"), 0), "+
		"(SELECT count(*) FROM submissions WHERE "+queuestore.IsStalled+") FROM submissions WHERE state = 'waiting'").
		Scan(&state.Waiting, &oldest, &state.Stalled)
	if err != nil {
		return state, err
	}
	if state.Waiting > 0 {
		state.OldestWaiting = max(0, s.db.Now().Sub(sqldb.TimeOf(oldest)))
	}
	state.UsedBytes, _, err = s.db.FileUsage(ctx)
	return state, err
}
