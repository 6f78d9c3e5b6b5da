// Package informer keeps copies of what an API server has, by one watch for each type that a
// program cares about. The program works from its copies and hears what has changed: it never
// asks twice for what it knows, and never polls.
package informer

import (
	"context"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// Want is a type to have copies of.
type Want struct {
	Type      *resource.Type
	Namespace string // "" are all
	Fields    string // a field selector
}

// News is a change of one object; Is is nil when it has gone, Was when it is new. Nobody may
// change them: they are the copies.
type News struct {
	Type    *resource.Type
	Was, Is object.Object
}

// Of gives the object that news are about.
func (n *News) Of() object.Object {
	if n.Is != nil {
		return n.Is
	}
	return n.Was
}

// Informer is safe for concurrent use. Those that As makes share the copies.
type Informer struct {
	rest.Client
	*copies
}

type copies struct {
	kinds []*kind

	mu     sync.Mutex
	news   []News
	signal chan struct{}
}

// kind is the copy of one type.
type kind struct {
	Want
	objects map[string]object.Object // by namespace/name
	synced  bool
	seen    int64 // the watch has told everything up to this version
}

// New makes an informer. It knows nothing before Run.
func New(c rest.Client, wants ...Want) *Informer {
	in := &Informer{patient(c), &copies{signal: make(chan struct{}, 1)}}
	for _, want := range wants {
		in.kinds = append(in.kinds, &kind{Want: want, objects: map[string]object.Object{}})
	}
	return in
}

// patience is how long any request may take; an API server itself gives up sooner.
const patience = 65 * time.Second

// asker makes requests for somebody, and gives up when nobody answers.
type asker struct {
	rest.Asker
	as string
}

// Ask implements rest.Asker.
func (a asker) Ask(ctx context.Context, r *rest.Request) (*rest.Answer, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if a.as != "" { // one within may have said it
		r.As = a.as
	}
	return a.Asker.Ask(limited, r)
}

func patient(c rest.Client) rest.Client { return rest.Client{Asker: asker{c.Asker, ""}} }

// As gives an informer that writes as a service account of kube-system, with what that may do.
func (in *Informer) As(account string) *Informer {
	return &Informer{rest.Client{Asker: asker{in.Asker, "system:serviceaccount:kube-system:" + account}}, in.copies}
}

// retryAfter is how long a watch waits after it was lost.
const retryAfter = time.Second

// Run keeps the copies until ctx ends.
func (in *Informer) Run(ctx context.Context) {
	for i, k := range in.kinds {
		go func() {
			for ctx.Err() == nil {
				_ = in.follow(ctx, k) // however it ended, it begins anew
				lab.Sleep(ctx, retryAfter+time.Duration(i)*time.Millisecond)
			}
		}()
	}
}

func (k *kind) query() url.Values {
	q := url.Values{}
	if k.Fields != "" {
		q.Set("fieldSelector", k.Fields)
	}
	return q
}

// follow lists a type and watches it until that fails.
func (in *Informer) follow(ctx context.Context, k *kind) error {
	all, version, err := in.List(ctx, k.Type, k.Namespace, k.query())
	if err != nil {
		return err
	}
	in.replace(k, all, version)
	q := k.query()
	q.Set("watch", "true")
	q.Set("resourceVersion", version)
	return in.Watch(ctx, &rest.Request{Method: "GET", Path: k.Type.Path(k.Namespace, ""), Query: q}, func(what string, o object.Object) error {
		if what == "ERROR" {
			return errors.New("the watch has ended")
		}
		in.mu.Lock()
		defer in.mu.Unlock()
		k.seen = max(k.seen, number(o))
		switch key := Key(o); {
		case what == "BOOKMARK":
		case what == "DELETED":
			in.tell(k, key, nil)
		case number(o) > number(k.objects[key]):
			in.tell(k, key, o)
		}
		return nil
	})
}

// replace takes a whole list for what there is now.
func (in *Informer) replace(k *kind, all []object.Object, version string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	there := make(map[string]bool, len(all))
	for _, o := range all {
		if o.Kind() == "" { // items of lists do not say it
			o["kind"], o["apiVersion"] = k.Type.Kind, k.Type.APIVersion()
		}
		there[Key(o)] = true
		if was := k.objects[Key(o)]; was == nil || was.Version() != o.Version() || was.UID() != o.UID() { // after a restore, other objects may have the same versions
			in.tell(k, Key(o), o)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(k.objects)) {
		if !there[key] {
			in.tell(k, key, nil)
		}
	}
	k.seen, _ = strconv.ParseInt(version, 10, 64)
	k.synced = true
	in.wake()
}

// tell notes what an object is now; mu is held.
func (in *Informer) tell(k *kind, key string, is object.Object) {
	was := k.objects[key]
	if is == nil {
		if was == nil {
			return
		}
		delete(k.objects, key)
	} else {
		k.objects[key] = is
	}
	in.news = append(in.news, News{k.Type, was, is})
	in.wake()
}

// Wake has Next return though there is nothing new.
func (in *Informer) Wake() { in.wake() }

// Synced tells whether there is a copy of everything.
func (in *Informer) Synced() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return !slices.ContainsFunc(in.kinds, func(k *kind) bool { return !k.synced })
}

func (in *Informer) wake() {
	select {
	case in.signal <- struct{}{}:
	default:
	}
}

// Key is an object's namespace and name.
func Key(o object.Object) string { return o.Namespace() + "/" + o.Name() }

// number is an object's version, which etcd counts; 0 of nothing.
func number(o object.Object) int64 {
	n, _ := strconv.ParseInt(o.Version(), 10, 64)
	return n
}

// Next waits for news, at most until some time if that is not zero; the first come when there
// is a copy of everything.
func (in *Informer) Next(ctx context.Context, until time.Time) []News {
	var late <-chan time.Time
	if !until.IsZero() {
		timer := time.NewTimer(time.Until(until))
		defer timer.Stop()
		late = timer.C
	}
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-late:
			return nil
		case <-in.signal:
		}
		in.mu.Lock()
		ready := !slices.ContainsFunc(in.kinds, func(k *kind) bool { return !k.synced })
		var news []News
		if ready {
			news, in.news = in.news, nil
		}
		in.mu.Unlock()
		if ready {
			return news
		}
	}
}

