package controller

import (
	"cmp"
	"context"
	"errors"
	"time"

	"quorumlab/lab/kube/object"
)

// job runs pods until enough of them have succeeded, or too many have failed.
func (w *work) job(ctx context.Context, job object.Object) (time.Duration, error) {
	if leaving(job) || outcome(job) != nil {
		return 0, nil
	}
	mine, err := w.claim(ctx, job)
	if err != nil {
		return 0, err
	}
	var active, succeeded, failed, isReady, restarts int64
	var running []object.Object
	for _, pod := range mine {
		switch pod.Text("status", "phase") {
		case "Succeeded":
			succeeded++
		case "Failed":
			failed++
		default:
			if leaving(pod) {
				continue
			}
			active++
			running = append(running, pod)
			for _, c := range append(pod.Items("status", "initContainerStatuses"), pod.Items("status", "containerStatuses")...) {
				restarts += c.Int("restartCount")
			}
			if ready(pod) {
				isReady++
			}
		}
	}
	wanted := max(1, job.Int("spec", "completions"))
	now := object.Seconds(time.Now())
	status := object.Map{"active": active, "succeeded": succeeded, "failed": failed, "ready": isReady, "terminating": int64(0), "startTime": job.At("status", "startTime"), "uncountedTerminatedPods": object.Map{}}
	if status["startTime"] == nil {
		status["startTime"] = now
	}
	end := func(kinds [2]string, reason, message string) {
		var all object.List
		for _, kind := range kinds {
			all = append(all, object.Map{"type": kind, "status": "True", "reason": reason, "message": message, "lastProbeTime": now, "lastTransitionTime": now})
		}
		status["conditions"] = all
	}
	fail := func(reason, message string) (time.Duration, error) {
		end([2]string{"FailureTarget", "Failed"}, reason, message)
		status["active"], status["ready"], status["failed"] = int64(0), int64(0), failed+active
		if err := w.setStatus(ctx, job, status, "ready", "terminating"); err != nil {
			return 0, err
		}
		w.Tell(ctx, job, object.Happening{Warning: true, Reason: reason, Message: message})
		for _, pod := range running {
			err = errors.Join(err, w.Delete(ctx, pods, pod))
		}
		return 0, err
	}
	var remaining time.Duration
	deadline := specSeconds(job, "activeDeadlineSeconds")
	if deadline > 0 {
		remaining = time.Until(object.Object(status).Time("startTime").Add(deadline))
	}
	switch limit := job.Int("spec", "backoffLimit"); {
	case succeeded >= wanted:
		status["completionTime"] = now
		end([2]string{"SuccessCriteriaMet", "Complete"}, "CompletionsReached", "Reached expected number of succeeded pods")
		w.Tell(ctx, job, object.Happening{Reason: "Completed", Message: "Job completed"})
	case failed > limit || restarts >= max(limit, 1):
		return fail("BackoffLimitExceeded", "Job has reached the specified backoff limit")
	case deadline > 0 && remaining <= 0 && !job.True("spec", "suspend"):
		return fail("DeadlineExceeded", "Job was active longer than specified deadline")
	case !job.True("spec", "suspend"):
		n := min(max(1, job.Int("spec", "parallelism")), wanted-succeeded) - active
		if n > 0 && failed > 0 { // ever more slowly
			for _, pod := range mine {
				if wait := time.Until(ended(pod).Add(10 * time.Second << (failed - 1))); wait > 0 {
					return min(wait, cmp.Or(remaining, wait)), w.setStatus(ctx, job, status, "ready", "terminating")
				}
			}
		}
		for range n {
			if err := w.createPod(ctx, job, podOf(job)); err != nil {
				return 0, err
			}
		}
		if n > 0 {
			return 0, nil
		}
	}
	return remaining, w.setStatus(ctx, job, status, "ready", "terminating")
}

// outcome returns the Complete or Failed condition of a Job, or nil if it has not finished.
func outcome(job object.Object) object.Object {
	if complete := object.Condition(job, "Complete"); complete != nil {
		return complete
	}
	return object.Condition(job, "Failed")
}

// ended is when the last container of a pod did; zero while one runs.
func ended(pod object.Object) (last time.Time) {
	for _, c := range pod.Items("status", "containerStatuses") {
		if t := c.Time("state", "terminated", "finishedAt"); t.After(last) {
			last = t
		}
	}
	return last
}
