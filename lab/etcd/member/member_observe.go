package member

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/etcd/raftnode"
	"quorumlab/lab/event"
)

// raftObserver implements raftnode.Observer.
type raftObserver struct{ *Member }

func (m raftObserver) RoleChanged(role raftnode.Role, term uint64) {
	m.shown.Lock()
	same := m.shown.role == role && (m.shown.term == term || role == raftnode.Follower)
	m.shown.role, m.shown.term = role, term
	m.shown.Unlock()
	if !same {
		m.emit(event.RoleEvent{Member: m.cfg.Name, Role: string(role), Term: term}.Flat())
	}
}

func (m raftObserver) TermChanged(term uint64) {
	m.emit(event.TermEvent{Member: m.cfg.Name, Term: term}.Flat())
}

func (m raftObserver) Voted(candidate, term uint64) {
	m.emit(event.VoteEvent{Member: m.cfg.Name, Term: term, Candidate: m.machineOf(candidate)}.Flat())
}

func (m raftObserver) LeaderChanged(leader, term uint64) {
	name := m.machineOf(leader)
	m.shown.Lock()
	m.shown.leader = name
	m.shown.Unlock()
	m.emit(event.LeaderEvent{Member: m.cfg.Name, Leader: name, Term: term}.Flat())
}

func (m raftObserver) Logf(level, caller, format string, args ...any) {
	m.line(level, "raft", "v3@v3.6.0/"+caller, fmt.Sprintf(format, args...))
}

// LeaderPublished follows updateLeadership in EtcdServer.run.
func (m raftObserver) LeaderPublished(leader uint64) {
	if leader == m.ID() {
		m.electedAt.Store(time.Now().UnixNano())
	} else {
		m.machine.leases.Demote()
	}
	if leader != 0 {
		m.metrics.leaderChanges.Add(1)
		m.reads.update(func(r *readRound) { r.err = errLeaderChanged })
	}
}

func (m raftObserver) FirstCommitInTerm() {
	m.reads.update(func(r *readRound) { r.resend = true })
	if m.leads() {
		go m.lead()
	}
}

func (m raftObserver) ReadConfirmed(id, index uint64) {
	m.reads.update(func(r *readRound) {
		if slices.Contains(r.ids, id) {
			r.index = index
		}
	})
}

func (m raftObserver) HeartbeatLate(to uint64, took time.Duration) {
	interval := m.heartbeatInterval()
	m.metrics.heartbeatFailures.Add(1)
	m.limited("warn", "", "etcdserver/raft.go:372",
		"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
		field("to", FormatID(to)), field("heartbeat-interval", interval),
		field("expected-duration", 2*interval), field("exceeded-duration", took-2*interval))
}

// LogLost follows raftLog.commitTo.
func (m raftObserver) LogLost(commit, last uint64) bool {
	if m.cfg.Dir.Annotation(rebuildingKey) != nil {
		return true
	}
	m.panic(event.CauseLogLost, fmt.Sprintf(
		"tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?",
		commit, last))
	return false
}

// Poll reports that the commit index has moved, and that entries of raft's own (a new leader's first, say), which the
// state machine does not get to see, are applied. The world calls it once a tick.
func (m *Member) Poll() {
	commit := m.node.Status().Commit
	if commit == m.polled {
		return
	}
	m.shown.Lock()
	moved := commit > m.shown.commit
	m.shown.commit = max(m.shown.commit, commit)
	behind := m.shown.applied < commit
	m.shown.Unlock()
	if moved {
		m.emit(event.CommitEvent{Member: m.cfg.Name, Index: commit}.Flat())
	}
	if !behind {
		m.polled = commit
	} else if m.caughtUp(commit) {
		m.showApplied(commit)
	}
}

// movedTo takes note that the state machine moved.
func (m *Member) movedTo(index uint64) {
	m.handle.Applied(index)
	if m.packed > 0 && index >= m.packed {
		m.packed = 0
		m.machine.store.Defragment()
	}
	m.showApplied(index)
}

// showApplied tells how far the member has applied its log.
func (m *Member) showApplied(index uint64) {
	m.shown.Lock()
	again := index <= m.shown.applied
	m.shown.applied = max(m.shown.applied, index)
	m.shown.Unlock()
	if !again {
		m.planCommit(index)
		m.emit(event.ApplyEvent{Member: m.cfg.Name, Index: index, Rev: m.machine.store.Rev(), Hash: fmt.Sprintf("%08x", m.machine.store.Hash())}.Flat())
		m.showSize()
	}
}

// showSize tells how large the database file is, if that changed.
func (m *Member) showSize() {
	file, used := m.machine.store.Size()
	m.shown.Lock()
	same := m.shown.file == file && m.shown.used == used
	m.shown.file, m.shown.used = file, used
	m.shown.Unlock()
	if !same {
		m.emit(event.DBEvent{Member: m.cfg.Name, Bytes: file, UsedBytes: used}.Flat())
	}
}
