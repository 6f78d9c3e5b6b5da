package explain

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/secure"
)

// party is one end of a TLS connection.
type party struct {
	machine    string
	config     *tls.Config   // nil for plain text
	name       string        // such as "etcd on m1"
	owns       string        // such as "The peer certificate of m1"
	files      *secure.Files // may be nil
	unloadable error         // why it has no config, although it is meant to use TLS
}

// trust is a check of a certificate's signature, which is too expensive to repeat.
type trust struct {
	certificate string
	authorities *x509.CertPool
	usage       x509.ExtKeyUsage
}

// maxVerified bounds the remembered checks.
const maxVerified = 256

// handshake returns why two parties would refuse each other, and the certificate that the client would show.
func (s *survey) handshake(client, server party, serverName string) (causes []cause, shown *x509.Certificate) {
	mismatch := func(format string, args ...any) []cause {
		return []cause{{
			kind: "tls", lesson: onTLS, evidence: evidence{member: server.machine}, clause: fmt.Sprintf(format, args...),
		}}
	}
	switch {
	case client.unloadable != nil:
		client.owns = "A TLS file of " + client.name
		return []cause{s.unusable(client, client.unloadable)}, nil
	case client.config == nil && server.config == nil:
		return nil, nil
	case client.config == nil:
		return mismatch("The port of %s requires TLS, but %s {is} connecting without it", server.name, client.name), nil
	case server.config == nil:
		return mismatch("The port of %s does not use TLS, but %s {is} using TLS", server.name, client.name), nil
	}
	served, err := server.config.GetCertificate(&tls.ClientHelloInfo{})
	if err != nil {
		return []cause{s.unusable(server, err)}, nil
	}
	if !client.config.InsecureSkipVerify {
		causes = s.verify(served, server, client, client.config.RootCAs, x509.ExtKeyUsageServerAuth)
		if served.Leaf.VerifyHostname(serverName) != nil {
			causes = append(causes, s.wrongName(server, served.Leaf, serverName))
		}
	}
	if server.config.ClientAuth == tls.NoClientCert {
		return causes, nil
	}
	if client.config.GetClientCertificate == nil {
		if server.config.ClientAuth == tls.RequireAndVerifyClientCert {
			causes = append(causes, mismatch("A client certificate is required, but %s {is} sending none", client.name)...)
		}
		return causes, nil
	}
	own, err := client.config.GetClientCertificate(&tls.CertificateRequestInfo{})
	if err != nil {
		return append(causes, s.unusable(client, err)), nil
	}
	return append(causes, s.verify(own, client, server, server.config.ClientCAs, x509.ExtKeyUsageClientAuth)...), own.Leaf
}

// unusable describes a certificate that its holder cannot load.
func (s *survey) unusable(holder party, err error) cause {
	c := cause{
		kind: "tls", lesson: onTLS, evidence: evidence{member: holder.machine},
		clause: fmt.Sprintf("%s {is} unreadable (%s)", holder.owns, code(err.Error())),
	}
	if pair, ok := errors.AsType[*secure.PairError](err); ok {
		c.lead = fmt.Sprintf("%s fails to load with %s.", holder.owns, code(err.Error()))
		c.clause, c.origin = s.notAPair(holder.machine, pair)
	}
	return c
}

// notAPair returns the clause for two files that are not a certificate and its key, and the later change of the two.
func (s *survey) notAPair(host string, pair *secure.PairError) (string, origin) {
	clause := fmt.Sprintf("%s and %s {are} mismatched", code(pair.Cert), code(pair.Key))
	if s.Fleet.Named(host) == nil { // such members share the workstation's files
		return clause, origin{}
	}
	return "On " + host + ", " + clause, later(s.originOfFile(host, pair.Cert), s.originOfFile(host, pair.Key))
}

// startedWithWrongPair refines the cause of a failed start.
func startedWithWrongPair(c cause, n *Node, pair *secure.PairError) cause {
	c.lesson = onTLS
	c.lead += fmt.Sprintf(" It had tried to load %s with the key %s.", code(pair.Cert), code(pair.Key)) + n.FlagsNote
	return c
}

func (s *survey) etcdServer(n *Node) party {
	files, _ := n.Process.Inspect().TLS()
	return party{
		machine: n.Name(), name: etcdOn(n), owns: "The server certificate of " + etcdOn(n),
		files: files,
	}
}

// originOfName returns when a party's certificate file stopped being valid for a name. A renewal keeps the names.
func (s *survey) originOfName(holder party, name string) origin {
	if holder.files == nil {
		return origin{}
	}
	return s.known(s.Fleet.Record.OfState(holder.machine, holder.files.Cert, func(content []byte) bool {
		leaf, err := pki.Parse(content)
		return err == nil && leaf.VerifyHostname(name) != nil
	}))
}

// badServerCertificate reports what stops new clients of a running member, and no open connection.
func (s *survey) badServerCertificate(one *seat) (causes []cause) {
	config, _ := one.node.Process.Inspect().Listeners()
	if config == nil {
		return nil
	}
	served, err := config.GetCertificate(&tls.ClientHelloInfo{})
	if err != nil {
		return nil
	}
	if time.Now().After(served.Leaf.NotAfter) {
		c := expired(s.etcdServer(one.node), served.Leaf)
		c.lead = strings.TrimSpace("Clients refuse to connect to a member whose certificate has expired. " + c.lead)
		causes = append(causes, c)
	}
	if at := one.clientURL; at.scheme == "https" && served.Leaf.VerifyHostname(at.host) != nil {
		causes = append(causes, s.wrongName(s.etcdServer(one.node), served.Leaf, at.host))
	}
	return causes
}

