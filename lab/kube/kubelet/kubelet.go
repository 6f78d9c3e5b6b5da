// Package kubelet keeps the pods of a machine running: the static ones, whose manifests lie in
// a folder, and those that the API server has bound to the machine. It starts their
// containers, starts those again that ended, ever more slowly, and ends those of pods that are
// gone. agent.go tells the API server; crictl.go shows containers on the machine.
package kubelet

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
)

// Manifests is the folder that a kubelet of kubeadm reads.
const Manifests = "/etc/kubernetes/manifests"

// configFile says, among other things, which folder that is.
const configFile = "/var/lib/kubelet/config.yaml"

// The kubelet's pace.
const (
	syncEvery   = time.Second
	rereadEvery = 20 * time.Second // a file with a mistake counts as gone from then on
	grace       = 30 * time.Second // between SIGTERM and SIGKILL
	sandbox     = time.Second      // to put up a pod
)

// Machine is what a kubelet knows of the machine it runs on.
type Machine interface {
	Name() string
	Files() *files.FS
	// Run starts a program. It returns at once.
	Run(shell.ProgramStart) shell.Program
	// PID gives the number of the next process.
	PID() int
	Address() string
	// Dial connects to the API server that a kubeconfig of the machine names.
	Dial(ctx context.Context, kubeconfig string) (*rest.Conn, error)
}

// Kubelet is safe for concurrent use. What it runs goes on when it stops.
type Kubelet struct {
	machine Machine
	log     func(line string) // of the running kubelet; guarded by mu

	mu         sync.Mutex
	read       map[string]*source // by file
	manifests  []*manifest.Pod    // what is in them
	changes    uint64             // of the machine's files, when they were read
	folder     string             // of manifests
	queue      []*manifest.Pod    // static ones that are wanted, in the order in which they were first seen
	bound      []*manifest.Pod    // those of the API server
	pods       []*pod             // that have containers
	fresh      bool               // the machine has not lost its power since the world began, so what ran before that runs still
	changed    func()             // tells the agent that there is something to tell
	wake       chan struct{}      // has the kubelet look at its pods at once
	serial     int
	lastReread time.Time

	nameOverride string               // --hostname-override
	workloads    map[string]*workload // of the bound pods, by UID; replaced, never modified
}

// source is a manifest as it was read last.
type source struct {
	when  time.Time
	size  int64
	pod   *manifest.Pod // nil: there is a mistake in it
	error string
	told  bool
}

// pod is one that has, or is about to have, containers.
type pod struct {
	*manifest.Pod
	*podSandbox
	former     *podSandbox // may be nil
	name       string      // in the API
	ip         string
	workload   *workload // nil if its containers are placeholders
	grace      time.Duration
	restarts   map[string]int // of containers, before the machine lost its power; nil: nobody has looked
	ending     bool
	containers []*container // of each name the last two, the newest last
	backoff    map[string]*shell.Backoff
	pulls      map[string]*pull // of containers whose images are not there
	told       map[string]bool  // what was logged of it
}

// New makes the kubelet of a machine.
func New(m Machine) *Kubelet {
	return &Kubelet{machine: m, log: func(string) {}, read: map[string]*source{}, fresh: true, changed: func() {}, wake: make(chan struct{}, 1)}
}

// run keeps the pods running until ctx ends.
func (k *Kubelet) run(ctx context.Context, s settings, log func(line string)) {
	k.mu.Lock()
	k.log, k.lastReread, k.folder = log, time.Time{}, s.StaticPodPath
	k.nameOverride = s.nodeName
	name := k.nodeName()
	k.say("I", "server.go:1191", `"Starting to sync pod status with apiserver"`)
	k.mu.Unlock()
	if s.kubeconfig != "" {
		go k.serve(ctx, name, s.kubeconfig)
	}
	for {
		k.sync()
		select {
		case <-ctx.Done():
			return
		case <-k.wake:
		case <-time.After(syncEvery):
		}
	}
}

