// Package scheduler is kube-scheduler: it finds a node for each pod that has none.
package scheduler

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube"
	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

var (
	pods  = resource.Of("", "pods")
	nodes = resource.Of("", "nodes")
)

type scheduler struct {
	*informer.Informer
	informer.Recorder
	tried map[string]bool   // pods for which there was no node, by uid, until something changes
	bound map[string]string // nodes of pods, by uid, that the watch has not told of yet
}

// retry is when to try again what has failed though nothing has changed.
const retry = 5 * time.Second

// Run finds nodes for pods until ctx ends. host is the machine that it runs on.
func Run(ctx context.Context, c rest.Client, host string) {
	s := &scheduler{
		Informer: informer.New(c, informer.Want{Type: pods}, informer.Want{Type: nodes}, informer.Want{Type: claims}, informer.Want{Type: volumes}, informer.Want{Type: classes}),
		Recorder: informer.Recorder{API: c, Source: object.Scheduler, Host: object.Scheduler + "-" + host},
		tried:    map[string]bool{}, bound: map[string]string{},
	}
	s.Informer.Run(ctx)
	var again time.Time
	for ctx.Err() == nil {
		for _, n := range s.Next(ctx, again) {
			if s.helps(&n) {
				clear(s.tried)
			}
			s.provides(&n)
			if n.Type != pods {
				continue
			}
			if n.Is.Text("spec", "nodeName") != "" || n.Is == nil {
				delete(s.bound, n.Of().UID())
			}
		}
		again = time.Time{}
		if !s.schedule(ctx) {
			again = time.Now().Add(retry)
		}
	}
}

// helps tells whether a change may make room for a pod that had none.
func (s *scheduler) helps(n *informer.News) bool {
	if n.Type == nodes {
		return n.Was == nil || n.Is != nil && Changed(n.Was, n.Is)
	}
	return n.Type == pods && n.Was.Text("spec", "nodeName") != "" && (n.Is == nil || object.Finished(n.Is) && !object.Finished(n.Was))
}

// schedule finds a node for every pod that waits, those of the highest priority first; ok is
// false if the API server did not take what was found.
func (s *scheduler) schedule(ctx context.Context) (ok bool) {
	var waiting, placed []object.Object
	for _, pod := range s.All(pods, "") {
		if node := s.bound[pod.UID()]; node != "" {
			pod = on(pod, node)
		}
		switch {
		case pod.Text("spec", "nodeName") != "":
			if !object.Finished(pod) {
				placed = append(placed, pod)
			}
		case pod.Text("metadata", "deletionTimestamp") == "" && pod.Text("spec", "schedulerName") == object.Scheduler && !object.Finished(pod) && !s.tried[pod.UID()]:
			waiting = append(waiting, pod)
		}
	}
	if len(waiting) == 0 {
		return true
	}
	slices.SortStableFunc(waiting, func(a, b object.Object) int {
		return cmp.Or(cmp.Compare(b.Int("spec", "priority"), a.Int("spec", "priority")), a.Time("metadata", "creationTimestamp").Compare(b.Time("metadata", "creationTimestamp")))
	})
	ok = true
	for _, pod := range waiting {
		node, why := s.choose(pod, placed)
		if node == "" {
			s.tried[pod.UID()] = true
			s.fails(ctx, pod, why)
			continue
		}
		if wait, err := s.hold(ctx, pod, node); err != nil {
			ok = false
			continue
		} else if wait {
			s.tried[pod.UID()] = true
			continue
		}
		if err := s.bind(ctx, pod, node); err != nil {
			ok = false
			continue
		}
		s.bound[pod.UID()] = node
		placed = append(placed, on(pod, node))
	}
	return ok
}

// on is a pod as it will be on a node.
func on(pod object.Object, node string) object.Object {
	bound := maps.Clone(pod)
	bound["spec"] = maps.Clone(pod.Map("spec"))
	bound.Set(node, "spec", "nodeName")
	return bound
}

