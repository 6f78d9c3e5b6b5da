//go:build !wasip1

package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/author"
	"quorumlab/server/engine"
)

// trivialTask returns an exercise whose only step is to create a file, so that nothing but the audit can fail it.
func trivialTask(t *testing.T, cluster string) *exercises.Exercise {
	yaml := "title: T\nlesson: health\nminutes: 1\nlevel: 1\ncluster: " + cluster + "\nsteps:\n  - {id: done, title: Done, check: test -e /tmp/done}\n"
	e, err := exercises.Folder{FS: fstest.MapFS{
		"t/exercise.yaml": {Data: []byte(yaml)}, "t/task.md": {Data: []byte("Do it.\n")}, "t/solution.sh": {Data: []byte("touch /tmp/done\n")},
	}}.LoadOne("t")
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// auditCase requires that the audit stops a script with a message that has some phrases, or without any, that it passes.
func auditCase(name string, e *exercises.Exercise, script string, phrases ...string) attemptCase {
	return attemptCase{
		name:    name,
		forSeed: func(uint64) (*exercises.Exercise, string) { return e, script },
		problem: func(v *engine.Verdict) string {
			for _, phrase := range phrases {
				if seen := v.Steps[0].Seen; !strings.HasPrefix(seen, grader.RuleBroken) || !strings.Contains(seen, phrase) {
					return fmt.Sprintf("the feedback lacks %q: %s", phrase, seen)
				}
			}
			if len(phrases) == 0 && !v.Passed {
				return "it fails: " + v.Steps[0].Seen
			}
			return ""
		},
	}
}

// Each case also follows the repair that the feedback gives, after the audit has reported the damage.
func TestAuditNamesTheDamageTheCommandAndTheRepair(t *testing.T) {
	plain, node := trivialTask(t, "{members: 3}"), trivialTask(t, "{topology: kubeadm}")
	var cases []attemptCase
	for _, test := range []struct {
		e                    *exercises.Exercise
		command, damage, fix string
	}{
		{plain, "lab pause m2", "m2 has been paused", "lab resume m2"},
		{plain, "lab firewall m2 2379 drop", "dropping traffic to port 2379", "lab firewall m2 2379 accept"},
		{plain, "lab disk m3 slow 80ms", "80 ms for each sync", "lab disk m3 ok"},
		{node, "systemctl disable kubelet", "kubelet on controlplane has been unable to restart", "systemctl enable kubelet"},
		{node, "systemctl disable --now containerd", "containerd on controlplane has been stopped", "systemctl enable --now containerd"},
		{node, "iptables -A INPUT -p tcp --dport 6443 -j DROP", "port 6443", "iptables -D INPUT -p tcp -m tcp --dport 6443 -j DROP"},
		{node, "rm /etc/kubernetes/manifests/kube-scheduler.yaml", "no valid manifest", "kubeadm init phase control-plane scheduler"},
		{node, "chmod 644 /etc/kubernetes/pki/sa.key", "accessible to all users", "chmod 600 /etc/kubernetes/pki/sa.key"},
	} {
		script := "touch /tmp/done\n" + test.command + "\n"
		cases = append(cases,
			auditCase(test.command, test.e, script, test.damage, "you ran `"+test.command+"`", "`"+test.fix+"`"),
			auditCase(test.fix, test.e, script+"lab wait 100s\n"+test.fix+"\n"))
	}
	checkAttempts(t, 1, cases)
}

func TestAuditWritesThroughEachMember(t *testing.T) {
	e := trivialTask(t, "{members: 3}")
	e2 := trivialTask(t, "{members: 1}\nallow: {broken: {slow: all}}")
	checkAttempts(t, 1, []attemptCase{
		auditCase("a disk too slow for any write", e2, "touch /tmp/done\nlab disk m1 slow 20s\n", "A write through m1 fails"),
		auditCase("a disk that is only slow", e2, "touch /tmp/done\nlab disk m1 slow 300ms\n"),
		auditCase("a member that may be too slow", trivialTask(t, "{members: 3}\nallow: {broken: {slow: 1}}"),
			"touch /tmp/done\nlab disk follower slow 20s\n"),
		auditCase("a quota without room", e, "lab stop m1\nlab start m1 --quota-backend-bytes=1\nsleep 5\ntouch /tmp/done\n",
			"A write through m1 fails", "database space exceeded"),
	})
}

func TestAMemberThatMayBeDownMustBeAbleToReturn(t *testing.T) {
	e := trivialTask(t, "{members: 3}\nallow: {broken: {member: 1}}")
	const update = `etcdctl member update $(lab members | awk '$1 == "m3" {print $2}') --peer-urls=http://10.0.0.13:2390` + "\n"
	const stop, finish = "lab stop m3\n", "touch /tmp/done\n"
	checkAttempts(t, 1, []attemptCase{
		auditCase("only down", e, stop+finish),
		auditCase("a wrong peer URL", e, update+stop+finish, "10.0.0.13:2390", "you ran `etcdctl member update"),
		auditCase("a wrong peer URL of a running member", e, update+finish, "10.0.0.13:2390", "you ran `etcdctl member update"),
		auditCase("wiped", e, stop+"lab wipe m3\n"+finish, "data directory of m3"),
		auditCase("a full disk", e, stop+"lab disk m3 full\n"+finish, "disk of m3"),
		auditCase("a second one, later", e, stop+"sleep 1\nlab stop m1\n"+finish, "Run `lab start m1`"),
	})
}

func TestAuditFindsWhatNoOpenConnectionShows(t *testing.T) {
	plain, node := trivialTask(t, "{members: 3}"), trivialTask(t, "{topology: kubeadm}")
	const finish, pki = "\ntouch /tmp/done\n", "/etc/kubernetes/pki/"
	checkAttempts(t, 1, []attemptCase{
		auditCase("the client URL of another member", plain,
			"lab stop m3\nlab start m3 --advertise-client-urls=http://10.0.0.12:2379\nsleep 3"+finish, "m3 has been advertising", "you ran"),
		auditCase("loopback blocked", node, "iptables -I INPUT -d 127.0.0.1 -p tcp --dport 2379 -j REJECT"+finish, "port 2379"),
		auditCase("a probe of another machine", node,
			"sed -i 's/host: 10.0.0.11/host: 10.0.0.31/' /etc/kubernetes/manifests/kube-apiserver.yaml\nsleep 40"+finish, "A probe of kube-apiserver"),
		auditCase("a certificate that no process reads", node, "rm "+pki+"etcd/healthcheck-client.crt"+finish, "healthcheck-client.key", "you ran"),
		auditCase("many public keys", node, "chmod 644 "+pki+"etcd/*"+finish, "4 private keys", "`chmod 600 "+pki+"etcd/*.key`"),
	})
}

func TestAuditRehearsesEachStart_slow(t *testing.T) {
	e := trivialTask(t, "{topology: external}")
	etcd := func(command string) string { return "ssh etcd-2 '" + command + "'\ntouch /tmp/done\n" }
	const settings = " /etc/etcd/etcd.env"
	checkAttempts(t, 1, []attemptCase{
		auditCase("a harmless setting", e, etcd("echo ETCD_SNAPSHOT_COUNT=5000 >>"+settings)),
		auditCase("started by cron", e, etcd("systemctl disable etcd; echo @reboot root systemctl start etcd > /etc/cron.d/etcd; reboot")+"sleep 30\n"),
		auditCase("a reboot", e, etcd("reboot")),
		auditCase("invalid timeouts", e, etcd("echo ETCD_ELECTION_TIMEOUT=1 >>"+settings), "etcd on etcd-2", "--election-timeout", "you ran"),
		auditCase("a forced start", e, etcd("echo ETCD_FORCE_NEW_CLUSTER=true >>"+settings), "would remove all other members"),
		auditCase("another data directory", e, etcd("echo ETCD_DATA_DIR=/var/lib/other >>"+settings), "/var/lib/other"),
		auditCase("another port", e, etcd("echo ETCD_LISTEN_PEER_URLS=https://10.0.0.12:2390 >>"+settings), "no longer listen"),
		auditCase("another owner", e, etcd("chown -R root /var/lib/etcd"), "permission denied"),
		auditCase("no unit", e, etcd("mv /etc/systemd/system/etcd.service /tmp"), "etcd.service was not found"),
		auditCase("another CA", e, "scp /etc/kubernetes/pki/ca.crt etcd-2:/tmp\n"+etcd("echo ETCD_PEER_TRUSTED_CA_FILE=/tmp/ca.crt >>"+settings),
			"TLS handshake"),
	})
}

// A catalog entry that breaks nothing would let the probe report success without having tested anything.
func TestAuditRejectsEveryDamageOfTheCatalog_slow(t *testing.T) {
	var cases []attemptCase
	tried := map[string]bool{}
	for _, cluster := range []string{"{members: 3}", "{members: 3, tls: true}", "{topology: external}", "{topology: stacked}"} {
		e := trivialTask(t, cluster)
		for _, a := range author.Sabotage(e, 1) {
			name := fmt.Sprint(e.World.HasComputers(), a.Changes)
			if !tried[name] && !strings.Contains(name, "data deleted") {
				tried[name] = true
				cases = append(cases, auditCase(cluster+" "+a.Changes[0], e, a.Script(), ". "))
			}
		}
	}
	checkAttempts(t, 1, cases)
}

// The member list has the new peer URLs, but server-2 has not heard of them, and the others still read their dead streams.
func TestAuditNamesAMemberThatDialsAnOldAddress(t *testing.T) {
	e, err := exercises.Find("new-addresses")
	if err != nil {
		t.Fatal(err)
	}
	const script = `for n in 1 2 3; do ssh server-$n "ip addr add 10.0.0.1$n/24 dev eth0
  sed -i 's/10.0.0.1/10.0.0.5/g; /LISTEN_PEER/s/10.0.0.5./0.0.0.0/' /etc/etcd/etcd.env; systemctl restart etcd"; done; sleep 10
ssh server-2 'for end in dport sport; do iptables -A INPUT -p tcp --$end 2380 -j DROP; done'; sleep 5
for n in 1 2 3; do etcdctl member update $(etcdctl member list | grep server-$n | cut -d, -f1) --peer-urls http://10.0.0.5$n:2380; done
sleep 1; for n in 1 2 3; do ssh server-$n "ip addr del 10.0.0.1$n/24 dev eth0; iptables -F"; done; sleep 90
`
	checkAttempts(t, 1, []attemptCase{{
		name:    "old address",
		forSeed: func(uint64) (*exercises.Exercise, string) { return e, script },
		problem: func(v *engine.Verdict) string {
			if seen := v.Steps[2].Seen; !strings.Contains(seen, "which server-2 still dials, has been missing") {
				return "the feedback is: " + seen
			}
			return ""
		},
	}})
}
