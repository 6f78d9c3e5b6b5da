package kubelet

import (
	"context"
	"time"

	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
)

// Annotations of mirror pods, by which people and the API server see static ones.
const (
	configHash   = "kubernetes.io/config.hash"
	configMirror = "kubernetes.io/config.mirror"
	configSeen   = "kubernetes.io/config.seen"
	configSource = "kubernetes.io/config.source"
)

// Mirror makes the pod that shows a static one; nil if its file cannot be read.
func Mirror(p *manifest.Pod, node object.Object, name string, seen time.Time) object.Object {
	tree, err := object.ParseYAML(p.Text)
	fields, ok := tree.(object.Map)
	if err != nil || !ok {
		return nil
	}
	o := object.Object(fields)
	delete(o, "status")
	o.Set(p.Metadata.Name+"-"+name, "metadata", "name")
	o.Set(p.Metadata.Namespace, "metadata", "namespace")
	for key, v := range map[string]string{configHash: p.UID, configMirror: p.UID, configSeen: seen.UTC().Format(time.RFC3339Nano), configSource: "file"} {
		o.Set(v, "metadata", "annotations", key)
	}
	if node != nil {
		o.Set(object.List{object.Map{"apiVersion": "v1", "kind": "Node", "name": name, "uid": node.UID(), "controller": true}}, "metadata", "ownerReferences")
	}
	o.Set(name, "spec", "nodeName")
	o.Set(object.List{object.Map{"effect": "NoExecute", "operator": "Exists"}}, "spec", "tolerations")
	return o
}

// MirrorPods gives the mirror pods of a machine whose static pods have run since a time before the
// world began.
func (k *Kubelet) MirrorPods(node object.Object, since time.Time) (all []object.Object) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		o := Mirror(p.Pod, node, k.machine.Name(), since)
		if o == nil {
			continue
		}
		p.created, p.ip = since, k.machine.Address()
		for _, c := range p.containers {
			c.Created = since
		}
		o.Set(object.Seconds(since), "status", "startTime")
		o.Set(int64(1), "metadata", "generation")
		o["status"], _ = p.status(o, k.machine.Address(), true)
		for _, c := range o.Items("status", "conditions") {
			c["lastTransitionTime"] = object.Seconds(since)
		}
		all = append(all, o)
	}
	return all
}

// mirrorEvery is how soon a mirror pod is made again that somebody has deleted.
const mirrorEvery = time.Second

// reflect keeps a mirror pod for each static one, and none besides. It tells whether the API
// server took that.
func (a *agent) reflect(ctx context.Context) (done bool) {
	a.k.mu.Lock()
	missing := map[string]*manifest.Pod{}
	for _, p := range a.k.queue {
		missing[p.Metadata.Namespace+"/"+p.Metadata.Name+"-"+a.name] = p
	}
	a.k.mu.Unlock()
	done = true
	for _, o := range a.All(podType, "") {
		if !mirrors(o) {
			continue
		}
		key := o.Namespace() + "/" + o.Name()
		if p := missing[key]; p != nil && p.UID == o.Annotation(configMirror) && o.Text("metadata", "deletionTimestamp") == "" {
			delete(missing, key)
			continue
		}
		err := a.Informer.Client.Delete(ctx, podType, o.Namespace(), o.Name(), object.Object{"gracePeriodSeconds": int64(0)})
		if err != nil && !object.IsReason(err, "NotFound") {
			done = false
		}
	}
	node := a.One(nodeType, "", a.name)
	if node == nil { // it has been removed, and its mirror pods with it
		return done
	}
	for _, p := range a.k.static() {
		key := p.Metadata.Namespace + "/" + p.Metadata.Name + "-" + a.name
		if missing[key] == nil {
			continue
		}
		if time.Since(a.mirrored[key]) < mirrorEvery { // somebody deletes it each time
			done = false
			continue
		}
		a.mirrored[key] = time.Now()
		if o := Mirror(p, node, a.name, time.Now()); o != nil {
			if _, err := a.Create(ctx, podType, o); err != nil && !object.IsReason(err, "AlreadyExists") {
				done = false
			}
		}
	}
	return done
}

// static gives the static pods that are wanted.
func (k *Kubelet) static() []*manifest.Pod {
	k.mu.Lock()
	defer k.mu.Unlock()
	return append([]*manifest.Pod(nil), k.queue...)
}
