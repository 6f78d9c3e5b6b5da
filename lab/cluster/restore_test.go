package cluster

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"

	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/recording"
)

// tellRestored runs a test on a cluster that was restored from an imported file.
func tellRestored(t *testing.T, members int, file []byte, test func(s *story)) {
	synctest.Test(t, func(t *testing.T) {
		w, err := New(recording.World{Members: members}, func([]byte) {})
		if err != nil {
			t.Fatal(err)
		}
		for _, piece := range recording.SnapshotInputs(file) {
			if err := w.Input(piece.Data); err != nil {
				t.Fatal(err)
			}
		}
		s := &story{World: w, t: t}
		s.until("the cluster is ready", w.Ready)
		defer s.Close()
		s.runLong(strings.Join(testsnapshot.RestoreScript(members), "\n"))
		test(s)
	})
}

func TestRestoredMembersShareMemoryButNotDamage(t *testing.T) {
	tellRestored(t, 3, testsnapshot.Shape{Keys: 200, Updates: 100, ValueBytes: 8}.File(), func(s *story) {
		first := func(name string) any {
			return s.etcd.Process(s.etcd.Node(name)).Inspect().Store().Snapshot().Revisions[0]
		}
		if first("m1") != first("m3") {
			t.Error("each member has its own copy of the revisions")
		}
		const hashes = "sleep 1; etcdctl endpoint hashkv --cluster -w json | jq '[.[].HashKV.hash] | unique | length'"
		key := testsnapshot.Key(0)
		s.run("etcdctl put "+key+" new; etcdctl compact 250; "+hashes, "OK\ncompacted revision 250\n1\n")
		if err := s.FlipBit("m2", key); err != nil {
			t.Fatal(err)
		}
		s.run(hashes, "2\n")
	})
}

// BenchmarkRestoredHeap measures the live heap, without the file, of restored clusters that have taken a write. The
// differences between its rows are the constants of lab/etcd/snapfile/transfer_memory.go. Run it with -benchtime 1x.
func BenchmarkRestoredHeap(b *testing.B) {
	const n = 100_000
	live := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	for _, shape := range []testsnapshot.Shape{
		{Keys: 1}, {Keys: 1, Updates: n}, {Keys: n}, {Keys: n, ValueBytes: 500}, {Keys: n, Leases: 1}, {Keys: n, Leases: n},
	} {
		for _, members := range []int{1, 5} {
			name := fmt.Sprintf("keys=%d,updates=%d,value=%d,leases=%d,members=%d",
				shape.Keys, shape.Updates, shape.ValueBytes, shape.Leases, members)
			b.Run(name, func(b *testing.B) {
				file := shape.File()
				before := live()
				tellRestored(&testing.T{}, members, file, func(s *story) {
					s.runLong("etcdctl put a b; sleep 1")
					b.ReportMetric(float64(live()-before-int64(len(file)))/1e6, "MB")
				})
				runtime.KeepAlive(file)
			})
		}
	}
}

// On etcd, about a third of the forced starts next to a running leader lose their first announcement; see operations-1/09.
func TestAForcedStartCanWaitForTheOldLeader(t *testing.T) {
	waits := func(isolate bool) (waited bool) {
		tell(t, 3, func(s *story) {
			member := s.follower()
			if isolate {
				s.ok("lab partition %s", member)
			}
			s.ok("lab stop %[1]s; lab start %[1]s --force-new-cluster; sleep 4", member)
			waited = !s.process(s.node(member)).Joined()
			s.ok("sleep 4; etcdctl --endpoints=%s put k v", s.endpoints(member)[0])
		})
		return waited
	}
	seen := map[bool]bool{}
	for try := 0; try < 50 && len(seen) < 2; try++ {
		seen[waits(false)] = true
	}
	if len(seen) < 2 {
		t.Errorf("every start had the same outcome: %v", seen)
	}
	for range 5 {
		if waits(true) {
			t.Fatal("a member that cannot reach the old leader waited for it")
		}
	}
}
