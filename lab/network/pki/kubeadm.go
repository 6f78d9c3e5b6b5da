package pki

import (
	"cmp"
	"crypto/x509"
	"net"
	"strings"
	"time"
)

// Certificate is one of those that kubeadm makes and looks after.
type Certificate struct {
	Name      string // as `kubeadm certs renew` calls it
	File      string // below /etc/kubernetes/pki, without .crt; of a kubeconfig: its name
	Authority string // ca, etcd-ca or front-proxy-ca
	Purpose   string // "certificate for serving etcd"

	subject, organization string // no subject: the node's name
	serves                string // under which names: etcd's, the API server's
	only                  []x509.ExtKeyUsage
}

// Config tells whether it lies in a kubeconfig.
func (c *Certificate) Config() bool { return strings.HasSuffix(c.File, ".conf") }

// Certificates are all of them, by their names.
var Certificates = []Certificate{
	{Name: "admin.conf", Purpose: "certificate embedded in the kubeconfig file for the admin to use and for kubeadm itself", subject: "kubernetes-admin", organization: "kubeadm:cluster-admins"},
	{Name: "apiserver", Purpose: "certificate for serving the Kubernetes API", subject: "kube-apiserver", serves: "api", only: serverOnly},
	{Name: "apiserver-etcd-client", Authority: "etcd-ca", Purpose: "certificate the apiserver uses to access etcd", subject: "kube-apiserver-etcd-client"},
	{Name: "apiserver-kubelet-client", Purpose: "certificate for the API server to connect to kubelet", subject: "kube-apiserver-kubelet-client"},
	{Name: "controller-manager.conf", Purpose: "certificate embedded in the kubeconfig file for the controller manager to use", subject: "system:kube-controller-manager"},
	{Name: "etcd-healthcheck-client", File: "etcd/healthcheck-client", Authority: "etcd-ca", Purpose: "certificate for liveness probes to healthcheck etcd", subject: "kube-etcd-healthcheck-client"},
	{Name: "etcd-peer", File: "etcd/peer", Authority: "etcd-ca", Purpose: "certificate for etcd nodes to communicate with each other", serves: "etcd", only: both},
	{Name: "etcd-server", File: "etcd/server", Authority: "etcd-ca", Purpose: "certificate for serving etcd", serves: "etcd", only: both},
	{Name: "front-proxy-client", Authority: "front-proxy-ca", Purpose: "certificate for the front proxy client", subject: "front-proxy-client"},
	{Name: "scheduler.conf", Purpose: "certificate embedded in the kubeconfig file for the scheduler manager to use", subject: "system:kube-scheduler"},
	{Name: "super-admin.conf", Purpose: "certificate embedded in the kubeconfig file for the super-admin", subject: "kubernetes-super-admin", organization: "system:masters"},
}

// kubelet is that of a kubelet.conf, which the kubelet looks after itself.
var kubelet = Certificate{Name: "kubelet.conf", organization: "system:nodes"}

func init() {
	for i := range Certificates {
		Certificates[i].complete()
	}
	kubelet.complete()
}

func (c *Certificate) complete() {
	if c.File == "" {
		c.File = c.Name
	}
	if c.Authority == "" {
		c.Authority = "ca"
	}
	if c.only == nil {
		c.only = clientOnly
	}
}

// Find gives a certificate by its name, also that of a kubelet; nil if there is none.
func Find(name string) *Certificate {
	for i := range Certificates {
		if Certificates[i].Name == name {
			return &Certificates[i]
		}
	}
	if name == kubelet.Name {
		return &kubelet
	}
	return nil
}

// CA is one of the authorities.
type CA struct{ Name, File, subject string }

// CAs are the authorities of a cluster.
var CAs = []CA{{"ca", "ca", "kubernetes"}, {"etcd-ca", "etcd/ca", "etcd-ca"}, {"front-proxy-ca", "front-proxy-ca", "front-proxy-ca"}}

