package member

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
)

// ForceNew makes the data directory of a member that is down that of a cluster
// of one, as etcd's --force-new-cluster does: what is known to be committed
// stays, entries behind that are discarded, every other member is removed for
// good. history names the new life of the cluster.
func ForceNew(dir *disk.Dir, history string) error {
	id := *dir.Identity()
	m, index, term, err := replay(dir)
	if errors.Is(err, errNothingCommitted) {
		m, index, term = unreplayed(dir), FoundingEntries, 1
	} else if err != nil {
		return err
	}
	if m.override != nil && m.override.Index > dir.Last() { // the log has lost entries that the database has applied
		return fmt.Errorf("panic: %x state.commit %d is out of range [%d, %d]", id.MemberID, m.override.Index, index, dir.Last())
	}
	content := m.content()
	// etcd neither adds the member back nor promotes it before it removes the others.
	if self := m.roster.get(id.MemberID); m.roster.isRemoved(id.MemberID) || self != nil && self.IsLearner {
		return errors.New("panic: removed all voters")
	}
	content.Index = index
	content.Roster = onlyMember(content.Roster, &id)
	id.History = history
	id.Members = []disk.MemberInfo{infoOf(content.Roster.Members[0])}
	restored := dir.Annotation(restoredKey)
	dir.Renew(id, &disk.Snapshot{
		Meta: raft.SnapshotMeta{
			Version: raft.SnapshotVersionMax, ID: fmt.Sprintf("%016x-%016x", term, index), Index: index, Term: term,
			Configuration: raft.Configuration{Servers: []raft.Server{serverOf(content.Roster.Members[0])}}, ConfigurationIndex: index,
		},
		State: content,
	})
	dir.Annotate(restoredKey, restored)
	return nil
}

var errNothingCommitted = errors.New("nothing in the data directory is known to be committed")

// unreplayed is the state machine of a member that has never had a leader. etcd counts a founder's first entries as
// committed (raft's Bootstrap), so a founder knows the others, and a forced start removes them. A joiner knows none.
func unreplayed(dir *disk.Dir) *machine {
	m := newMachine("", &Share{}, func(event.Event) {}, func(uint64) {})
	if dir.Last() >= FoundingEntries {
		m.recovered = FoundingEntries
		m.ApplyBatch(foundingLog(dir.Identity().Members))
	}
	return m
}

// replay makes the state machine of a data directory that no process has open,
// as far as it is known to be committed.
func replay(dir *disk.Dir) (m *machine, index, term uint64, err error) {
	return replayTo(dir, dir.AppliedIndex())
}

// replayTo is replay without the entries after an index.
func replayTo(dir *disk.Dir, last uint64) (m *machine, index, term uint64, err error) {
	m = newMachine("", &Share{}, func(event.Event) {}, func(uint64) {})
	m.recovered, m.override = dir.AppliedIndex(), overrideIn(dir)
	if s := dir.LatestSnapshot(); s != nil {
		content, err := stateOf(s.State)
		if err != nil {
			return nil, 0, 0, err
		}
		m.restore(content)
		if index, term = s.Meta.Index, s.Meta.Term; index <= dir.Packed() {
			m.store.Defragment()
		}
	}
	for _, l := range dir.Committed(index) {
		if l.Index > last {
			break
		}
		m.ApplyBatch([]*raft.Log{l})
		if index, term = l.Index, l.Term; index <= dir.Packed() {
			m.store.Defragment()
		}
	}
	if index == 0 {
		return nil, 0, 0, errNothingCommitted
	}
	return m, index, term, nil
}

// onlyMember is the roster with everybody but one member removed. If that one is not in the roster yet, it gets etcd's
// default peer URL, as in CreateConfigChangeEnts of 3.6.
func onlyMember(r rosterState, id *disk.Identity) rosterState {
	self := &api.Member{ID: id.MemberID, PeerURLs: []string{"http://localhost:2380"}}
	removed := slices.Clone(r.Removed)
	for _, m := range r.Members {
		if m.ID != id.MemberID {
			removed = append(removed, m.ID)
			continue
		}
		known := *m
		self = &known
	}
	slices.Sort(removed)
	return rosterState{Members: []*api.Member{self}, Removed: removed, Servers: []uint64{self.ID}}
}

func infoOf(m *api.Member) disk.MemberInfo {
	return disk.MemberInfo{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs}
}

// MembersOf is the membership in a raft snapshot's state, by ID.
func MembersOf(s disk.State) []*api.Member {
	content, err := stateOf(s)
	if err != nil {
		return nil
	}
	return content.Roster.Members
}

// Members is the membership as this member knows it, by ID. Nobody may change
// what it gives.
func (m *Member) Members() []*api.Member { return m.machine.roster.list() }

// Identity is that of the data directory.
func (m *Member) Identity() disk.Identity { return m.identity }
