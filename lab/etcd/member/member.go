// Package member is one etcd member of the simulated world: a real
// hashicorp/raft node over a simulated network and disk, with an MVCC store as
// its state machine, serving clients on one port and its peers on another.
package member

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/auth"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/raftnet"
	"quorumlab/lab/etcd/raftnode"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/secure"
)

// etcd's timings (server/embed/config.go and FACTS of the real one): a
// follower waits one to two election timeouts, a leader speaks every tenth.
const (
	ElectionTimeout = time.Second
	RequestTimeout  = 5*time.Second + 2*ElectionTimeout // etcd: config.ReqTimeout
	StorageVersion  = "3.6.0"
)

// Config is what a member is started with.
type Config struct {
	Name                 string
	Host                 *network.Host
	Disk                 *disk.Disk
	Dir                  *disk.Dir
	Identity             disk.Identity          // of the cluster to found; ignored if Dir has one
	Join                 bool                   // the cluster runs: do not found it
	NameOf               func(ip string) string // the member that has this address
	HolderOf             func(ip string) string // for TLS checks, if NameOf also knows former addresses; may be nil
	PublishedName        string                 // etcd's --name; Name if it is empty
	AdvertiseClients     []string               // client URLs to publish
	ClientPort, PeerPort int
	MetricsPort          int         // for /metrics and health alone, in plain text; 0: none
	Listen               *ListenURLs // if set, the member listens on these instead of the three ports
	SnapshotCount        uint64
	CatchUpEntries       uint64        // kept in the log for peers that were away
	ElectionTimeout      time.Duration // 0: ElectionTimeout
	HeartbeatInterval    time.Duration // 0: a tenth of a second
	QuotaBytes           int64         // --quota-backend-bytes; 0 is etcd's default, less is no limit
	LaxReconfig          bool          // --strict-reconfig-check=false
	ClientTLS, PeerTLS   *secure.Files // of the ports; nil: plain text
	QuickStop            bool          // Stop does not wait for streams, and Linger is short
	PeerDialTLS          *tls.Config   // for connections to https peers if PeerTLS is nil
	// FollowsOldLeader means that a forced member sends its first announcement to the leader of the cluster that it has
	// left. It then serves clients only after a request timeout.
	FollowsOldLeader bool
	// PeerStartup is the time between opening the peer port and serving it.
	PeerStartup time.Duration
	// Settings has the version and the options that have no field of their own here; nil means the defaults.
	Settings *etcdconfig.Config
	// Clock returns the wall clock of a machine, by the name that NameOf returns; nil means that all clocks are right.
	Clock func(machine string) time.Time
	Share *Share
	Emit  func(event.Event)
	// Changed, if set, hears of each change of a key, once in the world.
	Changed func(key, value []byte, gone bool)
	Joined  func() // the member serves clients from now on
	// Exited is called once, on its own goroutine, when the process ends by
	// itself; reason says why.
	Exited func(reason string)
}

// Member is one running process. Its methods are safe for concurrent use.
type Member struct {
	cfg       Config
	identity  disk.Identity
	node      *raftnode.Node
	raft      *raft.Raft // that of node
	transport *raftnet.Transport
	machine   *machine
	handle    *disk.Handle
	packed    uint64 // up to where the log makes a database that was defragmented since; 0 once that is applied
	peerConns peerConns
	handoffs  handoffs
	reads     readIndex
	backend   backend
	metrics   *metrics
	throttle  throttle
	ids       atomic.Uint64
	electedAt atomic.Int64 // when this member last became the leader, in Unix nanoseconds
	ports     ports
	listeners []*listener
	serving   serving
	led       chan struct{} // gets a value when this member begins to lead

	ctx  context.Context
	stop context.CancelFunc
	dead atomic.Bool

	gatewayDown   atomic.Bool                   // see connectGateway
	defragmenting atomic.Pointer[chan struct{}] // closed when it is done; nil if none is running

	exit    sync.Once
	mu      sync.Mutex
	started bool
	reason  string        // why the process ended by itself
	cause   event.Cause   // of reason
	joined  chan struct{} // closed when clients are served

	shown  shown
	polled uint64 // a commit index that Poll has reported as committed and applied
}

// shown is what was last told, to tell changes only.
type shown struct {
	sync.Mutex
	commit  uint64
	applied uint64
	role    raftnode.Role
	term    uint64
	leader  string

	file, used int64 // of the database file, in bytes
}

