package shell

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"strings"
	"time"
)

// opensslClient is openssl s_client. Like the real one, it shows the certificate even if it cannot verify it.
func opensslClient(p *Process, args []string) int {
	o, rest, err := dashed(args, "showcerts quiet brief ign_eof no_ign_eof verify_return_error tls1_2 tls1_3 noservername",
		"connect servername CAfile cert key verify_ip verify_hostname")
	if err != nil {
		return opensslMisuse(p, "s_client", err)
	}
	opensslIgnores(p, o, "brief")
	host, port, hasPort := strings.Cut(cmp.Or(o["connect"], strings.Join(rest, ""), "localhost"), ":")
	if !hasPort {
		port = "4433"
	}
	config, roots := clientConfig(p, o, host)
	if config == nil {
		return 1
	} else if p.runner.shell.config.Connect == nil {
		return p.Fail("the lab simulates s_client only in clusters with machines; use curl -v")
	}
	opened, err := p.runner.shell.config.Connect(p.Ctx, p.Host, host, port)
	if err != nil {
		return connectFailure(p, err)
	}
	defer opened.Close()
	wire, simulated := opened.(net.Conn)
	if !simulated {
		return p.Fail("the lab does not simulate TLS on port %s", port)
	}
	defer context.AfterFunc(p.Ctx, func() { wire.Close() })()
	report := p.Stdout
	if o["quiet"] != "" {
		report = io.Discard
	}
	fmt.Fprintln(report, "CONNECTED(00000003)")

	var state *tls.ConnectionState // known even if the server then rejects the client
	config.VerifyConnection = func(seen tls.ConnectionState) error { state = &seen; return nil }
	conn := tls.Client(wire, config)
	err = conn.HandshakeContext(p.Ctx)
	if state == nil {
		fmt.Fprint(report, "---\nno peer certificate available\n---\n")
	} else if !describeConnection(p, report, o, state, roots) && o["verify_return_error"] != "" {
		return 1
	}
	if err != nil {
		return tlsFailure(p, err)
	}
	return relayTLS(p, conn, o["no_ign_eof"] == "" && o["quiet"]+o["ign_eof"] != "")
}

// clientConfig returns nil after it has reported a file that it cannot read.
func clientConfig(p *Process, o map[string]string, host string) (*tls.Config, *x509.CertPool) {
	config := &tls.Config{InsecureSkipVerify: true, CurvePreferences: []tls.CurveID{tls.X25519, tls.CurveP256}}
	if o["noservername"] == "" {
		config.ServerName = cmp.Or(o["servername"], host)
	}
	if o["tls1_2"] != "" {
		config.MaxVersion = tls.VersionTLS12
	} else if o["tls1_3"] != "" {
		config.MinVersion = tls.VersionTLS13
	}
	roots, ok := certificatePool(p, o["CAfile"])
	if !ok {
		return nil, nil
	} else if o["cert"] == "" {
		return config, roots
	}
	list, err := certificates(p, o["cert"])
	if err != nil || len(list) == 0 {
		fmt.Fprintf(p.Stderr, "Could not open file or uri for loading client certificate from %s\n", o["cert"])
		return nil, nil
	}
	pair := &tls.Certificate{}
	for _, c := range list {
		pair.Certificate = append(pair.Certificate, c.Raw)
	}
	key := readKey(p, cmp.Or(o["key"], o["cert"]))
	if key == nil {
		return nil, nil
	}
	pair.PrivateKey = key
	config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return pair, nil }
	return config, roots
}

// describeConnection prints the served certificates, and reports whether they can be verified.
func describeConnection(p *Process, out io.Writer, o map[string]string, state *tls.ConnectionState, roots *x509.CertPool) bool {
	chain, between := state.PeerCertificates, x509.NewCertPool()
	for _, c := range chain[1:] {
		between.AddCert(c)
	}
	number, reason, depth := verifyCertificate(chain[0], x509.VerifyOptions{
		Roots: roots, Intermediates: between, CurrentTime: p.Now(), DNSName: cmp.Or(o["verify_ip"], o["verify_hostname"]),
	})
	fmt.Fprintf(p.Stderr, "depth=%d %s\n", depth, distinguished(chain[min(depth, len(chain)-1)].Subject))
	verification := "Verification: OK"
	if number != 0 {
		fmt.Fprintf(p.Stderr, "verify error:num=%d:%s\n", number, reason)
		if number == unknownIssuer && len(chain) == 1 {
			number, reason = 21, "unable to verify the first certificate"
		}
		verification = "Verification error: " + reason
	}
	fmt.Fprintln(p.Stderr, "verify return:1")
	encoded := func(c *x509.Certificate) []byte {
		return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})
	}
	fmt.Fprint(out, "---\nCertificate chain\n")
	var leaf []byte
	for i, c := range chain {
		fmt.Fprintf(out, "%2d s:%s\n   i:%s\n   v:NotBefore: %s; NotAfter: %s\n", i, distinguished(c.Subject),
			distinguished(c.Issuer), opensslTime(c.NotBefore), opensslTime(c.NotAfter))
		if o["showcerts"] != "" {
			fmt.Fprintf(out, "%s", encoded(c))
		} else {
			leaf = encoded(chain[0])
		}
	}
	fmt.Fprintf(out, "---\nServer certificate\n%ssubject=%s\nissuer=%s\n---\n%s\n---\nNew, %s, Cipher is %s\n"+
		"Verify return code: %d (%s)\n---\n", leaf, distinguished(chain[0].Subject), distinguished(chain[0].Issuer), verification,
		strings.Replace(tls.VersionName(state.Version), " ", "v", 1), opensslCipher(state.CipherSuite), number, reason)
	return number == 0
}

// relayTLS copies in both directions until the input ends or, with ignoreEOF, until the server closes the connection.
func relayTLS(p *Process, conn *tls.Conn, ignoreEOF bool) int {
	closed := make(chan error, 1)
	go func() {
		_, err := io.Copy(p.Stdout, conn)
		closed <- err
	}()
	// Under TLS 1.3, a server rejects the client's certificate only after the client has finished its handshake.
	_ = p.Sleep(50 * time.Millisecond)
	for buffer := make([]byte, 4096); len(closed) == 0 && p.Sleep(Step) == nil; {
		n, err := p.Stdin.Read(buffer)
		if _, failed := conn.Write(buffer[:n]); err != nil && failed == nil && !ignoreEOF {
			conn.Close()
			<-closed
			fmt.Fprintln(p.Stderr, "DONE")
			return 0
		} else if err != nil || failed != nil {
			break
		}
	}
	if err := <-closed; err != nil && p.Ctx.Err() == nil {
		return tlsFailure(p, err)
	}
	return 0
}