func (in *Informer) kindOf(t *resource.Type) *kind {
	for _, k := range in.kinds {
		if k.Type == t {
			return k
		}
	}
	return nil
}

// One gives the copy of an object, or nil.
func (in *Informer) One(t *resource.Type, namespace, name string) object.Object {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.kindOf(t).objects[namespace+"/"+name]
}

// All gives the copies of a namespace, or of all, sorted by namespace and name.
func (in *Informer) All(t *resource.Type, namespace string) (all []object.Object) {
	in.mu.Lock()
	defer in.mu.Unlock()
	k := in.kindOf(t)
	if k == nil {
		return nil
	}
	for _, key := range slices.Sorted(maps.Keys(k.objects)) {
		if namespace == "" || strings.HasPrefix(key, namespace+"/") {
			all = append(all, k.objects[key])
		}
	}
	return all
}

// Known takes what the API server has answered to a write, so that nobody acts twice before
// the watch tells of it.
func (in *Informer) Known(t *resource.Type, o object.Object) {
	k := in.kindOf(t)
	if k == nil {
		return
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	if n := number(o); n > k.seen && n > number(k.objects[Key(o)]) {
		in.tell(k, Key(o), o)
	}
}

// Create makes an object.
func (in *Informer) Create(ctx context.Context, t *resource.Type, o object.Object) (object.Object, error) {
	made, err := in.Client.Create(ctx, t, o)
	if err == nil {
		in.Known(t, made)
	}
	return made, err
}

// Update replaces an object, or its status.
func (in *Informer) Update(ctx context.Context, t *resource.Type, o object.Object, sub string) (object.Object, error) {
	now, err := in.Client.Update(ctx, t, o, sub)
	if err == nil {
		in.Known(t, now)
	}
	return now, err
}

// Own says who owns an object: the reference given, or nobody.
func (in *Informer) Own(ctx context.Context, t *resource.Type, o object.Object, owner object.Map) (object.Object, error) {
	meta := object.Map{"uid": o.UID(), "ownerReferences": nil}
	if owner != nil {
		meta["ownerReferences"] = object.List{owner}
	}
	a, err := in.Ask(ctx, &rest.Request{Method: "PATCH", Path: t.Path(o.Namespace(), o.Name()), Type: "application/merge-patch+json", Body: object.Object{"metadata": meta}.Encode()})
	if err != nil {
		return nil, err
	}
	now, err := a.Object()
	if err == nil {
		in.Known(t, now)
	}
	return now, err
}

// Delete removes an object; one that has gone already is no failure. Another object of the
// same name is spared.
func (in *Informer) Delete(ctx context.Context, t *resource.Type, o object.Object) error {
	r := &rest.Request{Method: "DELETE", Path: t.Path(o.Namespace(), o.Name()), Type: "application/json"}
	r.Body = object.Object{"kind": "DeleteOptions", "apiVersion": "v1", "propagationPolicy": "Background", "preconditions": object.Map{"uid": o.UID()}}.Encode()
	a, err := in.Ask(ctx, r)
	if err != nil {
		return err
	}
	left, err := a.Object()
	switch {
	case object.IsReason(err, "NotFound") || object.IsReason(err, "Conflict"):
		return nil
	case err == nil && left.Kind() == t.Kind: // it takes its time
		in.Known(t, left)
	case err == nil:
		in.mu.Lock()
		if k := in.kindOf(t); k != nil && k.objects[Key(o)].UID() == o.UID() {
			in.tell(k, Key(o), nil)
		}
		in.mu.Unlock()
	}
	return err
}

// Keeps tells whether there are copies of a type.
func (in *Informer) Keeps(t *resource.Type) bool { return in.kindOf(t) != nil }
