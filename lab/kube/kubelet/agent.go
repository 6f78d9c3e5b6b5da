package kubelet

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/packages"
)

// Config is the kubeconfig of a kubelet. A machine without one has static pods alone.
const Config = "/etc/kubernetes/kubelet.conf"

var (
	podType   = resource.Of("", "pods")
	nodeType  = resource.Of("", "nodes")
	leaseType = resource.Of("coordination.k8s.io", "leases")
)

// agent is what of a kubelet speaks with the API server. Containers go on without it.
type agent struct {
	k *Kubelet
	*informer.Informer
	informer.Recorder
	name    string
	version string // of the kubelet
	first   bool   // everything was there before the world began
	last    int    // the end of the latest address that a pod was given
	beat    time.Time
	// mirrored is when the mirror pod of each name was made last.
	mirrored map[string]time.Time
	// hangUp closes the connection; the next request makes another.
	hangUp func()
}

// connect prefers a machine's Connect, which uses the server that the kubeconfig names when the kubelet starts.
func (k *Kubelet) connect(file string) *kubeconfig.Keeper {
	if m, ok := k.machine.(interface {
		Connect(string) *kubeconfig.Keeper
	}); ok {
		return m.Connect(file)
	}
	return kubeconfig.Keep(func(ctx context.Context) (*rest.Conn, error) { return k.machine.Dial(ctx, file) })
}

// storeCertificate copies the client certificate of a kubeconfig to where a real kubelet keeps its current one.
func (k *Kubelet) storeCertificate(file string) {
	const dir = "/var/lib/kubelet/pki"
	disk := k.machine.Files()
	text, _ := disk.ReadFile(file) // connecting reports every error in the file
	config, err := kubeconfig.Parse(text)
	if err != nil {
		return
	}
	if x, err := config.Context("", disk.ReadFile); err == nil && x.Cert != nil && !bytes.Equal(x.Cert, x.Key) &&
		disk.MkdirAll(dir, 0o755) == nil {
		_ = disk.WriteFile(dir+"/kubelet-client-current.pem", slices.Concat(x.Cert, x.Key), 0o600) // the disk may be full
	}
}

// serve keeps the API server and the machine of one mind until ctx ends.
func (k *Kubelet) serve(ctx context.Context, name, file string) {
	if _, err := k.machine.Files().Stat(file); err != nil {
		return
	}
	k.storeCertificate(file)
	keeper := k.connect(file)
	defer keeper.Close()
	c := rest.Client{Asker: keeper}
	a := &agent{
		k: k, name: name, version: packages.Installed(k.machine.Files(), "kubelet"), hangUp: keeper.Close, mirrored: map[string]time.Time{},
		Informer: informer.New(c, informer.Want{Type: podType, Fields: "spec.nodeName=" + name}, informer.Want{Type: nodeType, Fields: "metadata.name=" + name}),
		Recorder: informer.Recorder{API: c, Source: "kubelet", Host: name},
	}
	k.mu.Lock()
	a.first, k.changed = k.fresh, a.Wake
	k.mu.Unlock()
	if !a.register(ctx) {
		return
	}
	a.Informer.Run(ctx)
	go a.renew(ctx)
	for again := (time.Time{}); ctx.Err() == nil; {
		for _, n := range a.Next(ctx, again) {
			a.hear(ctx, &n)
		}
		if !a.Synced() || ctx.Err() != nil {
			continue
		}
		prepared := a.prepare(ctx)
		a.want()
		again = a.heartbeat(ctx)
		if !a.report(ctx) || !prepared {
			again = time.Now().Add(retryReport)
		}
	}
}

// retryReport is when to tell again what the API server did not take.
const retryReport = 5 * time.Second

// mirrors tells whether a pod only shows a static one.
func mirrors(pod object.Object) bool { return pod.Annotation(configMirror) != "" }

// hear notes what a pod was like before this kubelet knew it.
func (a *agent) hear(ctx context.Context, n *informer.News) {
	if n.Type == podType && n.Was != nil && n.Is != nil && n.Is.Text("metadata", "deletionTimestamp") != "" && n.Was.Text("metadata", "deletionTimestamp") == "" && !mirrors(n.Is) {
		for _, c := range n.Is.Items("spec", "containers") {
			a.Tell(ctx, n.Is, object.Happening{Reason: "Killing", Message: "Stopping container " + c.Text("name"), Field: field(&manifest.Container{Name: c.Text("name")})})
		}
	}
}

