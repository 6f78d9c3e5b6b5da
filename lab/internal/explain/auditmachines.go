package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/damage"
	"quorumlab/lab/files"
	"quorumlab/lab/internal/machine"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/program"
	"quorumlab/lab/recording"
	"quorumlab/lab/secure"
)

// daemon is a program besides etcd that a cluster depends on.
type daemon struct {
	name, title string
	kind        damage.Kind
}

// auditedDaemons are ordered so that a program precedes those that need it.
var auditedDaemons = []daemon{
	{"containerd", "containerd", damage.Kubelet},
	{"kubelet", "the kubelet", damage.Kubelet},
	{"haproxy", "HAProxy", damage.LoadBalancer},
	{"keepalived", "keepalived", damage.LoadBalancer},
	{"kube-vip", "kube-vip", damage.LoadBalancer},
	{"kube-apiserver", "the API server", damage.ControlPlane},
	{"kube-controller-manager", "the controller manager", damage.ControlPlane},
	{"kube-scheduler", "the scheduler", damage.ControlPlane},
}

// placed is a program on a machine.
type placed struct{ host, name string }

// privateKey is a file that held a private key in the baseline.
type privateKey struct {
	host, file string
	disk       *files.FS
	wasPrivate bool
}

const (
	adminKubeconfig = "/root/.kube/config"
	// labCertificates has the keys of a cluster without a topology.
	labCertificates = "/home/learner/certs"
	// forOthers are the permissions of all users.
	forOthers = 0o006
)

func (a *audit) noteMachines() {
	a.programs, a.keys = nil, nil
	for _, m := range a.Fleet.All() {
		for _, d := range auditedDaemons {
			if m.Runs(d.name) || a.startup.HasStaticPod(m.Name(), d.name) {
				a.programs = append(a.programs, placed{m.Name(), d.name})
			}
		}
		a.noteKeys(m.Name(), m.Files(), "/etc/kubernetes/*.conf", "/etc/kubernetes/pki/*", "/etc/kubernetes/pki/*/*",
			"/etc/etcd/*", "/etc/etcd/*/*", "/var/lib/kubelet/pki/*")
		a.hadKubeconfig = a.hadKubeconfig || m.Name() == a.home && exists(m, adminKubeconfig)
	}
	a.noteKeys(recording.Workstation, a.Fleet.Files, labCertificates+"/*")
}

func (a *audit) noteKeys(host string, disk *files.FS, patterns ...string) {
	for _, pattern := range patterns {
		for _, file := range disk.Glob(pattern) {
			text, _ := disk.ReadFile(file) // a directory has no key
			if bytes.Contains(text, []byte("PRIVATE KEY-----")) || bytes.Contains(text, []byte("client-key-data:")) {
				entry, _ := disk.Stat(file)
				a.keys = append(a.keys, privateKey{host, file, disk, entry.Mode&forOthers == 0})
			}
		}
	}
}

// isExpected reports whether a machine must run a program: it did in the baseline, or it has become a node since.
func (a *audit) isExpected(m *machine.Machine, d daemon) bool {
	host := m.Name()
	switch {
	case slices.Contains(a.programs, placed{host, d.name}), m.Runs(d.name) && d.kind != damage.Kubelet:
		return true
	case d.kind == damage.ControlPlane:
		return a.startup.HasStaticPod(host, "kube-apiserver") || a.startup.HasStaticPod(host, "kube-scheduler")
	case d.kind == damage.Kubelet:
		return exists(m, "/etc/kubernetes/kubelet.conf") || exists(m, manifestOf("etcd"))
	}
	return a.startup.HasStaticPod(host, d.name)
}

func (a *audit) checkPrograms() {
	for _, one := range a.running() {
		a.checkEtcdRestart(one)
	}
	// The clients of the API come last, so that the damage on an API server's machine is found there.
	var clients []func()
	for _, d := range auditedDaemons {
		for _, m := range a.Fleet.All() {
			if !a.isExpected(m, d) {
				continue
			}
			if config := a.checkDaemon(m, d); config != nil {
				clients = append(clients, func() { a.checkAPIClient(d, m.Name(), config) })
			}
		}
	}
	a.checkKubectl()
	for _, check := range clients {
		check()
	}
}

func (a *audit) checkEtcdRestart(one *seat) {
	var next program.Start
	var err error
	if one.node.HasOS() {
		next, err = a.startup.NextStart(one.name, "etcd")
	}
	if err == nil && (!one.node.HasOS() || next.Args != nil) {
		_, err = a.startup.Rehearse(one.name, "etcd", next)
	}
	causes := a.outsideVolume(one.node)
	if err != nil {
		causes = append(causes, a.cannotStart(one.node.Machine, "etcd", etcdOn(one.node), "restart", err))
	}
	a.add(damage.Restart, "etcd", causes, one.name)
}

