package member

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"quorumlab/internal/backup/bolt"
	"quorumlab/internal/etcdversion"
	"quorumlab/lab/disk"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
)

// A member rebuilds its store from its raft snapshot and log at every start. A database file that differs from them,
// because it was damaged or replaced, is stored as an override: the store's content at one log index.

// Keys of the data directory's annotations.
const (
	overrideKey   = "DatabaseOverride"
	rebuildingKey = "Rebuilding" // the log was discarded on purpose, and the leader must send it again
	gapKey        = "LogGap"     // the member once skipped entries by installing a snapshot from the leader
	killedKey     = "Killed"     // the process was killed when its database file had reached this index
	restoredKey   = "Restored"   // the log continues a restored database, whose keys are in no entry
	noDatabaseKey = "NoDatabase" // the next process starts with an empty database, and fills it from the log
	versionKey    = "ClusterVersion"
)

var errNoDatabase = event.CauseDamagedDB.Wrap(tool.Crash{
	Level: "panic", Caller: "etcdserver/bootstrap.go:420", Message: "failed to recover v3 backend from snapshot",
	Err: "failed to find database snapshot file (snap: snapshot file doesn't exist)",
})

var errRestoredLogShortened = event.CauseDamagedDB.Wrap(errors.New("without member/snap, a real member would start " +
	"without its restored keys; the lab does not simulate that once it has discarded old log entries"))

// MarkRestored notes that a data directory was made from a snapshot file.
func MarkRestored(dir *disk.Dir) { dir.Annotate(restoredKey, []byte{1}) }

// LostRestoredData reports whether the member has replayed a restored log into an empty database.
func (i Inspection) LostRestoredData() bool {
	first, _ := i.m.cfg.Dir.Extent()
	return first == 1 && i.m.cfg.Dir.Annotation(restoredKey) != nil
}

// unreadable is how etcd exits at an error of snapfile.Read.
func unreadable(err error) error {
	crash := tool.Crash{Level: "panic", Caller: "backend/backend.go:205", Message: "failed to open database", Err: err.Error()}
	if errors.As(err, new(bolt.Panic)) {
		crash = tool.Crash{Message: "panic: " + err.Error()}
	} else if errors.Is(err, bolt.ErrFault) {
		crash = tool.Crash{Message: tool.BusError}
	}
	return event.CauseDamagedDB.Wrap(crash)
}

func overrideIn(dir *disk.Dir) *state {
	if encoded := dir.Annotation(overrideKey); encoded != nil {
		if s, err := decodeState(encoded); err == nil {
			return &s
		}
	}
	return nil
}

func (m *machine) applyOverride(applied uint64) {
	if m.override != nil && m.override.Index <= applied {
		m.store.Restore(m.override.Store)
		m.override = nil
	}
}

// FlipBit silently corrupts the value of a key in a data directory. running is the process that has it open, or nil.
func FlipBit(dir *disk.Dir, running *Member, key string) (damaged api.KeyValue, err error) {
	var m *machine
	if running != nil {
		m = running.machine
	} else if m, _, _, err = replay(dir); err != nil {
		return damaged, err
	}
	if damaged, err = m.store.FlipBit([]byte(key)); err != nil {
		return damaged, err
	}
	index, _ := m.applied()
	dir.Annotate(overrideKey, state{Index: index, Store: m.store.Snapshot()}.Encode())
	return damaged, nil
}

