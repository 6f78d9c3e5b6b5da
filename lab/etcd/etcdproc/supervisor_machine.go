package etcdproc

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"strings"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// machineSupervisor leaves members to the operating systems of provisioned machines. systemd, the kubelet or a shell
// starts etcd as an [etcdProcess], with the flags and files of its machine.
type machineSupervisor struct{ rt *Runtime }

func (o machineSupervisor) Machines() []string { return o.rt.Fleet.Names() }

func (machineSupervisor) Presets(string) map[string]string { return nil }

func (machineSupervisor) ConfigFiles(m *machine.Machine) []string {
	const manifest, unit = "/etc/kubernetes/manifests/etcd.yaml", "/etc/systemd/system/etcd.service"
	if _, err := m.Files().Stat(manifest); err == nil {
		return []string{manifest}
	}
	return append([]string{"/etc/etcd/etcd.env", "/etc/default/etcd", unit}, m.Files().Glob(unit+".d/*.conf")...)
}

func (o machineSupervisor) place(n *Node) {
	n.Machine = o.rt.Fleet.Named(n.name)
	n.Terms = Terms{Prefix: "etcd on ", FilesHost: n.name}
	n.root = n.Machine.Files().Global("/")
	n.host = n.Machine.Host.Process() // other programs keep their connections when etcd exits
	n.Machine.OnPowerOff(func() { o.rt.emitState(n, "down", "no power") })
	n.Machine.OnBoot(func() {
		if o.rt.State(n).Why == "no power" {
			o.rt.emitState(n, "down", "not started since the boot")
		}
	})
}

// Provisioning has created all machines, with their links, certificates and services.

func (machineSupervisor) capacity() int      { return 0 }
func (machineSupervisor) connect(*Node)      {}
func (machineSupervisor) makeCertificates()  {}
func (machineSupervisor) startFounder(*Node) {}

// requestStart restores the power or starts the etcd unit.
func (o machineSupervisor) requestStart(n *Node, flags map[string]string) error {
	switch m := n.Machine; {
	case len(flags) > 0:
		return fmt.Errorf("%s reads its etcd flags from a manifest or unit file; change them there", n.name)
	case !m.Powered():
		m.Boot()
		return nil
	case o.rt.Process(n) != nil:
		return fmt.Errorf("%s is already running", n.name)
	}
	err := n.Machine.Systemd.StartUnit("etcd")
	if err != nil && n.Machine.Knows("kubelet") {
		return fmt.Errorf("the kubelet on %s runs etcd whenever its manifest is in /etc/kubernetes/manifests", n.name)
	}
	return err
}

// configure sets the defaults that etcd derives from other options.
func (o machineSupervisor) configure(s *service, p *etcdProcess) error {
	files := s.node.Machine.Files()
	s.locate = func(name string) string { return files.Global(files.Resolve(p.Path(name))) }
	s.read = reader(files, p.Path)
	s.quickStop = true
	if s.IsSet("listen-client-urls") && !s.IsSet("advertise-client-urls") && s.File == "" {
		return errors.New("--advertise-client-urls is required when --listen-client-urls is set explicitly")
	}
	if ip, port := member.BindAddress(s.listenURLs().Peers[0]); ip == "0.0.0.0" {
		s.orDefault("initial-advertise-peer-urls", &s.AdvertisePeerURLs, fmt.Sprintf("http://%s:%d", s.node.Machine.Address(), port))
	}
	s.orDefault("data-dir", &s.DataDir, s.Name+".etcd")
	cluster := s.Name + "=" + strings.ReplaceAll(s.AdvertisePeerURLs, ",", ","+s.Name+"=")
	if defaults := etcdconfig.Default(); s.Name == defaults.Name { // etcd derives it only for a member with another name
		cluster = s.Name + "=" + defaults.AdvertisePeerURLs
	}
	s.orDefault("initial-cluster", &s.InitialCluster, cluster)
	if o.rt.preinstalled(s.node) {
		s.orDefault("initial-cluster-token", &s.InitialClusterToken, o.rt.config.Token)
	}
	return nil
}

func (o machineSupervisor) nextConfig(p *etcdProcess, nextStart func() (shell.ProgramStart, error)) (*etcdconfig.Config, error) {
	start, err := nextStart()
	if err != nil || start.Args == nil {
		return nil, err
	}
	p.ProgramStart = start
	config, err := o.rt.loadConfig(p.node.Machine, start)
	if err != nil {
		return nil, err
	}
	return config, cmp.Or(config.Validate(), p.mayWrite(config.DataDir), p.mayWrite(config.WALDir))
}

func (machineSupervisor) commandLine(s *service) string { return strings.Join(s.node.kept.Args, " ") }

// clientURL follows the member's latest start, because the learner may have changed its port, scheme or address.
func (machineSupervisor) clientURL(n *Node) string {
	if listen := n.listen.Load(); listen != nil {
		own := n.Machine.Address()
		for _, url := range listen.Clients {
			if ip, _ := member.BindAddress(url); ip == own || ip == "0.0.0.0" {
				return strings.Replace(url, "//0.0.0.0", "//"+own, 1)
			}
		}
	}
	return n.urls.Client
}

func (o machineSupervisor) clientFiles() *secure.Files {
	const dir = "/etc/kubernetes/pki/etcd/"
	return &secure.Files{
		Cert: dir + "healthcheck-client.crt", Key: dir + "healthcheck-client.key", TrustedCA: dir + "ca.crt",
		Read: reader(o.rt.Fleet.All()[0].Files(), path.Clean),
	}
}

func (machineSupervisor) setDiskFull(n *Node, full bool) error { return n.Machine.SetDiskFull(full) }

func (machineSupervisor) syncDisk(n *Node) bool { return n.Machine.SyncDisk() }