// want tells the kubelet which pods the API server has for it.
func (a *agent) want() {
	var all []*manifest.Pod
	objects := map[string]object.Object{}
	for _, o := range a.All(podType, "") {
		if hash := o.Annotation(configMirror); hash != "" {
			objects[hash] = o
			continue
		}
		objects[o.UID()] = o
		if o.Text("metadata", "deletionTimestamp") == "" {
			all = append(all, read(o))
		}
	}
	a.k.mu.Lock()
	defer a.k.mu.Unlock()
	all = slices.DeleteFunc(all, func(want *manifest.Pod) bool { // a finished pod does not run again after a reboot
		return object.Finished(objects[want.UID]) && !slices.ContainsFunc(a.k.pods, func(p *pod) bool { return p.UID == want.UID })
	})
	same := slices.EqualFunc(all, a.k.bound, func(x, y *manifest.Pod) bool {
		return x.UID == y.UID && slices.EqualFunc(x.Spec.Containers, y.Spec.Containers, func(a, b *manifest.Container) bool { return a.Image == b.Image })
	})
	if !same {
		a.k.bound = all
		a.k.look()
	}
	if a.first {
		a.adopt(objects)
	}
	for _, p := range a.k.pods {
		o := objects[p.UID]
		if n := o.At("metadata", "deletionGracePeriodSeconds"); n != nil && !p.Static() {
			p.grace = time.Duration(object.Int(n)) * time.Second
		}
		if o != nil && p.restarts == nil {
			p.remember(o, p.Static() || !a.k.fresh)
		}
	}
}

// remember counts how often containers ran of which the kubelet knows nothing any more: there are
// traces of them if the machine lost its power since, or if the pod is a static one.
func (p *pod) remember(o object.Object, traces bool) {
	p.restarts = map[string]int{}
	for _, s := range o.Items("status", "containerStatuses") {
		p.restarts[s.Text("name")] = int(s.Int("restartCount"))
		if id := s.Text("containerID"); id != "" && traces && !slices.ContainsFunc(p.containers, func(c *container) bool { return "containerd://"+c.ID == id }) {
			p.restarts[s.Text("name")]++
		}
	}
}

// read makes of an object what the kubelet needs to know of a pod.
func read(o object.Object) *manifest.Pod {
	p := &manifest.Pod{UID: o.UID()}
	p.Metadata.Name, p.Metadata.Namespace = o.Name(), o.Namespace()
	p.Spec.RestartPolicy = o.Text("spec", "restartPolicy")
	for _, part := range []string{firstOnes, "", laterOnes} {
		for _, c := range o.Items("spec", cmp.Or(part, "containers")) {
			one := &manifest.Container{Name: c.Text("name"), Image: c.Text("image"), Part: part, Stays: part == firstOnes && c.Text("restartPolicy") == "Always"}
			for field, to := range map[string]*[]string{"command": &one.Command, "args": &one.Args} {
				for _, word := range c.List(field) {
					*to = append(*to, fmt.Sprint(word))
				}
			}
			p.Spec.Containers = append(p.Spec.Containers, one)
		}
	}
	return p
}

// adopt takes over the containers that ran before the world began; k.mu is held.
func (a *agent) adopt(objects map[string]object.Object) {
	a.first = false
	a.k.dropReplaced(objects)
	for _, want := range a.k.bound {
		o := objects[want.UID]
		if o.Text("status", "phase") != "Running" || slices.ContainsFunc(a.k.pods, func(p *pod) bool { return p.UID == want.UID }) {
			continue
		}
		p := a.k.podOf(want, time.Now())
		if p == nil {
			continue
		}
		p.ip, p.created = o.Text("status", "podIP"), o.Time("status", "startTime")
		for _, spec := range want.Spec.Containers {
			a.k.start(p, spec, 0)
		}
		for _, c := range p.containers {
			if s := statusOf(o, c.Name); s != nil {
				c.Created = s.Time("state", "running", "startedAt")
				c.ID = strings.TrimPrefix(s.Text("containerID"), "containerd://")
			}
		}
	}
}

// address gives a pod one of the node's range, as the network's plugin does: each time the next.
func (a *agent) address() string {
	prefix := strings.TrimSuffix(a.One(nodeType, "", a.name).Text("spec", "podCIDR"), "0/24")
	if prefix == "" {
		return ""
	}
	taken := map[string]bool{}
	highest := 1
	for _, o := range a.All(podType, "") {
		ip := o.Text("status", "podIP")
		taken[ip] = true
		if end, ok := strings.CutPrefix(ip, prefix); ok {
			n, _ := strconv.Atoi(end)
			highest = max(highest, n)
		}
	}
	if a.last == 0 {
		a.last = highest
	}
	for range 253 {
		if a.last++; a.last > 254 {
			a.last = 2
		}
		if ip := prefix + fmt.Sprint(a.last); !taken[ip] {
			return ip
		}
	}
	return ""
}
