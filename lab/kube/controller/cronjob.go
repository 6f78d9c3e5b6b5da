package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/cron"
)

// maxLookBack bounds the search for a missed run.
const maxLookBack = 32 * 24 * time.Hour

// cronJob starts the most recent run that is due, and deletes Jobs beyond the history limits.
func (w *work) cronJob(ctx context.Context, o object.Object) (time.Duration, error) {
	if leaving(o) {
		return 0, nil
	}
	schedule, err := cron.ParseKubernetes(o.Text("spec", "schedule"))
	if err != nil {
		return 0, err
	}
	status := object.Object{}
	maps.Copy(status, o.Map("status"))
	active, err := w.pruneJobs(ctx, o, status)
	if err != nil {
		return 0, err
	}
	due, next := dueTimes(o, schedule)
	switch policy := o.Text("spec", "concurrencyPolicy"); {
	case due.IsZero() || o.True("spec", "suspend") || policy == "Forbid" && len(active) > 0:
	default:
		job := scheduledJob(o, due)
		for _, old := range active {
			if policy == "Replace" && old.Name() != job.Name() {
				if err := w.Delete(ctx, jobs, old); err != nil {
					return 0, err
				}
			}
		}
		if _, err := w.Create(ctx, jobs, job); err == nil {
			w.Tell(ctx, o, object.Happening{Reason: "SuccessfulCreate", Message: "Created job " + job.Name()})
		} else if !object.IsReason(err, "AlreadyExists") {
			return 0, err
		}
		status["lastScheduleTime"] = object.Seconds(due)
	}
	err = w.setStatus(ctx, o, status)
	if next.IsZero() {
		return 0, err
	}
	return max(time.Until(next), time.Millisecond), err
}

// dueTimes returns the latest scheduled time that has not run yet, and the next one. Either can be zero.
func dueTimes(o object.Object, after func(time.Time) time.Time) (due, next time.Time) {
	now := time.Now()
	since := slices.MaxFunc([]time.Time{
		o.Time("metadata", "creationTimestamp"), o.Time("status", "lastScheduleTime"),
		now.Add(-min(cmp.Or(specSeconds(o, "startingDeadlineSeconds"), maxLookBack), maxLookBack)),
	}, time.Time.Compare)
	for next = after(since.UTC()); !next.IsZero() && !next.After(now); next = after(next) {
		due = next
	}
	return due, next
}

// scheduledJob returns the Job for a scheduled time. The time is in its name, so that no run starts twice.
func scheduledJob(o object.Object, due time.Time) object.Object {
	job := object.Object(o.Map("spec", "jobTemplate")).Clone()
	job["apiVersion"], job["kind"] = jobs.APIVersion(), jobs.Kind
	job.Set(fmt.Sprintf("%s-%d", o.Name(), due.Unix()/60), "metadata", "name")
	job.Set(o.Namespace(), "metadata", "namespace")
	job.Set(object.List{refer(o)}, "metadata", "ownerReferences")
	job.Set(object.Seconds(due), "metadata", "annotations", scheduledAt)
	return job
}

const scheduledAt = "batch.kubernetes.io/cronjob-scheduled-timestamp"

// pruneJobs applies the history limits, records the remaining Jobs in status, and returns the scheduled Jobs that
// are still running.
func (w *work) pruneJobs(ctx context.Context, o, status object.Object) (active []object.Object, err error) {
	mine := slices.DeleteFunc(w.All(jobs, o.Namespace()), func(job object.Object) bool {
		return job.Owner().Text("uid") != o.UID() || leaving(job)
	})
	slices.SortStableFunc(mine, func(a, b object.Object) int {
		return b.Time("status", "startTime").Compare(a.Time("status", "startTime"))
	})
	room := map[string]int64{
		"Complete": o.Int("spec", "successfulJobsHistoryLimit"), "Failed": o.Int("spec", "failedJobsHistoryLimit"),
	}
	delete(status, "active")
	for _, job := range mine {
		if completed := job.Text("status", "completionTime"); completed > status.Text("lastSuccessfulTime") {
			status["lastSuccessfulTime"] = completed
		}
		if result := outcome(job).Text("type"); result != "" {
			if room[result]--; room[result] < 0 {
				err = errors.Join(err, w.Delete(ctx, jobs, job))
			}
		} else if job.Annotation(scheduledAt) != "" {
			active = append(active, job)
			status["active"] = append(status.List("active"), object.Map{
				"apiVersion": job.APIVersion(), "kind": job.Kind(), "namespace": job.Namespace(), "name": job.Name(), "uid": job.UID(),
			})
		}
	}
	return active, err
}
