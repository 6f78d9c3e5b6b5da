package kubelet

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/machine/shell"
)

// workload holds what the containers of a Pod need to run their commands on the machine. Application Pods have none,
// because the lab does not have their images: see pretend.go.
type workload struct {
	object.Object
	volumes map[string]string            // the host path of each volume
	env     map[string]map[string]string // by container
	problem error                        // why the Pod cannot start yet
	reason  string                       // the containers' waiting reason for that problem
}

// getter reads an object that a Pod refers to.
type getter func(plural, name string) (object.Object, error)

// executes reports whether the commands of a Pod from the API server really run. They do if the Pod belongs to a
// Job, uses an etcd image, or has access to its node's network or files.
func (k *Kubelet) executes(o object.Object) bool {
	hostPath := func(v object.Object) bool { return v["hostPath"] != nil }
	wanted := o.Owner().Kind() == "Job" || o.True("spec", "hostNetwork") || slices.ContainsFunc(o.Items("spec", "volumes"), hostPath)
	return slices.ContainsFunc(containersOf(o), func(c object.Object) bool {
		return (wanted || strings.Contains(c.Text("image"), "etcd")) && k.canRun(c)
	})
}

func containersOf(pod object.Object) []object.Object {
	return append(pod.Items("spec", firstOnes), pod.Items("spec", "containers")...)
}

// canRun reports whether a container's command is a program of the lab, or a file in one of its volumes.
func (k *Kubelet) canRun(c object.Object) bool {
	args := commandOf(c)
	m, ok := k.machine.(interface{ Provides(command string) bool })
	if len(args) == 0 || !ok {
		return false
	}
	return m.Provides(args[0]) || slices.ContainsFunc(c.Items("volumeMounts"), func(mount object.Object) bool {
		return strings.HasPrefix(args[0]+"/", path.Clean(mount.Text("mountPath"))+"/")
	})
}

// defaultCommands are those of images, by the last element of the image name.
var defaultCommands = map[string]string{
	"etcd":       "etcd",
	"haproxy":    "haproxy -f /usr/local/etc/haproxy/haproxy.cfg",
	"keepalived": "keepalived -f /usr/local/etc/keepalived/keepalived.conf",
}

// entryPoints receive the args of a container that has no command, by the last element of the image name.
var entryPoints = map[string]string{"kube-vip": "/kube-vip"}

func commandOf(c object.Object) (args []string) {
	image, _, _ := strings.Cut(path.Base(c.Text("image")), ":")
	if entry, ok := entryPoints[image]; ok && len(c.List("command")) == 0 {
		args = []string{entry}
	}
	for _, word := range slices.Concat(c.List("command"), c.List("args")) {
		args = append(args, fmt.Sprint(word))
	}
	if args == nil {
		return strings.Fields(defaultCommands[image])
	}
	return args
}

// newWorkload sets up a Pod's volumes and resolves its environment variables.
func (k *Kubelet) newWorkload(o object.Object, get getter) *workload {
	w := &workload{Object: o, volumes: map[string]string{}, env: map[string]map[string]string{}}
	var err error
	for _, v := range o.Items("spec", "volumes") {
		name := v.Text("name")
		if w.volumes[name], err = k.setUpVolume(v, path.Join(podDirectory(o.UID()), "volumes", name), get); err != nil {
			w.problem, w.reason = fmt.Errorf("MountVolume.SetUp failed for volume %q : %w", name, err), "ContainerCreating"
			return w
		}
	}
	for _, c := range containersOf(o) {
		if w.env[c.Text("name")], err = k.environment(o, c, get); err != nil {
			w.problem, w.reason = err, "CreateContainerConfigError"
		}
	}
	return w
}

// staticWorkload returns the workload of a static Pod, which cannot refer to API objects.
func (k *Kubelet) staticWorkload(p *pod) *workload {
	o := Mirror(p.Pod, nil, k.nodeName(), p.created)
	if o == nil {
		return &workload{problem: errors.New("the manifest is not valid YAML"), reason: "CreateContainerConfigError"}
	}
	o.Set(p.UID, "metadata", "uid")
	return k.newWorkload(o, func(plural, _ string) (object.Object, error) {
		return nil, fmt.Errorf("static pods may not reference %s", plural)
	})
}

// prepare sets up the workloads of new Pods, and reports whether all of them can start.
func (a *agent) prepare(ctx context.Context) (done bool) {
	a.k.mu.Lock()
	known := a.k.workloads
	a.k.mu.Unlock()
	done = true
	current := map[string]*workload{}
	for _, o := range a.All(podType, "") {
		old, seen := known[o.UID()]
		current[o.UID()] = old
		if seen && (old == nil || old.problem == nil) || mirrors(o) || object.Finished(o) || !a.k.executes(o) {
			continue
		}
		w := a.k.newWorkload(o, func(plural, name string) (object.Object, error) {
			return a.Get(ctx, resource.Of("", plural), o.Namespace(), name)
		})
		current[o.UID()], done = w, done && w.problem == nil
		if w.problem != nil && (old == nil || old.problem.Error() != w.problem.Error()) {
			reason := "Failed"
			if w.reason == "ContainerCreating" {
				reason = "FailedMount"
			}
			a.Tell(ctx, o, object.Happening{Warning: true, Reason: reason, Message: w.problem.Error()})
		}
	}
	a.k.mu.Lock()
	defer a.k.mu.Unlock()
	a.k.workloads = current
	return done
}

// container returns the specification of a container, or nil. w may be nil.
func (w *workload) container(name string) object.Object {
	if w != nil {
		for _, c := range containersOf(w.Object) {
			if c.Text("name") == name {
				return c
			}
		}
	}
	return nil
}

// process describes a container's process. root is the host directory for its files outside volumes.
func (w *workload) process(c object.Object, root string) shell.ProgramStart {
	env := w.env[c.Text("name")]
	s := shell.ProgramStart{User: "root", Dir: c.Text("workingDir"), Args: commandOf(c), Place: w.placeOf(c, root)}
	s.PodNetwork = !w.True("spec", "hostNetwork")
	s.HostAliases = map[string]string{}
	for _, alias := range w.Items("spec", "hostAliases") {
		for _, name := range alias.List("hostnames") {
			s.HostAliases[fmt.Sprint(name)] = alias.Text("ip")
		}
	}
	for _, name := range c.List("securityContext", "capabilities", "add") {
		s.Capabilities = append(s.Capabilities, fmt.Sprint(name))
	}
	if c.True("securityContext", "privileged") {
		s.Capabilities = []string{"ALL"}
	}
	for i, arg := range s.Args {
		s.Args[i] = expand(arg, env)
	}
	for _, name := range slices.Sorted(maps.Keys(env)) {
		s.Environ = append(s.Environ, name+"="+env[name])
	}
	return s
}
