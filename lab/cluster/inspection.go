package cluster

import (
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/observe/inspect"
)

// NewInspector returns the grader's read-only access to the cluster. Call it before the first tick ends.
func (w *World) NewInspector() *inspect.Inspector {
	cluster := &inspectedCluster{w: w}
	w.emitting.Lock()
	defer w.emitting.Unlock()
	w.Observe(func(e *event.Event) {
		if e.Type == event.Member || e.Type == event.Process || e.Type == event.Machine {
			cluster.processChanges++
		}
	})
	return inspect.New(cluster, w.config.Shell)
}

// NoteBaseline lets conditions compare the keys with their present values. Do not call it from an observer.
func (w *World) NoteBaseline() {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	w.model.NoteBaseline()
}

// inspectedCluster implements inspect.Cluster.
type inspectedCluster struct {
	w              *World
	processChanges uint64 // guarded by w.emitting
}

func (c *inspectedCluster) Members() (members []inspect.Member) {
	for _, n := range c.w.etcd.Nodes() {
		if state := c.w.etcd.State(n); state.LastProcess != nil {
			members = append(members, inspect.Member{
				Member: state.LastProcess, Name: n.Name(), IP: n.Machine.Address(), ClientURL: n.ClientURL(),
				Running: state.Process != nil && !state.Paused, ListenURLs: state.ListenURLs,
				Bootstrapped: c.w.etcd.Bootstrapped(state.LastProcess),
			})
		}
	}
	return members
}

func (c *inspectedCluster) Machines() (machines []inspect.Machine) {
	for _, m := range c.w.fleet.All() {
		machines = append(machines, inspect.Machine{
			Name: m.Name(), IP: m.Address(), On: m.Powered(), Files: m.Files(),
			LoadBalancer: m.Runs("haproxy"), API: c.w.kube.APIServer(m.Name()),
		})
	}
	return machines
}

func (c *inspectedCluster) Login(host string) shell.Login {
	if c.w.fleet.Named(host) != nil {
		return c.w.fleet.Login(host)
	}
	return shell.Login{Files: c.w.files, User: "root", Home: home}
}

func (c *inspectedCluster) Writer(host, file string) string {
	return c.w.fleet.Record.OfFile(host, file).By.Unit
}

func (c *inspectedCluster) Clock(host string) time.Time { return c.w.fleet.Clock(host) }

func (c *inspectedCluster) Resolve(host, name string) string {
	if m := c.w.fleet.Named(host); m != nil {
		if ip, ok := m.Resolve(name); ok {
			return ip
		}
	}
	return name
}

func (c *inspectedCluster) Accepts(from, address string, port int) bool {
	address = c.Resolve(from, address)
	if ip, named := c.w.resolve(address); named {
		address = ip
	}
	_, listening := c.w.origin(from).Host.Probe(address, port)
	return listening
}

func (c *inspectedCluster) Tools() map[string]shell.Command { return c.w.tools }

func (c *inspectedCluster) EtcdVersion() etcdversion.Version { return c.w.EtcdVersion() }

func (c *inspectedCluster) Decrypt(key, value []byte) []byte { return c.w.kube.Decrypt(key, value) }

func (c *inspectedCluster) Generation() uint64 {
	fileChanges := c.w.files.Changes()
	c.w.emitting.Lock()
	defer c.w.emitting.Unlock()
	return fileChanges + c.processChanges + c.w.fleet.Changes()
}