// choose gives the best node for a pod, or why there is none: the one with the fewest of its
// siblings, then the one with the least to do.
func (s *scheduler) choose(pod object.Object, placed []object.Object) (best, why string) {
	defer kube.ContainPanic(func(panicked string) { best, why = "", "running the plugins: "+panicked })
	all := s.All(nodes, "")
	if len(all) == 0 {
		return "", "no nodes available to schedule pods"
	}
	claims, why := s.claimed(pod)
	if why != "" {
		return "", fmt.Sprintf("0/%d nodes are available: %s. not found", len(all), why)
	}
	wants, owner := Requests(pod), pod.Owner().Text("uid")
	loads, siblings := map[string]*Load{}, map[string]int{}
	for _, node := range all {
		loads[node.Name()] = &Load{}
	}
	for _, other := range placed {
		name := other.Text("spec", "nodeName")
		if loads[name] == nil {
			continue
		}
		loads[name].Add(Requests(other))
		if owner != "" && other.Owner().Text("uid") == owner && other.Text("metadata", "deletionTimestamp") == "" {
			siblings[name]++
		}
	}
	reasons, full, taken := map[string]int{}, 0, inUse(claims, placed)
	for _, node := range all {
		name := node.Name()
		r := Refuse(pod, node, *loads[name], wants)
		if len(r.Why) == 0 {
			_, r = s.volumesOn(node, claims)
		}
		if len(r.Why) == 0 && taken {
			r = Refusal{Full: true, Why: []string{"node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod"}}
		}
		for _, one := range r.Why {
			reasons[one]++
		}
		if r.Full && len(r.Why) > 0 {
			full++
		}
		if len(r.Why) > 0 {
			continue
		}
		if best == "" || cmp.Or(cmp.Compare(siblings[name], siblings[best]), cmp.Compare(loads[name].CPU(), loads[best].CPU()), cmp.Compare(loads[name].Pods, loads[best].Pods)) < 0 {
			best = name
		}
	}
	return best, explain(len(all), reasons, full)
}

// explain says why no node will do, and that nobody will be sent away for the pod.
func explain(all int, reasons map[string]int, full int) string {
	var parts []string
	for _, one := range slices.Sorted(maps.Keys(reasons)) {
		parts = append(parts, fmt.Sprint(reasons[one], " ", one))
	}
	slices.Sort(parts)
	var preemption []string
	if full > 0 {
		preemption = append(preemption, fmt.Sprintf("%d No preemption victims found for incoming pod", full))
	}
	if all > full {
		preemption = append(preemption, fmt.Sprintf("%d Preemption is not helpful for scheduling", all-full))
	}
	slices.Sort(preemption)
	return fmt.Sprintf("0/%d nodes are available: %s. no new claims to deallocate, preemption: 0/%d nodes are available: %s.", all, strings.Join(parts, ", "), all, strings.Join(preemption, ", "))
}

// bind puts a pod on a node.
func (s *scheduler) bind(ctx context.Context, pod object.Object, node string) error {
	binding := object.Object{
		"kind": "Binding", "apiVersion": "v1", "metadata": object.Map{"name": pod.Name(), "namespace": pod.Namespace(), "uid": pod.UID()},
		"target": object.Map{"kind": "Node", "name": node},
	}
	a, err := s.Ask(ctx, &rest.Request{Method: "POST", Path: pods.Path(pod.Namespace(), pod.Name()) + "/binding", Type: "application/json", Body: binding.Encode()})
	if err == nil {
		_, err = a.Object()
	}
	if err != nil {
		if object.IsReason(err, "NotFound") || object.IsReason(err, "Conflict") {
			return nil // it is gone, or has a node: the watch will tell
		}
		return err
	}
	s.Tell(ctx, pod, object.Happening{Reason: "Scheduled", Message: fmt.Sprintf("Successfully assigned %s to %s", informer.Key(pod), node)})
	return nil
}

// fails notes why a pod has no node.
func (s *scheduler) fails(ctx context.Context, pod object.Object, why string) {
	for _, c := range pod.Items("status", "conditions") {
		if c.Text("type") == "PodScheduled" && c.Text("message") == why {
			return // so it was told
		}
	}
	s.Tell(ctx, pod, object.Happening{Warning: true, Reason: "FailedScheduling", Message: why})
	o := pod.Clone()
	o.Set(object.List{object.Map{
		"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": why, "lastProbeTime": nil,
		"lastTransitionTime": object.Seconds(time.Now()), "observedGeneration": pod.Int("metadata", "generation"),
	}}, "status", "conditions")
	_, _ = s.Update(ctx, pods, o, "status") // it is only for people to read
}
