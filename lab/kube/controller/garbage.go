package controller

import (
	"context"
	"slices"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// Finalizers that say what becomes of what an object owns.
const (
	foreground = "foregroundDeletion"
	orphan     = "orphan"
)

// owned are the types whose objects can belong to others, and are then deleted with them.
var owned = []*resource.Type{replicaSets, jobs, pods, slicesType, revisions, leases, claims, secrets}

// aboutOwned looks at what is new and has an owner, at what has lost it, and at an owner that
// waits for those that it owns.
func aboutOwned(m *manager, n *informer.News) (keys []string) {
	o := n.Of()
	self := n.Type.Name() + " " + informer.Key(o)
	if n.Is != nil && leaving(n.Is) || n.Was == nil && len(o.List("metadata", "ownerReferences")) > 0 {
		keys = append(keys, self)
	}
	if n.Is != nil {
		return keys
	}
	for t, one := range m.owns(o) {
		keys = append(keys, t.Name()+" "+informer.Key(one))
	}
	for _, owner := range o.Items("metadata", "ownerReferences") {
		if t := resource.OfKind(owner.Text("apiVersion"), owner.Text("kind")); t != nil && m.Keeps(t) {
			keys = append(keys, t.Name()+" "+o.Namespace()+"/"+owner.Text("name"))
		}
	}
	return keys
}

// owns gives what an object owns, in a fixed order.
func (m *manager) owns(o object.Object) func(yield func(*resource.Type, object.Object) bool) {
	return func(yield func(*resource.Type, object.Object) bool) {
		for _, t := range owned {
			for _, one := range m.All(t, o.Namespace()) {
				if slices.ContainsFunc(one.Items("metadata", "ownerReferences"), func(r object.Object) bool { return r.Text("uid") == o.UID() }) && !yield(t, one) {
					return
				}
			}
		}
	}
}

// collect deletes an object whose owners have all gone, and lets one go that waits for those
// that it owns.
func (w *work) collect(ctx context.Context, o object.Object) (time.Duration, error) {
	t := resource.OfKind(o.APIVersion(), o.Kind())
	finalizers := o.List("metadata", "finalizers")
	if leaving(o) {
		switch {
		case slices.Contains(finalizers, any(orphan)):
			return 0, w.release(ctx, t, o, orphan)
		case slices.Contains(finalizers, any(foreground)):
			return 0, w.release(ctx, t, o, foreground)
		}
		return 0, nil
	}
	owners := o.Items("metadata", "ownerReferences")
	for _, owner := range owners {
		of := resource.OfKind(owner.Text("apiVersion"), owner.Text("kind"))
		if of == nil {
			return 0, nil // nobody here knows
		}
		if w.Keeps(of) && w.One(of, namespaceFor(of, o), owner.Text("name")).UID() == owner.Text("uid") {
			return 0, nil
		}
		// The copies may be behind: the API server has the last word.
		is, err := w.Get(ctx, of, o.Namespace(), owner.Text("name"))
		if err == nil && is.UID() == owner.Text("uid") {
			return 0, nil
		}
		if err != nil && !object.IsReason(err, "NotFound") {
			return 0, err
		}
	}
	if len(owners) == 0 {
		return 0, nil
	}
	return 0, w.Delete(ctx, t, o)
}

func namespaceFor(t *resource.Type, o object.Object) string {
	if t.Cluster {
		return ""
	}
	return o.Namespace()
}

// release deals with what an object owns, and takes a finalizer away when that is done.
func (w *work) release(ctx context.Context, t *resource.Type, o object.Object, finalizer string) error {
	for of, one := range w.owns(o) {
		if finalizer == foreground {
			if !leaving(one) {
				if err := w.Delete(ctx, of, one); err != nil {
					return err
				}
			}
			if w.One(of, one.Namespace(), one.Name()) != nil {
				return nil // it is heard of when it has gone
			}
			continue
		}
		free := one.Clone()
		free.Set(slices.DeleteFunc(free.List("metadata", "ownerReferences"), func(r any) bool { return object.At(r, "uid") == o.UID() }), "metadata", "ownerReferences")
		if _, err := w.Update(ctx, of, free, ""); err != nil {
			return err
		}
	}
	return w.drop(ctx, t, o, finalizer)
}

// drop takes a finalizer away, after which an object may be gone.
func (w *work) drop(ctx context.Context, t *resource.Type, o object.Object, finalizer string) error {
	next := o.Clone()
	next.Set(slices.DeleteFunc(next.List("metadata", "finalizers"), func(v any) bool { return v == finalizer }), "metadata", "finalizers")
	_, err := w.Client.Update(ctx, t, next, "")
	if object.IsReason(err, "NotFound") {
		return nil
	}
	return err
}
