package cluster

import (
	"strings"
	"testing"
	"time"
)

// A data directory is its files: whatever is done to them with a shell, a member
// that starts on them goes on where they end.
func TestDataDirectoriesAreTheirFiles(t *testing.T) {
	for _, row := range []struct{ name, script, want string }{
		{"moved and back", "mv m1.etcd m1.old; ls -d m1.etcd 2>/dev/null; mv m1.old m1.etcd; lab start m1", "1"},
		{"moved", "mv m1.etcd /tmp/there; lab start m1 --data-dir=/tmp/there", "1"},
		{"moved with what is around it", "mkdir a; mv m1.etcd a/data; mv a b; lab start m1 --data-dir=b/data", "1"},
		{"copied and back", "cp -r m1.etcd copy; rm -rf m1.etcd; cp -r copy m1.etcd; lab start m1", "1"},
		{"its inside moved and back", "mv m1.etcd/member old; mkdir -p m1.etcd; mv old m1.etcd/member; lab start m1", "1"},
		{"an older copy", "cp -r m1.etcd copy; lab start m1; lab wait 3s; etcdctl put colour 2; lab stop m1; lab start m1 --data-dir=copy", "1"},
		{"a copy that went on", "lab start m1; lab wait 3s; etcdctl put colour 2; lab stop m1; cp -r m1.etcd copy; lab start m1 --data-dir=copy", "2"},
		{"moved away", "mv m1.etcd m1.old; lab start m1", ""},
		{"emptied", "rm -rf m1.etcd/*; lab start m1", ""},
		{"restored with the data directory alone", "etcdutl snapshot restore b.db --data-dir restored 2>/dev/null; lab start m1 --data-dir=restored", "1"},
		{"restored twice", "etcdutl snapshot restore b.db --data-dir r1 2>/dev/null; lab start m1 --data-dir=r1; lab wait 3s; etcdctl put colour 2; lab stop m1; etcdutl snapshot restore b.db --data-dir r2 2>/dev/null; lab start m1 --data-dir=r2", "1"},
	} {
		t.Run(row.name, func(t *testing.T) {
			tell(t, 1, func(s *story) {
				s.ok("etcdctl put colour 1; etcdctl snapshot save b.db 2>/dev/null; lab stop m1")
				s.ok("%s", row.script)
				s.until("up", func() bool { p := s.process(s.node("m1")); return p != nil && p.Joined() })
				if got := strings.TrimSpace(s.ok("etcdctl get colour --print-value-only")); got != row.want {
					t.Errorf("colour is %q, want %q", got, row.want)
				}
				s.ok("etcdctl put new 1")
				s.ticks(time.Second)
				if s.model.Keys("new") == nil {
					t.Error("a write after it was told to nobody")
				}
			})
		})
	}
}

// What is damaged or incomplete is said, and no member starts empty on it.
func TestDamagedDataDirectories(t *testing.T) {
	for _, row := range [][2]string{
		{"sed -i s/colour/colonr/ m1.etcd/member/wal/*.wal", "crc mismatch"},
		{"lab start m1 --snapshot-count=1; sleep 21; lab stop m1; rm m1.etcd/member/snap/db", "failed to recover v3 backend"},
		{"echo x > m1.etcd/member/snap/db", "failed to open database"},
		{"rm -r m1.etcd/member/wal", "has a database but no write-ahead log"},
	} {
		tell(t, 1, func(s *story) {
			s.ok("etcdctl put colour 1; lab stop m1; %s", row[0])
			s.refused(row[1], "lab start m1")
		})
	}
}

// A member that was restored without its URLs works alone; others cannot join it
// before it has an address that they can reach.
func TestRestoredAtLocalhost(t *testing.T) {
	tell(t, 1, func(s *story) {
		s.ok("etcdctl put colour 1; etcdctl snapshot save b.db 2>/dev/null; lab stop m1; etcdutl snapshot restore b.db --data-dir restored 2>/dev/null; lab start m1 --data-dir=restored")
		s.ticks(settled)
		if got := s.ok("etcdctl member list"); !strings.Contains(got, "8e9e05c52164694d, started, m1, http://localhost:2380, http://10.0.0.11:2379, false") {
			t.Errorf("it is %s", got)
		}
		s.refused("could not retrieve cluster information from the given URLs", "etcdctl member add m2 --peer-urls=http://10.0.0.12:2380 | grep ^ETCD_ > m2.env; set -a; . ./m2.env; set +a; lab start m2")
	})
}

// Two members with each other's directories are each other, as far as the cluster
// goes: IDs are in the data, not in the machine.
func TestExchangedDataDirectories(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ok("etcdctl put colour 1")
		one, two := s.id("m1"), s.id("m2")
		s.ok("lab stop m1; lab stop m2; mv m1.etcd x; mv m2.etcd m1.etcd; mv x m2.etcd; lab start m1 m2")
		s.ticks(10 * time.Second)
		if s.id("m1") != two || s.id("m2") != one {
			t.Errorf("m1 is %s and m2 is %s, want %s and %s", s.id("m1"), s.id("m2"), two, one)
		}
		s.ok("etcdctl put colour 2")
		readers := []string{"m1", "m2", "m3"}
		if leads := s.leaderName(); leads != "m3" { // these two look for each other where they are themselves
			readers = []string{leads, "m3"}
		}
		for _, name := range readers {
			if got, err := s.get("colour", false, name); err != nil || got != "2" {
				t.Errorf("%s reads %q, %v", name, got, err)
			}
		}
	})
}

