package cluster

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/cluster/labctl"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/observe/condition"
)

// This file, with fault.go, is labctl.World: what the `lab` command sees.

// Members tells the state of all members.
func (w *World) Members() []labctl.Member {
	all := make([]labctl.Member, len(w.etcd.Nodes()))
	for i, n := range w.etcd.Nodes() {
		all[i] = w.describe(n)
	}
	return all
}

func (w *World) describe(n *etcdproc.Node) labctl.Member {
	fsync, full := n.Machine.Disk.State()
	state := w.etcd.State(n)
	m := labctl.Member{
		Name: n.Name(), ID: member.FormatID(state.ID), Address: n.Machine.Address(), State: "down",
		Fsync: fsync, Full: full, Corrupt: state.Corrupt, Why: state.Why,
	}
	for _, port := range []int{clientPort, peerPort} {
		if n.Machine.Host.Blocked(port) {
			m.Dropped = append(m.Dropped, port)
		}
	}
	m.PeerInboundOnly = n.Machine.Host.Blocked(peerPort) && !n.Machine.Host.BlockedOutbound(peerPort)
	p := state.Process
	if p == nil {
		return m
	}
	m.Command = state.Command
	s := p.Status()
	m.ID, m.Term, m.Last, m.Commit, m.Applied, m.Revision = member.FormatID(s.ID), s.Term, s.Last, s.Commit, s.Applied, s.Rev
	m.Role = roleName(s.Role)
	m.Leader, m.Defragmenting = s.Leader, s.Defragmenting
	if s.Learner {
		m.Role = "learner"
	}
	switch {
	case state.Paused:
		m.State = "paused"
		if !p.Inspect().Ticking() { // scripts that look for the leader must not find a frozen one
			m.Role, m.Leader = "", ""
		}
	case p.Joined():
		m.State = "up"
	default:
		m.State = "starting"
	}
	return m
}

func roleName(s raft.RaftState) string {
	switch s {
	case raft.Leader:
		return "leader"
	case raft.Candidate:
		return "candidate"
	}
	return "follower"
}

// Links tells the state of all links between members.
func (w *World) Links() []labctl.Link {
	var all []labctl.Link
	w.eachPair(func(a, b *etcdproc.Node) {
		s := w.net.LinkState(a.Name(), b.Name())
		all = append(all, labctl.Link{
			From: a.Name(), To: b.Name(), Cut: s.Cut, Latency: s.Latency, Jitter: s.Jitter, LossPermille: s.LossPermille,
			InitialLatency: w.initialLatency(),
		})
	})
	return all
}

// Until waits until a condition holds.
func (w *World) Until(ctx context.Context, source string) (seen string, err error) {
	c, err := condition.CompileGoal(source)
	if err != nil {
		return "", err
	}
	for {
		holds, seen, err := w.evaluate(c)
		if err != nil || holds {
			return seen, err
		}
		select {
		case <-time.After(Tick):
		case <-ctx.Done():
			return seen, ctx.Err()
		}
	}
}

func (w *World) evaluate(c condition.Goal) (bool, string, error) {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	w.model.Advance(time.Since(w.born).Microseconds())
	return c.Reached(&w.model)
}

// Writer gives a way to write from a host to whoever leads now, else to any
// member, over one connection.
func (w *World) Writer(host string) (put func(ctx context.Context, key, value string) error, done func()) {
	endpoints := etcdproc.ClientURLs(w.etcd.Nodes())
	if leader := w.etcd.Node(w.etcd.LeaderName()); leader != nil {
		endpoints = []string{leader.ClientURL()}
	}
	secured, err := w.etcd.OwnTLS()
	c := w.dialer(host)(client.Config{Endpoints: endpoints, TLS: secured})
	return func(ctx context.Context, key, value string) error {
		if err != nil {
			return err
		}
		_, err := c.Put(ctx, &api.PutRequest{Key: []byte(key), Value: []byte(value)})
		var failed *client.Error
		if errors.As(err, &failed) && !failed.Definite {
			return fmt.Errorf("%s (outcome unknown)", failed.Desc)
		}
		return err
	}, c.Close
}