// published is the name that the member publishes.
func (c *Config) published() string { return cmp.Or(c.PublishedName, c.Name) }

// FormatID writes an ID as raft's configuration and etcd's output have it.
func FormatID(id uint64) string { return fmt.Sprintf("%x", id) }

// Start starts a member's process on its host. An error is what the real one
// would have printed before it exits.
func Start(cfg Config) (*Member, error) {
	if err := cfg.Dir.Check(); err != nil {
		return nil, err
	}
	if cfg.Settings == nil {
		cfg.Settings = etcdconfig.Default()
	}
	if cfg.Clock == nil {
		cfg.Clock = func(string) time.Time { return time.Now() }
	}
	m := &Member{cfg: cfg, joined: make(chan struct{}), led: make(chan struct{}, 1), metrics: newMetrics()}
	m.reads.news = make(chan struct{}, 1)
	// A disk that fails ends the goroutine that uses it: it must not be the caller's.
	result := make(chan error, 1)
	go func() {
		err := errors.New("exited")
		defer func() { result <- err }()
		err = m.start()
	}()
	err := <-result
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.reason != "" {
		err = m.cause.Wrap(errors.New(m.reason))
	}
	if err != nil {
		go m.Kill()
		return nil, err
	}
	m.started = true
	return m, nil
}

func (m *Member) start() error {
	cfg := m.cfg
	m.ctx, m.stop = context.WithCancel(context.Background())
	m.serving.ctx, m.serving.stop = context.WithCancel(m.ctx)
	m.machine = newMachine(cfg.Name, cfg.Share, m.emit, m.movedTo)
	m.machine.seen, m.machine.leases.MinTTL = cfg.Changed, m.minLeaseTTL()
	m.machine.nameOf, m.machine.log = cfg.NameOf, m.Log
	m.machine.regrouped = m.tellMembership
	m.machine.tokens.TTL = cmp.Or(time.Duration(cfg.Settings.AuthTokenSeconds)*time.Second, auth.TokenTTL)
	m.machine.recovered, m.machine.override = cfg.Dir.AppliedIndex(), overrideIn(cfg.Dir)
	m.watchVersion()
	m.machine.count = m.metrics.applied
	m.machine.fits, m.machine.exceededQuota, m.machine.commitNow = m.fits, m.exceededQuota, m.commitNow
	m.machine.free = func() { _ = m.backend.await(m.ctx) } // of a process that ends, nobody hears
	m.handle, m.packed = cfg.Dir.Open(cfg.Disk, m.watcher()), cfg.Dir.Packed()
	cfg.Dir.Annotate(killedKey, nil)
	fresh := cfg.Dir.Empty()
	if fresh {
		cfg.Dir.SetIdentity(cfg.Identity)
	}
	m.identity = *cfg.Dir.Identity()
	m.ids.Store(m.identity.MemberID<<48 | uint64(time.Now().UnixMilli()&0xffffffffff)<<8)
	m.tellStart(fresh)
	if err := m.checkStoredVersion(); err != nil {
		return err
	}
	if err := m.openPorts(); err != nil {
		return err
	}
	listeners, err := m.listen()
	if err != nil {
		return err
	}
	m.listeners, m.transport = listeners, m.newTransport()
	if err := m.startRaft(fresh); err != nil {
		return err
	}
	for _, l := range listeners {
		go l.run()
	}
	go m.connectGateway()
	return nil
}

// joinerStartup passes before a new member acknowledges entries, because a real process takes at least that long to
// start. Without it, the next command could promote a learner that no exercise has seen running.
const joinerStartup = 100 * time.Millisecond

func (m *Member) startRaft(fresh bool) error {
	stored := m.storedHash()
	m.cfg.Dir.Annotate(noDatabaseKey, nil)
	if fresh && !m.cfg.Join {
		if err := m.found(); err != nil {
			return err
		}
	}
	pause := m.cfg.Host.WaitWhilePaused
	if fresh && m.cfg.Join {
		ready := time.Now().Add(joinerStartup)
		pause = func() {
			time.Sleep(time.Until(ready))
			m.cfg.Host.WaitWhilePaused()
		}
	}
	node, err := raftnode.New(m.ctx, raftnode.Config{
		ID: m.identity.MemberID, Tick: m.heartbeatInterval(), ElectionTimeout: m.electionTimeout(),
		PreVote: m.cfg.Settings.PreVote, SnapshotCount: m.cfg.SnapshotCount, CatchUpEntries: m.cfg.CatchUpEntries,
		Committed: m.machine.recovered, Disk: m.handle, Machine: m.machine, Transport: m.transport,
		Observer: raftObserver{m}, Configures: isConfChange, Pause: pause,
	})
	if err != nil {
		return err
	}
	m.node, m.raft = node, node.Raft
	m.machine.reconfigured = m.updatePeers
	node.Run()
	m.updatePeers()
	go m.advanceTicks()
	go m.every(probeInterval, m.probePeers)
	go m.join(stored)
	go m.endLeases()
	go m.reconfigure()
	go m.autoCompact()
	go m.every(clockCheck, m.checkClocks)
	m.startCorruptionChecks()
	return nil
}

