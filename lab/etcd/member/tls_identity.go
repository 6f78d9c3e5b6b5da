package member

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
	"quorumlab/lab/network/secure"
)

type commonNameKey struct{}

// withCommonName notes whom a connection's verified certificate names. Only --client-cert-auth makes that a user.
func (m *Member) withCommonName(c secure.Wire) context.Context {
	encrypted, ok := c.(*secure.Conn)
	if !ok || !m.cfg.ClientTLS.ClientAuth {
		return m.serving.ctx
	}
	for _, chain := range encrypted.ConnectionState().VerifiedChains {
		return context.WithValue(m.serving.ctx, commonNameKey{}, chain[0].Subject.CommonName)
	}
	return m.serving.ctx
}

func commonName(ctx context.Context) string {
	name, _ := ctx.Value(commonNameKey{}).(string)
	return name
}

// gatewayRefuses answers a request that the HTTP gateway cannot pass on. The gateway is a gRPC client of its own member,
// with --client-cert-file or else the server's certificate. So it can neither act as the caller's certificate nor work
// if its own is rejected.
func (m *Member) gatewayRefuses(ctx context.Context, w *http1.Response) bool {
	switch {
	case commonName(ctx) != "" && m.machine.auth.Enabled():
		w.Fail(400, "CommonName of client sending a request against gateway will be ignored and not used as expected")
	case m.gatewayDown.Load():
		w.Header.Set("Content-Type", "application/json")
		writeFailure(w, &rpc.Failure{
			Code: "Unavailable", Text: `connection error: desc = "error reading server preface: remote error: tls: bad certificate"`,
		})
	default:
		return false
	}
	return true
}

// connectGateway retries with gRPC's backoff until the member accepts the gateway's certificate. Once it has, the
// connection stays open, so a certificate that expires later does not affect the gateway.
func (m *Member) connectGateway() {
	server := m.ports.clients
	plain := func(url string) bool { return !strings.HasPrefix(url, "https://") }
	if !m.cfg.Settings.Gateway || server == nil || server.ClientAuth == tls.NoClientCert ||
		slices.ContainsFunc(m.cfg.listenURLs().Clients, plain) {
		return
	}
	select {
	case <-m.joined:
	case <-m.ctx.Done():
	}
	for pause, port := time.Second, 40000; m.ctx.Err() == nil; pause, port = min(pause*8/5, 2*time.Minute), port+2 {
		client, err := m.cfg.ClientTLS.Client()
		if err == nil {
			client.InsecureSkipVerify = true
			err = secure.Agree(client, server)
		}
		if m.gatewayDown.Store(err != nil); err == nil {
			return
		}
		if both, ok := errors.AsType[interface {
			error
			Unwrap() []error
		}](err); ok {
			err = both.Unwrap()[len(both.Unwrap())-1] // the server's side
		}
		m.line("warn", "", "embed/config_logging.go:194", "rejected connection on client endpoint",
			field("remote-addr", fmt.Sprint("127.0.0.1:", port)), field("server-name", ""), field("error", err.Error()))
		select {
		case <-time.After(pause):
		case <-m.ctx.Done():
		}
	}
}