// OpenDir assembles a data directory from its write-ahead log, raft snapshot file and database file. The last two are
// empty if they are missing.
//
// Without the snapshot, etcd 3.5 and 3.6 replay the log from its beginning, so a restored member that has also lost its
// database keeps only the writes since the restore. The lab discards old entries much sooner than etcd does; if they are
// gone, a member whose replay would have lost nothing gets the same result from the leader instead.
func OpenDir(version etcdversion.Version, wal *disk.Content, snapshot, database []byte) (*disk.Dir, error) {
	lostSnapshot := wal.Snapshot != nil && len(snapshot) == 0
	if lostSnapshot && version.Minor >= 7 && len(database) == 0 {
		return nil, errNoDatabase
	}
	restored := slices.ContainsFunc(wal.Stable, func(s disk.Setting) bool { return s.Key == restoredKey })
	lostRestore := lostSnapshot && restored && len(database) == 0
	if lostRestore && firstIndex(wal) == FoundingEntries+1 {
		prependFounding(wal)
	}
	rebuilding := lostSnapshot && firstIndex(wal) > 1
	if lostSnapshot {
		wal.Snapshot = nil
	}
	if rebuilding {
		wal.Log, wal.Applied, wal.Packed = nil, 0, 0
	}
	dir := disk.DirOf(wal, disk.Encoded(snapshot))
	if rebuilding && dir.Annotation(gapKey) != nil {
		return nil, errors.New("failed to read WAL, cannot be repaired: wal: slice bounds out of range")
	}
	if rebuilding && lostRestore {
		return nil, errRestoredLogShortened
	}
	if rebuilding {
		dir.Annotate(rebuildingKey, []byte{1})
	}
	dir.Annotate(overrideKey, nil)
	switch {
	case len(database) == 0 && wal.Snapshot != nil:
		return nil, errNoDatabase
	case len(database) == 0:
		forgetLastCommit(dir, 0)
		dir.Annotate(noDatabaseKey, []byte{1})
		return dir, nil
	case bytes.Equal(database, DatabaseOf(dir)):
		return dir, nil
	}
	return dir, overrideWith(dir, database)
}

// firstIndex returns where the entries of a log that has a snapshot begin.
func firstIndex(wal *disk.Content) uint64 {
	if len(wal.Log) == 0 {
		return wal.Snapshot.Index + 1
	}
	return wal.Log[0].Index
}

// prependFounding adds the entries that a restore's snapshot stands for. As in etcdutl 3.6's saveWALAndSnap, they have
// the members and no keys.
func prependFounding(wal *disk.Content) {
	var records []disk.Record
	for _, l := range foundingLog(wal.Members) {
		records = append(records, disk.Record{Index: l.Index, Term: l.Term, Type: uint32(l.Type), Data: l.Data})
	}
	wal.Log = append(records, wal.Log...)
}

// forgetLastCommit is for a directory whose database file has gone back to an index. etcd flushes its commit index to
// the log only with the next entry, so after a kill, only the database showed that the last entry was committed.
func forgetLastCommit(dir *disk.Dir, index uint64) {
	if dir.Annotation(killedKey) != nil && dir.Last() > 0 {
		dir.LowerApplied(max(index, dir.Last()-1))
	}
	dir.Annotate(killedKey, nil)
}

// DoubtLastCommit prepares the directory of a killed member for a leader that has another entry in place of its last
// one. etcd's log does not yet say that the entry was committed, so the leader replaces it. If the database file has
// the old entry's effect, the member skips the new one, and serves other data than its peers from then on.
func DoubtLastCommit(dir *disk.Dir) {
	killed := dir.Annotation(killedKey)
	if len(killed) != 8 || dir.AppliedIndex() != dir.Last() {
		return
	}
	if binary.BigEndian.Uint64(killed) == dir.Last() {
		m, index, _, err := replay(dir)
		if err != nil {
			return
		}
		dir.Annotate(overrideKey, state{Index: index, Store: m.content().Store}.Encode())
	}
	dir.LowerApplied(dir.Last() - 1)
}

func overrideWith(dir *disk.Dir, database []byte) error {
	file, err := snapfile.Read(database)
	if err != nil {
		return unreadable(err)
	}
	if s := dir.LatestSnapshot(); s != nil {
		if base, err := stateOf(s.State); err != nil || file.Index < base.Index {
			return errNoDatabase
		}
	}
	store := mvcc.Snapshot{Rev: file.Latest(), Compact: cmp.Or(file.CompactRevision, -1)}
	for r := range file.Revisions() {
		store.Revisions = append(store.Revisions, &mvcc.Revision{Main: r.Main, Sub: r.Sub, Tombstone: r.Tombstone, KV: *r.KV})
	}
	forgetLastCommit(dir, file.Index)
	dir.Annotate(overrideKey, state{Index: file.Index, Store: store}.Encode())
	return nil
}