// A member added under a name that another has cannot start: etcd counts members by name.
func TestSameNameTwice(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ticks(6 * time.Second)
		s.ok("etcdctl member add m3 --peer-urls=http://10.0.0.14:2380 | grep ^ETCD_ > m4.env")
		s.refused("member count is unequal", "set -a; . ./m4.env; set +a; lab start m4")
		s.ok("etcdctl member remove $(etcdctl member list | grep 0.14: | cut -d, -f1); etcdctl put k v")
	})
}

// The variables that `member add` prints start the new member, and no other.
func TestVariablesOfMemberAdd(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ticks(settled)
		s.ok("etcdctl member add m4 --peer-urls=http://10.0.0.14:2380 | grep ^ETCD_ > m4.env; set -a; . ./m4.env; set +a; lab start m4; lab wait 3s; lab kill m1; lab start m1; lab wait 3s")
		s.expectMembers("m1 m2 m3 m4")
	})
}

// Tools for files wait while a member has the database open, and go on when it has
// ended.
func TestOfflineToolsWaitForTheLock(t *testing.T) {
	tell(t, 1, func(s *story) {
		for _, tool := range []string{"defrag --data-dir m1.etcd", "snapshot status m1.etcd/member/snap/db", "hashkv m1.etcd/member/snap/db"} {
			if got := s.ok("timeout 5 etcdutl %s >/dev/null 2>err.txt; echo $?", tool); got != "124\n" {
				t.Errorf("etcdutl %s on a running member ends with %s", tool, got)
			}
			says := strings.Contains(s.ok("cat err.txt"), "waiting for etcd to close and release its lock on")
			if says != strings.HasPrefix(tool, "defrag") {
				t.Errorf("etcdutl %s says what it waits for: %v", tool, says)
			}
			s.ok("(sleep 2; lab stop m1) & timeout 5 etcdutl %s >/dev/null 2>&1 && lab start m1 && lab wait 3s", tool)
		}
	})
}

// Defragmented while it was stopped, a database is small at the next start, and one
// that was defragmented before a restart stays so.
func TestADefragmentedDatabaseStaysSmall(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ok("lab load --writes 100 --size 4000 >/dev/null; lab load --writes 100 --size 4000 >/dev/null; etcdctl compact $(etcdctl endpoint status -w fields | awk '/\"Revision\"/ {print $3}' | head -n 1)")
		size := func(of string) string {
			return strings.TrimSpace(s.ok("ETCDCTL_ENDPOINTS=http://%s:2379 etcdctl endpoint status -w fields | awk '/\"DBSize\"/ {print $3}'", of))
		}
		large := size("m1")
		s.ok("lab stop m1; etcdutl defrag --data-dir m1.etcd >/dev/null 2>&1; lab start m1; ETCDCTL_ENDPOINTS=http://m2:2379 etcdctl defrag; lab stop m2; lab start m2; lab stop m3; lab start m3; lab wait 3s")
		if m1, m2, m3 := size("m1"), size("m2"), size("m3"); m1 == large || m1 != m2 || m3 != large {
			t.Errorf("databases of %s bytes: m1 has %s after an offline defrag, m2 %s after one before its restart, and m3, which had none, %s", large, m1, m2, m3)
		}
		s.ok("lab until 'm1.defragmented and m2.defragmented and not m3.defragmented'")
	})
}

// A directory that was restored elsewhere is the member's once it starts on it, by
// whatever way it came there.
func TestARestoredDirectoryMayComeFromElsewhere(t *testing.T) {
	for _, way := range []string{"mv new m1.etcd; lab start m1", "cp -r new m1.etcd; lab start m1", "lab start m1 --data-dir=new"} {
		tell(t, 1, func(s *story) {
			s.ok("etcdctl put a b; etcdctl snapshot save x.db 2>/dev/null; lab kill m1; rm -rf m1.etcd")
			s.ok("etcdutl snapshot restore x.db --name m1 --data-dir new --initial-cluster m1=http://10.0.0.11:2380 --initial-advertise-peer-urls http://10.0.0.11:2380 2>/dev/null")
			s.ok("%s; lab until 'restored(m1) and restored(m1).rev == 2'", way)
		})
	}
}

func TestRestoredDescribesTheDirectoryInUse(t *testing.T) {
	tell(t, 1, func(s *story) {
		s.ok("etcdctl put a b; etcdctl snapshot save x.db 2>/dev/null; etcdutl snapshot restore x.db --data-dir old 2>/dev/null")
		s.ok("etcdctl put a c; etcdctl snapshot save x.db 2>/dev/null; etcdutl snapshot restore x.db --data-dir new 2>/dev/null")
		for _, start := range []struct{ dir, want string }{
			{"old", "restored(m1) and restored(m1).rev == 2"},
			{"empty", "not restored(m1)"},
			{"new", "restored(m1) and restored(m1).rev == 3"},
			{"m1.etcd", "not restored(m1)"},
			{"old", "restored(m1) and restored(m1).rev == 2"},
		} {
			s.ok("lab kill m1; lab start m1 --data-dir=%s; lab until 'm1.healthy and %s'", start.dir, start.want)
		}
	})
}
