package cluster

import (
	"testing"
	"time"

	"quorumlab/lab/event"
)

// Each member tells how large its database file is when that changes:
// defragmented, only that member's shrinks.
func TestDatabaseFileIsTold(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ok("for i in $(seq 1 60); do etcdctl put k $(printf '%%04000d' $i); done; etcdctl compaction 61")
		s.ticks(time.Second)
		full := s.files()
		s.ok("ETCDCTL_ENDPOINTS=%s etcdctl defrag", s.endpoints("m2")[0])
		now := s.files()
		for _, name := range s.names() {
			if grew, shrank := full[name] > 100_000, now[name] < full[name]/2; !grew || shrank != (name == "m2") {
				t.Errorf("%s: %d bytes, then %d", name, full[name], now[name])
			}
		}
	})
}

// files are the sizes of the database files, in bytes, as they were told last.
func (s *story) files() map[string]int64 {
	sizes := map[string]int64{}
	for _, e := range s.events {
		if e.Type == event.DB {
			sizes[e.Member] = e.Bytes
		}
	}
	return sizes
}
