// Package controlplane runs the Kubernetes components and the load balancer as processes on machines.
package controlplane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/apiserver"
	"quorumlab/lab/kube/kubeadm"
	"quorumlab/lab/kube/kubectl"
	"quorumlab/lab/kube/kubelet"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/observe/explain"
	"quorumlab/lab/recording"
)

// Environment is what a Runtime needs from the simulation.
type Environment struct {
	Fleet *machine.Fleet
	Emit  func(event.Event)
	// Ready reports whether the learner has a prompt.
	Ready func() bool
	// Filled is closed once etcd holds the objects that the simulation starts with.
	Filled <-chan struct{}
	// Origin returns the origin of etcd clients on a host.
	Origin func(host string) client.Origin
	// Cluster describes the cluster that the simulation starts with.
	Cluster func() registry.Machines
	// Follow starts to explain the requests of a command.
	Follow func(*shell.Process) *explain.Use
	// Kubectl runs kubectl on a host.
	Kubectl func(*shell.Process, *network.Host) int
}

// Runtime tracks the Kubernetes processes of a simulation. It is safe for concurrent use.
type Runtime struct {
	Environment
	nodes   []*Node
	objects objects
	routers virtualRouters
}

// Node is the Kubernetes state of one machine. It implements kubelet.Machine.
type Node struct {
	*machine.Machine
	rt      *Runtime
	kubelet *kubelet.Kubelet          // also holds the containers, which outlive the kubelet process
	api     atomic.Pointer[apiServer] // set while an API server is serving

	lastAPI atomic.Pointer[apiAttempt]

	balancing    atomic.Pointer[[]string] // the addresses on which HAProxy listens
	proxies      atomic.Pointer[[]*proxy]
	balancerText atomic.Pointer[string] // the configuration that HAProxy has loaded last
}

// New registers the Kubernetes programs with a fleet whose machines are provisioned.
func New(env Environment) (*Runtime, error) {
	rt := &Runtime{Environment: env}
	for _, m := range env.Fleet.All() {
		n := &Node{Machine: m, rt: rt}
		n.kubelet = kubelet.New(n)
		m.OnPowerOff(n.kubelet.PowerOff)
		rt.nodes = append(rt.nodes, n)
		if err := errors.Join(
			m.Files().Mount("/var/log/pods", kubelet.Logs{Kubelet: n.kubelet}),
			m.Files().Mount("/var/log/containers", kubelet.Logs{Kubelet: n.kubelet, Flat: true}),
		); err != nil {
			return nil, err
		}
	}
	env.Fleet.Register("containerd", machine.Program{Start: machine.Idle, Command: containerd})
	rt.registerDaemon("kubelet", (*Node).runKubelet, "127.0.0.1:10248", "*:10250")
	rt.registerDaemon("kube-apiserver", (*Node).runAPIServer)
	rt.registerDaemon("kube-controller-manager", (*Node).runClient, "127.0.0.1:10257")
	rt.registerDaemon("kube-scheduler", (*Node).runClient, "127.0.0.1:10259")
	rt.registerDaemon("haproxy", (*Node).runBalancer)
	rt.registerDaemon("keepalived", (*Node).runKeepalived)
	env.Fleet.Register("kube-vip", machine.Program{
		Start: func(m *machine.Machine, s shell.ProgramStart) shell.Program { return rt.Node(m.Name()).runKubeVIP(s) },
	})
	rt.registerTool("ctr", (*Node).ctr)
	rt.registerTool("docker", (*Node).docker)
	rt.registerTool("kubeadm", func(n *Node, p *shell.Process) int {
		use := env.Follow(p)
		return use.End(n.kubeadm(p, use).Command(p))
	})
	rt.registerTool("kubectl", func(n *Node, p *shell.Process) int { return env.Kubectl(p, n.Host) })
	rt.registerTool("crictl", func(n *Node, p *shell.Process) int { return n.kubelet.Crictl(p, n.Runs("containerd")) })
	return rt, nil
}

