package member

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/auth"
	"quorumlab/lab/etcd/lease"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/event"
	"quorumlab/lab/network/secure"
)

// Inspection is a grader's read-only view of a member. Its methods take no virtual time and leave no trace.
type Inspection struct{ m *Member }

// Inspect returns the member's Inspection. It remains usable after the process exits.
func (m *Member) Inspect() Inspection { return Inspection{m} }

// Store returns the key space, which the caller must not modify.
func (i Inspection) Store() *mvcc.Store { return i.m.machine.store }

// Applied returns the index of the last log entry that the store reflects.
func (i Inspection) Applied() uint64 {
	index, _ := i.m.machine.applied()
	return index
}

// HasMember reports whether the member's own member list contains an ID.
func (i Inspection) HasMember(id uint64) bool { return i.m.machine.roster.get(id) != nil }

// AuthEnabled reports whether etcd's authentication is on.
func (i Inspection) AuthEnabled() bool { return i.m.machine.auth.Enabled() }

// TLS returns the settings of the client and peer ports, or nil for a plaintext port.
func (i Inspection) TLS() (client, peer *secure.Files) { return i.m.cfg.ClientTLS, i.m.cfg.PeerTLS }

// Handshake performs a TLS handshake with the client port in memory.
func (i Inspection) Handshake(client *tls.Config) error {
	if i.m.ports.clients == nil {
		return errors.New("the client port does not use TLS")
	}
	return secure.Agree(client, i.m.ports.clients)
}

// Connect tries the client listener at an address, with a TLS handshake in memory unless client is nil.
func (i Inspection) Connect(ip string, port int, client *tls.Config) error {
	switch scheme := i.ClientScheme(ip, port); {
	case scheme == "":
		return fmt.Errorf("etcd does not listen for clients on %s:%d", ip, port)
	case scheme == "https" && client == nil:
		return errors.New("the client does not use TLS, but the listener does")
	case scheme == "https":
		return i.Handshake(client)
	case client != nil:
		return errors.New("the client port does not use TLS")
	}
	return nil
}

// ClientScheme returns the scheme of the client listener at an address, or "" if there is none.
func (i Inspection) ClientScheme(ip string, port int) (scheme string) {
	for _, url := range i.m.cfg.listenURLs().Clients {
		if at, atPort := BindAddress(url); atPort == port && (at == ip || at == "0.0.0.0" && scheme == "") {
			scheme, _, _ = strings.Cut(url, ":")
		}
	}
	return scheme
}

// Listeners returns the TLS configurations of the client and peer ports, or nil for a plaintext port.
func (i Inspection) Listeners() (client, peer *tls.Config) { return i.m.ports.clients, i.m.ports.peers }

// PeerDialer returns the TLS configuration with which the member dials a peer, or nil for plain text.
func (i Inspection) PeerDialer(host string, port int) *tls.Config { return i.m.dialConfig(host, port) }

// Stream reports whether the member sends to a peer on a stream that the peer has dialed, and whether that is stalled.
func (i Inspection) Stream(peer uint64) (open, stalled bool) { return i.m.transport.Stream(peer) }

// CheckPeerAddress returns why the member would reject a peer that shows a certificate from an address.
func (i Inspection) CheckPeerAddress(cert *x509.Certificate, ip string) error {
	return i.m.checkSAN(tls.ConnectionState{PeerCertificates: []*x509.Certificate{cert}}, ip)
}

// Alarms returns the IDs of the members for which NOSPACE and CORRUPT are active.
func (i Inspection) Alarms() (noSpace, corrupt []uint64) {
	for _, a := range i.m.machine.alarms.snapshot(alarmNone) {
		if a.Alarm == alarmNoSpace {
			noSpace = append(noSpace, a.MemberID)
		} else {
			corrupt = append(corrupt, a.MemberID)
		}
	}
	return noSpace, corrupt
}

// Puts returns how many values this process has written.
func (i Inspection) Puts() int64 { return i.m.metrics.puts.Load() }

// Quota returns the limit of the database in bytes. It is negative if there is none.
func (i Inspection) Quota() int64 { return i.m.quota() }

// ElectionTimeout returns the timeout that is in force.
func (i Inspection) ElectionTimeout() time.Duration {
	return i.m.node.Status().ElectionTimeout
}

// ConfiguredElectionTimeout returns the timeout that the process started with.
func (i Inspection) ConfiguredElectionTimeout() time.Duration { return i.m.electionTimeout() }

// Ticking reports whether raft's clock is running, which a pause or a slow fsync prevents.
func (i Inspection) Ticking() bool { return i.m.node.Ticking() }

