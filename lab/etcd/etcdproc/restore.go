package etcdproc

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/event"
)

// Restore makes the data directory of a member whose raft log begins with a snapshot of the restored key space, as
// etcdutl leaves one (term 1, an index for each founding member). founding goes into its identity.
func (rt *Runtime) Restore(path string, plan etcdutl.RestorePlan, founding uint64) error {
	id := disk.Identity{
		ClusterID: plan.ClusterID, MemberID: plan.ID, Founding: founding,
		History: fmt.Sprintf("%x"+restoredMark+"%x", plan.ClusterID, plan.Hash),
	}
	var servers raft.Configuration
	for _, m := range plan.Members {
		info := disk.MemberInfo{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs}
		id.Members = append(id.Members, info)
		servers.Servers = append(servers.Servers, member.Server(info))
	}
	// As in etcd, the log ends where a founder's first entries do. A restored member therefore follows members that have
	// the same cluster ID but other data, and nothing notices.
	const index = member.FoundingEntries
	dir := disk.NewDir()
	dir.Put(id, &disk.Snapshot{
		Meta: raft.SnapshotMeta{
			Version: raft.SnapshotVersionMax, ID: fmt.Sprintf("%016x-%016x", 1, len(plan.Members)),
			Index: index, Term: 1,
			Configuration: servers, ConfigurationIndex: 1,
		},
		State: member.RestoredState(index, rt.restores.storeOf(plan), plan.Meta),
	})
	member.MarkRestored(dir)
	if err := rt.mountDir(dir, path, separateWAL(path, plan.WALDir)); err != nil {
		return err
	}
	if n := rt.ownerOf(path); n != nil {
		n.corrupt = false
		rt.tellRestored(n, dir)
	}
	return nil
}

// restores lets the members that are restored from one file share its parsed form and its key space.
type restores struct {
	files snapfile.ImportCache

	mu     sync.Mutex
	source *snapfile.File // of store
	store  mvcc.Snapshot
}

// SnapshotCache returns the cache through which this simulation reads snapshot files.
func (rt *Runtime) SnapshotCache() *snapfile.ImportCache { return &rt.restores.files }

func (r *restores) storeOf(plan etcdutl.RestorePlan) mvcc.Snapshot {
	r.mu.Lock()
	defer r.mu.Unlock()
	if plan.Source != nil && plan.Source == r.source && plan.Revision == r.store.Rev && plan.Compact == r.store.Compact {
		return r.store
	}
	r.source, r.store = plan.Source, mvcc.Snapshot{Rev: plan.Revision, Compact: plan.Compact}
	for rev := range plan.Revisions {
		r.store.Revisions = append(r.store.Revisions,
			&mvcc.Revision{Main: rev.Main, Sub: rev.Sub, Tombstone: rev.Tombstone, KV: *rev.KV})
	}
	r.store = r.store.Indexed()
	return r.store
}

// restoredMark is in the name of a history that began with a restored snapshot.
const restoredMark = " restored "

// tellRestored tells, once, that the directory of a member was made from a snapshot.
// That may have happened elsewhere: it was moved here, or the member is started on it.
func (rt *Runtime) tellRestored(n *Node, dir *disk.Dir) {
	id, s := dir.Identity(), dir.LatestSnapshot()
	if _, last := dir.Extent(); n.restored == dir || last > 0 || s == nil || id == nil || !strings.Contains(id.History, restoredMark) {
		return
	}
	n.restored = dir
	rev, _ := member.Content(s.State, 0)
	restored := event.SnapshotEvent{
		Member: n.name, Action: "restored", Index: s.Meta.Index, Term: s.Meta.Term, Rev: rev,
		DataDirNumber: id.Founding, ClusterSize: len(id.Members),
	}
	for _, m := range id.Members {
		if m.ID == id.MemberID {
			restored.PeerURLs = strings.Join(m.PeerURLs, ",")
		}
	}
	rt.Emit(restored.Flat())
}

// Defragmented implements etcdutl.Restorer.
func (rt *Runtime) Defragmented(path string) {
	rt.mu.Lock()
	dir := rt.dirs[path]
	rt.mu.Unlock()
	if dir == nil {
		return
	}
	file, used := member.DefragmentDir(dir)
	if n := rt.ownerOf(path); n != nil {
		rt.Emit(event.DBEvent{Member: n.name, Action: "defragmented", Bytes: file, UsedBytes: used}.Flat())
	}
}

// DatabaseSize implements etcdutl.Storage.
func (rt *Runtime) DatabaseSize(path string) (file, used int64) {
	if dir := rt.dirAt(path); dir != nil && !dir.Empty() {
		return member.DatabaseSize(dir)
	}
	return 0, 0
}

// TransferTime implements etcdutl.Storage. A directory that belongs to no member is on a fast disk.
func (rt *Runtime) TransferTime(path string, bytes int64) time.Duration {
	if n := rt.ownerOf(path); n != nil {
		return n.Machine.Disk.TransferTime(bytes)
	}
	return disk.New(time.Millisecond).TransferTime(bytes)
}

// DataDirExists implements etcdutl.Restorer.
func (rt *Runtime) DataDirExists(path string) bool {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	d := rt.dirs[path]
	return d != nil && !d.Empty()
}

// Locked implements etcdutl.Restorer.
func (rt *Runtime) Locked(file string) bool {
	tree, inside, _ := rt.files.Mounted(file)
	d, ok := tree.(*dataDir)
	return ok && inside == "member/snap/"+dbFile && d.inUse()
}

// ownerOf is the member that is started on a data directory, or nil.
func (rt *Runtime) ownerOf(path string) *Node {
	for _, n := range rt.Nodes() {
		if n.dataDir == path {
			return n
		}
	}
	return nil
}