// Node is a machine that kubeadm has set up.
type Node struct {
	Name, IP     string
	Etcd         bool     // runs a member of etcd
	ControlPlane bool     // runs an API server
	First        bool     // where `kubeadm init` was typed
	Balancer     bool     // clients reach the API servers by it
	Kubelet      bool     // runs a kubelet
	AlsoAt       []string // more names of its API server (kubeadm: apiServer.certSANs)

	ServiceIP, DNSDomain string // of the Service kubernetes; empty for the defaults
}

// Served are the names and addresses under which a node's certificates serve: more are those
// of a load balancer, and what a configuration adds.
func (c *Certificate) Served(n Node, more []string) (names []string, addresses []net.IP) {
	all := []string{n.Name, "localhost", n.IP, "127.0.0.1", "::1"}
	switch c.serves {
	case "":
		return nil, nil
	case "api":
		all = []string{n.Name, "kubernetes", "kubernetes.default", "kubernetes.default.svc",
			"kubernetes.default.svc." + cmp.Or(n.DNSDomain, "cluster.local"), cmp.Or(n.ServiceIP, "10.96.0.1"), n.IP}
	}
	seen := map[string]bool{}
	for _, one := range append(all, more...) {
		ip := net.ParseIP(one)
		switch {
		case seen[one] || one == "":
		case ip != nil:
			addresses = append(addresses, ip)
		default:
			names = append(names, one)
		}
		seen[one] = true
	}
	return names, addresses
}

func (c *Certificate) kind(n Node, more []string) kind {
	k := kind{name: c.File, subject: c.subject, organization: c.organization, usage: c.only}
	switch {
	case c == &kubelet:
		k.subject = "system:node:" + n.Name
	case c.subject == "":
		k.subject = n.Name
	}
	k.names, k.ips = c.Served(n, more)
	return k
}

// Kubeadm makes the files below /etc/kubernetes/pki of each machine, by its name, as
// kubeadm makes them with encryptionAlgorithm ECDSA-P256: certificates for 365 days,
// authorities for ten years. Those of kubeconfigs are among them. Each takes a browser
// some milliseconds, so machines share what says nothing of the machine.
func Kubeadm(now time.Time, nodes []Node) (map[string][]File, error) {
	m := &maker{life: lives(now)}
	by, authority := map[string]*Authority{}, map[string][]File{}
	for _, ca := range CAs {
		by[ca.Name] = m.authorityFor(ca.File, ca.subject, "decade", true)
		authority[ca.Name] = m.take()
	}
	m.account()
	account := m.take()
	var balancers []string
	for _, n := range nodes {
		if n.Balancer {
			balancers = append(balancers, n.IP, n.Name)
		}
	}
	shared := map[string][]File{}
	one := func(c *Certificate, n Node) []File {
		if c.serves == "" && c != &kubelet && shared[c.Name] != nil {
			return shared[c.Name]
		}
		k := c.kind(n, map[bool][]string{true: append(n.AlsoAt, balancers...)}[c.serves == "api"])
		k.life = "kubeadm"
		m.leaf(k, by[c.Authority])
		shared[c.Name] = m.take()
		return shared[c.Name]
	}
	all := map[string][]File{}
	for _, n := range nodes {
		files := authority["ca"][:1:1] // everybody trusts the authorities, few sign
		if n.ControlPlane {
			files = append(append(append(files, authority["ca"][1]), authority["front-proxy-ca"]...), account...)
		}
		if n.Etcd {
			files = append(files, authority["etcd-ca"]...)
		} else if n.ControlPlane {
			files = append(files, authority["etcd-ca"][0])
		}
		for i := range Certificates {
			c := &Certificates[i]
			switch {
			case strings.HasPrefix(c.Name, "etcd-"):
				if !n.Etcd {
					continue
				}
			case !n.ControlPlane, c.Name == "super-admin.conf" && !n.First:
				continue
			}
			files = append(files, one(c, n)...)
		}
		if n.Kubelet {
			files = append(files, one(&kubelet, n)...)
		}
		all[n.Name] = files
	}
	return all, m.err
}

// take gives the files that were made since it was last called.
func (m *maker) take() []File {
	files := m.files
	m.files = nil
	return files
}