func expired(holder party, leaf *x509.Certificate) cause {
	lead := ""
	if f := holder.files; f != nil && f.ClientCert == "" { // otherwise it may be either of two files
		lead = "The expired certificate is in " + code(f.Cert) + "."
	}
	return cause{
		kind: "certificate-expired", lesson: onExpiry, evidence: evidence{member: holder.machine}, lead: lead,
		clause: holder.owns + " {is} past its expiry date, " + leaf.NotAfter.UTC().Format("2006-01-02 15:04 UTC") + "{,}",
	}
}

func (s *survey) wrongName(holder party, leaf *x509.Certificate, name string) cause {
	names := slices.Clone(leaf.DNSNames)
	for _, ip := range leaf.IPAddresses {
		names = append(names, ip.String())
	}
	lead := holder.owns + " was issued for " + code(strings.Join(names, ", ")) + "."
	if len(names) == 0 {
		lead = holder.owns + " has no subject alternative names."
	}
	return cause{
		kind: "certificate-name", lesson: onCertificateName, evidence: evidence{member: holder.machine},
		lead:   lead,
		clause: fmt.Sprintf("%s {is} invalid for the address %s", holder.owns, code(name)),
		origin: s.originOfName(holder, name),
	}
}

// verify returns why a verifier would reject a certificate, apart from its names.
func (s *survey) verify(
	pair *tls.Certificate, holder, verifier party, authorities *x509.CertPool, usage x509.ExtKeyUsage,
) (causes []cause) {
	leaf := pair.Leaf
	valid := func(t time.Time) bool { return !t.Before(leaf.NotBefore) && !t.After(leaf.NotAfter) }
	add := func(kind, lesson, problem string) {
		causes = append(causes, cause{
			kind: kind, lesson: lesson, evidence: evidence{member: holder.machine}, clause: holder.owns + " {is} " + problem,
		})
	}
	switch now := time.Now(); {
	case valid(s.Fleet.Clock(verifier.machine)):
	case valid(now):
		c := s.wrongClock(verifier.machine)
		c.lead = fmt.Sprintf("By its own clock, %s treats valid certificates as expired or not yet valid.", verifier.machine)
		causes = append(causes, c)
	case now.After(leaf.NotAfter):
		causes = append(causes, expired(holder, leaf))
	default:
		add("certificate-expired", onExpiry, "not valid until "+leaf.NotBefore.UTC().Format("2006-01-02 15:04 UTC"))
	}
	err := s.checkSignature(pair, authorities, usage)
	if _, unknown := errors.AsType[x509.UnknownAuthorityError](err); unknown {
		add("certificate-authority", onTLS, "signed by a CA that "+verifier.name+" does not trust{,}")
		causes = append(causes, s.replacedAuthority(holder, leaf)...)
	} else if invalid, ok := errors.AsType[x509.CertificateInvalidError](err); ok && invalid.Reason == x509.IncompatibleUsage {
		add("certificate-usage", onTLS, "not issued for this use ("+code(err.Error())+")")
	}
	return causes
}

// replacedAuthority reports a member's own CA file that no longer has the issuer of its certificate.
func (s *survey) replacedAuthority(holder party, leaf *x509.Certificate) []cause {
	m := s.Fleet.Named(holder.machine)
	if m == nil || holder.files == nil {
		return nil
	}
	file, hadIssuer := holder.files.TrustedCA, false
	lacksIssuer := func(content []byte) bool {
		ca, err := pki.Parse(content)
		has := err == nil && leaf.CheckSignatureFrom(ca) == nil
		hadIssuer = hadIssuer || has
		return !has
	}
	replaced := s.known(s.Fleet.Record.OfState(m.Name(), file, lacksIssuer))
	if now, _ := m.Files().ReadFile(file); !hadIssuer || bytes.Count(now, []byte("BEGIN")) != 1 || !lacksIssuer(now) {
		return nil
	}
	return []cause{{
		kind: "certificate-authority", lesson: onTLS, evidence: evidence{member: m.Name()}, origin: replaced,
		clause: fmt.Sprintf("%s on %s {is} a different CA", code(file), m.Name()),
	}}
}

func (s *survey) checkSignature(pair *tls.Certificate, authorities *x509.CertPool, usage x509.ExtKeyUsage) error {
	if authorities == nil {
		return x509.UnknownAuthorityError{}
	}
	for known, err := range s.verified { // all that match have the same result
		if known.usage == usage && known.certificate == string(pair.Leaf.Raw) && known.authorities.Equal(authorities) {
			return err
		}
	}
	options := x509.VerifyOptions{
		Roots: authorities, Intermediates: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{usage}, CurrentTime: time.Now(),
	}
	if options.CurrentTime.After(pair.Leaf.NotAfter) {
		options.CurrentTime = pair.Leaf.NotAfter
	}
	for _, raw := range pair.Certificate[1:] {
		if intermediate, err := x509.ParseCertificate(raw); err == nil {
			options.Intermediates.AddCert(intermediate)
		}
	}
	_, err := pair.Leaf.Verify(options)
	if len(s.verified) >= maxVerified {
		clear(s.verified)
	}
	s.verified[trust{string(pair.Leaf.Raw), authorities, usage}] = err
	return err
}

func (s *survey) wrongClock(host string) cause {
	offset, direction := s.Host(host).ClockOffset(), "ahead"
	if offset < 0 {
		direction = "behind"
	}
	return cause{
		kind: "clock", lesson: onClocks, evidence: evidence{member: host},
		clause: fmt.Sprintf("The clock of %s {is} %s %s", host, duration(offset), direction),
		origin: s.originOf(host, event.ChangedClock),
	}
}
