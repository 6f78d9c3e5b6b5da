package member

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/network/secure"
)

// ListenConfig returns the TLS configuration of the client port or the peer port.
func ListenConfig(files *secure.Files, port etcdconfig.TLS, settings *etcdconfig.Config) (*tls.Config, error) {
	config, err := files.Server()
	if err != nil {
		return nil, err
	}
	return config, cmp.Or(restrictNames(config, port), settings.RestrictTLS(config))
}

// PeerDialConfig returns the TLS configuration with which a member connects to its peers.
func PeerDialConfig(files *secure.Files, settings *etcdconfig.Config) (*tls.Config, error) {
	port := settings.Peer
	config, err := files.Client()
	if err != nil {
		return nil, err
	}
	config.InsecureSkipVerify = port.Auto && port.CertFile == "" // --peer-auto-tls encrypts but does not authenticate
	return config, cmp.Or(restrictNames(config, port), settings.RestrictTLS(config))
}

// restrictNames applies the allowed common names or host names to the other side's certificate.
func restrictNames(config *tls.Config, port etcdconfig.TLS) error {
	names, hosts := etcdconfig.Split(port.AllowedCNs), etcdconfig.Split(port.AllowedHostnames)
	switch {
	case names == nil && hosts == nil:
		return nil
	case names != nil && hosts != nil:
		return fmt.Errorf("AllowedCNs and AllowedHostnames are mutually exclusive (cns=%q, hostnames=%q)", names, hosts)
	}
	config.VerifyPeerCertificate = func(_ [][]byte, chains [][]*x509.Certificate) error {
		for _, chain := range chains {
			covers := func(host string) bool { return chain[0].VerifyHostname(host) == nil }
			if slices.Contains(names, chain[0].Subject.CommonName) || slices.ContainsFunc(hosts, covers) {
				return nil
			}
		}
		return errors.New("client certificate authentication failed")
	}
	return nil
}

// verifyPeerAddress logs and closes a peer connection whose certificate was issued for another host.
func (m *Member) verifyPeerAddress(c secure.Wire) bool {
	encrypted, ok := c.(*secure.Conn)
	if !ok {
		return true
	}
	state := encrypted.ConnectionState()
	ip, _, _ := strings.Cut(c.RemoteAddr().String(), ":")
	err := m.checkSAN(state, ip)
	if err == nil {
		return true
	}
	cert := state.PeerCertificates[0]
	m.limited("warn", "", "", "rejected connection on peer endpoint",
		field("remote-addr", c.RemoteAddr().String()), field("server-name", state.ServerName),
		field("ip-addresses", cert.IPAddresses), field("dns-names", cert.DNSNames), field("error", err.Error()))
	c.Close()
	return false
}

// checkSAN requires a peer's certificate to contain its IP address or a name of it, unless it has no SAN at all.
func (m *Member) checkSAN(state tls.ConnectionState, ip string) error {
	if m.cfg.Settings.Peer.SkipSAN || len(state.PeerCertificates) == 0 {
		return nil
	}
	cert := state.PeerCertificates[0]
	resolves := func(name string) bool { return m.holderOf(name) == m.holderOf(ip) }
	// A wildcard needs a reverse lookup. The peer URL stands in for it.
	reverse := ipOf(m.peerURLsAt(ip))
	switch err := cert.VerifyHostname(ip); {
	case err == nil, len(cert.IPAddresses)+len(cert.DNSNames) == 0:
		return nil
	case len(cert.DNSNames) == 0:
		return err
	case slices.ContainsFunc(cert.DNSNames, resolves), cert.VerifyHostname(reverse) == nil:
		return nil
	}
	return fmt.Errorf("tls: %q does not match any of DNSNames %q", ip, cert.DNSNames)
}

// AdmitsPeer tells why the peer port would not serve a client with the result of PeerDialConfig, or nil,
// that connects from an IP address.
func (m *Member) AdmitsPeer(client *tls.Config, from, host string) error {
	if client == nil || m.ports.peers == nil {
		if client != m.ports.peers {
			return errors.New("only one of the two peers uses TLS")
		}
		return nil
	}
	client, server := client.Clone(), m.ports.peers.Clone()
	client.ServerName = host
	if from != "" {
		server.VerifyConnection = func(state tls.ConnectionState) error { return m.checkSAN(state, from) }
	}
	return secure.Agree(client, server)
}
