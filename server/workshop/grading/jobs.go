package grading

import (
	"context"
	"fmt"
	"time"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/queuestore"
)

const (
	// maxCrashes is higher than MaxFailures, because a crash affects all runs of a process.
	maxCrashes = 10
	// storeTimeout is how long a job may continue after its attempt has timed out.
	storeTimeout = 4 * time.Second
)

// workJobs grades together with other processes until ctx ends.
func (j *Judging) workJobs(ctx context.Context) error {
	return j.store.Queue.WorkJobs(ctx, j.Workers, j.Timeout+storeTimeout, j.log, j.handle)
}

func (j *Judging) handle(ctx context.Context, job queuestore.Job) error {
	run, err := j.store.Queue.NextReadyOf(ctx, job.Learner)
	var crashed error
	if err == nil && job.Crashes >= maxCrashes {
		run.Failures, crashed = queuestore.MaxFailures, fmt.Errorf("graders crashed %d times while working on this run", job.Crashes)
		j.log.Error("grading failed", "submission", run.ID, "why", crashed.Error())
	} else if err == nil {
		err = j.attemptRun(ctx, run)
	}
	if workshop.IgnoreNone(err) != nil {
		return err
	}
	return j.store.Queue.CompleteJob(ctx, job, run, crashed)
}
