package member

import (
	"cmp"
	"slices"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/event"
)

// This file implements etcd's three corruption checks: https://etcd.io/docs/v3.6/op-guide/data_corruption/.
// Two hashes are comparable only if they were taken with the same compact revision.

// storedHash returns the hash of the database on disk, or nil if no initial check is due.
func (m *Member) storedHash() *api.HashKVResponse {
	if !m.cfg.Settings.InitialCorruptCheck {
		return nil
	}
	stored, _, _, err := replay(m.cfg.Dir)
	if err != nil {
		return nil // a new member has no data
	}
	if m.cfg.Dir.Annotation(noDatabaseKey) != nil { // etcd checks before it replays its log
		stored.store = mvcc.New()
	}
	hash, _ := hashOf(stored.store, 0) // the latest revision always exists
	return hash
}

// initialCheck ends the process and returns false if any peer has different data.
func (m *Member) initialCheck(own *api.HashKVResponse) bool {
	self := field("local-member-id", m.id())
	m.line("info", "", "", "starting initial corruption check", self)
	passed := true
	for _, peer := range m.peerHashes(own.HashRevision) {
		if peer.CompactRevision == own.CompactRevision && peer.Hash != own.Hash {
			passed = false
			m.line("warn", "", "", "found different hash values from remote peer", self,
				field("local-member-revision", own.HashRevision), field("local-member-hash", own.Hash),
				field("remote-peer-id", FormatID(peer.Header.MemberID)), field("remote-peer-hash", peer.Hash))
		}
	}
	if !passed {
		reason := m.id() + " found data inconsistency with peers"
		m.line("error", "", "", "checkInitialHashKV failed", field("error", reason))
		m.fail(event.CauseCorrupt, reason)
		return false
	}
	m.line("info", "", "", "initial corruption checking passed; no corruption", self)
	return true
}

func (m *Member) startCorruptionChecks() {
	if interval := m.cfg.Settings.CorruptCheckTime; interval > 0 {
		m.line("info", "", "", "enabled corruption checking", field("local-member-id", m.id()), field("interval", interval))
		go m.every(interval, m.periodicCheck)
	}
	if m.cfg.Settings.CompactHashCheck {
		var verified int64
		go m.every(m.cfg.Settings.CompactHashCheckTime, func() { verified = m.compactHashCheck(verified) })
	}
}

// periodicCheck compares the followers with the leader's latest revision. The alarm names the first follower that
// differs, even if it is the leader that is corrupt.
func (m *Member) periodicCheck() {
	if !m.leads() || !m.Joined() {
		return
	}
	store := m.machine.store
	own, _ := hashOf(store, 0) // the latest revision always exists
	peers := m.peerHashes(own.HashRevision)
	if m.linearize(m.ctx) != nil {
		return
	}
	var suspect uint64
	for _, peer := range peers {
		mismatch := func(message, what string, leader, follower any) {
			suspect = cmp.Or(suspect, peer.Header.MemberID)
			m.line("warn", "", "", message, field("leader-"+what, leader), field("follower-"+what, follower),
				field("follower-peer-id", FormatID(peer.Header.MemberID)))
		}
		switch {
		case peer.Header.Revision > store.Rev():
			mismatch("revision from follower must be less than or equal to leader's",
				"revision", store.Rev(), peer.Header.Revision)
		case peer.CompactRevision > store.CompactRev():
			mismatch("compact revision from follower must be less than or equal to leader's",
				"compact-revision", store.CompactRev(), peer.CompactRevision)
		case peer.CompactRevision == own.CompactRevision && peer.Hash != own.Hash:
			mismatch("same compact revision then hashes must match", "hash", own.Hash, peer.Hash)
		}
	}
	if suspect != 0 {
		m.raiseCorrupt(suspect)
	}
	m.line("info", "", "", "finished peer corruption check", field("number-of-peers-checked", len(peers)))
}

// compactHashCheck compares the hashes of the compactions after a verified revision, newest first. It returns the
// latest revision on which all members agree.
func (m *Member) compactHashCheck(verified int64) int64 {
	if !m.leads() {
		return verified
	}
	m.line("info", "", "", "starting compact hash check", field("local-member-id", m.id()))
	defer m.line("info", "", "", "finished compaction hash check")
	members := len(m.otherMembers()) + 1
	for _, own := range slices.Backward(m.machine.compactionHashes()) {
		if own.HashRevision <= verified {
			break
		}
		groups := map[uint32][]uint64{own.Hash: {m.ID()}}
		for _, peer := range m.peerHashes(own.HashRevision) {
			if peer.CompactRevision == own.CompactRevision {
				groups[peer.Hash] = append(groups[peer.Hash], peer.Header.MemberID)
			}
		}
		if len(groups) > 1 {
			m.reportMinority(own, groups, quorum(members))
			break
		}
		if len(groups[own.Hash]) == members {
			m.line("info", "", "", "successfully checked hash on whole cluster",
				field("number-of-peers-checked", members-1), field("revision", own.HashRevision))
			return own.HashRevision
		}
	}
	return verified
}

// reportMinority raises an alarm for each member outside the majority, or for the ID 0 if no hash has a majority.
// groups holds member IDs by hash.
func (m *Member) reportMinority(own *api.HashKVResponse, groups map[uint32][]uint64, majority int) {
	var suspects []uint64
	hasMajority := false
	for _, ids := range groups {
		if len(ids) >= majority {
			hasMajority = true
		} else {
			suspects = append(suspects, ids...)
		}
	}
	if !hasMajority {
		suspects = []uint64{0}
	}
	slices.Sort(suspects)
	for _, id := range suspects {
		m.line("error", "", "", "Detected compaction hash mismatch", field("leader-id", m.id()),
			field("leader-revision", own.HashRevision), field("leader-hash", own.Hash),
			field("peer-ids", FormatID(id)), field("quorum-exist", hasMajority))
		m.raiseCorrupt(id)
	}
}

func (m *Member) raiseCorrupt(id uint64) {
	alarm := &api.AlarmRequest{Action: alarmActivate, MemberID: id, Alarm: alarmCorrupt}
	if _, err := m.submit(m.ctx, &Command{Alarm: alarm}); err == nil { // otherwise the next check tries again
		m.line("warn", "", "", "alarm raised", field("alarm", "CORRUPT"), field("from", FormatID(id)))
	}
}
