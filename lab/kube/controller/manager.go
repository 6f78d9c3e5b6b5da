// Package controller is kube-controller-manager: it makes the cluster what its objects say.
// Each controller looks after the objects of one type, one at a time, from copies; it looks
// when one of them or of what belongs to it has changed, and never otherwise.
package controller

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube"
	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// The types that controllers work with.
var (
	pods        = resource.Of("", "pods")
	nodes       = resource.Of("", "nodes")
	services    = resource.Of("", "services")
	endpoints   = resource.Of("", "endpoints")
	namespaces  = resource.Of("", "namespaces")
	accounts    = resource.Of("", "serviceaccounts")
	configs     = resource.Of("", "configmaps")
	slicesType  = resource.Of("discovery.k8s.io", "endpointslices")
	leases      = resource.Of("coordination.k8s.io", "leases")
	deployments = resource.Of("apps", "deployments")
	replicaSets = resource.Of("apps", "replicasets")
	daemonSets  = resource.Of("apps", "daemonsets")
	statefuls   = resource.Of("apps", "statefulsets")
	revisions   = resource.Of("apps", "controllerrevisions")
	jobs        = resource.Of("batch", "jobs")
	cronJobs    = resource.Of("batch", "cronjobs")
	secrets     = resource.Of("", "secrets")
	autoscalers = resource.Of("autoscaling", "horizontalpodautoscalers")
	quotas      = resource.Of("", "resourcequotas")
	requests    = resource.Of("certificates.k8s.io", "certificatesigningrequests")
	budgets     = resource.Of("policy", "poddisruptionbudgets")
)

// Wants are the copies that the controllers need.
func Wants() []informer.Want {
	wants := []informer.Want{{Type: leases, Namespace: leasesOfNodes}, {Type: configs, Fields: "metadata.name=" + rootCA}}
	for _, t := range []*resource.Type{pods, nodes, services, endpoints, namespaces, accounts, slicesType, deployments, replicaSets, daemonSets, statefuls, revisions, jobs, cronJobs, autoscalers, quotas, requests, budgets, claims, volumes, classes} {
		wants = append(wants, informer.Want{Type: t})
	}
	return append(wants, informer.Want{Type: secrets, Namespace: "kube-system"})
}

// controller looks after one type.
type controller struct {
	source  string         // as its events and its log name it
	account string         // as which it works, if that is called otherwise
	of      *resource.Type // nil: all that there are copies of; the name of the type then begins the keys
	// sync makes one object true; it says when to look again though nothing has changed.
	sync func(w *work, ctx context.Context, o object.Object) (again time.Duration, err error)
	// about gives the keys of those that news of another type are for.
	about func(m *manager, n *informer.News) []string
}

var controllers = []*controller{
	{"garbage-collector-controller", "generic-garbage-collector", nil, (*work).collect, aboutOwned},
	{"service-account-controller", "", namespaces, (*work).account, aboutLost(accounts)},
	{"root-ca-certificate-publisher-controller", "root-ca-cert-publisher", namespaces, (*work).trust, aboutTrust},
	{"namespace-controller", "", namespaces, (*work).namespace, aboutLost(pods, claims)},
	{"deployment-controller", "", deployments, (*work).deployment, aboutOwner(deployments, replicaSets)},
	{"replicaset-controller", "", replicaSets, (*work).replicaSet, aboutPods(replicaSets)},
	{"daemonset-controller", "daemon-set-controller", daemonSets, (*work).daemonSet, aboutDaemons},
	{"statefulset-controller", "", statefuls, (*work).statefulSet, aboutPods(statefuls)},
	{"horizontal-pod-autoscaler", "", autoscalers, (*work).autoscale, nil},
	{"resourcequota-controller", "", quotas, (*work).quota, aboutEnded},
	{"persistentvolume-controller", "persistent-volume-binder", volumes, (*work).volume, aboutVolumes},
	{"persistentvolume-controller", "persistent-volume-binder", claims, (*work).provide, aboutClaims},
	{"volume_expand", "expand-controller", claims, (*work).expand, nil},
	{"certificate-controller", "", requests, (*work).certify, nil},
	{"disruption-controller", "", budgets, (*work).budget, aboutGuarded},
	{"job-controller", "", jobs, (*work).job, aboutOwner(jobs, pods)},
	{"cronjob-controller", "", cronJobs, (*work).cronJob, aboutOwner(cronJobs, jobs)},
	{"ttl-after-finished-controller", "", jobs, (*work).expireJob, nil},
	{"token-cleaner", "", secrets, (*work).expireToken, nil},
	{"node-ipam-controller", "node-controller", nodes, (*work).allocatePodCIDR, nil},
	{"endpoint-controller", "", services, (*work).endpoints, aboutServices(endpoints)},
	{"endpointslice-controller", "", services, (*work).slice, aboutServices(slicesType)},
	{"node-controller", "", nodes, (*work).node, aboutNodes},
	{"taint-eviction-controller", "node-controller", pods, (*work).evict, aboutTaints},
}

// manager is what all controllers share.
type manager struct {
	*informer.Informer
	all      []*work
	alive    map[string]sign      // of nodes, by name
	seen     map[string]bool      // nodes, by uid
	lost     map[string]time.Time // pods whose node has gone, by uid
	looked   map[string]time.Time // when autoscalers and quotas were last looked at, by uid
	ca       string               // the cluster's own, PEM
	sign     Signer
	podRange netip.Prefix
	first    bool
	log      func(level, where, text string)
}

