package kubeadm

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"path"
	"strings"

	"quorumlab/lab/network/pki"
)

// exists tells whether there is a file.
func (t *tool) exists(name string) bool {
	_, err := t.FS.Stat(name)
	return err == nil
}

// makeCA makes an authority unless it is there.
func (s *setup) makeCA(ca *pki.CA) error {
	switch file := path.Join(s.pki(), ca.File); {
	case ca.Name == "etcd-ca" && s.outside():
		s.say("[certs] External etcd mode: Skipping %s certificate authority generation", ca.File)
		return nil
	case s.exists(file + ".crt"):
		s.say("[certs] Using existing %s certificate authority", ca.File)
		return nil
	}
	s.say("[certs] Generating %q certificate and key", ca.File)
	life, err := s.life("caC")
	if err != nil {
		return err
	}
	cert, key, err := ca.New(s.Now(), life)
	if err != nil {
		return err
	}
	return s.pair(ca.File, cert, key)
}

// sans are names and addresses that the configuration adds to a certificate.
func (s *setup) sans(c *pki.Certificate) (all []string) {
	at := map[string][]string{"apiserver": {"apiServer", "certSANs"}, "etcd-server": {"etcd", "local", "serverCertSANs"}, "etcd-peer": {"etcd", "local", "peerCertSANs"}}[c.Name]
	if c.Name == "apiserver" {
		host, _, _ := strings.Cut(s.endpoint(), ":")
		all = append(s.list("apiserver-cert-extra-sans"), host)
	}
	if at != nil {
		for _, one := range s.cluster.List(at...) {
			all = append(all, fmt.Sprint(one))
		}
	}
	return all
}

// self is this node as certificates name it.
func (s *setup) self() pki.Node {
	n := pki.Node{Name: s.name(), IP: s.ip(), DNSDomain: s.setting("networking", "dnsDomain")}
	first, _, _ := strings.Cut(s.setting("networking", "serviceSubnet"), ",")
	if subnet, err := netip.ParsePrefix(first); err == nil {
		n.ServiceIP = subnet.Masked().Addr().Next().String()
	}
	return n
}

// makeCert makes a certificate unless it is there.
func (s *setup) makeCert(c *pki.Certificate) error {
	file := path.Join(s.pki(), c.File)
	cert, key := s.exists(file+".crt"), s.exists(file+".key")
	switch {
	case c.Authority == "etcd-ca" && s.outside():
		s.say("[certs] External etcd mode: Skipping %s certificate generation", c.File)
		return nil
	case cert && key:
		if err := s.checkSANs(c); err != nil && strings.HasPrefix(s.path, "join") { // init keeps any certificate
			return fmt.Errorf("failed to write or validate certificate %q: certificate %s is invalid: %w", c.Name, c.File, err)
		}
		s.say("[certs] Using existing %s certificate and key on disk", c.File)
		return nil
	case cert != key:
		missing := file + map[bool]string{true: ".key", false: ".crt"}[cert]
		return fmt.Errorf("failed to write or validate certificate %q: failure loading %s certificate: open %s: no such file or directory", c.Name, c.File, missing)
	}
	s.say("[certs] Generating %q certificate and key", c.File)
	if names, ips := c.Served(s.self(), s.sans(c)); names != nil {
		s.say("[certs] %s serving cert is signed for DNS names %v and IPs %v", c.File, names, ips)
	}
	made, private, err := s.issue(c)
	if err != nil {
		return err
	}
	return s.pair(c.File, made, private)
}

// checkSANs rejects an existing certificate that lacks a name or address, such as one copied from another node.
func (s *setup) checkSANs(c *pki.Certificate) error {
	text, err := s.certificate(c)
	if err != nil {
		return err
	}
	cert, err := pki.Parse(text)
	names, addresses := c.Served(s.self(), s.sans(c))
	for _, ip := range addresses {
		names = append(names, ip.String())
	}
	for _, name := range names {
		if err == nil {
			err = cert.VerifyHostname(name)
		}
	}
	return err
}

