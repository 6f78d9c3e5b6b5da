package controller

import (
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/scheduler"
)

const revisionHash = "controller-revision-hash"

// aboutDaemons: a node that comes, goes or changes is every daemon set's affair.
func aboutDaemons(m *manager, n *informer.News) (keys []string) {
	if n.Type == nodes && (n.Was == nil || n.Is == nil || scheduler.Changed(n.Was, n.Is)) {
		for _, ds := range m.All(daemonSets, "") {
			keys = append(keys, informer.Key(ds))
		}
	}
	return append(keys, aboutPods(daemonSets)(m, n)...)
}

// daemonTolerations are what every pod of a daemon set puts up with: effect and key.
var daemonTolerations = []string{
	"NoExecute node.kubernetes.io/not-ready", "NoExecute node.kubernetes.io/unreachable", "NoSchedule node.kubernetes.io/disk-pressure",
	"NoSchedule node.kubernetes.io/memory-pressure", "NoSchedule node.kubernetes.io/pid-pressure", "NoSchedule node.kubernetes.io/unschedulable",
}

// daemonPod makes the pod for a node: the scheduler can put it nowhere else.
func daemonPod(ds object.Object, node, hash string) object.Object {
	pod := podOf(ds)
	pod.Set(hash, "metadata", "labels", revisionHash)
	pod.Set("1", "metadata", "labels", "pod-template-generation")
	if n := ds.Annotation("deprecated.daemonset.template.generation"); n != "" {
		pod.Set(n, "metadata", "labels", "pod-template-generation")
	}
	pod.Set(object.List{object.Map{"matchFields": object.List{object.Map{"key": "metadata.name", "operator": "In", "values": object.List{node}}}}},
		"spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
	tolerations := pod.List("spec", "tolerations")
	all := daemonTolerations
	if pod.True("spec", "hostNetwork") {
		all = append(slices.Clone(all), "NoSchedule node.kubernetes.io/network-unavailable")
	}
	for _, one := range all {
		effect, key, _ := strings.Cut(one, " ")
		tolerations = append(tolerations, object.Map{"effect": effect, "key": key, "operator": "Exists"})
	}
	pod.Set(tolerations, "spec", "tolerations")
	return pod
}

// revisionOf gives the hash of a daemon set's template; new templates are written down.
func (w *work) revisionOf(ctx context.Context, ds object.Object) (string, error) {
	template, latest := templateOf(ds), int64(0)
	for _, one := range w.All(revisions, ds.Namespace()) {
		if one.Owner().Text("uid") != ds.UID() {
			continue
		}
		latest = max(latest, one.Int("revision"))
		known := object.Object(one.Map("data")).Clone()
		known.Remove("spec", "template", "$patch")
		if templateOf(known) == template {
			return one.Labels()[revisionHash], nil
		}
	}
	data := object.Object{}
	data.Set(object.Clone(ds.At("spec", "template")), "spec", "template")
	data.Set("replace", "spec", "template", "$patch")
	hash := templateHash(ds.Map("spec", "template"))
	one := object.Object{
		"kind": revisions.Kind, "apiVersion": revisions.APIVersion(), "data": object.Map(data), "revision": latest + 1,
		"metadata": object.Map{"name": ds.Name() + "-" + hash, "namespace": ds.Namespace(), "labels": object.Map{revisionHash: hash}, "ownerReferences": object.List{refer(ds)}},
	}
	for name, v := range ds.Map("spec", "template", "metadata", "labels") {
		one.Set(v, "metadata", "labels", name)
	}
	_, err := w.Create(ctx, revisions, one)
	return hash, err
}

// daemonSet keeps one pod on each node that can have it.
func (w *work) daemonSet(ctx context.Context, ds object.Object) (again time.Duration, err error) {
	if leaving(ds) {
		return 0, nil
	}
	hash, err := w.revisionOf(ctx, ds)
	if err != nil {
		return 0, err
	}
	mine, err := w.claim(ctx, ds)
	if err != nil {
		return 0, err
	}
	on := map[string][]object.Object{}
	for _, pod := range mine {
		name := scheduler.Bound(pod)
		on[name] = append(on[name], pod)
	}
	acted := false
	count := map[string]int64{}
	var outdated []object.Object
	all := w.All(nodes, "")
	for _, node := range all {
		pod := daemonPod(ds, node.Name(), hash)
		run, stay := scheduler.Daemon(pod, node)
		var there []object.Object
		for _, p := range on[node.Name()] {
			switch {
			case object.Finished(p) && !leaving(p), !stay && !leaving(p), len(there) > 0 && !leaving(p):
				acted = true
				if err := w.deletePod(ctx, ds, p); err != nil {
					return 0, err
				}
			default:
				there = append(there, p)
			}
		}
		if run && len(there) == 0 {
			acted = true
			if err := w.createPod(ctx, ds, pod); err != nil {
				return 0, err
			}
		}
		if run {
			count["desiredNumberScheduled"]++
		}
		if len(there) == 0 {
			continue
		}
		count[map[bool]string{true: "currentNumberScheduled", false: "numberMisscheduled"}[run]]++
		if ready(there[0]) {
			count["numberReady"]++
		}
		if ok, wait := available(there[0], ds.Int("spec", "minReadySeconds")); ok {
			count["numberAvailable"]++
		} else if wait > 0 {
			again = wait
		}
		if there[0].Labels()[revisionHash] == hash {
			count["updatedNumberScheduled"]++
		} else if !leaving(there[0]) {
			outdated = append(outdated, there[0])
		}
	}
	if acted {
		return 0, nil
	}
	missing := count["desiredNumberScheduled"] - count["numberAvailable"]
	if room := max(1, share(ds.At("spec", "updateStrategy", "rollingUpdate", "maxUnavailable"), count["desiredNumberScheduled"], math.Ceil)) - missing; ds.Text("spec", "updateStrategy", "type") != "OnDelete" {
		for _, pod := range outdated {
			if !ready(pod) {
				room++ // it is missing already
			}
			if room--; room < 0 {
				break
			}
			if err := w.deletePod(ctx, ds, pod); err != nil {
				return 0, err
			}
		}
	}
	return again, w.setStatus(ctx, ds, object.Map{
		"currentNumberScheduled": count["currentNumberScheduled"], "desiredNumberScheduled": count["desiredNumberScheduled"], "numberAvailable": count["numberAvailable"],
		"numberMisscheduled": count["numberMisscheduled"], "numberReady": count["numberReady"], "numberUnavailable": missing,
		"observedGeneration": ds.Int("metadata", "generation"), "updatedNumberScheduled": count["updatedNumberScheduled"],
	}, "currentNumberScheduled", "desiredNumberScheduled", "numberMisscheduled", "numberReady")
}
