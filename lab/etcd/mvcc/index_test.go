package mvcc

import (
	"fmt"
	"math/rand"
	"testing"

	"quorumlab/lab/etcd/api"
)

// Stores that share an index must behave as if each had built its own, whatever the others do meanwhile.
func TestSharedIndexIsInvisible(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	step := func(s *Store) string {
		key := random.Intn(300)
		switch n := random.Intn(100); {
		case n == 0 && s.Rev() > max(s.CompactRev(), 0):
			return fmt.Sprint("compact ", s.Rev()-random.Int63n(s.Rev()-max(s.CompactRev(), 0)))
		case n < 15:
			return fmt.Sprintf("del k%d", key)
		case n < 20:
			return fmt.Sprintf("put k%d a + del k%d k%d1 + put k%d b", key, key, key, key)
		default:
			return fmt.Sprintf("put k%d %d", key, n)
		}
	}
	describe := func(s *Store) string {
		all := func(rev int64) string {
			return show(s.Range(&api.RangeRequest{Key: []byte{0}, RangeEnd: []byte{0}, Revision: rev}))
		}
		return fmt.Sprint(s.Hash(), s.Keys(), s.keys.Len(), s.Bytes(), all(0), all(max(s.CompactRev(), 1)))
	}
	restored := func(snap Snapshot) *Store {
		s := New()
		s.Restore(snap)
		return s
	}
	unshared := func(s *Store) *Store {
		snap, err := DecodeSnapshot(s.Snapshot().Encode())
		if err != nil {
			t.Fatal(err)
		}
		return restored(snap)
	}

	origin := New()
	for range 600 {
		run(t, origin, step(origin))
	}
	indexed := origin.Snapshot().Indexed()
	for member := range 5 {
		shared, own := restored(indexed), unshared(origin)
		for round := range 6 {
			if got, want := describe(shared), describe(own); got != want {
				t.Fatalf("member %d, round %d:\n got %s\nwant %s", member, round, got, want)
			}
			for range 40 {
				script := step(own)
				run(t, shared, script)
				run(t, own, script)
			}
			if own = unshared(own); round%2 == 0 {
				shared = restored(shared.Snapshot()) // a restart
			}
		}
	}
}

func TestRestoringAnIndexedSnapshotBuildsNoIndex(t *testing.T) {
	origin := New()
	for i := range 1000 {
		run(t, origin, fmt.Sprintf("put k%d v", i))
	}
	member := New()
	member.Restore(origin.Snapshot().Indexed())
	run(t, member, "put k1 w; put new v")
	if allocations := testing.AllocsPerRun(1, func() { New().Restore(member.Snapshot()) }); allocations > 100 {
		t.Errorf("a restart with 1,000 keys made %.0f allocations", allocations)
	}
}
