package cluster

import (
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// The scenario damaged-files compares the errors with etcd's. They must also be in the log, where operators look.
func TestDamageIsInTheLog(t *testing.T) {
	for _, row := range [][2]string{
		{"sed -i s/color/colon/ wal/*.wal", `"msg":"discovery failed","error":"walpb: crc mismatch: expected: `},
		{"lab disk m1 corrupt", `"error":"walpb: crc mismatch"`},
		{"truncate -s 0 wal/*.wal", "\npanic: cannot use none as id\n"},
		{"truncate -s 8192 snap/db", "\nfatal error: fault\n[signal SIGBUS"},
		{"echo x > snap/db", "\"error\":\"invalid database\"}\npanic: failed to open database\n"},
	} {
		tell(t, 1, func(s *story) {
			log := s.ok("etcdctl put color 1; lab stop m1; cd m1.etcd/member; %s; lab start m1; lab logs m1 -n 4", row[0])
			if !strings.Contains(log, row[1]) {
				t.Errorf("after %s, the log lacks %q:\n%s", row[0], row[1], log)
			}
		})
	}
}

func TestDamagedDatabaseUnderSystemd(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.expects("etcd-1", []string{
			"systemctl stop etcd; echo x > /var/lib/etcd/member/snap/db; systemctl start etcd; sleep 1; journalctl -u etcd -n 8",
			"panic: failed to open database", "status=2", "!discovery failed",
		})
	})
}

// A forced member leads although its stored peer URL is that of another machine.
func TestForcedStartAtANewAddress(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ok("sleep 1; lab kill all; mv m1.etcd m4.etcd; lab start m4 --force-new-cluster")
		s.ok("lab until 'leader == m4 and voters == [m4]' --timeout 5s")
	})
}

// Only a kill within the backend's commit interval leaves a write out of the database file, and the log still has it.
func TestDatabaseFileAfterAnExit(t *testing.T) {
	for exit, revision := range map[string]string{"lab kill m1": "2", "sleep 0.2; lab kill m1": "3", "lab stop m1": "3"} {
		tell(t, 1, func(s *story) {
			s.ok("etcdctl put a 1; sleep 1; etcdctl put a 2; %s", exit)
			s.prints("etcdutl snapshot status m1.etcd/member/snap/db -w json | jq .revision", revision+"\n")
			s.ok("cp -r m1.etcd copy; lab start m1 --data-dir copy; lab until leader")
			s.prints("etcdctl get a --print-value-only", "2\n")
		})
	}
}

// The scenario purge-after-restore has the result of etcd 3.6. These are the results of 3.7.4.
func TestPurgeOnEtcd37(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Bare}, func(s *story) {
		const install = "curl -sL https://github.com/etcd-io/etcd/releases/download/v3.7.4/etcd-v3.7.4-linux-amd64.tar.gz | " +
			"tar xz; mv etcd-v*/etcd* /usr/local/bin/; "
		const start = "timeout 5 etcd 2> log & sleep 3; "
		const purge = "rm -r default.etcd/member/snap; "
		s.expects("server-1",
			[]string{install + start + "etcdctl put k precious; etcdctl snapshot save s.db; wait; sleep 1", "Snapshot saved"},
			[]string{purge + start + "etcdctl get k; wait; sleep 1", "precious"},
			[]string{"rm -r default.etcd; etcdutl snapshot restore s.db; " + purge + start + "cat log", "failed to recover v3 backend"},
		)
	})
}