// FoundingEntries is the length of a new cluster's log.
const FoundingEntries = 2

// found begins the log as every founder does: raft's configuration, and the
// members as etcd knows them.
func (m *Member) found() error {
	if err := m.handle.SetUint64([]byte("CurrentTerm"), 1); err != nil {
		return err
	}
	return m.handle.StoreLogs(foundingLog(m.identity.Members))
}

func foundingLog(founders []disk.MemberInfo) []*raft.Log {
	var c raft.Configuration
	for _, info := range founders {
		c.Servers = append(c.Servers, Server(info))
	}
	return []*raft.Log{
		{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(c)},
		{Index: 2, Term: 1, Type: raft.LogCommand, Data: api.Marshal(founding(founders))},
	}
}

// Server is a member as raft's configuration names it.
func Server(info disk.MemberInfo) raft.Server {
	return raft.Server{
		Suffrage: raft.Voter,
		ID:       raft.ServerID(FormatID(info.ID)),
		Address:  address(info.PeerURLs),
	}
}

// hostPort is "ip:port" of the first URL.
func hostPort(urls []string) string {
	if len(urls) == 0 {
		return ""
	}
	_, addr, found := strings.Cut(urls[0], "://")
	if !found {
		return urls[0]
	}
	return addr
}

func (m *Member) emit(e event.Event) {
	if !m.dead.Load() {
		m.cfg.Emit(e)
	}
}

// join publishes the member's name through the log, and so catches up. Only then it serves clients, as etcd does.
func (m *Member) join(stored *api.HashKVResponse) {
	if stored != nil && !m.initialCheck(stored) {
		return
	}
	if m.cfg.FollowsOldLeader {
		if !m.pauseFor(m.requestTimeout()) {
			return
		}
		m.logFailedPublish(context.DeadlineExceeded)
	}
	// A member that is about to refuse the cluster's version must not publish its own.
	if !m.awaitCurrentTerm() || !m.acceptClusterVersion() {
		return
	}
	m.publish()
	if m.ctx.Err() != nil {
		return
	}
	m.cfg.Dir.Annotate(rebuildingKey, nil)
	close(m.joined)
	m.machine.version.changed()
	m.tellJoined()
	m.cfg.Joined()
}

// Joined tells whether the member serves clients.
func (m *Member) Joined() bool {
	select {
	case <-m.joined:
		return true
	default:
		return false
	}
}

// Kill ends the process at once, as SIGKILL does: connections end, and
// what was not written is lost. It returns immediately.
func (m *Member) Kill() {
	if m.dead.Swap(true) {
		return
	}
	m.exit.Do(func() {})
	m.stop()
	m.cfg.Host.Kill()
	m.handle.Kill()
	m.noteKill()
}

// Stop ends the process as SIGTERM does: it finishes its clients' calls, and a leader
// then hands its leadership over. It returns when the process has ended.
func (m *Member) Stop() {
	closed := m.tellStop()
	m.drain()
	if err := m.handOver(); err != nil {
		m.line("warn", "", "", "leadership transfer failed", field("local-member-id", m.id()), field("error", err.Error()))
	}
	_ = m.awaitDefragment(m.ctx) // closing the database needs its lock; an error means that the process was killed
	closed()
	graceful := !m.dead.Load()
	m.Kill()
	if graceful {
		m.cfg.Dir.Annotate(killedKey, nil)
	}
}

// fail ends the process for a reason of its own. While it starts, the reason is
// Start's error.
func (m *Member) fail(cause event.Cause, reason string) { m.failAs(cause, "fatal", "", reason) }