// issue signs a certificate for this node.
func (s *setup) issue(c *pki.Certificate) (cert, key []byte, err error) {
	ca := caOf(c.Authority)
	by, err := s.authority(ca)
	if by == nil && err == nil {
		err = fmt.Errorf("open %s/%s.key: no such file or directory", s.pki(), ca.File)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("failed to write or validate certificate %q: couldn't load CA certificate %s: %w", c.Name, ca.File, err)
	}
	life, err := s.life("c")
	if err != nil {
		return nil, nil, err
	}
	return by.Issue(c, s.self(), s.sans(c), s.Now(), life)
}

func (s *setup) makeAccount() error {
	if s.exists(path.Join(s.pki(), "sa.key")) {
		s.say("[certs] Using the existing \"sa\" key")
		return nil
	}
	s.say("[certs] Generating \"sa\" key and public key")
	key, public, err := pki.Account()
	if err != nil {
		return err
	}
	return errors.Join(s.write(path.Join(s.pki(), "sa.key"), key), s.write(path.Join(s.pki(), "sa.pub"), public))
}

// The order in which certificates come about: on the first machine, each after its
// authority, and on one that joins.
const (
	certsOfInit = "ca apiserver apiserver-kubelet-client front-proxy-ca front-proxy-client etcd-ca etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client"
	certsOfJoin = "etcd-peer etcd-healthcheck-client apiserver-etcd-client etcd-server apiserver apiserver-kubelet-client front-proxy-client"
)

// make makes what is named: an authority or a certificate.
func (s *setup) make(name string) error {
	if ca := caOf(name); ca != nil {
		return s.makeCA(ca)
	}
	return s.makeCert(pki.Find(name))
}

func (s *setup) makeCerts(names string) error {
	s.say("[certs] Using certificateDir folder %q", s.pki())
	for _, name := range strings.Fields(names) {
		if err := s.make(name); err != nil {
			return err
		}
	}
	return nil
}

// server is where the holder of a kubeconfig finds the API server: people anywhere, components
// on their own node.
func (s *setup) server(name string) string {
	if strings.Contains(name, "admin") {
		return s.endpoint()
	}
	return s.localEndpoint()
}

// makeConfig makes a kubeconfig unless it is there; one of another cluster is in the way.
func (s *setup) makeConfig(name string) error {
	file, c := path.Join(s.configs(), name), pki.Find(name)
	at := s.server(name)
	ca, err := s.read(path.Join(s.pki(), "ca.crt"))
	if err != nil {
		return fmt.Errorf("couldn't create a kubeconfig; the CA files couldn't be loaded: %w", err)
	}
	if old, err := s.config(c); err == nil {
		switch {
		case !bytes.Equal(bytes.TrimSpace(old.CA), bytes.TrimSpace(ca)):
			return fmt.Errorf("a kubeconfig file %q exists already but has got the wrong CA cert", file)
		case old.Server != "https://"+at:
			s.warn("a kubeconfig file %q exists already but has an unexpected API Server URL: expected: https://%s, got: %s", file, at, old.Server)
		}
		s.say("[kubeconfig] Using existing kubeconfig file: %q", file)
		return nil
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	s.say("[kubeconfig] Writing %q kubeconfig file", name)
	cert, key, err := s.issue(c)
	if err != nil {
		return err
	}
	return s.write(file, Kubeconfig(at, ca, cert, key))
}

func (s *setup) makeConfigs(names string) error {
	s.say("[kubeconfig] Using kubeconfig folder %q", s.configs())
	for _, name := range strings.Fields(names) {
		if err := s.makeConfig(name + ".conf"); err != nil {
			return err
		}
	}
	return nil
}

func (s *setup) makeComponents() error {
	s.say("[control-plane] Using manifest folder %q", podsFolder)
	for _, c := range components {
		if err := s.makeComponent(c[0]); err != nil {
			return err
		}
	}
	return nil
}

func (s *setup) makeComponent(name string) error {
	s.say("[control-plane] Creating static Pod manifest for %q", name)
	return s.putPod(name, "")
}
