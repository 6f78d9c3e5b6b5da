package controller

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/scheduler"
)

// leasesOfNodes is the namespace in which kubelets renew their leases.
const leasesOfNodes = "kube-node-lease"

// How long a kubelet may be silent, and how long a pod outlasts its node (1.35).
const (
	graceOfNodes = 50 * time.Second
	graceOfPods  = 40 * time.Second
)

// sign is the last that was heard of a node, by our own clock.
type sign struct {
	renewed string
	at      time.Time
}

// aboutNodes hears of the leases that kubelets renew. A node that reports Ready again is alive too: a kubelet that
// has just started can post its status before it renews its lease.
func aboutNodes(m *manager, n *informer.News) []string {
	if n.Type == nodes && n.Was != nil && !ready(n.Was) && ready(n.Is) {
		m.alive[n.Is.Name()] = sign{m.alive[n.Is.Name()].renewed, time.Now()}
	}
	if n.Type != leases || n.Is == nil {
		return nil
	}
	name, renewed := n.Is.Name(), n.Is.Text("spec", "renewTime")
	if m.alive[name].renewed == renewed {
		return nil
	}
	m.alive[name] = sign{renewed, time.Now()}
	return []string{"/" + name}
}

// Taints of nodes from which nothing is heard, or that say that they are not ready.
const (
	unreachable = "node.kubernetes.io/unreachable"
	notReady    = "node.kubernetes.io/not-ready"
)

// node notes whether a node is there.
func (w *work) node(ctx context.Context, node object.Object) (again time.Duration, err error) {
	name := node.Name()
	known, heard := w.alive[name]
	if !heard || known.at.IsZero() {
		known.at = time.Now()
		w.alive[name] = known
	}
	if !w.seen[node.UID()] {
		w.seen[node.UID()] = true
		if !w.first {
			w.Tell(ctx, node, object.Happening{Reason: "RegisteredNode", Message: fmt.Sprintf("Node %s event: Registered Node %s in Controller", name, name)})
		}
	}
	silent := time.Since(known.at)
	if silent >= graceOfNodes && object.Condition(node, "Ready").Text("status") != "Unknown" {
		if node, err = w.lose(ctx, node); err != nil {
			return 0, err
		}
	}
	if node, err = w.taint(ctx, node); err != nil {
		return 0, err
	}
	if !ready(node) {
		return 0, w.unready(ctx, node)
	}
	return max(0, graceOfNodes-silent), nil
}

// lose writes that nothing is known of a node any more.
func (w *work) lose(ctx context.Context, node object.Object) (object.Object, error) {
	next := node.Clone()
	now := object.Seconds(time.Now())
	for _, c := range next.Items("status", "conditions") {
		c["status"], c["reason"], c["message"], c["lastTransitionTime"] = "Unknown", "NodeStatusUnknown", "Kubelet stopped posting node status.", now
	}
	next, err := w.Update(ctx, nodes, next, "status")
	if err == nil {
		w.Tell(ctx, node, object.Happening{Reason: "NodeNotReady", Message: fmt.Sprintf("Node %s status is now: NodeNotReady", node.Name())})
	}
	return next, err
}

// taint gives a node the taints that keep pods away from it while it is not ready. With most of
// the cluster away, it is not the nodes that are ill: nobody is sent away then.
func (w *work) taint(ctx context.Context, node object.Object) (object.Object, error) {
	key := map[string]string{"Unknown": unreachable, "False": notReady}[object.Condition(node, "Ready").Text("status")]
	away, all := 0, w.All(nodes, "")
	for _, one := range all {
		if !ready(one) {
			away++
		}
	}
	evicts := away < len(all) && (away <= 2 || float64(away)/float64(len(all)) < 0.55)
	var taints object.List
	has := map[string]bool{}
	for _, t := range node.Items("spec", "taints") {
		mine := t.Text("key") == unreachable || t.Text("key") == notReady
		if !mine || t.Text("key") == key && (t.Text("effect") != scheduler.NoExecute || evicts) {
			taints = append(taints, object.Map(t))
			has[t.Text("key")+t.Text("effect")] = true
		}
	}
	for _, effect := range []string{scheduler.NoSchedule, scheduler.NoExecute} {
		if key != "" && !has[key+effect] && (effect != scheduler.NoExecute || evicts) {
			taints = append(taints, object.Map{"key": key, "effect": effect, "timeAdded": object.Seconds(time.Now())})
		}
	}
	if same(taints, node.List("spec", "taints")) {
		return node, nil
	}
	next := node.Clone()
	next.Set(taints, "spec", "taints")
	if len(taints) == 0 {
		next.Remove("spec", "taints")
	}
	return w.Update(ctx, nodes, next, "")
}

