package cluster

import (
	"errors"
	"path"

	"quorumlab/lab/cluster/labctl"
	"quorumlab/lab/etcd/tunnel"
	"quorumlab/lab/event"
)

// clientCredentials are the files under certs/ that a real client needs for TLS.
var clientCredentials = []string{"ca.crt", "client.crt", "client.key", "root.crt", "root.key"}

// buildTunnel lets the world take the connections of real clients.
func (w *World) buildTunnel() {
	w.tunnel = tunnel.New(tunnel.Environment{
		Host: w.desk, Etcd: w.etcd, Emit: w.Emit, NextID: w.nextRequest, Micros: w.micros, Exposed: w.emitCredentials,
	})
	for _, name := range tunnel.InputTypes {
		w.Extra[name] = w.tunnel.Input
	}
	w.Extra["expose"] = func(input []byte) error {
		if !w.Ready() || w.config.HasComputers() {
			return errors.New("expose: the cluster must be ready, and must not have a topology")
		}
		return w.tunnel.Input(input)
	}
}

// RealClients returns what `lab clients` acts on.
func (w *World) RealClients() labctl.RealClients { return w.tunnel }

func (w *World) emitCredentials() {
	for _, name := range clientCredentials {
		if text, err := w.files.ReadFile(path.Join(home, "certs", name)); err == nil {
			w.Emit(event.CredentialEvent{Path: name, PEM: string(text)}.Flat())
		}
	}
}