// work is a controller with what it has to do.
type work struct {
	*manager
	*controller
	*informer.Informer // as its account
	informer.Recorder
	due map[string]due // by key
}

// due says when to look at an object, and how often that has failed.
type due struct {
	at       time.Time
	failures int
}

// Options are the settings that kube-controller-manager's flags select.
type Options struct {
	// ClusterCIDR, if set, is the range from which each node gets a /24 for its Pods.
	ClusterCIDR netip.Prefix
}

// Run is like the function Run, with options.
func (o Options) Run(ctx context.Context, c rest.Client, ca string, signer Signer, first bool, log func(level, where, text string)) {
	m := &manager{Informer: informer.New(c, Wants()...), alive: map[string]sign{}, seen: map[string]bool{}, lost: map[string]time.Time{}, looked: map[string]time.Time{}, ca: ca, sign: signer, first: first, log: log}
	m.podRange = o.ClusterCIDR.Masked()
	for _, one := range controllers {
		as := m.As(cmp.Or(one.account, one.source))
		m.all = append(m.all, &work{manager: m, controller: one, Informer: as, Recorder: informer.Recorder{API: as.Client, Source: one.source}, due: map[string]due{}})
	}
	m.Informer.Run(ctx)
	for enlisted := false; ctx.Err() == nil; {
		for _, n := range m.Next(ctx, m.next()) {
			m.hear(&n)
		}
		if !enlisted && m.Synced() {
			enlisted = true
			m.enlist(ctx)
		}
		for _, w := range m.all {
			w.run(ctx)
		}
	}
}

// hear notes who has to look at what because of news.
func (m *manager) hear(n *informer.News) {
	for _, w := range m.all {
		if n.Type == w.of {
			w.look(informer.Key(n.Of()))
		}
		if w.about != nil {
			for _, key := range w.concerned(n) {
				w.look(key)
			}
		}
	}
}

// look has the controller look at an object as soon as it can.
func (w *work) look(key string) { w.due[key] = due{time.Now(), w.due[key].failures} }

// next is when somebody has to look again; zero if nobody has.
func (m *manager) next() (first time.Time) {
	for _, w := range m.all {
		for _, d := range w.due {
			if first.IsZero() || d.at.Before(first) {
				first = d.at
			}
		}
	}
	return first
}

// run looks at everything whose time has come, in the order of the keys.
func (w *work) run(ctx context.Context) {
	var keys []string
	for key, d := range w.due {
		if !d.at.After(time.Now()) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	for _, key := range keys {
		if ctx.Err() != nil {
			return
		}
		was := w.due[key]
		delete(w.due, key)
		o := w.named(key)
		if o == nil {
			continue
		}
		again, err := w.attend(ctx, o)
		switch {
		case err != nil && ctx.Err() == nil: // ever more slowly
			if !object.IsReason(err, "Conflict") {
				w.log("E", w.source+".go:1", fmt.Sprintf(`"Unhandled Error" err="syncing %s failed: %v"`, key, err))
			}
			w.due[key] = due{time.Now().Add(min(100*time.Millisecond<<was.failures, time.Minute)), min(was.failures+1, 10)}
		case again > 0:
			w.due[key] = due{at: time.Now().Add(again)}
		}
	}
}

// concerned gives the keys of those that news are for.
func (w *work) concerned(n *informer.News) (keys []string) {
	defer kube.ContainPanic(func(string) { keys = nil })
	return w.about(w.manager, n)
}

// attend makes one object true.
func (w *work) attend(ctx context.Context, o object.Object) (again time.Duration, err error) {
	defer kube.ContainPanic(func(why string) { again, err = 0, errors.New("panic: "+why) })
	return w.sync(w, ctx, o)
}

// named finds what a key is for.
func (w *work) named(key string) object.Object {
	t := w.of
	if t == nil {
		kind, rest, _ := strings.Cut(key, " ")
		t, key = resource.Find(kind), rest
	}
	namespace, name, _ := strings.Cut(key, "/")
	return w.One(t, namespace, name)
}

// aboutOwner hears of what belongs to the objects of a type.
func aboutOwner(owner, of *resource.Type) func(*manager, *informer.News) []string {
	return func(_ *manager, n *informer.News) (keys []string) {
		if n.Type != of {
			return nil
		}
		for _, o := range []object.Object{n.Was, n.Is} {
			if by := o.Owner(); by.Text("kind") == owner.Kind {
				keys = append(keys, o.Namespace()+"/"+by.Text("name"))
			}
		}
		return keys
	}
}

// refer is the reference by which an object belongs to its controller.
func refer(o object.Object) object.Map {
	return object.Map{"apiVersion": o.APIVersion(), "kind": o.Kind(), "name": o.Name(), "uid": o.UID(), "controller": true, "blockOwnerDeletion": true}
}

// setStatus writes a status if it differs from the one there is. Counts that are zero are left
// out, but for those named.
func (w *work) setStatus(ctx context.Context, o object.Object, status object.Map, zeros ...string) error {
	for field, v := range status {
		if v == int64(0) && !slices.Contains(zeros, field) || v == nil {
			delete(status, field)
		}
	}
	if string(object.Encode(status)) == string(object.Encode(o.Map("status"))) {
		return nil
	}
	return w.writeStatus(ctx, w.of, o, status)
}

func (w *work) writeStatus(ctx context.Context, t *resource.Type, o object.Object, status object.Map) error {
	next := maps.Clone(o)
	next["status"] = status
	_, err := w.Update(ctx, t, next, "status")
	return err
}
