package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/kube/kubeadm"
	"quorumlab/lab/kube/kubelet"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/recording"
)

// The code in topology*.go decides which machines exist and what is installed on them at boot. After that the machines differ
// only in their files.

// provision adds the machines of a topology to the fleet and installs their software. It does not boot them.
func provision(fleet *machine.Fleet, config *recording.World) error {
	all := config.Computers()
	var certificates map[string][]pki.File
	if config.FirstControlPlane() != "" {
		certificates = kubeadmCertificates(config, all)
	}
	for _, c := range all {
		m, err := fleet.Provision(c.Name, c.IP, c.Role)
		if err == nil {
			err = install(m, append(kubeadm.Files(c, all), credentials(c, all, certificates[c.Name])...))
		}
		if err != nil {
			return fmt.Errorf("provisioning %s: %w", c.Name, err)
		}
	}
	return nil
}

func install(m *machine.Machine, contents []kubeadm.File) error {
	root := m.Files()
	var errs []error
	for _, dir := range []string{
		"/etc/apt/keyrings", "/etc/apt/preferences.d", "/etc/apt/sources.list.d", "/etc/apt/trusted.gpg.d", "/etc/default",
		"/etc/modules-load.d", "/etc/sysctl.d", "/usr/share/keyrings",
	} {
		errs = append(errs, root.MkdirAll(dir, 0o755))
	}
	if m.Role != recording.Server {
		errs = append(errs, root.MkdirAll("/etc/kubernetes", 0o755), root.MkdirAll(kubelet.Manifests, 0o700), installPrograms(m))
		for _, dir := range kubeadm.Folders {
			errs = append(errs, root.MkdirAll(dir, 0o755))
		}
	}
	for _, f := range contents {
		if f.Link {
			errs = append(errs, m.Symlink(f.Text, f.Path))
		} else {
			errs = append(errs, m.WriteFile(f.Path, []byte(f.Text), cmp.Or(f.Mode, 0o644)))
		}
	}
	if m.Role == recording.EtcdOnly { // the unit runs as the etcd user
		accounts, err := root.ReadFile("/etc/passwd")
		accounts = append(accounts, "etcd:x:997:997::/var/lib/etcd:/usr/sbin/nologin\n"...)
		errs = append(errs, err, root.WriteFile("/etc/passwd", accounts, 0o644))
		errs = append(errs, root.MkdirAll("/var/lib/etcd", 0o700), root.Chown("/var/lib/etcd", "etcd:etcd"))
		for _, key := range []string{"server.key", "peer.key"} {
			errs = append(errs, root.Chown(kubeadm.PKI+"/etcd/"+key, "etcd:etcd"))
		}
	}
	return errors.Join(errs...)
}

// installPrograms installs the administration tools, and the daemons for the machine's role.
func installPrograms(m *machine.Machine) error {
	kubernetes := strings.TrimPrefix(packages.Kubernetes, "v")
	errs := []error{
		m.Install("/usr/local/bin/etcdctl", etcdproc.NodeEtcdctlVersion),
		m.Install("/usr/local/bin/etcdutl", etcdversion.Default.String()),
		m.Symlink("/usr/local/bin/etcdctl", "/usr/bin/etcdctl"),
		m.Symlink("/usr/local/bin/etcdutl", "/usr/bin/etcdutl"),
		m.Install("/usr/bin/kubectl", kubernetes),
		m.Install("/usr/bin/kubeadm", kubernetes),
		m.Install("/usr/bin/crictl", kubernetes),
	}
	switch m.Role {
	case recording.EtcdOnly:
		errs = append(errs, m.Install("/usr/local/bin/etcd", etcdversion.Default.String()))
	case recording.Balancer:
		errs = append(errs, m.Install("/usr/sbin/haproxy", ""))
	default:
		errs = append(errs, m.Install("/usr/bin/kubelet", kubernetes), m.Install("/usr/bin/containerd", ""),
			m.Install("/usr/bin/ctr", ""))
	}
	return errors.Join(errs...)
}