// look has the kubelet look at its pods now.
func (k *Kubelet) look() {
	select {
	case k.wake <- struct{}{}:
	default:
	}
}

// say logs as klog does; mu is held.
func (k *Kubelet) say(level, where, text string) {
	now := time.Now().UTC()
	k.log(fmt.Sprintf("%s%s %7d %s] %s", level, now.Format("0102 15:04:05.000000"), 812, where, text))
}

func (k *Kubelet) sync() {
	k.mu.Lock()
	defer k.mu.Unlock()
	now := time.Now()
	k.want(k.readAll(now))
	all := slices.Concat(k.queue, k.bound)
	for _, p := range slices.Clone(k.pods) {
		if !slices.ContainsFunc(all, func(w *manifest.Pod) bool { return w.UID == p.UID }) {
			k.end(p)
		}
	}
	for _, want := range all {
		p := k.podOf(want, now)
		if p != nil && !p.ending && p.stopped {
			k.replaceSandbox(p, now)
		}
		if p == nil || p.ending || p.stopped || now.Sub(p.created) < sandbox {
			continue
		}
		for _, c := range p.Spec.Containers {
			if k.keep(p, c, now); !p.passed(c) {
				break
			}
		}
	}
}

// readAll reads the manifests that have changed, and gives the pods of all. Files whose
// names begin with a dot are left out: editors' own, above all. What it gives is not to be
// changed.
func (k *Kubelet) readAll(now time.Time) (pods []*manifest.Pod) {
	if k.folder == "" {
		return nil
	}
	reread := now.Sub(k.lastReread) >= rereadEvery
	changes := k.machine.Files().Changes()
	if !reread && changes == k.changes {
		return k.manifests
	}
	k.changes = changes
	if reread {
		k.lastReread = now
	}
	entries, err := k.machine.Files().ReadDir(k.folder)
	if err != nil && reread {
		k.say("E", "file.go:105", fmt.Sprintf(`"Unable to read config path" err="path does not exist, ignoring" path=%q`, k.folder))
	}
	there := map[string]bool{}
	for _, e := range entries {
		if target, err := k.machine.Files().Stat(path.Join(k.folder, e.Name)); err == nil { // the kubelet follows links
			target.Name = e.Name
			e = target
		}
		if strings.HasPrefix(e.Name, ".") || !e.Mode.IsRegular() {
			continue
		}
		there[e.Name] = true
		if p := k.readOne(e, reread); p != nil {
			pods = append(pods, p)
		}
	}
	for name := range k.read {
		if !there[name] {
			delete(k.read, name)
		}
	}
	k.manifests = pods
	return pods
}

// readOne gives the pod of a file. One that has a mistake since the folder was last read
// as a whole still stands for the pod that it was.
func (k *Kubelet) readOne(e files.Entry, reread bool) *manifest.Pod {
	s := k.read[e.Name]
	if s == nil {
		s = &source{}
		k.read[e.Name] = s
	}
	if !s.when.Equal(e.Time) || s.size != e.Bytes {
		s.when, s.size, s.error, s.told = e.Time, e.Bytes, "", false
		file := path.Join(k.folder, e.Name)
		text, err := k.machine.Files().ReadFile(file)
		if err == nil {
			var p *manifest.Pod
			if p, err = manifest.Read(text, file, k.machine.Name()); err == nil {
				s.pod = p
			}
		}
		if err != nil {
			s.error = err.Error()
		}
	}
	if s.error != "" && (reread || !s.told) {
		s.told = true
		k.say("E", "file.go:187", fmt.Sprintf(`"Could not process manifest file" err=%q path=%q`, s.error, path.Join(k.folder, e.Name)))
		if reread {
			s.pod = nil
		}
	}
	return s.pod
}

