package lab

import (
	"crypto/tls"
	"crypto/x509"
	"path"
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/internal/inspect"
	"quorumlab/lab/kube/apiserver"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/shell"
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

// inspectedCluster implements inspect.Cluster.
type inspectedCluster struct {
	w              *World
	processChanges uint64 // guarded by w.emitting
}

func (c *inspectedCluster) Members() (members []inspect.Member) {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	for _, n := range c.w.machines() {
		if n.lastProc != nil {
			members = append(members, inspect.Member{
				Member: n.lastProc, Name: n.name, IP: n.ip, ClientURL: n.clientURL(), Running: n.proc != nil && !n.paused,
				ListenURLs: n.flags.ListenClientURLs + "," + n.flags.ListenPeerURLs,
			})
		}
	}
	return members
}

func (c *inspectedCluster) Machines() (machines []inspect.Machine) {
	isBalancer := func(p *running) bool { return len(p.Args) > 0 && path.Base(p.Args[0]) == "haproxy" }
	for _, one := range c.w.computers {
		m := inspect.Machine{Name: one.Name(), IP: one.IP, On: one.powered(), Files: one.disk}
		m.LoadBalancer = slices.ContainsFunc(one.processes(), isBalancer)
		if api := one.api.Load(); api != nil {
			m.API = inspectedAPI{api}
		}
		machines = append(machines, m)
	}
	return machines
}

func (c *inspectedCluster) Login(host string) shell.Login {
	if one := c.w.computer(host); one != nil {
		return shell.Login{Files: one.disk, User: "root", Home: "/root"}
	}
	return shell.Login{Files: c.w.files, User: "root", Home: home}
}

func (c *inspectedCluster) Tools() map[string]shell.Command { return c.w.tools }

func (c *inspectedCluster) Decrypt(key, value []byte) []byte { return c.w.decrypted(key, value) }

func (c *inspectedCluster) Generation() uint64 {
	fileChanges := c.w.files.Changes()
	c.w.emitting.Lock()
	defer c.w.emitting.Unlock()
	return fileChanges + c.processChanges
}

// inspectedAPI implements inspect.APIServer.
type inspectedAPI struct{ *apiServer }

func (a inspectedAPI) Flags() map[string]string { return a.flags }

func (a inspectedAPI) Connect(credentials *kubeconfig.Context, host string) (rest.Server, error) {
	if credentials == nil {
		return a.server.For(apiserver.User{Name: "grader", Groups: []string{"system:masters"}}, true), nil
	}
	served, err := a.tls.GetCertificate(nil)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(credentials.CA)
	if _, err := served.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: host}); err != nil && !credentials.Insecure {
		return nil, err
	}
	var state tls.ConnectionState
	if credentials.Cert != nil {
		pair, err := tls.X509KeyPair(credentials.Cert, credentials.Key)
		if err != nil {
			return nil, err
		}
		state.PeerCertificates = []*x509.Certificate{pair.Leaf}
	}
	return a.server.For(a.whoever(state, func(string) {})), nil
}