// unready takes the pods of a node that is not ready out of their services.
func (w *work) unready(ctx context.Context, node object.Object) error {
	for _, pod := range w.All(pods, "") {
		if pod.Text("spec", "nodeName") != node.Name() || !ready(pod) {
			continue
		}
		next := pod.Clone()
		for _, c := range next.Items("status", "conditions") {
			if c.Text("type") == "Ready" {
				c["status"], c["lastTransitionTime"] = "False", object.Seconds(time.Now())
			}
		}
		if _, err := w.Update(ctx, pods, next, "status"); err != nil && !object.IsReason(err, "NotFound") {
			return err
		}
		w.Tell(ctx, pod, object.Happening{Warning: true, Reason: "NodeNotReady", Message: "Node is not ready"})
	}
	return nil
}

// aboutTaints has the pods of a node looked at when its taints change, or when it goes.
func aboutTaints(m *manager, n *informer.News) (keys []string) {
	if n.Type != nodes || n.Is != nil && same(n.Was.At("spec", "taints"), n.Is.At("spec", "taints")) {
		return nil
	}
	for _, pod := range m.All(pods, "") {
		if pod.Text("spec", "nodeName") == n.Of().Name() {
			keys = append(keys, informer.Key(pod))
		}
	}
	return keys
}

// evict deletes a pod that does not put up with its node's taints any longer, or whose node has
// gone.
func (w *work) evict(ctx context.Context, pod object.Object) (again time.Duration, err error) {
	name := pod.Text("spec", "nodeName")
	if name == "" || leaving(pod) && w.One(nodes, "", name) != nil {
		return 0, nil
	}
	node := w.One(nodes, "", name)
	if node == nil {
		return w.abandon(ctx, pod)
	}
	first := time.Time{}
	for _, taint := range node.Items("spec", "taints") {
		if taint.Text("effect") != scheduler.NoExecute {
			continue
		}
		ok, wait := scheduler.Tolerates(pod, taint)
		if ok && wait == 0 {
			continue
		}
		since := taint.Time("timeAdded")
		if since.IsZero() {
			since = time.Now()
		}
		if at := since.Add(wait); first.IsZero() || at.Before(first) {
			first = at
		}
	}
	if first.IsZero() {
		return 0, nil
	}
	if wait := time.Until(first); wait > 0 {
		return wait, nil
	}
	w.Tell(ctx, pod, object.Happening{Reason: "TaintManagerEviction", Message: "Marking for deletion Pod " + informer.Key(pod)})
	return 0, w.Delete(ctx, pods, pod)
}

// abandon deletes a pod that no kubelet will end any more.
func (w *work) abandon(ctx context.Context, pod object.Object) (time.Duration, error) {
	since, ok := w.lost[pod.UID()]
	if !ok {
		w.lost[pod.UID()] = time.Now()
		return graceOfPods, nil
	}
	if wait := graceOfPods - time.Since(since); wait > 0 {
		return wait, nil
	}
	delete(w.lost, pod.UID())
	err := w.Client.Delete(ctx, pods, pod.Namespace(), pod.Name(), object.Object{"gracePeriodSeconds": int64(0)})
	if object.IsReason(err, "NotFound") {
		err = nil
	}
	return 0, err
}

// allocatePodCIDR gives a new node the first free /24 of the cluster's Pod range.
func (w *work) allocatePodCIDR(ctx context.Context, node object.Object) (time.Duration, error) {
	if node.Text("spec", "podCIDR") != "" || !w.podRange.Addr().Is4() {
		return 0, nil
	}
	all := w.All(nodes, "")
	for ip := w.podRange.Addr().As4(); w.podRange.Contains(netip.AddrFrom4(ip)) && ip[2] < 255; ip[2]++ {
		cidr := netip.PrefixFrom(netip.AddrFrom4(ip), 24).String()
		if !slices.ContainsFunc(all, func(other object.Object) bool { return other.Text("spec", "podCIDR") == cidr }) {
			next := node.Clone()
			next.Set(cidr, "spec", "podCIDR")
			next.Set(object.List{cidr}, "spec", "podCIDRs")
			_, err := w.Update(ctx, nodes, next, "")
			return 0, err
		}
	}
	return 0, errors.New("CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range")
}
