// Package kubeadm has what kubeadm, a package manager and an administrator have left on
// a machine of Kubernetes before the learner comes: manifests, unit files and the usual
// files below /etc.
package kubeadm

import (
	"embed"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/machine/packages"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/recording"
)

// Version is the tag of Kubernetes' images, EtcdVersion that of etcd's.
const (
	Version     = packages.Kubernetes
	EtcdVersion = "3.6.6-0"
)

// manifests are those that kubeadm 1.35 writes; words between @ stand for what differs
// from one machine to the next.
//
//go:embed manifests
var manifests embed.FS

// File is one file of a machine. Nobody but root may read those that hold keys.
type File struct {
	Path, Text string
	Mode       fs.FileMode
	Link       bool // Text is where it leads to
}

// Folders are made even if nothing is in them. Manifests are root's alone.
var Folders = []string{
	"/etc/systemd/system/kubelet.service.d", "/etc/ssl/certs", "/opt/backup", "/usr/local/bin", "/var/lib/kubelet", "/var/log/containers",
}

// Files are those of a machine.
func Files(c recording.Computer, all []recording.Computer) []File {
	files := []File{
		{Path: "/etc/hostname", Text: c.Name + "\n"},
		{Path: "/etc/ssl/openssl.cnf", Text: pki.DefaultOpenSSLConfig},
		{Path: "/etc/fstab", Text: "/dev/vda1 / ext4 defaults 0 1\n"},
		{Path: "/etc/hosts", Text: hosts(all)},
		{Path: "/etc/os-release", Text: "PRETTY_NAME=\"Ubuntu 24.04.3 LTS\"\nNAME=\"Ubuntu\"\nVERSION_ID=\"24.04\"\nID=ubuntu\nID_LIKE=debian\n"},
	}
	if c.Role == recording.Server {
		return files
	}
	if c.Role == recording.EtcdOnly {
		return append(files, etcdService(c, all)...)
	}
	if c.Role == recording.Balancer {
		return append(append(files, unit("haproxy")...), File{Path: "/etc/haproxy/haproxy.cfg", Text: balanced(all)})
	}
	files = append(files, unit("containerd")...)
	files = append(files, unit("kubelet")...)
	files = append(files,
		File{Path: packages.DropIn, Text: packages.Shipped("kubeadm", packages.DropIn)},
		File{Path: "/etc/crictl.yaml", Text: "runtime-endpoint: unix:///run/containerd/containerd.sock\n"},
		File{Path: kubeletFolder + "/config.yaml", Text: kubeletConfig},
		File{Path: kubeletFolder + "/kubeadm-flags.env", Text: kubeletFlags},
	)
	of := packages.Files()
	for _, name := range slices.Sorted(maps.Keys(of)) {
		files = append(files, File{Path: name, Text: of[name]})
	}
	if c.Role != recording.ControlPlane {
		return files
	}
	fill := strings.NewReplacer("@IP@", c.IP, "@NAME@", c.Name, "@CLUSTER@", cluster(c, all), "@SERVERS@", servers(c, all), "@VERSION@", Version, "@ETCD@", EtcdVersion)
	for _, name := range []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
		if name == "etcd" && c.Member == 0 {
			continue
		}
		text, err := manifests.ReadFile("manifests/" + name + ".yaml")
		if err != nil {
			panic(err) // it is embedded
		}
		files = append(files, File{Path: "/etc/kubernetes/manifests/" + name + ".yaml", Text: fill.Replace(string(text)), Mode: 0o600})
	}
	return files
}

func hosts(all []recording.Computer) string {
	text := "127.0.0.1 localhost\n"
	for _, c := range all {
		text += c.IP + " " + c.Name + "\n"
	}
	return text
}

// cluster is --initial-cluster of a machine: those that were there when it joined, and
// itself.
func cluster(c recording.Computer, all []recording.Computer) string {
	var list []string
	for _, other := range all {
		if other.Member != 0 && other.Member <= c.Member {
			list = append(list, fmt.Sprintf("%s=https://%s:%d", other.Name, other.IP, recording.PeerPort))
		}
	}
	joined := ""
	if len(list) > 1 {
		joined = "\n    - --initial-cluster-state=existing"
	}
	return strings.Join(list, ",") + joined
}