// want notes which pods are to run. Of several with one name only the first does: a
// backup that lies beside a manifest takes its place as soon as that changes.
func (k *Kubelet) want(pods []*manifest.Pod) {
	k.queue = slices.DeleteFunc(k.queue, func(old *manifest.Pod) bool {
		return !slices.ContainsFunc(pods, func(p *manifest.Pod) bool { return p.UID == old.UID })
	})
	for _, p := range pods {
		if !slices.ContainsFunc(k.queue, func(old *manifest.Pod) bool { return p.UID == old.UID }) {
			k.queue = append(k.queue, p)
		}
	}
}

// podOf gives the pod that runs for a manifest, puts it up, or gives nil while another
// has its name.
func (k *Kubelet) podOf(want *manifest.Pod, now time.Time) *pod {
	for _, p := range k.pods {
		if p.UID == want.UID {
			p.Pod = want
			return p
		}
		if p.Metadata.Name == want.Metadata.Name && p.Metadata.Namespace == want.Metadata.Namespace {
			return nil
		}
	}
	p := &pod{Pod: want, name: want.Metadata.Name, podSandbox: &podSandbox{id: k.newID(), created: now}, grace: grace, backoff: map[string]*shell.Backoff{}, pulls: map[string]*pull{}, told: map[string]bool{}}
	if want.Static() {
		p.name += "-" + k.nodeName()
	}
	k.pods = append(k.pods, p)
	time.AfterFunc(sandbox, k.look)
	k.changed()
	return p
}

// newID is like the ids of containers: 64 digits, of which the first ones differ.
func (k *Kubelet) newID() string {
	k.serial++
	return id(fmt.Sprint(k.machine.Name(), k.serial, time.Now().UnixNano()))
}

// end ends a pod whose manifest is gone or has changed.
func (k *Kubelet) end(p *pod) {
	alive := slices.ContainsFunc(p.containers, func(c *container) bool { return c.running() })
	if !alive {
		k.pods = slices.DeleteFunc(k.pods, func(one *pod) bool { return one == p })
		_ = k.machine.Files().RemoveAll(p.own())
		_ = k.machine.Files().RemoveAll(podDirectory(p.UID))
		k.changed()
		return
	}
	if p.ending {
		return
	}
	p.ending = true
	for _, c := range p.containers {
		if c.running() {
			k.say("I", "kuberuntime_container.go:808", fmt.Sprintf(`"Killing container with a grace period" pod=%q containerName=%q gracePeriod=%d`, p.fullName(), c.Name, int(p.grace.Seconds())))
			c.stop(p.grace)
		}
	}
}

// own is where the files of a pod's containers lie that are in no volume of the machine.
func (p *pod) own() string { return path.Join("/run/containerd/pods", p.id) }

func (p *pod) fullName() string { return p.Metadata.Namespace + "/" + p.name }

// keep starts a container that does not run, when its time has come.
func (k *Kubelet) keep(p *pod, spec *manifest.Container, now time.Time) {
	last := p.last(spec.Name)
	if last != nil && last.running() && last.Image != spec.Image && !last.leaving {
		last.leaving = true
		k.say("I", "kuberuntime_container.go:808", fmt.Sprintf(`"Killing container with a grace period" pod=%q containerName=%q reason="Container %s definition changed, will be restarted"`, p.fullName(), spec.Name, spec.Name))
		last.stop(p.grace)
	}
	if last != nil && (last.running() || !p.again(last) && !last.leaving) {
		return
	}
	b := p.backoff[spec.Name]
	if b == nil {
		b = new(shell.Backoff)
		p.backoff[spec.Name] = b
	}
	if last != nil {
		if wait := b.Wait(); !last.leaving && now.Sub(last.finished()) < wait {
			if key := fmt.Sprint(spec.Name, last.Attempt); !p.told[key] {
				p.told[key] = true
				k.say("E", "pod_workers.go:1324", fmt.Sprintf(`"Error syncing pod, skipping" err=%q pod=%q`, fmt.Sprintf("failed to \"StartContainer\" for %q with CrashLoopBackOff: %q", spec.Name, p.backingOff(spec.Name)), p.fullName()))
				k.changed()
			}
			return
		}
	}
	if p.workload = k.workloads[p.UID]; p.Static() {
		p.workload = k.staticWorkload(p)
	}
	if w := p.workload; w != nil && w.problem != nil {
		if err := w.problem; !p.told[err.Error()] {
			p.told[err.Error()] = true
			k.changed()
			k.say("E", "nestedpendingoperations.go:348", fmt.Sprintf("%q pod=%q", err.Error(), p.fullName()))
		}
		return
	}
	if !k.pulled(p, spec, now) {
		return
	}
	attempt := 0
	if last != nil {
		attempt = last.Attempt + 1
		if !last.leaving {
			b.Next(now)
		}
	}
	k.start(p, spec, attempt)
}

