package controller

import (
	"cmp"
	"context"
	"slices"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// aboutPods hears of the pods of a type's objects, and of those that might become theirs.
func aboutPods(owner *resource.Type) func(*manager, *informer.News) []string {
	owned := aboutOwner(owner, pods)
	return func(m *manager, n *informer.News) []string {
		keys := owned(m, n)
		if n.Type != pods || n.Is == nil || n.Is.Owner() != nil {
			return keys
		}
		for _, o := range m.All(owner, n.Is.Namespace()) {
			if object.SelectorOf(o.Map("spec", "selector")).Matches(n.Is.Labels()) {
				keys = append(keys, informer.Key(o))
			}
		}
		return keys
	}
}

// replicaFailure is the condition of whose pods cannot be made.
const replicaFailure = "ReplicaFailure"

// claim gives the pods of an object. One whose labels no longer fit is let go, one that belongs
// to nobody and fits is taken.
func (w *work) claim(ctx context.Context, o object.Object) (mine []object.Object, err error) {
	selector := object.SelectorOf(o.Map("spec", "selector"))
	for _, pod := range w.All(pods, o.Namespace()) {
		owner, fits := pod.Owner(), selector.Matches(pod.Labels())
		owned := owner.Text("uid") == o.UID()
		switch {
		case owned && fits:
			mine = append(mine, pod)
		case owned != fits && !leaving(pod) && !leaving(o) && (owned || owner == nil):
			var owner object.Map
			if fits {
				owner = refer(o)
			}
			changed, err := w.Own(ctx, pods, pod, owner)
			if err != nil {
				return nil, err
			}
			if fits {
				mine = append(mine, changed)
			}
		}
	}
	return mine, nil
}

// podOf makes a pod of a template.
func podOf(owner object.Object) object.Object {
	template := object.Object(owner.Map("spec", "template")).Clone()
	meta := object.Map{"generateName": owner.Name() + "-", "namespace": owner.Namespace(), "ownerReferences": object.List{refer(owner)}}
	for _, field := range []string{"labels", "annotations", "finalizers"} {
		if v := template.At("metadata", field); v != nil {
			meta[field] = v
		}
	}
	return object.Object{"kind": "Pod", "apiVersion": "v1", "metadata": meta, "spec": template["spec"]}
}

// createPod makes a pod and tells of it.
func (w *work) createPod(ctx context.Context, owner, pod object.Object) error {
	made, err := w.Create(ctx, pods, pod)
	if err != nil {
		w.Tell(ctx, owner, object.Happening{Warning: true, Reason: "FailedCreate", Message: "Error creating: " + err.Error()})
		return err
	}
	w.Tell(ctx, owner, object.Happening{Reason: "SuccessfulCreate", Message: "Created pod: " + made.Name()})
	return nil
}

// deletePod deletes a pod and tells of it.
func (w *work) deletePod(ctx context.Context, owner, pod object.Object) error {
	err := w.Delete(ctx, pods, pod)
	if err == nil {
		w.Tell(ctx, owner, object.Happening{Reason: "SuccessfulDelete", Message: "Deleted pod: " + pod.Name()})
	}
	return err
}

// replicaSet keeps as many pods as are wanted.
func (w *work) replicaSet(ctx context.Context, rs object.Object) (again time.Duration, err error) {
	mine, err := w.claim(ctx, rs)
	if err != nil {
		return 0, err
	}
	var active []object.Object
	leave := 0
	for _, pod := range mine {
		if leaving(pod) {
			leave++
		} else if !object.Finished(pod) {
			active = append(active, pod)
		}
	}
	wanted := int(rs.Int("spec", "replicas"))
	if !leaving(rs) {
		for range wanted - len(active) {
			if err = w.createPod(ctx, rs, podOf(rs)); err != nil {
				break
			}
		}
		if len(active) > wanted {
			w.leastNeeded(active)
			for _, pod := range active[:len(active)-wanted] {
				if err := w.deletePod(ctx, rs, pod); err != nil {
					return 0, err
				}
			}
		}
		if len(active) != wanted && err == nil {
			return 0, nil // it looks again as soon as it hears of what it did, and counts then
		}
	}
	return w.replicaStatus(ctx, rs, active, leave, err)
}

// replicaStatus counts the pods, and tells that one could not be made.
func (w *work) replicaStatus(ctx context.Context, rs object.Object, active []object.Object, leave int, failed error) (again time.Duration, err error) {
	var labeled, isReady, usable int64
	template := object.SelectorOf(rs.Map("spec", "template", "metadata", "labels"))
	for _, pod := range active {
		if template.Matches(pod.Labels()) {
			labeled++
		}
		if ready(pod) {
			isReady++
		}
		ok, wait := available(pod, rs.Int("spec", "minReadySeconds"))
		if ok {
			usable++
		} else if wait > 0 && (again == 0 || wait < again) {
			again = wait
		}
	}
	var conditions any
	if failed != nil {
		c := object.Condition(rs, replicaFailure)
		if c == nil {
			c = object.Object{"type": replicaFailure, "status": "True", "reason": "FailedCreate", "message": failed.Error(), "lastTransitionTime": object.Seconds(time.Now())}
		}
		conditions = object.List{object.Map(c)}
	}
	return again, cmp.Or(failed, w.setStatus(ctx, rs, object.Map{
		"replicas": int64(len(active)), "fullyLabeledReplicas": labeled, "readyReplicas": isReady, "availableReplicas": usable,
		"terminatingReplicas": int64(leave), "observedGeneration": rs.Int("metadata", "generation"), "conditions": conditions,
	}, "replicas", "terminatingReplicas"))
}

// leastNeeded sorts pods so that those come first that can best be spared: without a node, not
// running, not ready, on a node with more of them, the youngest.
func (w *work) leastNeeded(all []object.Object) {
	on := map[string]int{}
	for _, pod := range all {
		on[pod.Text("spec", "nodeName")]++
	}
	rank := func(pod object.Object) (n int64) {
		node := pod.Text("spec", "nodeName")
		for i, is := range []bool{node != "", pod.Text("status", "phase") == "Running", ready(pod)} {
			if is {
				n += 1 << (20 - i)
			}
		}
		return n - int64(on[node])
	}
	slices.SortStableFunc(all, func(a, b object.Object) int {
		if d := rank(a) - rank(b); d != 0 {
			return int(d)
		}
		return b.Time("metadata", "creationTimestamp").Compare(a.Time("metadata", "creationTimestamp"))
	})
}