// servers is --etcd-servers: a stacked control plane asks its own member only.
func servers(c recording.Computer, all []recording.Computer) string {
	if c.Member != 0 {
		return fmt.Sprintf("https://127.0.0.1:%d", recording.ClientPort)
	}
	var list []string
	for _, other := range all {
		if other.Member != 0 {
			list = append(list, fmt.Sprintf("https://%s:%d", other.IP, recording.ClientPort))
		}
	}
	return strings.Join(list, ",")
}

// unit is a service of a package, enabled.
func unit(name string) []File {
	file := "/usr/lib/systemd/system/" + name + ".service"
	return []File{{Path: file, Text: packages.Shipped(name, file)}, enabled(file)}
}

func enabled(file string) File {
	return File{Path: path.Join("/etc/systemd/system/multi-user.target.wants", path.Base(file)), Text: file, Link: true}
}

// balanced is what the load balancer is told of the control planes.
func balanced(all []recording.Computer) string {
	text := "frontend kube-apiserver\n    mode tcp\n    bind *:6443\n    default_backend control-planes\n\nbackend control-planes\n    mode tcp\n    balance roundrobin\n    option httpchk GET /readyz\n"
	for _, c := range all {
		if c.Role == recording.ControlPlane {
			text += fmt.Sprintf("    server %s %s:6443 check check-ssl verify none\n", c.Name, c.IP)
		}
	}
	return text
}

const (
	kubeletConfig = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nclusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\nstaticPodPath: /etc/kubernetes/manifests\n"
	kubeletFlags  = "KUBELET_KUBEADM_ARGS=\"--pod-infra-container-image=registry.k8s.io/pause:3.10.1\"\n"
)

// etcdService is a member that runs as a service, by a user of its own, with its settings
// in a file.
func etcdService(c recording.Computer, all []recording.Computer) []File {
	var list []string
	for _, other := range all {
		if other.Member != 0 {
			list = append(list, fmt.Sprintf("%s=https://%s:%d", other.Name, other.IP, recording.PeerPort))
		}
	}
	settings := strings.NewReplacer("@IP@", c.IP, "@NAME@", c.Name, "@ALL@", strings.Join(list, ",")).Replace(`ETCD_NAME=@NAME@
ETCD_DATA_DIR=/var/lib/etcd
ETCD_LISTEN_PEER_URLS=https://@IP@:2380
ETCD_LISTEN_CLIENT_URLS=https://@IP@:2379,https://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=https://@IP@:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS=https://@IP@:2380
ETCD_INITIAL_CLUSTER=@ALL@
ETCD_INITIAL_CLUSTER_STATE=existing
ETCD_CERT_FILE=/etc/kubernetes/pki/etcd/server.crt
ETCD_KEY_FILE=/etc/kubernetes/pki/etcd/server.key
ETCD_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt
ETCD_CLIENT_CERT_AUTH=true
ETCD_PEER_CERT_FILE=/etc/kubernetes/pki/etcd/peer.crt
ETCD_PEER_KEY_FILE=/etc/kubernetes/pki/etcd/peer.key
ETCD_PEER_TRUSTED_CA_FILE=/etc/kubernetes/pki/etcd/ca.crt
ETCD_PEER_CLIENT_CERT_AUTH=true
`)
	const file = "/etc/systemd/system/etcd.service"
	return []File{
		{Path: "/etc/etcd/etcd.env", Text: settings},
		{Path: file, Text: `[Unit]
Description=etcd key-value store
Documentation=https://etcd.io/docs
After=network-online.target

[Service]
Type=notify
User=etcd
EnvironmentFile=/etc/etcd/etcd.env
ExecStart=/usr/local/bin/etcd
Restart=on-failure
RestartSec=5
LimitNOFILE=65536

[Install]
WantedBy=multi-user.target
`},
		enabled(file),
	}
}
