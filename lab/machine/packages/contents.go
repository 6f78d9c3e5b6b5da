package packages

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/machine/shell"
)

const unitFolder = "/usr/lib/systemd/system/"

// DropIn is the file with which the kubeadm package configures the kubelet's unit.
const DropIn = unitFolder + "kubelet.service.d/10-kubeadm.conf"

// content is what a package installs.
type content struct {
	version  string // "" for the packages of the Kubernetes repository
	programs []string
	files    map[string]string // a name that ends in a slash is a directory
	service  string            // enabled on installation
	setup    string            // a script that runs before that
	purge    string            // a script that runs when the package is purged
	notice   string            // how the package differs from the real one
}

var contents = map[string]content{
	"kubeadm": {programs: []string{"/usr/bin/kubeadm", "/usr/bin/crictl"}, files: map[string]string{DropIn: kubeadmDropIn}},
	"kubectl": {programs: []string{"/usr/bin/kubectl"}},
	"kubelet": {programs: []string{"/usr/bin/kubelet"}, service: "kubelet", files: map[string]string{
		unitFolder + "kubelet.service": kubeletUnit, "/etc/kubernetes/manifests/": "", "/etc/systemd/system/kubelet.service.d/": "",
	}},
	"containerd": {version: "2.1.4", programs: []string{"/usr/bin/containerd", "/usr/bin/ctr"}, service: "containerd", files: map[string]string{
		unitFolder + "containerd.service": containerdUnit, "/etc/containerd/": "",
	}},
	"haproxy": {version: "2.8.5", programs: []string{"/usr/sbin/haproxy"}, service: "haproxy", files: map[string]string{
		unitFolder + "haproxy.service": haproxyUnit, "/etc/haproxy/haproxy.cfg": "defaults\n    mode http\n",
	}},
	"keepalived": {version: "2.2.8", programs: []string{"/usr/sbin/keepalived"}, service: "keepalived", files: map[string]string{
		unitFolder + "keepalived.service": keepalivedUnit, "/etc/keepalived/": "",
	}},
	"docker":      {version: "28.2.2", programs: []string{"/usr/bin/docker"}},
	"etcd-client": {version: "3.5.32", programs: []string{"/usr/bin/etcdctl"}, notice: newerEtcd},
	"etcd-server": {version: "3.5.32", programs: []string{"/usr/bin/etcd"}, notice: newerEtcd, service: "etcd",
		files: map[string]string{unitFolder + "etcd.service": etcdUnit, "/etc/default/etcd": etcdDefaults},
		setup: "grep -q ^etcd: /etc/passwd || useradd --system --home-dir /var/lib/etcd etcd; " +
			"mkdir -p -m 700 /var/lib/etcd && chown etcd:etcd /var/lib/etcd",
		purge: "sed -i /^etcd:/d /etc/passwd; rm -rf /var/lib/etcd",
	},
}

const newerEtcd = "Ubuntu 24.04 packages etcd 3.4, which the lab does not simulate. It installs 3.5 instead."

// etcdUnit has the settings of Debian's and Ubuntu's package. It founds a cluster of one as soon as it is installed.
const etcdUnit = `[Unit]
Description=etcd - highly-available key value store
After=network.target

[Service]
Environment=DAEMON_ARGS=
Environment=ETCD_NAME=%H
Environment=ETCD_DATA_DIR=/var/lib/etcd/default
EnvironmentFile=-/etc/default/%p
Type=notify
User=etcd
ExecStart=/usr/bin/etcd $DAEMON_ARGS
Restart=on-abnormal

[Install]
WantedBy=multi-user.target
`

const etcdDefaults = "## Set etcd's options as environment variables, for example: ETCD_NAME=default\n"

// Shipped returns the content of a package's file.
func Shipped(name, file string) string { return contents[name].files[file] }

// unpack writes a package's programs, and those of its other files that do not exist.
func (a *apt) unpack(name, version string) (err error) {
	c := contents[name]
	version, _, _ = strings.Cut(version, "-")
	for _, file := range c.programs {
		err = errors.Join(err, a.FS.MkdirAll(path.Dir(file), 0o755), a.FS.WriteFile(file, shell.Executable(path.Base(file), version), 0o755))
	}
	for _, file := range slices.Sorted(maps.Keys(c.files)) {
		err = errors.Join(err, a.FS.MkdirAll(path.Dir(file), 0o755))
		if _, missing := a.FS.Stat(file); missing != nil {
			err = errors.Join(err, a.FS.WriteFile(file, []byte(c.files[file]), 0o644))
		}
	}
	return err
}

// enable enables a new service, and starts it unless it needs a configuration first.
func (a *apt) enable(c content) error {
	script := c.setup + "\nsystemctl daemon-reload && systemctl enable " + c.service
	if c.service != "kubelet" && c.service != "keepalived" {
		script += " --now"
	}
	_, err := a.Exec(nil, []string{"sh", "-c", script})
	return err
}

const keepalivedUnit = `[Unit]
Description=Keepalive Daemon (LVS and VRRP)
After=network-online.target

[Service]
ExecStart=/usr/sbin/keepalived --dont-fork

[Install]
WantedBy=multi-user.target
`

const containerdUnit = `[Unit]
Description=containerd container runtime
After=network.target

[Service]
ExecStart=/usr/bin/containerd
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`

const haproxyUnit = `[Unit]
Description=HAProxy Load Balancer
After=network-online.target

[Service]
ExecStart=/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg
ExecReload=/bin/kill -USR2 $MAINPID
Restart=always

[Install]
WantedBy=multi-user.target
`

const kubeletUnit = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`

const kubeadmDropIn = `# Note: This dropin only works with kubeadm and kubelet v1.11+
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`
