package controller

import (
	"context"
	"slices"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// What every namespace has.
const (
	rootCA         = "kube-root-ca.crt"
	defaultAccount = "default"
)

// aboutLost hears of something of some types that a namespace has lost.
func aboutLost(types ...*resource.Type) func(*manager, *informer.News) []string {
	return func(_ *manager, n *informer.News) []string {
		if n.Is == nil && slices.Contains(types, n.Type) {
			return []string{"/" + n.Was.Namespace()}
		}
		return nil
	}
}

// give makes what a namespace lacks.
func (w *work) give(ctx context.Context, ns object.Object, t *resource.Type, name string, o object.Object) (time.Duration, error) {
	if leaving(ns) || w.One(t, ns.Name(), name) != nil {
		return 0, nil
	}
	o["kind"], o["apiVersion"] = t.Kind, t.APIVersion()
	o.Set(name, "metadata", "name")
	o.Set(ns.Name(), "metadata", "namespace")
	_, err := w.Create(ctx, t, o)
	if object.IsReason(err, "AlreadyExists") {
		err = nil
	}
	return 0, err
}

// account gives a namespace the account that pods have unless they say otherwise.
func (w *work) account(ctx context.Context, ns object.Object) (time.Duration, error) {
	return w.give(ctx, ns, accounts, defaultAccount, object.Object{})
}

// aboutTrust hears of what trust gives.
func aboutTrust(_ *manager, n *informer.News) []string {
	o := n.Is
	if o == nil {
		o = n.Was
	}
	if n.Type != configs || o.Name() != rootCA {
		return nil
	}
	return []string{"/" + o.Namespace()}
}

// trust gives a namespace the authority by which pods know the API server, in the place of any other.
func (w *work) trust(ctx context.Context, ns object.Object) (time.Duration, error) {
	if was := w.One(configs, ns.Name(), rootCA); was != nil && !leaving(ns) && w.ca != "" && was.Text("data", "ca.crt") != w.ca {
		o := was.Clone()
		o.Set(object.Map{"ca.crt": w.ca}, "data")
		_, err := w.Update(ctx, configs, o, "")
		return 0, err
	}
	return w.give(ctx, ns, configs, rootCA, object.Object{"data": object.Map{"ca.crt": w.ca}, "metadata": object.Map{"annotations": object.Map{
		"kubernetes.io/description": "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.",
	}}})
}

// lookAgain is when to see whether the last pods have ended and their claims have gone.
const lookAgain = 5 * time.Second

// namespaceDeletionGrace is how long Kubernetes waits before it empties a deleted namespace.
const namespaceDeletionGrace = 5 * time.Second

// namespace deletes everything in one that is to go, and then lets it go.
func (w *work) namespace(ctx context.Context, ns object.Object) (time.Duration, error) {
	if !leaving(ns) {
		return 0, nil
	}
	if wait := time.Until(ns.Time("metadata", "deletionTimestamp").Add(namespaceDeletionGrace)); wait > 0 {
		return wait, nil
	}
	customs, err := w.Customs(ctx)
	if err != nil {
		return 0, err
	}
	for _, t := range append(slices.Clip(resource.Types), customs...) {
		if t.Cluster || t.Folder == "-" || t.Kind == "Event" {
			continue
		}
		a, err := w.Ask(ctx, &rest.Request{Method: "DELETE", Path: t.Path(ns.Name(), "")})
		if err == nil {
			_, err = a.Object()
		}
		if err != nil && !object.IsReason(err, "NotFound") && !object.IsReason(err, "MethodNotAllowed") {
			return 0, err
		}
	}
	for _, t := range []*resource.Type{pods, claims} { // these may take their time
		if left, _, err := w.List(ctx, t, ns.Name(), nil); err != nil || len(left) > 0 {
			return lookAgain, err
		}
	}
	next := ns.Clone()
	next.Set(object.List{}, "spec", "finalizers")
	_, err = w.Update(ctx, namespaces, next, "finalize")
	if object.IsReason(err, "NotFound") {
		err = nil
	}
	return 0, err
}