func (rt *Runtime) registerDaemon(name string, start func(*Node, shell.ProgramStart) shell.Program, addresses ...string) {
	rt.Fleet.Register(name, machine.Program{
		Start: func(m *machine.Machine, s shell.ProgramStart) shell.Program { return start(rt.Node(m.Name()), s) },
		Command: func(m *machine.Machine, p *shell.Process) int {
			if strings.HasPrefix(name, "kube") && slices.Contains(p.Args, "--version") {
				fmt.Fprintln(p.Stdout, "Kubernetes v"+p.Version)
				return 0
			}
			if strings.HasPrefix(name, "kube-") && (slices.Contains(p.Args, "--help") || slices.Contains(p.Args, "-h")) {
				printFlags(p.Stdout, name)
				return 0
			}
			return m.Foreground(p)
		},
		Listening: func(m *machine.Machine) []string {
			n := rt.Node(m.Name())
			if a := n.api.Load(); a != nil && name == "kube-apiserver" {
				return []string{fmt.Sprint(cmp.Or(a.bound(), "*"), ":", a.options.Port)}
			}
			if bound := n.balancing.Load(); bound != nil && name == "haproxy" {
				return *bound
			}
			return addresses
		},
	})
}

func printFlags(w io.Writer, name string) {
	fmt.Fprintf(w, "Usage:\n  %s [flags]\n\nFlags:\n", name)
	for _, flag := range FlagTable(name) {
		if !flag.Simulated {
			flag.Note = "(not simulated)"
		}
		fmt.Fprintln(w, strings.TrimRight("      --"+flag.Name+" "+flag.Note, " "))
	}
}

// containerd supports the subcommand that installation guides use.
func containerd(m *machine.Machine, p *shell.Process) int {
	switch strings.Join(p.Args[1:], " ") {
	case "":
		return m.Foreground(p)
	case "config default":
		fmt.Fprintln(p.Stdout, "# The lab does not simulate containerd's settings.\nversion = 3\n\n"+
			"[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]\n  SystemdCgroup = false")
		return 0
	}
	return p.Fail("the lab does not simulate %s", p.Args[1])
}

// Provides reports whether a container can run a command.
func (n *Node) Provides(command string) bool {
	return n.Fleet.Registered(path.Base(command)) || n.Fleet.Shell.Provides(command)
}

// Listens reports whether a connection from this machine would find a listener, regardless of firewalls.
func (n *Node) Listens(host string, port int) bool { return n.Host.Trace(host, port).Listening }

func (rt *Runtime) registerTool(name string, run func(*Node, *shell.Process) int) {
	rt.Fleet.Register(name, machine.Program{
		Command: func(m *machine.Machine, p *shell.Process) int { return run(rt.Node(m.Name()), p) },
	})
}

// Completers returns the tab completion of the Kubernetes tools. keys lists the etcd keys with a prefix.
func Completers(keys func(prefix string) []string) map[string]shell.Completer {
	return map[string]shell.Completer{
		"kubectl": kubectl.Completer{Keys: keys},
		"kubeadm": kubeadm.Completer{},
		"crictl": machine.Offers{
			First: strings.Fields("exec images inspect logs pods ps rm stop"),
			Then:  strings.Fields("--name --state --tail -a -q"),
		},
	}
}

// Node returns the node of a machine, or nil.
func (rt *Runtime) Node(name string) *Node {
	if i := slices.Index(rt.Fleet.All(), rt.Fleet.Named(name)); i >= 0 {
		return rt.nodes[i]
	}
	return nil
}

func (n *Node) runKubelet(s shell.ProgramStart) shell.Program {
	duplicate := n.Runs("kubelet")
	return machine.Go(s, nil, func(ctx context.Context) int {
		if duplicate {
			s.Log(`"Failed to listen and serve" err="listen tcp 0.0.0.0:10250: bind: address already in use"`)
			return 1
		}
		return n.kubelet.Main(ctx, s.Args[1:], s.Log)
	})
}

// MirrorPods are those by which the API server shows what the machines run by their manifests.
func (rt *Runtime) MirrorPods(since time.Time) (all []object.Object) {
	for _, c := range rt.nodes {
		if c.Role != recording.ControlPlane {
			continue
		}
		node := object.Object{"metadata": object.Map{"name": c.Name(), "uid": registry.NodeUID(c.Name())}}
		for _, o := range c.kubelet.MirrorPods(node, since) {
			apiserver.DefaultMirror(o, since)
			all = append(all, o)
		}
	}
	return all
}