// AnonymousURLs returns the client and peer listen URLs that accept a connection without a certificate.
func (i Inspection) AnonymousURLs() (open []string) {
	try := func(urls []string, server *tls.Config) {
		stranger := secure.Stranger()
		stranger.InsecureSkipVerify = true
		accepts := server == nil || secure.Agree(stranger, server) == nil
		for _, url := range urls {
			if accepts || !strings.HasPrefix(url, "https://") {
				open = append(open, url)
			}
		}
	}
	urls := i.m.cfg.listenURLs()
	try(urls.Clients, i.m.ports.clients)
	try(urls.Peers, i.m.ports.peers)
	return open
}

// inspected is the context value of a request from Inspection.Call.
type inspected struct {
	user      string
	leaderErr error // the result of a linearizable read's quorum check
}

type inspectedKey struct{}

func inspectedFrom(ctx context.Context) *inspected {
	request, _ := ctx.Value(inspectedKey{}).(*inspected)
	return request
}

// Call serves a read-only RPC as a user, or as root if user is empty. leader is the member's running leader; if it is
// nil, linearizable reads fail.
func (i Inspection) Call(leader *Member, user, password, method string, body []byte) ([]byte, error) {
	m, request := i.m, &inspected{user: "root"}
	if leader == nil {
		request.leaderErr = errNoLeader
	}
	if user != "" && i.AuthEnabled() {
		if _, err := m.machine.auth.CheckPassword(user, password); err != nil {
			return nil, failure(err)
		}
		request.user = user
	}
	var response any
	var err error
	switch name := shortMethod(method); {
	case name == "Authenticate":
		response = &api.AuthenticateResponse{}
	case name == "LeaseTimeToLive" && leader == nil:
		err = errNoLeader
	case name == "LeaseTimeToLive":
		response, err = serve(body, leader.inspectLease)
	case isReadOnly(name, body):
		response, err = m.dispatch(context.WithValue(m.ctx, inspectedKey{}, request), method, body, nil)
	default:
		return nil, fmt.Errorf("%s is not allowed: checks are read-only", name)
	}
	if err != nil {
		return nil, failure(err)
	}
	return api.Marshal(response), nil
}

func (m *Member) inspectLease(r *api.LeaseTimeToLiveRequest) (any, error) {
	response, err := m.localTimeToLive(r)
	if errors.Is(err, lease.ErrNotFound) {
		response.TTL, err = -1, nil
	}
	return response, err
}

func (r *inspected) caller(m *Member) auth.Caller {
	return auth.Caller{Name: r.user, Revision: m.machine.auth.Revision()}
}

func isReadOnly(method string, body []byte) bool {
	switch method {
	case "Range", "Status", "HashKV", "MemberList", "LeaseLeases",
		"AuthStatus", "UserGet", "UserList", "RoleGet", "RoleList":
		return true
	case "Alarm":
		var r api.AlarmRequest
		return api.Unmarshal(body, &r) == nil && r.Action == alarmGet
	}
	return false
}

// ExitCause returns why the process ended by itself, or "".
func (i Inspection) ExitCause() event.Cause {
	i.m.mu.Lock()
	defer i.m.mu.Unlock()
	return i.m.cause
}

// CommittedTerm returns the term of a committed entry, or 0 if the log does not have one at that index.
func (i Inspection) CommittedTerm(index uint64) uint64 {
	if index > i.m.cfg.Dir.AppliedIndex() {
		return 0
	}
	term, _ := (&disk.WAL{Handle: i.m.handle}).Term(index)
	return term
}

// Forced reports whether the process was started with --force-new-cluster.
func (i Inspection) Forced() bool { return i.m.cfg.Settings.ForceNewCluster }

// ClientURLs returns the URLs at which the member listens for clients.
func (i Inspection) ClientURLs() []string { return i.m.cfg.listenURLs().Clients }

// PeerURLs returns the URLs on which the member listens for peers.
func (i Inspection) PeerURLs() []string { return i.m.cfg.listenURLs().Peers }

// Auth returns the users and roles.
func (i Inspection) Auth() api.AuthState { return i.m.machine.auth.Snapshot() }

// Leases returns the leases, ordered by ID.
func (i Inspection) Leases() []lease.Lease { return i.m.machine.leases.Snapshot() }

// URLsOf returns the URLs at which the member dials a peer. They are outdated until it has applied a `member update`.
func (i Inspection) URLsOf(peer uint64) []string { return i.m.transport.Peer(peer).URLs }

// StreamAddresses returns the IP addresses of the stream on which the member sends to a peer, or "" if none is open.
func (i Inspection) StreamAddresses(peer uint64) (local, remote string) {
	return i.m.transport.StreamAddresses(peer)
}

// DowngradeTarget returns the version of the downgrade that is enabled, or "".
func (i Inspection) DowngradeTarget() string {
	if state := i.m.machine.version.snapshot(); state.Enabled {
		return state.Target
	}
	return ""
}