// panic is fail with the words of etcd's raft.
func (m *Member) panic(cause event.Cause, reason string) { m.failAs(cause, "panic", "raft", reason) }

func (m *Member) failAs(cause event.Cause, level, logger, reason string) {
	m.exit.Do(func() {
		m.line(level, logger, "", reason)
		m.mu.Lock()
		m.reason, m.cause = reason, cause
		started := m.started
		m.mu.Unlock()
		if started {
			go func() {
				m.Kill()
				m.cfg.Exited(reason)
			}()
		}
	})
}

func (m *Member) watcher() disk.Watcher {
	return disk.Watcher{
		Appended: func(first, last, term uint64) {
			m.emit(event.AppendEvent{Member: m.cfg.Name, First: first, Last: last, Term: term, Entries: int(last - first + 1)}.Flat())
		},
		Truncated: func(first, last uint64) {
			m.emit(event.TruncateEvent{Member: m.cfg.Name, First: first, Last: last}.Flat())
		},
		Compacted: func(first uint64) {
			m.emit(event.CompactEvent{Member: m.cfg.Name, First: first}.Flat())
			m.tellCompacted(first)
		},
		Term: raftObserver{m}.TermChanged,
		Snapshot: func(s *disk.Snapshot, installed bool) {
			what := "taken"
			if installed {
				what = "installed"
				if m.cfg.Dir.Annotation(rebuildingKey) == nil {
					m.cfg.Dir.Annotate(gapKey, []byte{1})
				}
			}
			m.emit(event.SnapshotEvent{Member: m.cfg.Name, Action: what, Index: s.Meta.Index, Term: s.Meta.Term, Rev: m.machine.store.Rev()}.Flat())
			m.tellSnapshot(s.Meta.Index, installed)
		},
		Slow: func(took time.Duration) {
			m.limited("warn", "", "wal/wal.go:845", "slow fdatasync", field("took", took), field("expected-duration", "1s"))
		},
		Synced: m.metrics.synced,
		Failed: func(reason string) { m.fail(event.CauseNoSpace, reason) },
		Pause:  m.cfg.Host.WaitWhilePaused,
		Share:  m.cfg.Share.intern,
	}
}

// Status is a member's own view of itself.
type Status struct {
	ID, ClusterID uint64
	Role          raft.RaftState
	Term          uint64
	Last          uint64
	Commit        uint64
	Applied       uint64
	LeaderID      uint64
	Leader        string // the machine it runs on
	Learner       bool
	Defragmenting bool
	Rev           int64
	Bytes         int64
}

// Status tells how the member is.
func (m *Member) Status() Status {
	applied, _ := m.machine.applied()
	node := m.node.Status()
	m.shown.Lock()
	name := m.shown.leader
	applied = max(applied, m.shown.applied)
	m.shown.Unlock()
	return Status{
		ID: m.identity.MemberID, ClusterID: m.identity.ClusterID,
		Role: m.raft.State(), Term: m.raft.CurrentTerm(),
		Last: m.raft.LastIndex(), Commit: node.Commit, Applied: applied,
		LeaderID: node.Leader, Rev: m.machine.store.Rev(), Bytes: m.machine.store.Bytes(),
		Leader: name, Learner: m.isLearner(), Defragmenting: m.defragmenting.Load() != nil,
	}
}

func parseID(s string) uint64 {
	id, _ := strconv.ParseUint(s, 16, 64) // none is 0
	return id
}

// Leads tells whether raft takes this member for the leader. One that was cut
// off a moment ago still does.
func (m *Member) Leads() bool { return m.raft.State() == raft.Leader }

// leaderID returns the leader that the server has heard of from raft, or 0. It is out of date during a slow fsync.
func (m *Member) leaderID() uint64 { return m.node.Status().PublishedLeader }

// leads reports whether the server takes itself for the leader.
func (m *Member) leads() bool { return m.leaderID() == m.identity.MemberID }

// term is the term that clients are told. It is that of the latest entry, so failed elections do not raise it.
func (m *Member) term() uint64 { return m.node.Status().CommitTerm }

// ID is the member's ID.
func (m *Member) ID() uint64 { return m.identity.MemberID }

func splitAddress(address string) (string, int, error) {
	ip, digits, found := strings.Cut(address, ":")
	port, err := strconv.Atoi(digits)
	if !found || err != nil {
		return "", 0, fmt.Errorf("dial tcp: address %s: missing port in address", address)
	}
	return ip, port, nil
}