// checkDaemon returns the kubeconfig of a program that would start, if it has one. A static Pod need not be running:
// after an outage of etcd it waits out a back-off, and then returns by itself.
func (a *audit) checkDaemon(m *machine.Machine, d daemon) *kubeconfig.Context {
	host, title := m.Name(), d.title+" on "+m.Name()
	if strings.HasPrefix(title, "the ") {
		title = capitalized(title)
	}
	isPod := d.kind == damage.ControlPlane || a.startup.HasStaticPod(host, d.name)
	switch {
	case !m.Powered():
		a.add(d.kind, d.name, []cause{a.poweredOff(host)}, host)
		return nil
	case !m.Runs(d.name) && !isPod:
		stopped := a.exited(host, d.name, title, "stopped")
		stopped.subject = d.name
		a.add(d.kind, d.name, []cause{stopped}, host)
		return nil
	}
	var config *kubeconfig.Context
	next, err := a.startup.NextStart(host, d.name)
	if err == nil && next.Args != nil {
		config, err = a.startup.Rehearse(host, d.name, next)
	}
	switch {
	case err != nil && m.Runs(d.name):
		a.add(damage.Restart, d.name, []cause{a.cannotStart(m, d.name, title, "restart", err)}, host)
	case err != nil:
		a.add(d.kind, d.name, []cause{a.cannotStart(m, d.name, title, "start", err)}, host)
	}
	if d.name == "kube-apiserver" {
		a.checkAPIServer(host, err == nil)
	}
	return config
}

func (a *audit) cannotStart(m *machine.Machine, name, title, verb string, err error) cause {
	firstLine, _, _ := strings.Cut(err.Error(), "\n")
	return cause{
		kind: "cannot-start", subject: name, evidence: evidence{member: m.Name()},
		clause: fmt.Sprintf("%s {is} unable to %s (%s)", title, verb, code(firstLine)),
	}
}

// checkAPIServer requires each endpoint whose member runs to accept a new connection.
func (a *audit) checkAPIServer(host string, wouldStart bool) {
	server := a.apiServer(host)
	if server == nil {
		return
	}
	why := &chain{}
	a.whyAPIServerFails(why, server, request{})
	causes := slices.DeleteFunc(why.causes, func(c cause) bool { return c.kind == "restarting" })
	for _, endpoint := range server.Endpoints {
		if n, obstacles, _ := a.connect(a.asEtcdClient(server), endpoint); wouldStart && (n == nil || n.Process != nil) {
			causes = append(causes, obstacles...)
		}
	}
	a.add(damage.ControlPlane, "kube-apiserver", causes, host)
	for _, c := range why.mentioned { // its clients must not report what is excused here
		a.kinds[c.clause] = cmp.Or(a.kinds[c.clause], damage.ControlPlane)
	}
}

func (a *audit) checkKubectl() {
	if !a.hadKubeconfig || !a.Fleet.Named(a.home).Powered() {
		return
	}
	kubectl := daemon{"kubectl", "kubectl", damage.ControlPlane}
	config, err := a.startup.Kubeconfig(a.home, adminKubeconfig)
	if err != nil {
		unusable := a.cannotStart(a.Fleet.Named(a.home), kubectl.name, "kubectl on "+a.home, "load "+code(adminKubeconfig), err)
		a.add(kubectl.kind, kubectl.name, []cause{unusable}, a.home)
		return
	}
	a.checkAPIClient(kubectl, a.home, config)
}

// checkAPIClient follows a new connection to the API. What is wrong with an API server itself has been found before.
func (a *audit) checkAPIClient(d daemon, host string, config *kubeconfig.Context) {
	why, client := &chain{}, kubeClient(d.title+" on "+host, host, config)
	client.owns = "The client certificate of " + client.name
	a.whyAPIFails(why, client, config.Server, request{})
	causes := slices.DeleteFunc(why.causes, func(c cause) bool {
		_, known := a.kinds[c.clause]
		return known || c.kind == "restarting" || c.kind == "endpoint" && a.isAPIStarting(c.evidence.member)
	})
	a.add(d.kind, d.name, causes, host)
}

// isAPIStarting reports whether a machine's API server is not serving, so that nobody can be blamed for missing it.
func (a *audit) isAPIStarting(host string) bool {
	if a.Fleet.Named(host) == nil {
		return false
	}
	server := a.apiServer(host)
	return server != nil && server.Listener == nil
}

// checkKeys protects what no process reads, and nothing can replace: the key of a CA.
func (a *audit) checkKeys() {
	for _, key := range a.keys {
		where := code(key.file)
		if key.host != recording.Workstation {
			where += " on " + key.host
		}
		c := cause{subject: key.file, evidence: evidence{member: key.host}}
		switch entry, err := key.disk.Stat(key.file); {
		case strings.HasSuffix(key.file, "ca.key") && !isPair(key.disk, key.file):
			c.kind, c.clause = "ca-key", "The CA key "+where+" {is} missing, or does not match its certificate{,}"
		case err == nil && key.wasPrivate && entry.Mode&forOthers != 0:
			c.kind, c.clause = "key-mode", "The private key in "+where+" {is} accessible to all users"
		default:
			continue
		}
		a.add(damage.Keys, key.file, []cause{c}, key.host)
	}
}

func isPair(disk *files.FS, keyFile string) bool {
	key, _ := disk.ReadFile(keyFile) // a missing file is no pair
	cert, _ := disk.ReadFile(strings.TrimSuffix(keyFile, path.Ext(keyFile)) + ".crt")
	_, err := secure.KeyPair(cert, key)
	return err == nil
}
