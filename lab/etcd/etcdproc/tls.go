package etcdproc

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// loadTLS sets the TLS fields of a service.
func (rt *Runtime) loadTLS(s *service) (err error) {
	if s.clientTLS, err = rt.portFiles(s, s.Client, "client", s.ListenClientURLs+","+s.ListenMetricsURLs); err != nil {
		return err
	}
	if s.peerTLS, err = rt.portFiles(s, s.Peer, "peer", s.ListenPeerURLs); err != nil {
		return err
	}
	s.dialTLS, err = member.PeerDialConfig(cmp.Or(s.peerTLS, s.filesOf(s.Peer)), s.Config)
	return err
}

// portFiles returns the certificate files for some listen URLs, or nil if none uses TLS. kind is "client" or "peer".
func (rt *Runtime) portFiles(s *service, port etcdconfig.TLS, kind, listen string) (*secure.Files, error) {
	files := s.filesOf(port)
	urls := etcdconfig.Split(listen)
	first := slices.IndexFunc(urls, isHTTPS)
	switch {
	case first < 0 && (files.Given() || port.Auto):
		s.Warnings = append(s.Warnings, "scheme is HTTP while key and cert files are present; ignoring key and cert files")
		return nil, nil
	case first < 0:
		return nil, nil
	case files.Given():
		return files, nil
	case port.Auto:
		return files, rt.selfSign(s, files, kind, listen)
	}
	switch url := urls[first]; {
	case kind == "peer":
		return nil, fmt.Errorf("cannot listen on TLS for %s: KeyFile and CertFile are not presented",
			strings.TrimPrefix(url, "https://"))
	case slices.Contains(s.listenURLs().Clients, url):
		return nil, fmt.Errorf("TLS key/cert (--cert-file, --key-file) must be provided for client url %s with HTTPS scheme", url)
	}
	return nil, errors.New("client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url")
}

func (s *service) filesOf(port etcdconfig.TLS) *secure.Files {
	return &secure.Files{
		Cert: port.CertFile, Key: port.KeyFile, TrustedCA: port.TrustedCAFile, ClientAuth: port.ClientCertAuth,
		ClientCert: port.ClientCertFile, ClientKey: port.ClientKeyFile, Read: s.read,
	}
}

func isHTTPS(url string) bool { return strings.HasPrefix(url, "https://") }

// readAt returns a function that reads files relative to a directory of the workstation.
func (rt *Runtime) readAt(dir string) func(string) ([]byte, error) {
	return reader(rt.files, shell.ProgramStart{Dir: dir, Place: path.Clean}.Path)
}

// reader returns a function that reads files by the names that a process uses for them.
func reader(from *files.FS, locate func(name string) string) func(string) ([]byte, error) {
	return func(name string) ([]byte, error) {
		data, err := from.ReadFile(locate(name))
		if err != nil {
			return nil, secure.OpenError(name, err)
		}
		return data, nil
	}
}

// OwnTLS is how the lab's own clients (lab load) speak to members; nil in a
// world without TLS.
func (rt *Runtime) OwnTLS() (*tls.Config, error) {
	if !rt.config.Secure() || !isHTTPS(rt.Nodes()[0].ClientURL()) {
		return nil, nil
	}
	return rt.clientFiles().Client()
}
