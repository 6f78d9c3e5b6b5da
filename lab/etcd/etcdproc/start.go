package etcdproc

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// Start starts a member's process, on a machine that may be put up for it. An
// error is what it printed before it exited.
func (rt *Runtime) Start(name string, flags map[string]string) error {
	if err := rt.Fleet.Sites.RequirePower(name); err != nil {
		return err
	}
	for i := rt.config.Members + 1; i <= rt.capacity(); i++ {
		if spare := rt.config.Machine(i); spare.Name == name {
			return rt.requestStart(rt.ensureNode(i, spare), flags)
		}
	}
	n, err := rt.Lookup(name)
	if err != nil {
		return err
	}
	return rt.requestStart(n, flags)
}

// start starts a member's process with etcd's flags. The error is what the real
// one prints before it exits. The caller has made sure that none runs.
func (rt *Runtime) start(n *Node, config *etcdconfig.Config) error {
	s, err := rt.newService(n, n.kept, config)
	if err == nil {
		err = rt.loadTLS(s)
	} else {
		err = cmp.Or(event.CauseOf(err), event.CauseConfig).Wrap(err)
	}
	if err != nil {
		return rt.failed(n, err)
	}
	at := s.locate(s.DataDir)
	dir, err := rt.dirFor(s, at)
	if err != nil {
		return rt.failed(n, err)
	}
	rt.mu.Lock()
	n.starting = at
	identity, join, err := rt.identityFor(n, s, dir)
	if err != nil {
		rt.mu.Unlock()
		return rt.failed(n, err)
	}
	h := rt.histories[identity.History]
	n.paused, n.id, n.dataDir = false, identity.MemberID, at
	n.flags, n.begins = s.keptFlags(), &identity
	n.founding = identity.Founding
	isTwin := rt.runsElsewhere(n, identity)
	rt.mu.Unlock()
	if isTwin {
		// Two processes with one ID take turns on the leader's stream, as often as it sends heartbeats. Which one gets
		// them thus depends on when the second starts, and a real start does not take a fixed time.
		time.Sleep(rand.N(s.HeartbeatInterval))
	}
	rt.tellRestored(n, dir)
	err = rt.run(n, s, dir, identity, join, h)
	rt.mu.Lock()
	n.begins = nil
	rt.mu.Unlock()
	if err != nil {
		return rt.failed(n, err)
	}
	if s.behind || s.awaitsCorruptCheck {
		return rt.survives(n)
	}
	return nil
}

// survives waits until a process has joined, or has ended by itself; one that does
// neither has started, too.
func (rt *Runtime) survives(n *Node) error {
	for range survival / tick {
		rt.mu.Lock()
		p, why, cause := n.proc, n.why, n.cause
		rt.mu.Unlock()
		if p == nil {
			return fmt.Errorf("%s: %w", n.name, cause.Wrap(errors.New(why)))
		}
		if p.Joined() {
			return nil
		}
		time.Sleep(tick)
	}
	return nil
}

// survival is how long a leader takes at most to find a member that it lost.
const survival = time.Second

// failed tells that a process ended before it ran.
func (rt *Runtime) failed(n *Node, err error) error {
	if crash, ok := errors.AsType[tool.Crash](err); ok {
		rt.logCrash(n, crash)
	}
	rt.noteStartError(n, err)
	rt.emitState(n, "down", err.Error())
	return fmt.Errorf("%s: %w", n.name, err)
}

// run runs a member's process.
func (rt *Runtime) run(n *Node, s *service, dir *disk.Dir, identity disk.Identity, join bool, h *history) error {
	rt.emitState(n, "starting", "started")
	if s.ElectionTimeout != member.ElectionTimeout || s.HeartbeatInterval != etcdconfig.Default().HeartbeatInterval {
		rt.Emit(event.TimeoutsEvent{
			Member:         n.name,
			ElectionMicros: s.ElectionTimeout.Microseconds(), HeartbeatMicros: s.HeartbeatInterval.Microseconds(),
		}.Flat())
	}
	rt.tellContent(n, h, dir)
	n.listen.Store(s.listenURLs())
	if err := dir.Check(); err != nil {
		return unreadableLog(err)
	}
	_, port := member.BindAddress(s.listenURLs().Clients[0])
	p, err := member.Start(member.Config{
		Name: n.name, Host: n.host, Disk: n.Machine.Disk, Dir: dir, Identity: identity, Join: join,
		FollowsOldLeader: s.followsOldLeader, PeerStartup: rt.peerStartup(n, identity),
		Settings: s.Config, PublishedName: s.Name, AdvertiseClients: etcdconfig.Split(s.AdvertiseClientURLs),
		Listen: s.listenURLs(), ClientPort: port, ClientTLS: s.clientTLS, PeerTLS: s.peerTLS, PeerDialTLS: s.dialTLS,
		ElectionTimeout: s.ElectionTimeout, HeartbeatInterval: s.HeartbeatInterval,
		QuotaBytes: s.QuotaBackendBytes, LaxReconfig: !s.StrictReconfigCheck, QuickStop: s.quickStop,
		SnapshotCount: s.SnapshotCount, CatchUpEntries: s.CatchUpEntries,
		Share: &h.share, Emit: rt.Emit, Changed: rt.Changed, Clock: rt.Fleet.Clock,
		NameOf:   func(ip string) string { return rt.nameOrFormerName(n, ip) },
		HolderOf: func(ip string) string { return rt.nameFrom(n, ip) },
		Joined:   func() { rt.joined(n) },
		Exited:   func(reason string) { rt.exited(n, reason) },
	})
	if err != nil {
		return err
	}
	rt.mu.Lock()
	n.proc, n.lastProc, n.command = p, p, rt.commandLine(s)
	rt.mu.Unlock()
	return nil
}
