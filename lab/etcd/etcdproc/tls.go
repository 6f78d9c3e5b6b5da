package etcdproc

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/secure"
	"quorumlab/lab/recording"
)

// certs is the folder of certificates, in the learner's home: a world has one
// filesystem, so a file that is replaced there is replaced for every member.
const certs = "certs"

// makeCertificates fills the folder in a world that speaks TLS.
func (rt *Runtime) makeCertificates() {
	if !rt.config.Secure() || rt.config.HasComputers() {
		return
	}
	addresses, names := []string{"127.0.0.1"}, []string{"localhost"}
	for i := 1; i <= recording.MaxMembers; i++ {
		m := rt.config.Machine(i)
		if ip := m.IP(); ip != addresses[0] {
			addresses = append(addresses, ip)
		}
		names = append(names, m.Name)
	}
	files, err := pki.Make(time.Now(), addresses, names)
	if err != nil {
		panic(fmt.Sprintf("cannot generate the cluster certificates: %v", err))
	}
	folder := path.Join(Home, certs)
	if err := rt.files.MkdirAll(folder, 0o755); err != nil {
		panic(err)
	}
	for _, f := range files {
		if err := rt.files.WriteFile(path.Join(folder, f.Name), f.Data, 0o600); err != nil {
			panic(err)
		}
	}
}

// useLabCertificate completes the settings of a port with a certificate from the certs directory. Flags that
// are set keep their value, even an empty one, so that the check of certificates can be turned off.
func (s *service) useLabCertificate(port *etcdconfig.TLS, flagPrefix, name string) {
	if port.CertFile == "" && port.KeyFile == "" && !port.Auto {
		port.CertFile, port.KeyFile = path.Join(certs, name+".crt"), path.Join(certs, name+".key")
	}
	if _, given := s.Given[flagPrefix+"trusted-ca-file"]; !given {
		port.TrustedCAFile = path.Join(certs, "ca.crt")
		port.ClientCertAuth = port.ClientCertAuth || !s.IsSet(flagPrefix+"client-cert-auth")
	}
}

// loadTLS sets the TLS fields of a service.
func (rt *Runtime) loadTLS(s *service) (err error) {
	if s.clientTLS, err = rt.portFiles(s, s.Client, "client", s.ListenClientURLs+","+s.ListenMetricsURLs); err != nil {
		return err
	}
	if s.peerTLS, err = rt.portFiles(s, s.Peer, "peer", s.ListenPeerURLs); err != nil {
		return err
	}
	s.dialTLS, err = member.PeerDialConfig(cmp.Or(s.peerTLS, rt.filesOf(s, s.Peer)), s.Config)
	return err
}

// portFiles returns the certificate files for some listen URLs, or nil if none uses TLS. kind is "client" or "peer".
func (rt *Runtime) portFiles(s *service, port etcdconfig.TLS, kind, listen string) (*secure.Files, error) {
	files := rt.filesOf(s, port)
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

func (rt *Runtime) filesOf(s *service, port etcdconfig.TLS) *secure.Files {
	files := &secure.Files{
		Cert: port.CertFile, Key: port.KeyFile, TrustedCA: port.TrustedCAFile, ClientAuth: port.ClientCertAuth,
		ClientCert: port.ClientCertFile, ClientKey: port.ClientKeyFile, Read: rt.readAt(Home),
	}
	if n := s.node; n.Machine.HasOS() {
		files.Read = reader(n.Machine.Files(), s.place)
	}
	return files
}

func isHTTPS(url string) bool { return strings.HasPrefix(url, "https://") }

// shown are the certificates that members show at first.
func (rt *Runtime) shown() recording.TLS {
	var t recording.TLS
	if rt.config.TLS != nil {
		t = *rt.config.TLS
	}
	return recording.TLS{Server: cmp.Or(t.Server, "server"), Peer: cmp.Or(t.Peer, "peer")}
}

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
	if machines := rt.Fleet.All(); len(machines) > 0 {
		const dir = "/etc/kubernetes/pki/etcd/"
		files := secure.Files{
			Cert: dir + "healthcheck-client.crt", Key: dir + "healthcheck-client.key", TrustedCA: dir + "ca.crt",
			Read: reader(machines[0].Files(), path.Clean),
		}
		return files.Client()
	}
	files := secure.Files{Cert: "certs/client.crt", Key: "certs/client.key", TrustedCA: "certs/ca.crt", Read: rt.readAt(Home)}
	return files.Client()
}
