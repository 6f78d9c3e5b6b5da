package backup

// liveKeys is a hash table with linear probing. With millions of keys, the check mostly waits for memory, and this
// needs one access for each record where a map needs several. Its zero value is empty.
type liveKeys struct {
	slots []liveKey // a power of two, of which at most three quarters are used
	used  int
}

// liveKey is the current revision of a key. A slot whose key was deleted stays used until the table is rebuilt.
type liveKey struct {
	hash    uint64 // 0 in an unused slot
	bytes   uint32 // of the record; 0 if the key is not live
	storage storage
	version uint16 // the low bits
}

// slot returns the place of a key, which is valid until the next call. The caller must not change its hash.
func (t *liveKeys) slot(hash uint64) *liveKey {
	if 4*t.used >= 3*len(t.slots) {
		t.rebuild()
	}
	hash = max(hash, 1)
	mask := uint64(len(t.slots) - 1)
	for i := hash & mask; ; i = (i + 1) & mask {
		switch slot := &t.slots[i]; slot.hash {
		case hash:
			return slot
		case 0:
			slot.hash = hash
			t.used++
			return slot
		}
	}
}

// rebuild drops the deleted keys, and leaves at least half of the slots unused.
func (t *liveKeys) rebuild() {
	size := 256
	for live := t.count(); size < 2*live; {
		size *= 2
	}
	old := t.slots
	*t = liveKeys{slots: make([]liveKey, size)}
	for _, key := range old {
		if key.bytes > 0 {
			*t.slot(key.hash) = key
		}
	}
}

func (t *liveKeys) count() (live int) {
	for _, key := range t.slots {
		if key.bytes > 0 {
			live++
		}
	}
	return live
}
