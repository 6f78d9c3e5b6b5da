package controlplane

import (
	"crypto/tls"
	"crypto/x509"

	"quorumlab/lab/kube/apiserver"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/observe/inspect"
)

// APIServer returns the grader's access to the API server on a machine, or nil if none is serving.
func (rt *Runtime) APIServer(name string) inspect.APIServer {
	if a := rt.Node(name).api.Load(); a != nil {
		return inspectedAPI{a}
	}
	return nil
}

// RestartContainer stops a container of a machine, and lets its kubelet start it again without a back-off.
func (rt *Runtime) RestartContainer(machine string, running shell.Program) {
	rt.Node(machine).kubelet.RestartContainer(running)
}

// inspectedAPI implements inspect.APIServer.
type inspectedAPI struct{ *apiServer }

func (a inspectedAPI) Flags() map[string]string { return a.flags }

func (a inspectedAPI) StoredPrefix(key string) (now, restarted string, err error) {
	next, err := a.encryption()
	return a.sealing.Prefix(key), next.Prefix(key), err
}

func (a inspectedAPI) Connect(credentials *kubeconfig.Context, host string) (rest.Server, error) {
	if credentials == nil {
		return a.server.For(apiserver.User{Name: "grader", Groups: []string{"system:masters"}}, true), nil
	}
	served, err := a.tls.GetCertificate(nil)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(credentials.CA)
	if _, err := served.Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: host}); err != nil && !credentials.Insecure {
		return nil, err
	}
	var state tls.ConnectionState
	if credentials.Cert != nil {
		pair, err := tls.X509KeyPair(credentials.Cert, credentials.Key)
		if err != nil {
			return nil, err
		}
		state.PeerCertificates = []*x509.Certificate{pair.Leaf}
	}
	return a.server.For(a.whoever(state, func(string) {})), nil
}
