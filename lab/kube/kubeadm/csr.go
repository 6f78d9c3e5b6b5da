package kubeadm

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/network/pki"
)

// requests is `kubeadm certs generate-csr`: a key and a request for every certificate, which an
// authority elsewhere is to sign.
func requests(t *tool, _ []string) error {
	s, err := t.byFile(initConfiguration)
	if err != nil {
		return err
	}
	files, configs := s.pki(), t.Path(s.configs())
	t.say("generating keys and CSRs in %s", files)
	for _, c := range s.tended() {
		if !c.Config() {
			if err := s.request(c, path.Join(files, c.File), ".key"); err != nil {
				return err
			}
		}
	}
	t.say("generating keys and CSRs in %s", configs)
	for _, name := range []string{"admin.conf", "controller-manager.conf", "kubelet.conf", "scheduler.conf", "super-admin.conf"} {
		if err := s.request(pki.Find(name), path.Join(configs, name), ""); err != nil {
			return err
		}
	}
	return nil
}

// request writes a request beside its key, which lies in a kubeconfig or, with an ending, alone.
func (s *setup) request(c *pki.Certificate, file, ending string) error {
	s.say("  %s", c.File)
	if s.exists(file+ending) || s.exists(file+".csr") {
		return fmt.Errorf("file already exists: key or CSR %s", file)
	}
	request, key, subject, err := c.Request(s.self(), s.sans(c))
	if err != nil {
		return err
	}
	if ending == "" {
		key = kubeconfig.Write("https://"+s.server(c.File), subject, nil, nil, key)
	}
	return errors.Join(s.write(file+ending, key), s.write(file+".csr", request))
}

// addUser is `kubeadm kubeconfig user`: a kubeconfig for somebody whom the cluster's authority
// vouches for, or who has a token.
func addUser(t *tool, _ []string) error {
	if !t.given("client-name") {
		return errors.New(`required flag(s) "client-name" not set`)
	}
	s, err := t.byFile(initConfiguration)
	if err != nil {
		return err
	}
	usual, life := day*365, t.duration("validity-period")
	if life > usual {
		t.warn("WARNING: the specified certificate validity period %v is longer than the default duration %v, this may increase security risks.", life, usual)
	}
	file := path.Join(s.pki(), "ca.crt")
	ca, err := s.read(file)
	if err != nil {
		return fmt.Errorf("couldn't create a kubeconfig; the CA files couldn't be loaded: failed to load certificate: couldn't load the certificate file %s: %w", file, err)
	}
	name, server := t.text("client-name"), "https://"+s.endpoint()
	if token := t.text("token"); token != "" {
		t.say("%s", kubeconfig.WriteFor(server, name, ca, object.Map{"token": token}))
		return nil
	}
	by, err := s.authority(caOf("ca"))
	switch {
	case err != nil:
		return err
	case by == nil:
		return fmt.Errorf("couldn't create a kubeconfig; the CA files couldn't be loaded: failed to load key: couldn't load the private key file %s/ca.key: open %[1]s/ca.key: no such file or directory", s.pki())
	case name == "":
		return errors.New("failure while creating  client certificate: unable to sign certificate: must specify a CommonName")
	}
	cert, key, err := by.IssueFor(name, strings.Join(t.list("org"), ","), t.Now(), life)
	if err != nil {
		return err
	}
	t.say("%s", kubeconfig.Write(server, name, ca, cert, key))
	return nil
}
