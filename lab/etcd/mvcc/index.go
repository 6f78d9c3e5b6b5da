package mvcc

import "github.com/google/btree"

// Indexed returns the snapshot with an index of its keys. Stores that restore it share that index, and copy only the
// parts that they change, so a second member costs almost no time or memory. Their own snapshots inherit the index
// until the next compaction.
func (snap Snapshot) Indexed() Snapshot {
	base := New()
	base.isBase, snap.base = true, nil
	base.Restore(snap)
	snap.base, snap.Revisions = base, base.log[:len(base.log):len(base.log)]
	return snap
}

// rebuild derives the index, the hash and the number of keys from the log.
func (s *Store) rebuild() {
	indexed := s.inherit()
	spare := &history{}
	for _, r := range s.log[indexed:] {
		// Inserting first takes one search of the tree, where looking first takes two for a new key.
		h := spare
		*h = history{key: r.KV.Key, shared: s.isBase}
		old, found := s.keys.ReplaceOrInsert(h)
		switch {
		case !found:
			spare = &history{}
		case old.shared && !s.isBase:
			h.revs, spare = old.revs[:len(old.revs):len(old.revs)], &history{}
		default:
			h.revs, spare = old.revs, old
		}
		if found && !old.deleted {
			s.live--
		}
		if !r.Tombstone {
			s.live++
		}
		h.setRevs(append(h.revs, r))
		s.addHash(r)
	}
}

// inherit starts the index from that of the base if the log begins with the base's, and otherwise empty. It returns how
// many revisions the index has.
func (s *Store) inherit() int {
	base := s.base
	if base == nil || !beginsWith(s.log, base.log) {
		s.base, s.keys, s.hash, s.live = nil, btree.NewG(32, lessKey), startHash(), 0
		return 0
	}
	base.mu.Lock() // Clone changes the original
	defer base.mu.Unlock()
	s.keys, s.hash, s.live = base.keys.Clone(), base.hash, base.live
	return len(base.log)
}

func beginsWith(log, prefix []*Revision) bool {
	for i, r := range prefix {
		if i == len(log) || log[i] != r {
			return false
		}
	}
	return true
}

// replace gives a key a new history with a copy of revs.
func (s *Store) replace(key []byte, revs []*Revision) *history {
	h := &history{key: key}
	h.setRevs(append([]*Revision(nil), revs...))
	s.keys.ReplaceOrInsert(h)
	return h
}

// unindex removes what a compaction has discarded, which for each key is the beginning of its history.
func (s *Store) unindex(discarded []*Revision) {
	for i := len(discarded) - 1; i >= 0; i-- { // the newest revision of a key takes the older ones with it
		r := discarded[i]
		s.probe.key = r.KV.Key
		h, found := s.keys.Get(&s.probe)
		for n := 0; found && n < len(h.revs) && h.revs[n].Main <= r.Main; n++ {
			if h.revs[n] != r {
				continue
			}
			if rest := h.revs[n+1:]; len(rest) > 0 {
				s.replace(rest[0].KV.Key, rest)
			} else {
				s.keys.Delete(h)
			}
		}
	}
}
