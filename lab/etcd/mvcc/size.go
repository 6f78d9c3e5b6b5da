package mvcc

import "bytes"

// etcd's database file is made of pages and begins with five, one of them free.
const (
	pageBytes  = 4096
	firstPages = 4
)

// A database file as etcd's would be for this store: a write needs new pages
// before the old ones are free, the file never shrinks by itself, and a
// compaction only makes pages free. Bytes of a page are not accounted for
// exactly; what one sees is the shape of it.

// Size is the size of the database file and how much of it is in use, in bytes.
func (s *Store) Size() (file, used int64) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	used = s.usedPages()
	return max(s.pages, used+1) * pageBytes, used * pageBytes
}

func (s *Store) usedPages() int64 { return firstPages + s.bytes/pageBytes }

// grow is called after a write of so many bytes.
func (s *Store) grow(written int64) {
	s.pages = max(s.pages, s.usedPages()+1+written/pageBytes)
}

// maxFreeBytes limits the memory for the content of free pages.
const maxFreeBytes = 1 << 20

// release leaves discarded revisions in the free pages. The newest ones overwrite the oldest.
func (s *Store) release(discarded []*Revision) {
	room := min(maxFreeBytes, (s.pages-s.usedPages())*pageBytes)
	first := len(discarded)
	for ; first > 0 && size(discarded[first-1]) <= room; first-- {
		room -= size(discarded[first-1])
	}
	free := bytes.Clone(s.free[max(0, int64(len(s.free))-room):]) // snapshots share the old slice
	for _, r := range discarded[first:] {
		free = append(append(free, r.KV.Key...), r.KV.Value...)
	}
	s.free = free
}

// Defragment makes the file as small as it can be.
func (s *Store) Defragment() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pages, s.free = 0, nil
}
