package controller

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// Labels of endpoints and their slices.
const (
	managedBy      = "endpoints.kubernetes.io/managed-by"
	sliceManagedBy = "endpointslice.kubernetes.io/managed-by"
	sliceManager   = "endpointslice-controller.k8s.io"
	serviceName    = "kubernetes.io/service-name"
	headless       = "service.kubernetes.io/headless"
	lastTrigger    = "endpoints.kubernetes.io/last-change-trigger-time"
)

// aboutServices hears of the pods behind services, and of what somebody else does to their
// endpoints.
func aboutServices(t *resource.Type) func(*manager, *informer.News) []string {
	return func(m *manager, n *informer.News) (keys []string) {
		switch {
		case n.Type == t && t == endpoints:
			return []string{informer.Key(n.Of())}
		case n.Type == t:
			return []string{n.Of().Namespace() + "/" + n.Of().Labels()[serviceName]}
		case n.Type != pods:
			return nil
		}
		for _, svc := range m.All(services, n.Of().Namespace()) {
			if selector := svc.Map("spec", "selector"); len(selector) > 0 {
				if s := labelled(selector); n.Was != nil && s.Matches(n.Was.Labels()) || n.Is != nil && s.Matches(n.Is.Labels()) {
					keys = append(keys, informer.Key(svc))
				}
			}
		}
		return keys
	}
}

func labelled(labels object.Map) object.Selector {
	return object.SelectorOf(object.Map{"matchLabels": labels})
}

// behind gives the pods of a service that have an address; ok is false if it has none that
// Kubernetes would look for.
func (w *work) behind(svc object.Object) (all []object.Object, ok bool) {
	selector := svc.Map("spec", "selector")
	if len(selector) == 0 || leaving(svc) || svc.Text("spec", "type") == "ExternalName" {
		return nil, false
	}
	for _, pod := range w.All(pods, svc.Namespace()) {
		if labelled(selector).Matches(pod.Labels()) && pod.Text("status", "podIP") != "" && !object.Finished(pod) {
			all = append(all, pod)
		}
	}
	return all, true
}

// ports gives the ports of a service as its pods have them.
func ports(svc object.Object, behind []object.Object, nameless bool) (all object.List) {
	for _, p := range svc.Items("spec", "ports") {
		port := object.Map{"port": p.Int("port"), "protocol": p.Text("protocol")}
		if name := p.Text("name"); name != "" || nameless {
			port["name"] = name
		}
		switch target := p.At("targetPort").(type) {
		case int64:
			if target != 0 {
				port["port"] = target
			}
		case string:
			for _, pod := range behind {
				for _, c := range pod.Items("spec", "containers") {
					for _, own := range c.Items("ports") {
						if own.Text("name") == target {
							port["port"] = own.Int("containerPort")
						}
					}
				}
			}
		}
		all = append(all, port)
	}
	return all
}

// target refers to a pod as endpoints do.
func target(pod object.Object) object.Map {
	return object.Map{"kind": "Pod", "name": pod.Name(), "namespace": pod.Namespace(), "uid": pod.UID()}
}

// endpoints writes the older form: one object, with the pods that are ready and those that are
// not.
func (w *work) endpoints(ctx context.Context, svc object.Object) (time.Duration, error) {
	behind, ok := w.behind(svc)
	if !ok {
		return 0, nil
	}
	var isReady, not object.List
	for _, pod := range behind {
		if leaving(pod) {
			continue
		}
		address := object.Map{"ip": pod.Text("status", "podIP"), "nodeName": pod.Text("spec", "nodeName"), "targetRef": target(pod)}
		if ready(pod) || svc.True("spec", "publishNotReadyAddresses") {
			isReady = append(isReady, address)
		} else {
			not = append(not, address)
		}
	}
	subset := object.Map{}
	for field, list := range map[string]object.List{"addresses": isReady, "notReadyAddresses": not} {
		if len(list) > 0 {
			lab.SortFunc(list, func(a, b any) int { return byIP(object.At(a, "ip").(string), object.At(b, "ip").(string)) })
			subset[field] = list
		}
	}
	o := object.Object{"kind": endpoints.Kind, "apiVersion": endpoints.APIVersion()}
	if len(subset) > 0 {
		if list := ports(svc, behind, false); len(list) > 0 {
			subset["ports"] = list
		}
		o["subsets"] = object.List{subset}
	}
	labels := labelsOf(svc)
	labels[managedBy] = "endpoint-controller"
	was := w.One(endpoints, svc.Namespace(), svc.Name())
	if was != nil && same(was.At("subsets"), o.At("subsets")) && same(was.At("metadata", "labels"), labels) {
		return 0, nil
	}
	o["metadata"] = object.Map{"name": svc.Name(), "namespace": svc.Namespace(), "labels": labels, "annotations": object.Map{lastTrigger: object.Seconds(time.Now())}}
	if was == nil {
		_, err := w.Create(ctx, endpoints, o)
		return 0, err
	}
	o.Set(was.Version(), "metadata", "resourceVersion")
	_, err := w.Update(ctx, endpoints, o, "")
	return 0, err
}

