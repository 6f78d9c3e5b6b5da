package mvcc

// Snapshot is the content of a store at one instant. It shares the store's
// revisions, which never change, and costs no copy.
type Snapshot struct {
	Revisions []*Revision // in order
	Rev       int64       // newest revision
	Compact   int64       // -1: never compacted
	Free      []byte      // keys and values that were compacted, but stay in the file until it is defragmented

	base *Store // see Indexed
}

// Snapshot captures the store as it is.
func (s *Store) Snapshot() Snapshot {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return Snapshot{Revisions: s.log[:len(s.log):len(s.log)], Rev: s.rev, Compact: s.compact, Free: s.free, base: s.base}
}

// Restore makes the store what the snapshot holds.
func (s *Store) Restore(snap Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.log = append([]*Revision(nil), snap.Revisions...)
	s.rev, s.compact, s.free, s.base = snap.Rev, snap.Compact, snap.Free, snap.base
	s.bytes, s.pages = 0, 0
	for _, r := range s.log {
		s.bytes += size(r)
	}
	s.rebuild()
}
