package disk

import "github.com/hashicorp/raft"

// What the database of a data directory knows beside its log: how far it is
// applied (etcd's consistent index). Entries up to there were committed.

// Applied notes that the log is applied up to an index. A dead process changes
// nothing.
func (h *Handle) Applied(index uint64) {
	h.dir.mu.Lock()
	defer h.dir.mu.Unlock()
	if !h.dead {
		h.dir.applied = index
	}
}

// Pack notes that the database is defragmented as it stands: a process that starts
// later finds it small.
func (d *Dir) Pack() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.packed = d.applied
}

// Packed is how far the log was applied when the database was defragmented last.
func (d *Dir) Packed() uint64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.packed
}

// Committed gives the entries of the log behind an index that are known to be
// committed. They must not be changed.
func (d *Dir) Committed(after uint64) []*raft.Log {
	d.mu.Lock()
	defer d.mu.Unlock()
	var logs []*raft.Log
	for _, l := range d.log[:d.synced] {
		if l.Index > after && l.Index <= d.applied {
			logs = append(logs, l)
		}
	}
	return logs
}

// Renew makes a snapshot the only content, as Put does, but keeps the term
// that the directory has come to.
func (d *Dir) Renew(id Identity, s *Snapshot) {
	d.mu.Lock()
	term := max(d.get64("CurrentTerm"), s.Meta.Term)
	d.mu.Unlock()
	d.Put(id, s)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.stable["CurrentTerm"] = encode64(term)
	d.applied = s.Meta.Index
}

// AppliedIndex returns the last index that was passed to Applied.
func (d *Dir) AppliedIndex() uint64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.applied
}

// LowerApplied forgets that the entries after an index were committed.
func (d *Dir) LowerApplied(index uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.applied = min(d.applied, index)
}

// Annotate stores a fact about the database that the log does not imply. It takes no time. A nil value deletes the fact.
func (d *Dir) Annotate(key string, value []byte) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if value == nil {
		delete(d.stable, key)
		return
	}
	d.stable[key] = value
}

// Annotation returns a value stored by Annotate, or nil.
func (d *Dir) Annotation(key string) []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.stable[key]
}

// LastTerm returns the term of the last entry, which decides elections together with Last.
func (d *Dir) LastTerm() (term uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if n := len(d.snapshots); n > 0 {
		term = d.snapshots[n-1].Meta.Term
	}
	if n := len(d.log); n > 0 {
		term = max(term, d.log[n-1].Term)
	}
	return term
}