// byIP sorts addresses by their numbers.
func byIP(a, b string) int {
	var x, y [4]int
	for text, to := range map[string]*[4]int{a: &x, b: &y} {
		_, _ = fmt.Sscanf(text, "%d.%d.%d.%d", &to[0], &to[1], &to[2], &to[3]) // what is no address comes first
	}
	return slices.Compare(x[:], y[:])
}

func labelsOf(svc object.Object) object.Map {
	labels := maps.Clone(svc.Map("metadata", "labels"))
	if labels == nil {
		labels = object.Map{}
	}
	if svc.Text("spec", "clusterIP") == "None" {
		labels[headless] = ""
	}
	return labels
}

// same compares what does not depend on an order.
func same(a, b any) bool { return string(object.Encode(sorted(a))) == string(object.Encode(sorted(b))) }

// sorted gives a tree whose lists are in one order.
func sorted(v any) any {
	switch v := v.(type) {
	case object.Map:
		m := make(object.Map, len(v))
		for key, one := range v {
			m[key] = sorted(one)
		}
		return m
	case object.List:
		l := make(object.List, len(v))
		for i, one := range v {
			l[i] = sorted(one)
		}
		lab.SortFunc(l, func(a, b any) int { return slices.Compare(object.Encode(a), object.Encode(b)) })
		return l
	}
	return v
}

// slice writes the newer form. Who is in it already keeps their place.
func (w *work) slice(ctx context.Context, svc object.Object) (time.Duration, error) {
	behind, ok := w.behind(svc)
	if !ok {
		return 0, nil
	}
	var was object.Object
	for _, one := range w.All(slicesType, svc.Namespace()) {
		if labels := one.Labels(); was == nil && labels[serviceName] == svc.Name() && labels[sliceManagedBy] == sliceManager {
			was = one
		}
	}
	place := map[string]int{}
	for i, e := range was.Items("endpoints") {
		place[e.Text("targetRef", "uid")] = i + 1
	}
	slices.SortStableFunc(behind, func(a, b object.Object) int {
		return (place[a.UID()]+len(place))%(len(place)+1) - (place[b.UID()]+len(place))%(len(place)+1)
	})
	list := object.List{}
	for _, pod := range behind {
		is := ready(pod) || svc.True("spec", "publishNotReadyAddresses")
		list = append(list, object.Map{
			"addresses": object.List{pod.Text("status", "podIP")}, "nodeName": pod.Text("spec", "nodeName"), "targetRef": target(pod),
			"conditions": object.Map{"ready": is && !leaving(pod), "serving": is, "terminating": leaving(pod)},
		})
	}
	labels := labelsOf(svc)
	labels[sliceManagedBy], labels[serviceName] = sliceManager, svc.Name()
	o := object.Object{"kind": slicesType.Kind, "apiVersion": slicesType.APIVersion(), "addressType": "IPv4", "endpoints": list, "ports": ports(svc, behind, true)}
	if was != nil && same(was.At("endpoints"), list) && same(was.At("metadata", "labels"), labels) && (len(list) == 0 || same(was.At("ports"), o.At("ports"))) {
		return 0, nil
	}
	meta := object.Map{"generateName": svc.Name() + "-", "namespace": svc.Namespace(), "labels": labels, "ownerReferences": object.List{refer(svc)}, "annotations": object.Map{lastTrigger: object.Seconds(time.Now())}}
	o["metadata"] = meta
	if was == nil {
		_, err := w.Create(ctx, slicesType, o)
		return 0, err
	}
	meta["name"], meta["resourceVersion"] = was.Name(), was.Version()
	_, err := w.Update(ctx, slicesType, o, "")
	return 0, err
}
