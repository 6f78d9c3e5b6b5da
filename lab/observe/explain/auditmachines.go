package explain

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/machine"
	"quorumlab/lab/network/secure"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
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

// placed is a program or a path on a machine.
type placed struct{ host, name string }

// privateKey is a file that held a private key in the baseline.
type privateKey struct {
	host, file                 string
	disk                       *files.FS
	wasPrivate, hadCertificate bool
}

const (
	adminKubeconfig = "/root/.kube/config"
	kubeadmPKI      = "/etc/kubernetes/pki/"
	// labCertificates has the keys of a cluster without a topology.
	labCertificates = "/home/learner/certs"
	apiServerPort   = 6443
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
		a.noteKeys(m.Name(), m.Files(), "/etc/kubernetes/*.conf", kubeadmPKI+"*", kubeadmPKI+"*/*",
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
				_, err := disk.Stat(certificateOf(file))
				a.keys = append(a.keys, privateKey{host, file, disk, entry.Mode&forOthers == 0, err == nil})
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
	err := a.startup.RehearseEtcd(one.name)
	causes := a.outsideVolume(one.node)
	if err != nil {
		causes = append(causes, a.cannotStart(one.node.Machine, "etcd", etcdOn(one.node), "restart", err))
	}
	if one.node.Process.Joined() {
		causes = append(causes, a.misdirectedProbe(one.name, "etcd")...)
	}
	a.add(damage.Restart, "etcd", causes, one.name)
}

// misdirectedProbe reports a static Pod that serves now, but that the kubelet will never find healthy.
func (a *audit) misdirectedProbe(host, name string) []cause {
	address := a.startup.MisdirectedProbe(host, name)
	if address == "" {
		return nil
	}
	return []cause{{
		kind: "probe", evidence: evidence{member: host}, origin: a.originOfFile(host, manifestOf(name)),
		clause: fmt.Sprintf("A probe of %s on %s {is} aimed at %s, where it does not listen{,}", name, host, code(address)),
	}}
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
		if stopped.at == 0 { // the base system's programs have no events
			stopped.origin = a.originOf(host, event.ChangedStop, d.name)
		}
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
	if missing, ok := errors.AsType[*fs.PathError](err); ok {
		if lost, known := a.lostKeys[placed{m.Name(), missing.Path}]; known {
			return lost
		}
	}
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
	if server.Listener != nil {
		causes = append(causes, a.misdirectedProbe(host, "kube-apiserver")...)
		// It may have no client yet that would notice.
		causes = append(causes, a.trace(host, address{host: server.Address(), port: apiServerPort}).obstacles()...)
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

// checkKeys protects the keys that no running process reads, and the permissions of all. One command can expose a whole
// directory, so each of its keys gets the same text.
func (a *audit) checkKeys() {
	keys := slices.Concat(a.keys, a.keysOfNewControlPlanes())
	exposed := map[placed][]string{} // by directory
	for _, key := range keys {
		if entry, err := key.disk.Stat(key.file); err == nil && key.wasPrivate && entry.Mode&forOthers != 0 {
			directory := placed{key.host, path.Dir(key.file)}
			exposed[directory] = append(exposed[directory], key.file)
		}
	}
	for _, key := range keys {
		on := ""
		if key.host != recording.Workstation {
			on = " on " + key.host
		}
		c := cause{kind: "key-mode", subject: key.file, evidence: evidence{member: key.host}}
		switch open := exposed[placed{key.host, path.Dir(key.file)}]; {
		case a.isNeeded(key) && !isIntact(key):
			c.kind, c.clause = "key-lost", "The key "+code(key.file)+on+", or its certificate, {is} missing or mismatched"
			c.lead = certificateOf(key.file) // for originOfMention
			a.lostKeys[placed{key.host, key.file}] = c
		case !slices.Contains(open, key.file):
			continue
		case len(open) == 1:
			c.clause = "The private key in " + code(key.file) + on + " {is} accessible to all users"
		default:
			c.subject, c.lead = path.Dir(key.file)+"/*"+path.Ext(open[0]), open[0]
			c.clause = fmt.Sprintf("%d private keys in %s%s {are} accessible to all users", len(open), code(path.Dir(key.file)), on)
		}
		a.add(damage.Keys, key.file, []cause{c}, key.host)
	}
}

// keysOfNewControlPlanes returns the keys that kubeadm has created since the baseline: one for each of its certificates.
func (a *audit) keysOfNewControlPlanes() (keys []privateKey) {
	for _, m := range a.Fleet.All() {
		isOwnCA := func(key privateKey) bool { return key.host == m.Name() && key.file == kubeadmPKI+"ca.key" }
		if slices.ContainsFunc(a.keys, isOwnCA) || !a.startup.HasStaticPod(m.Name(), "kube-apiserver") {
			continue
		}
		certificates := m.Files().Glob(kubeadmPKI + "*.crt")
		if a.startup.HasStaticPod(m.Name(), "etcd") { // an external etcd keeps the key of its CA
			certificates = append(certificates, m.Files().Glob(kubeadmPKI+"etcd/*.crt")...)
		}
		for _, file := range certificates {
			keys = append(keys, privateKey{m.Name(), strings.TrimSuffix(file, ".crt") + ".key", m.Files(), true, true})
		}
	}
	return keys
}

// isNeeded reports whether a key must remain. Outside kubeadm's directory, one may be an old key that is rightly deleted.
func (a *audit) isNeeded(key privateKey) bool {
	isRetired := strings.HasPrefix(key.file, kubeadmPKI+"etcd/") && a.seat(key.host) == nil
	return strings.HasSuffix(key.file, "ca.key") || strings.HasPrefix(key.file, kubeadmPKI) && !isRetired
}

// isIntact reports whether a key exists, and matches its certificate if it had one.
func isIntact(key privateKey) bool {
	text, err := key.disk.ReadFile(key.file)
	if err == nil && key.hadCertificate {
		cert, _ := key.disk.ReadFile(certificateOf(key.file)) // a missing file matches nothing
		_, err = secure.KeyPair(cert, text)
	}
	return err == nil
}

func certificateOf(keyFile string) string { return strings.TrimSuffix(keyFile, ".key") + ".crt" }
