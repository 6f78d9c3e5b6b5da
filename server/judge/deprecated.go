package judge

import (
	"context"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/verdict"
)

// Only returns a [Known] that accepts the same exercises for every lab. Use it where release 9c589c7 passed a slice
// to [New].
func Only(exercises []Exercise) Known {
	return func(string) ([]Exercise, error) { return exercises, nil }
}

// admit applies the deprecated Limits.Ticks and Limits.Replays. On success, call release when the replay ends.
func (j *Judge) admit(ctx context.Context, rec *recording.Recording) (release func(), err error) {
	if j.limits.Ticks > 0 && rec.Ticks > j.limits.Ticks {
		return nil, verdict.Refuse(verdict.CodeTooLong,
			"ticks: the recording has %d, and this server replays at most %d; use `quorumlab grade`",
			rec.Ticks, j.limits.Ticks)
	}
	if j.limits.Replays <= 0 {
		return func() {}, nil
	}
	release = func() { <-j.replays }
	select { // a free slot is taken even when Patience is zero
	case j.replays <- struct{}{}:
		return release, nil
	default:
	}
	select {
	case j.replays <- struct{}{}:
		return release, nil
	case <-time.After(j.limits.Patience):
		return nil, ErrBusy
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
