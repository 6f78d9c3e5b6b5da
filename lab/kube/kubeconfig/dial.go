package kubeconfig

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/url"
	"strconv"
	"sync"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/network"
	"quorumlab/lab/network/secure"
)

// How long Go's net/http, and so kubectl, waits.
const (
	dialPatience      = 30 * time.Second
	handshakePatience = 10 * time.Second
)

// ErrPlain is a server that speaks TLS and is asked without, ErrNoTLS the other way round.
var (
	ErrPlain = errors.New("client sent an HTTP request to an HTTPS server")
	ErrNoTLS = errors.New("http: server gave HTTP response to HTTPS client")
)

// Dial connects to the context's server from a host. Errors are those of the network and of
// crypto/tls.
func (x *Context) Dial(ctx context.Context, from *network.Host) (*rest.Conn, error) {
	u, err := url.Parse(x.Server)
	if err != nil {
		return nil, err
	}
	port, _ := strconv.Atoi(u.Port())
	if port == 0 {
		port = map[string]int{"https": 443}[u.Scheme]
	}
	if port == 0 {
		port = 80
	}
	patience := dialPatience
	if deadline, ok := ctx.Deadline(); ok {
		patience = min(patience, time.Until(deadline))
	}
	wire, err := from.Dial(cmp.Or(x.Address, u.Hostname()), port, patience)
	if err != nil {
		return nil, err
	}
	if u.Scheme != "https" {
		wire.Close()
		return nil, ErrPlain
	}
	config, err := x.TLS(u.Hostname())
	if err != nil {
		wire.Close()
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, handshakePatience)
	defer cancel()
	conn, err := secure.Client(limited, wire, config)
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		return nil, errors.New("net/http: TLS handshake timeout")
	}
	if head := (tls.RecordHeaderError{}); errors.As(err, &head) {
		return nil, ErrNoTLS
	}
	if err != nil {
		return nil, err
	}
	return rest.NewConn(conn), nil
}

// TLS returns the configuration with which Dial connects to a server name.
func (x *Context) TLS(name string) (*tls.Config, error) {
	config := secure.Stranger()
	config.ServerName, config.InsecureSkipVerify = name, x.Insecure
	if x.CA != nil {
		config.RootCAs = x509.NewCertPool()
		config.RootCAs.AppendCertsFromPEM(x.CA)
	}
	if x.Cert != nil {
		pair, err := secure.KeyPair(x.Cert, x.Key)
		if err != nil {
			return nil, err
		}
		config.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return pair, nil }
	}
	return config, nil
}

// Keeper asks by one connection and makes another when that is gone. Safe for concurrent use.
type Keeper struct {
	dial func(context.Context) (*rest.Conn, error)
	mu   sync.Mutex
	conn *rest.Conn
}

// Keep makes a Keeper.
func Keep(dial func(context.Context) (*rest.Conn, error)) *Keeper { return &Keeper{dial: dial} }

func (k *Keeper) get(ctx context.Context) (*rest.Conn, error) {
	k.mu.Lock()
	conn := k.conn
	k.mu.Unlock()
	if conn != nil {
		select {
		case <-conn.Done():
		default:
			return conn, nil
		}
	}
	conn, err := k.dial(ctx)
	if err != nil {
		return nil, err
	}
	k.mu.Lock()
	k.conn = conn
	k.mu.Unlock()
	return conn, nil
}

// Ask implements rest.Asker.
func (k *Keeper) Ask(ctx context.Context, r *rest.Request) (*rest.Answer, error) {
	conn, err := k.get(ctx)
	if err != nil {
		return nil, err
	}
	return conn.Ask(ctx, r)
}

// Watch implements rest.Asker.
func (k *Keeper) Watch(ctx context.Context, r *rest.Request, each func(string, object.Object) error) error {
	conn, err := k.get(ctx)
	if err != nil {
		return err
	}
	return conn.Watch(ctx, r, each)
}

// Close ends the connection.
func (k *Keeper) Close() {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.conn != nil {
		k.conn.Close()
	}
}
