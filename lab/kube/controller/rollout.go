package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/kube/object"
)

// complete tells whether all pods are those that the deployment wants now.
func (r *rollout) complete() bool {
	var replicas int64
	for _, rs := range r.all {
		replicas += rs.Int("status", "replicas")
	}
	return r.current != nil && r.current.Int("status", "replicas") == r.replicas && replicas == r.replicas &&
		sum(r.all, "status") == r.replicas
}

// status tells how far the deployment is; it says when to look again to find that it is stuck.
func (r *rollout) status(ctx context.Context) (again time.Duration, err error) {
	var replicas, isReady, leave int64
	for _, rs := range r.all {
		replicas += rs.Int("status", "replicas")
		isReady += rs.Int("status", "readyReplicas")
		leave += rs.Int("status", "terminatingReplicas")
	}
	usable := sum(r.all, "status")
	updated := r.current.Int("status", "replicas")
	if usable >= r.replicas-r.missing {
		r.set("Available", "True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
	} else {
		r.set("Available", "False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.")
	}
	r.conditions = slices.DeleteFunc(r.conditions, func(c any) bool {
		return object.At(c, "type") == replicaFailure && object.Condition(r.current, replicaFailure) == nil
	})
	if c := object.Condition(r.current, replicaFailure); c != nil {
		r.set(replicaFailure, "True", c.Text("reason"), c.Text("message"))
	}
	again = r.progress(updated, isReady, usable, replicas)
	return again, r.setStatus(ctx, r.d, object.Map{
		"replicas": replicas, "updatedReplicas": updated, "readyReplicas": isReady, "availableReplicas": usable, "unavailableReplicas": max(0, sum(r.all, "spec")-usable),
		"terminatingReplicas": leave, "observedGeneration": r.d.Int("metadata", "generation"), "conditions": r.conditions,
	}, "terminatingReplicas")
}

// progress keeps the condition that `kubectl rollout status` reads.
func (r *rollout) progress(updated, isReady, usable, replicas int64) (again time.Duration) {
	deadline := time.Duration(r.d.Int("spec", "progressDeadlineSeconds")) * time.Second
	was := object.Condition(r.d, "Progressing")
	name := fmt.Sprintf("ReplicaSet %q", r.current.Name())
	moved := r.d.Int("status", "updatedReplicas") != updated || r.d.Int("status", "readyReplicas") != isReady || r.d.Int("status", "availableReplicas") != usable || r.d.Int("status", "replicas") != replicas
	switch {
	case r.d.True("spec", "paused"):
		r.set("Progressing", "Unknown", "DeploymentPaused", "Deployment is paused")
	case r.complete():
		r.set("Progressing", "True", "NewReplicaSetAvailable", name+" has successfully progressed.")
	case was == nil && updated == 0:
		r.set("Progressing", "True", "NewReplicaSetCreated", fmt.Sprintf("Created new replica set %q", r.current.Name()))
	case was.Text("reason") == "DeploymentPaused":
		r.set("Progressing", "Unknown", "DeploymentResumed", "Deployment is resumed")
	case was == nil || moved || was.Text("reason") == "NewReplicaSetAvailable":
		r.set("Progressing", "True", "ReplicaSetUpdated", name+" is progressing.")
		r.touch("Progressing")
	case time.Since(was.Time("lastUpdateTime")) >= deadline:
		r.set("Progressing", "False", "ProgressDeadlineExceeded", name+" has timed out progressing.")
		return 0
	}
	if deadline == 0 || r.complete() || r.d.True("spec", "paused") {
		return 0
	}
	return max(time.Second, time.Until(object.Condition(object.Object{"status": object.Map{"conditions": r.conditions}}, "Progressing").Time("lastUpdateTime").Add(deadline)))
}

// set gives a condition; its time is that of the last change of its status.
func (r *rollout) set(kind, status, reason, message string) {
	now := object.Seconds(time.Now())
	next := object.Map{"type": kind, "status": status, "reason": reason, "message": message, "lastUpdateTime": now, "lastTransitionTime": now}
	for i, c := range object.Objects(r.conditions) {
		if c.Text("type") != kind {
			continue
		}
		if c.Text("status") == status {
			next["lastTransitionTime"] = c["lastTransitionTime"]
			if c.Text("reason") == reason && c.Text("message") == message {
				next["lastUpdateTime"] = c["lastUpdateTime"]
			}
		}
		r.conditions[i] = next
		return
	}
	r.conditions = append(r.conditions, next)
}

// touch notes that something has moved.
func (r *rollout) touch(kind string) {
	for _, c := range object.Objects(r.conditions) {
		if c.Text("type") == kind {
			c["lastUpdateTime"] = object.Seconds(time.Now())
		}
	}
}
