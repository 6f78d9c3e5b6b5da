package grading

import (
	"context"

	"quorumlab/server/workshop/store/queuestore"
)

const (
	MaxCrashes = maxCrashes
)

func (j *Judging) AttemptRun(ctx context.Context, run *queuestore.QueuedRun) error {
	return j.attemptRun(ctx, run)
}
