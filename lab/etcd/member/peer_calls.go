package member

import (
	"context"
	"errors"
	"sync"
	"time"

	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// This file has the requests between members that are not Raft messages. etcd makes them over HTTP, so the caller must
// be able to dial the peer URL.

const (
	methodProbe   = "probe"
	methodPromote = "promote"
)

func (m *Member) servePeer(ctx context.Context, method string, body []byte, _ sender) ([]byte, network.Label, error) {
	m.cfg.Host.WaitWhilePaused()
	ctx, cancel := context.WithTimeout(ctx, m.requestTimeout())
	defer cancel()
	switch method {
	case methodProbe:
		return []byte{}, network.Label{Msg: "probe-reply", OK: true}, nil
	case methodHashKV:
		b, err := m.servePeerHash(body)
		return b, network.Label{Msg: "probe-reply", OK: err == nil}, err
	case methodLeaseRenew, methodLeaseTTL:
		return m.serveLease(ctx, method, body)
	case methodPromote:
		b, err := m.promoteHere(ctx, decode64(body))
		return b, network.Label{Msg: "forward-reply", OK: err == nil}, err
	}
	return nil, network.Label{}, errUnknownService
}

// peerConns has an idle connection for each peer URL that has been called.
type peerConns struct {
	mu   sync.Mutex
	idle map[string]*rpc.Conn
}

func (p *peerConns) swap(url string, c *rpc.Conn) *rpc.Conn {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.idle == nil {
		p.idle = map[string]*rpc.Conn{}
	}
	c, p.idle[url] = p.idle[url], c
	return c
}

// callPeer makes one request. As in net/http, a connection carries one at a time, and ends with a canceled one.
func (m *Member) callPeer(ctx context.Context, url, method string, body []byte, label network.Label) ([]byte, error) {
	c := m.peerConns.swap(url, nil)
	if c == nil || c.Err() != nil {
		timeout := m.dialTimeout()
		if deadline, ok := ctx.Deadline(); ok {
			timeout = max(min(timeout, time.Until(deadline)), 1)
		}
		conn, err := m.dialPeerWithin(url, timeout)
		if err != nil {
			return nil, err
		}
		c = rpc.NewPeerConn(conn.Wire)
	}
	response, err := c.Call(ctx, method, body, label)
	if ctx.Err() == nil {
		c = m.peerConns.swap(url, c)
	}
	if c != nil {
		c.Close()
	}
	return response, err
}

// askPeer makes a request that no client has caused.
func (m *Member) askPeer(ctx context.Context, urls []string, method string, body []byte) ([]byte, error) {
	return m.callPeer(ctx, urls[0], method, body, network.Label{Msg: "probe"})
}

// leaderPause is the wait before a request to the leader is repeated.
const leaderPause = 50 * time.Millisecond

// callLeader repeats a request until a leader responds, or refuses it with one of the final errors. It follows the loop
// in EtcdServer.LeaseRenew, and EtcdServer.waitLeader.
func (m *Member) callLeader(ctx context.Context, method string, body []byte, final ...error) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, m.requestTimeout())
	defer cancel()
	for {
		pause, timeout := m.electionTimeout(), errNoLeader
		if leader := m.machine.roster.get(m.leaderID()); leader != nil && len(leader.PeerURLs) > 0 {
			pause, timeout = leaderPause, errTimeout
			response, err := m.callMember(ctx, leader.ID, leader.PeerURLs[0], method, body)
			if err == nil {
				return response, nil
			}
			for _, known := range final {
				var got, want *rpc.Failure
				if errors.As(err, &got) && errors.As(failure(known), &want) && got.Text == want.Text {
					return nil, known
				}
			}
		}
		select {
		case <-time.After(pause):
			m.cfg.Host.WaitWhilePaused()
		case <-ctx.Done():
			return nil, timeout
		}
	}
}

func (m *Member) callMember(ctx context.Context, id uint64, url, method string, body []byte) ([]byte, error) {
	if id == m.identity.MemberID {
		response, _, err := m.servePeer(ctx, method, body, nil)
		return response, err
	}
	return m.callPeer(ctx, url, method, body, network.Label{Msg: "forward", Method: leaseMethods[method]})
}
