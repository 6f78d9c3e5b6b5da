package member

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"strings"

	"quorumlab/lab/network"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
)

// serveHTTP answers one HTTP request on the client port
// (https://etcd.io/docs/v3.6/op-guide/monitoring/ and dev-guide/api_grpc_gateway).
func (m *Member) serveHTTP(ctx context.Context, w *http1.Response, r *http1.Request) {
	m.cfg.Host.WaitWhilePaused()
	w.Label(network.Label{Msg: "reply", Method: r.Path, OK: true})
	w.Header.Set("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE")
	w.Header.Set("Access-Control-Allow-Origin", "*")
	w.Header.Set("Access-Control-Allow-Headers", "accept, content-type, authorization")
	if rest, old := strings.CutPrefix(r.Path, "/v3beta/"); old { // it is still served
		r.Path = "/v3/" + rest
	}
	name, below := r.Path, ""
	if i := strings.IndexByte(name[min(1, len(name)):], '/'); i >= 0 {
		name, below = name[:i+1], name[i+2:]
	}
	switch {
	case r.Method == "OPTIONS":
	case strings.HasPrefix(r.Path, "/v3/") && m.cfg.Settings.Gateway:
		if !m.gatewayRefuses(ctx, w) {
			m.serveGateway(ctx, w, r)
		}
	case name == "/livez" || name == "/readyz":
		m.serveChecks(ctx, w, r, name, below)
	case r.Path == "/health":
		m.serveHealth(ctx, w, r)
	case r.Path == "/version":
		m.serveVersion(w, r)
	case r.Path == "/debug/vars":
		m.serveVars(w)
	case r.Path == "/metrics":
		w.Header.Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
		m.writeMetrics(w)
	default:
		w.Fail(404, "404 page not found")
	}
}

// looksLikeHTTP tells whether a connection that begins so may be HTTP: methods
// are words in capital letters.
func looksLikeHTTP(first byte) bool { return 'A' <= first && first <= 'Z' && first != rpc.Magic }

// onlyGet refuses every other method, as etcd's own handlers do: HEAD, too.
func (m *Member) onlyGet(w *http1.Response, r *http1.Request) bool {
	if r.Method == "GET" {
		return true
	}
	w.Header.Set("Allow", "GET")
	w.Fail(405, "Method Not Allowed")
	return false
}

func (m *Member) serveVersion(w *http1.Response, r *http1.Request) {
	if !m.onlyGet(w, r) {
		return
	}
	b, _ := json.Marshal(struct { // strings cannot fail
		Server  string `json:"etcdserver"`
		Cluster string `json:"etcdcluster"`
		Storage string `json:"storage,omitempty"`
	}{m.version().String(), m.ClusterVersion(), m.status().StorageVersion})
	w.Header.Set("Content-Type", "application/json")
	_, _ = w.Write(b)
}

// serveVars answers /debug/vars, without the figures of Go's heap.
func (m *Member) serveVars(w *http1.Response) {
	s := m.Status()
	w.Header.Set("Content-Type", "application/json; charset=utf-8")
	b, _ := json.Marshal(map[string]any{ // strings and numbers cannot fail
		"cmdline": []string{"etcd", "--name=" + m.cfg.Name}, "file_descriptor_limit": 1 << 20,
		"raft.status": map[string]any{
			"id": m.id(), "term": m.raft.CurrentTerm(), "commit": s.Commit, "applied": min(s.Applied, s.Commit),
			"lead": FormatID(s.LeaderID), "raftState": "State" + s.Role.String(),
		},
	})
	_, _ = w.Write(append(b, '\n'))
}

// listed is a member in the JSON of the peer port.
type listed struct {
	ID         uint64   `json:"id"`
	PeerURLs   []string `json:"peerURLs"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
}

// servePeerHTTP answers what people ask the peer port by hand. The rest of it
// is between members.
func (m *Member) servePeerHTTP(_ context.Context, w *http1.Response, r *http1.Request) {
	m.cfg.Host.WaitWhilePaused()
	switch r.Path {
	case "/version":
		m.serveVersion(w, r)
	case "/members":
		if !m.onlyGet(w, r) {
			return
		}
		all := []listed{}
		for _, one := range m.machine.roster.list() {
			all = append(all, listed{one.ID, one.PeerURLs, one.IsLearner, one.Name, one.ClientURLs})
		}
		w.Header.Set("X-Etcd-Cluster-ID", FormatID(m.identity.ClusterID))
		w.Header.Set("Content-Type", "application/json")
		b, _ := json.Marshal(all) // strings and numbers cannot fail
		_, _ = w.Write(append(b, '\n'))
	default:
		w.Fail(404, "404 page not found")
	}
}

// serveMetricsPort answers on the port of --listen-metrics-urls.
func (m *Member) serveMetricsPort(wire *network.Conn, config *tls.Config) {
	c, ok := m.secured(wire, config, "metrics")
	if !ok {
		return
	}
	http1.Serve(m.ctx, c, nil, func(ctx context.Context, w *http1.Response, r *http1.Request) {
		if strings.HasPrefix(r.Path, "/v3") || r.Path == "/version" {
			w.Fail(404, "404 page not found")
			return
		}
		m.serveHTTP(ctx, w, r)
	})
}