// again tells whether a container that has ended is to run again.
func (p *pod) again(c *container) bool {
	switch {
	case c.Stays:
		return true
	case p.Spec.RestartPolicy == "Never" || c.Part == laterOnes:
		return false
	case p.Spec.RestartPolicy == "OnFailure" || c.Part == firstOnes:
		return c.code() != 0
	}
	return true
}

// backingOff says that a container waits before it runs again.
func (p *pod) backingOff(name string) string {
	return fmt.Sprintf("back-off %s restarting failed container=%s pod=%s_%s(%s)", p.backoff[name].Wait(), name, p.name, p.Metadata.Namespace, p.UID)
}

// start starts a container; of those that ended the last one is kept.
func (k *Kubelet) start(p *pod, spec *manifest.Container, attempt int) {
	c := &container{Container: spec, ID: k.newID(), Attempt: attempt, Created: time.Now(), pod: p, sandbox: p.podSandbox}
	if last := p.last(spec.Name); last != nil && last.refusal() != "" {
		c.ill = true // its probes have the same address, so it must not look ready until they first run
	}
	p.containers = slices.DeleteFunc(p.containers, func(old *container) bool { return old.Name == spec.Name && old.Attempt < attempt-1 })
	p.containers = append(p.containers, c)
	defer k.changed()
	ended := func(exit int) {
		c.ended(exit)
		k.look()
		k.changed()
	}
	given := p.workload.container(spec.Name)
	known := k.canRun(given)
	if !known && (p.Static() || p.Spec.RestartPolicy != "Always") && strings.Contains(spec.Image, "/") {
		c.print("the lab does not simulate the programs in the image " + spec.Image)
	}
	if !known && !p.Static() {
		c.program = pretend(c, ended)
		return
	}
	// kubectl has a notice for other Pods, and kubeadm's own readOnly mounts are never written to.
	readOnly := func(mount object.Object) bool { return mount.True("readOnly") }
	if p.Static() && strings.Contains(spec.Image, "etcd") && slices.ContainsFunc(given.Items("volumeMounts"), readOnly) {
		c.print("etcd can write to every mount: the lab does not simulate readOnly")
	}
	_ = k.machine.Files().RemoveAll(path.Join(p.own(), spec.Name)) // the files of the previous attempt, if any
	s := p.workload.process(given, path.Join(p.own(), spec.Name, fmt.Sprint(attempt), "rootfs"))
	s.PID, s.Image, s.Log, s.Ended = k.machine.PID(), spec.Image, c.print, ended
	c.program = k.machine.Run(s)
	if spec.Liveness != nil {
		noticeProbeTLS(c, given)
		go k.probe(c, given)
	}
}

// PowerOff forgets everything that ran: the machine has lost its power.
func (k *Kubelet) PowerOff() {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		for _, c := range p.containers {
			if c.running() {
				c.program.Kill()
			}
		}
		_ = k.machine.Files().RemoveAll(p.own())
	}
	k.pods, k.queue, k.bound, k.fresh = nil, nil, nil, false
	k.workloads = nil
	clear(k.read)
}
