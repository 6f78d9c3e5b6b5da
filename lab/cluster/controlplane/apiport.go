package controlplane

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"path"

	"quorumlab/lab/kube/rest"
	"quorumlab/lab/network"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/network/rpc"
	"quorumlab/lab/network/secure"
)

// servingFiles returns the serving certificate. Without one, it generates a self-signed certificate in --cert-dir.
func (a *apiServer) servingFiles() (*secure.Files, error) {
	files := &secure.Files{Cert: a.flags["tls-cert-file"], Key: a.flags["tls-private-key-file"], Read: a.read}
	if files.Cert+files.Key != "" {
		return files, nil
	}
	name := path.Join(cmp.Or(a.flags["cert-dir"], "/var/run/kubernetes"), "apiserver")
	files.Cert, files.Key = name+".crt", name+".key"
	if _, err := a.read(files.Cert); err == nil {
		return files, nil
	}
	cert, key, err := pki.SelfSigned(pki.Node{Name: "localhost", IP: a.advertised()}, a.node.Now())
	if err != nil {
		return files, err
	}
	klog(a.log, "I", "serving.go:380", fmt.Sprintf("Generated self-signed cert (%s, %s)", files.Cert, files.Key))
	return files, errors.Join(a.node.WriteFile(a.place(files.Cert), cert, 0o644), a.node.WriteFile(a.place(files.Key), key, 0o600))
}

// bound returns the address of --bind-address, or "" for all addresses.
func (a *apiServer) bound() string {
	switch ip := a.flags["bind-address"]; ip {
	case "0.0.0.0", "::":
		return ""
	case "::1":
		return "127.0.0.1"
	default:
		return ip
	}
}

// checkBindAddress runs before the server connects to etcd, because the real one opens its port first.
func (a *apiServer) checkBindAddress() error {
	if ip := a.bound(); ip != "" && !a.node.HasAddress(ip) {
		return fmt.Errorf("failed to create listener: failed to listen on %s:%d: "+
			"listen tcp %[1]s:%[2]d: bind: cannot assign requested address", ip, a.options.Port)
	}
	return nil
}

// listen opens the port. It speaks HTTP to curl and package rest's frames to the cluster's own
// programs, told apart by the first byte.
func (a *apiServer) listen(ctx context.Context) error {
	files, err := a.servingFiles()
	if err != nil {
		return err
	}
	config, err := files.Server()
	if err != nil {
		return err
	}
	config.NextProtos = []string{"h2", "http/1.1"}
	a.tls, a.clients = config, x509.NewCertPool()
	if file := a.flags["client-ca-file"]; file != "" {
		ca, err := a.read(file)
		if err != nil {
			return err
		}
		a.clients.AppendCertsFromPEM(ca)
		config.ClientAuth = tls.RequestClientCert // an invalid certificate gets a 401 response, not a TLS alert
	}
	l, err := a.node.Host.Listen(a.options.Port)
	if err != nil {
		return err
	}
	l.Bind(cmp.Or(a.bound(), "0.0.0.0"))
	context.AfterFunc(ctx, func() { _ = l.Close() })
	go a.accept(ctx, l, config)
	return nil
}

func (a *apiServer) accept(ctx context.Context, l *network.Listener, config *tls.Config) {
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			wire, ok := c.(*network.Conn)
			if !ok {
				return
			}
			if safe, err := secure.Server(ctx, wire, config); err == nil {
				a.talk(ctx, safe)
			}
		}()
	}
}

func (a *apiServer) talk(ctx context.Context, conn *secure.Conn) {
	first := make([]byte, 1)
	if _, err := io.ReadFull(conn, first); err != nil {
		conn.Close()
		return
	}
	user, accepted := a.whoever(conn.ConnectionState(), a.log)
	server := a.server.For(user, accepted)
	if first[0] == rpc.Magic {
		rest.Serve(ctx, conn, server)
		return
	}
	http1.Serve(ctx, conn, first, func(ctx context.Context, w *http1.Response, r *http1.Request) { rest.HTTP(ctx, server, w, r) })
}
