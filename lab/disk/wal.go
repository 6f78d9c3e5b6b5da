package disk

import (
	"bytes"

	"github.com/hashicorp/raft"
)

// WAL is a Handle whose writes return immediately and share one later fsync, as in etcd's write-ahead log. Its user
// must not reveal a write to anyone before that fsync has ended. It does not call Watcher.Term and Watcher.Voted.
type WAL struct {
	*Handle

	// Since the last Flush; guarded by dir.mu.
	reports []func()
	written int
}

// StoreLog implements raft.LogStore.
func (w *WAL) StoreLog(log *raft.Log) error { return w.StoreLogs([]*raft.Log{log}) }

// StoreLogs implements raft.LogStore.
func (w *WAL) StoreLogs(logs []*raft.Log) error {
	w.lock()
	defer w.dir.mu.Unlock()
	if len(logs) > 0 {
		w.written += w.append(logs)
		w.reports = append(w.reports, func() { w.announce(logs) })
	}
	return nil
}

// DeleteRange implements raft.LogStore.
func (w *WAL) DeleteRange(low, high uint64) error {
	if report := w.delete(low, high); report != nil {
		w.lock()
		defer w.dir.mu.Unlock()
		w.reports = append(w.reports, report)
	}
	return nil
}

// Set implements raft.StableStore.
func (w *WAL) Set(key, value []byte) error {
	w.lock()
	defer w.dir.mu.Unlock()
	w.dir.stable[string(key)] = bytes.Clone(value)
	return nil
}

// SetUint64 implements raft.StableStore.
func (w *WAL) SetUint64(key []byte, v uint64) error { return w.Set(key, encode64(v)) }

// Flush hands the writes so far to the kernel, where they survive the process, and returns the function that waits for
// their fsync. That function ends its goroutine if the disk is full or the process is dead.
func (w *WAL) Flush() (sync func()) {
	_, full := w.disk.State()
	w.dir.mu.Lock()
	defer w.dir.mu.Unlock()
	reports, written := w.reports, w.written
	w.reports, w.written = nil, 0
	if !w.dead && !full {
		w.dir.synced = len(w.dir.log)
	}
	return func() {
		if full {
			w.failFull()
		}
		w.fsync(written)
		w.lock()
		w.dir.mu.Unlock()
		for _, report := range reports {
			report()
		}
	}
}

// Term returns the term of an entry, or 0 if neither the log nor the latest snapshot has it. Unlike the methods that
// raft calls, it returns even if the process is dead.
func (w *WAL) Term(index uint64) (term uint64, inSnapshot bool) {
	d := w.dir
	d.mu.Lock()
	defer d.mu.Unlock()
	if n := len(d.snapshots); n > 0 && d.snapshots[n-1].Meta.Index == index {
		return d.snapshots[n-1].Meta.Term, true
	}
	if index < d.first || index-d.first >= uint64(len(d.log)) {
		return 0, false
	}
	return d.log[index-d.first].Term, false
}
