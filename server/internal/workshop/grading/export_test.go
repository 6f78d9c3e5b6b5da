package grading

import (
	"context"

	"quorumlab/server/internal/workshop/store"
)

const (
	MaxCrashes = maxCrashes
)

func (j *Judging) AttemptRun(ctx context.Context, run *store.QueuedRun) error {
	return j.attemptRun(ctx, run)
}
