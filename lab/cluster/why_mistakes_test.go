package cluster

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

const (
	saveAndWipe  = "etcdctl put a 1" + atM1 + "; etcdctl snapshot save s.db" + atM1 + "; lab stop all; lab wipe all"
	saveAndWrite = "etcdctl put a 1; etcdctl snapshot save s.db" + atM1 + "; etcdctl put a 2; etcdctl put b 2; sleep 1"
	restoreEach  = "for i in 1 2 3; do etcdutl snapshot restore s.db --data-dir m$i.etcd"
	asMember     = " --name m$i --initial-advertise-peer-urls http://10.0.0.1$i:2380" +
		" --initial-cluster m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380"
	thenStart = "; done; lab start all; sleep 4"
)

func restoreOf(numbers string) string {
	return strings.Replace(restoreEach, "1 2 3", numbers, 1) + asMember
}

var mistakes = []whyScenario{
	{"refused before a request", recording.World{Members: 3}, []whyStep{
		explains("etcdctl put a 1; etcdctl snapshot save s.db", "command", "`ETCDCTL_ENDPOINTS=http://10.0.0.11:2379`"),
		askWhy("saved no snapshot"),
		explains("etcdctl snapshot save s.db || etcdctl snapshot save s.db"+atM1, "command"),
		explains(restoreOf("1")+"; done", "command", "`m1.etcd` is not empty", "another `--data-dir`"),
		explains("etcdutl snapshot restore s.db --name m1 --data-dir new", "command", "do not describe `m1`"),
		typeLine("date"),
		askWhy("!do not describe"),
	}},
	{"a copied data directory", recording.World{Members: 3}, []whyStep{
		typeLine("lab stop m1; sleep 3; etcdctl put a 1; lab stop m2 m3; rm -rf m3.etcd; cp -r m2.etcd m3.etcd"),
		typeLine("lab start m1 m3; sleep 8; lab partition m2; lab start m2; sleep 3"), // the copy leads
		askWhy("m3 has the member ID of m2", "!no working leader", "!waiting for m3"),
		typeLine("lab heal; lab kill m3; sleep 5"),
		askWhy("m3 has the member ID of m2"),
	}},
	{"restores", recording.World{Members: 3}, []whyStep{
		typeLine(saveAndWipe),
		askWhy("m1, m2 and m3 have been stopped", "The data directories of m1, m2 and m3 have been empty"),
		typeLine(restoreEach + thenStart),
		askWhy("3 separate clusters: (m1), (m2), (m3)", "without an `--initial-cluster`", "--data-dir m$i.etcd`",
			"!no fault", "!no working leader"),
		typeLine("lab kill all; lab wipe all; " + restoreEach + asMember + " --initial-cluster-token t$i" + thenStart),
		explains("etcdctl put a 2", "command", "`t1` for m1 and `t2` for m2"),
		typeLine("lab kill all; lab wipe all; etcdutl snapshot restore s.db; lab start all; sleep 4"),
		askWhy("new and empty cluster", "`/home/learner/default.etcd` is not in use", "!no fault"),
		typeLine("lab kill all; lab wipe all; " + restoreEach + asMember + thenStart),
		askWhy("found no fault", "!are lost"),
		typeLine("lab kill all; lab wipe m3; cp -r m1.etcd m3.etcd; lab start m1 m3; sleep 1"),
		askWhy("m1 and m3 have been running with one member ID"),
		typeLine("lab kill all; lab wipe all; lab start m2 m3; " + restoreOf("1") + thenStart),
		askWhy("restore on m1, but not on m2 and m3", "databases are different", "!no fault"),
	}},
	{"one member restored", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; " + saveAndWrite + "; lab kill m3; mv m3.etcd old; " + restoreOf("3") + "; done"),
		askWhy("restore on m3, but not on m1 and m2"),
		typeLine("lab start m3; sleep 2"),
		askWhy("tocommit", "replace a broken member", "m3 has been holding restored data", "ran `etcdutl snapshot restore"),
		typeLine("mv m3.etcd new; cp -r old m3.etcd; lab start m3; sleep 2; lab kill m3"),
		askWhy("!from a restore"),
		typeLine("lab kill all; lab wipe m3; cp -r new m3.etcd; lab start all; sleep 5"),
		askWhy("databases are different", "restore on m3, but not on", "!revision bump"),
	}},
	{"purged after a restore", recording.World{Members: 3}, []whyStep{
		typeLine(saveAndWipe + "; " + restoreOf("1 2 3") + thenStart),
		typeLine("lab stop m3; rm -r m3.etcd/member/snap; lab start m3; sleep 4"),
		askWhy("m3 is missing the restored keys", "Replace the member", "!revision bump"),
	}},
	{"wiped after a restore", recording.World{Members: 3}, []whyStep{
		typeLine(saveAndWipe + "; " + restoreOf("1 2 3") + " --initial-cluster-token new" + thenStart),
		typeLine("lab kill m3; lab wipe m3; lab start m3; sleep 4"),
		askWhy("m3 founded a new cluster", "removed and added again", "!from a restore"),
	}},
	{"added and started as a founder", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill m3; lab wipe m3; sleep 9; etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1)"),
		typeLine("etcdctl member add m3 --peer-urls http://10.0.0.13:2380; lab start m3; sleep 4"),
		askWhy("without `--initial-cluster-state=existing`", "`lab start m3`", "m3 exited", "!former one"),
	}},
	{"two members restored", recording.World{Members: 3}, []whyStep{
		// m1 gets the longer log and the lower term, so it follows the restored members.
		typeLine(saveAndWrite + "; for i in $(seq 30); do etcdctl put a $i; done; lab kill all; lab wipe m2 m3"),
		typeLine(restoreOf("2 3") + "; done; for i in 1 2 3; do lab kill m2; lab kill m3; lab start m2 m3; sleep 4; done"),
		typeLine("lab start m1; sleep 4"),
		askWhy("restore on m2 and m3, but not on m1", "!are lost", "!database of m1"),
		explains("etcdctl get a"+atM1, "command", "its leader lacks", "but not on m1", "!cannot tell"),
		typeLine("lab kill all; lab wipe m2 m3; " + restoreOf("2 3") + " --initial-cluster-token new" + thenStart),
		askWhy("restore on m2 and m3, but not on m1", "2 separate clusters", "ran `etcdutl snapshot restore"),
	}},
	{"requests", recording.World{Members: 3}, []whyStep{
		explains("etcdctl get a --endpoints=10.0.0.11:2380", "command", "is the peer port"),
		explains("curl -f m1:2380/health", "command", "is the peer port"),
		explains("etcdctl get a --endpoints=10.0.0.11", "command", "needs a host and a port"),
		typeLine("etcdctl put a 1; etcdctl put a 2; etcdctl compact 3; sleep 1"),
		explains("etcdctl get a --rev=2", "command", "before revision 3 has been compacted", "`etcdctl compact 3`"),
		explains("etcdctl watch a --rev=2", "command", "Your watch", "`etcdctl compact 3`"),
		explains("etcdctl get a --rev=9", "command", "only at revision 3"),
		explains("etcdctl put a 1 --lease=60", "command", "No lease has that ID"),
		explains("etcdctl lease grant 2; timeout 4 etcdctl watch a/", "command"),
		askWhy("has no `--prefix`", "expired with no keys on it"),
		typeLine("etcdctl lock job --ttl=2 > /dev/null & sleep 1; kill -9 $!; etcdctl lease grant 4; sleep 6"),
		askWhy("no renewal arrived in time, which deleted the keys", "!no keys"),
		explains(leadM1+"; lab partition m2; etcdctl watch a"+atM2, "command", "Your watch", "`lab partition m2`"),
		explains("lab heal; sleep 2; lab kill m1; etcdctl put a 3"+atM2+" & sleep 3; kill -INT $!; wait $!", "command",
			"interrupted", "forwarded"),
	}},
	{"no error", recording.World{Members: 1}, []whyStep{
		typeLine("etcdctl put v 1 --lease=$(etcdctl lease grant 2 | cut -d' ' -f2); sleep 4"),
		typeLine("etcdctl put w 1 --lease=$(etcdctl lease grant 2 | cut -d' ' -f2); etcdctl put w 2; etcdctl put w 3"),
		typeLine("sleep 4; timeout 1 etcdctl watch w"),
		askWhy("deleted the keys", "detached `w` from it at revision 5", "With `--rev=6`"),
		typeLine(`timeout 1 etcdctl watch w --rev=6; printf 'mod("w") = "3"\nver("x") = "0"\n\n\n\n' | etcdctl txn`),
		askWhy("a comparison was false", "`w` has the value `3`, mod revision 6", "`x` does not exist", "!--rev"),
		typeLine(`printf 'mod("w") = "6"\n\n\n\n' | etcdctl txn; etcdctl lock job true; etcdctl snapshot save s.db`),
		typeLine("etcdutl snapshot restore s.db --data-dir m1.etcd; date"),
		askWhy("latest restore failed", "not empty", "!comparison"),
		typeLine("for i in 1 2; do etcdutl snapshot restore s.db --data-dir new; done; mv new m1.etcd"),
		askWhy("ignores the data in `/home/learner/m1.etcd/new`", "!restore failed"),
		typeLine("rm -r m1.etcd/new; etcdutl snapshot restore s.db --data-dir m1.etcd/inner"),
		askWhy("m1.etcd/inner` is not in use", "!`mv`"),
	}},
	{"key pairs", recording.World{Members: 1, TLS: &recording.TLS{}}, []whyStep{
		typeLine("export ETCDCTL_CACERT=certs/ca.crt ETCDCTL_CERT=certs/client.crt ETCDCTL_KEY=certs/client.key"),
		explains("cp certs/server-expired.crt certs/server.crt; etcdctl get a", "command",
			"and `certs/server.key` are mismatched", "!unreadable"),
		explains("cp certs/server-expired.key certs/server.key; etcdctl get a", "command", "is in `certs/server.crt`"),
		typeLine("lab kill m1; lab start m1 --cert-file=certs/server.crt --key-file=certs/server.key"),
		typeLine("lab kill m1; lab start m1 --cert-file=certs/client.crt"),
		askWhy("`certs/client.crt` with the key `certs/server.key`", "the last successful start"),
	}},
	{"stopped and removed", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; sleep 5; lab stop m2"),
		typeLine("etcdctl member remove $(etcdctl member list | grep ' m2,' | cut -d, -f1); sleep 1"),
		explains("etcdctl get a"+atM2, "command", "of a former member", "you ran `etcdctl member remove"),
	}},
	{"added again", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; sleep 5; lab kill m3; lab disk m3 corrupt; lab start m3"),
		typeLine("etcdctl member remove $(etcdctl member list | grep ' m3,' | cut -d, -f1)"),
		typeLine("etcdctl member add m3 --peer-urls=http://10.0.0.13:2379; lab start m3 --initial-cluster-state=existing"),
		askWhy("must start without data"),
		typeLine("lab wipe m3; lab start m3 --initial-cluster-state=existing"),
		askWhy("which is its client port", "you ran `etcdctl member add", "!you ran `lab start"),
		typeLine("etcdctl member update $(etcdctl member list | grep 13:2379 | cut -d, -f1)" +
			" --peer-urls=http://10.0.0.13:2380"),
		askWhy("changed since that attempt", "!`--initial-cluster` of m3 has been different"),
		typeLine("etcdctl member update $(etcdctl member list | grep 13:2380 | cut -d, -f1)" +
			" --peer-urls=http://10.0.0.13:2379"),
		askWhy("which is its client port", "!you ran `etcdctl member add"),
	}},
	{"added after a forced start", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; lab partition m1; sleep 3; for i in $(seq 30); do etcdctl put a $i" + atM2 + "; done"),
		typeLine("lab kill all; lab wipe m2; lab heal; lab start m1 --force-new-cluster; sleep 3"),
		typeLine("etcdctl member add m2 --peer-urls=http://10.0.0.12:2380" + atM1 + "; sleep 3"),
		askWhy("2 of the 2 members", "!Too few members have their data"),
		explains("etcdctl member add m3 --peer-urls=http://10.0.0.13:2380"+atM1, "command", "waiting for m2 to join"),
	}},
	{"timers", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine(`cd /etc/systemd/system; echo 'exit 1' > /job; printf '[Service]\nExecStart=/job\n' > job.service`),
		typeLine(`printf '[Timer]\nOnCalendar=daily\n[Install]\nWantedBy=timers.target\n' > job.timer`),
		typeLine("systemctl start job job.timer; sleep 1"),
		askWhy("`job.service` on controlplane could not run", "Permission denied", "timer` on controlplane is not enabled"),
		typeLine("sed -i 's#=/job#=/bin/sh /job#' job.service; systemctl stop job.timer; systemctl enable job.timer"),
		typeLine("systemctl daemon-reload; systemctl start job; sleep 1"),
		askWhy("failed at its latest run", "enabled but not running"),
		typeLine("echo true > /job; systemctl start job job.timer; sleep 1"),
		askWhy("!job."),
	}},
	{"waiting clients", recording.World{Members: 1}, []whyStep{
		typeLine("etcdctl lock job sleep 5 & sleep 1; timeout 1 etcdctl lock job"),
		askWhy("wait for the lock or election `job`", "The key `job/"),
		typeLine("wait"),
		askWhy("!lock"),
		typeLine("timeout 1 etcdctl watch a --rev=7"),
		askWhy("start at revision 7", "was at revision 5"),
		typeLine("timeout 1 etcdctl watch a --rev=6"),
		askWhy("!start at"),
	}},
	{"cron", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("echo '* * * * * touch /tmp/$(date +%F)' | crontab -"),
		typeLine("cd /etc/cron.d; echo '* * * * * root true' > job.sh; echo '* * * * * date -u' > job"),
		typeLine("echo '# note' | tee -a job job.sh; (crontab -l; echo '* * * * * true # note 1% more') | crontab -"),
		askWhy("cut off after `touch /tmp/$(date +`", "`/etc/cron.d/job.sh`", "only letters", "line `* * * * * date -u`", "!note", "!tee"),
		typeLine(`echo '* * * * * ls -l' > job; echo '* * * * * echo "a # 5% b"' | crontab -`),
		askWhy("you ran `echo '* * * * * ls -l'", "cut off after `echo \"a # 5`"),
		typeLine(`echo '* * * * * root date +%F' > job`),
		typeLine(`echo '* * * * * root date +%s' >> job`),
		typeLine("sed -i 1d job"),
		askWhy("a job in `/etc/cron.d/job` is cut off", "+%s", "!+%F"),
		typeLine(`mv job.sh job; echo '* * * * * touch /tmp/$(date +\%F)' | crontab -`),
		askWhy("!cron"),
	}},
	{"one stalled disk", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; lab disk m1 slow 30s; etcdctl put a b" + atM2 + "; sleep 5; etcdctl put a c" + atM2),
		explains("etcdctl get a"+atM1+"; lab disk m1 ok; sleep 30", "command", "The disk of m1", "!disks of a quorum"),
	}},
	{"impossible election", recording.World{Members: 5}, []whyStep{
		typeLine(leadM1 + "; lab cut m1 m2; etcdctl put a b" + atM1 + "; sleep 0.2"),
		typeLine("lab kill m1; lab cut m3 m4; lab cut m3 m5; lab cut m4 m5; sleep 5"),
		askWhy("Only m2 can reach a quorum", "!Enough members"),
	}},
	{"replacement", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; sleep 5; lab kill m3; lab wipe m3; lab start m3"),
		askWhy("must be removed and added again", "`lab wipe m3`"),
		typeLine("etcdctl member remove $(etcdctl member list | grep ' m3,' | cut -d, -f1)"),
		typeLine("lab start m3 --initial-cluster-state=existing"),
		askWhy("must be added to the member list first"),
		typeLine("etcdctl member add m3 --peer-urls=http://10.0.0.13:2380; sleep 1"),
		typeLine("lab start m3 --initial-cluster-state=existing; sleep 3"),
		askWhy("found no fault", "!was on the member list"),
	}},
	{"scripts and services", recording.World{Topology: recording.External}, []whyStep{
		typeLine("echo 'ssh etcd-1 pkill -STOP etcd' > s.sh"),
		typeLine("date; bash s.sh"),
		askWhy("when you ran `bash s.sh`", "!pkill"),
		typeLine(`printf '[Service]\nExecStart=/bin/sh -c "sleep 2; ssh etcd-2 systemctl stop etcd"\n' > ` +
			"/etc/systemd/system/job.service"),
		typeLine("systemctl start job"),
		typeLine("ssh etcd-3 systemctl stop cron; ssh etcd-3 'echo ETCD_LOG_LEVEL=warn >> /etc/etcd/etcd.env'; sleep 11"),
		askWhy("because of the service `job.service`, after you ran `systemctl start job`", "!cron",
			"newer than the running etcd"),
	}},
	{"volume", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("sed -i 's#--data-dir=.*#--data-dir=/var/lib/new#' " + manifestFile),
		typeLine("echo '# note' >> " + manifestFile + "; sleep 8; cp " + manifestFile + "{,.bak}"),
		askWhy("No volume is mounted at `/var/lib/new`", "when you ran `sed", "!note", "second manifest"),
		typeLine("rm " + manifestFile + ".bak; sed -i 's#/var/lib/new#/var/lib/etcd#' " + manifestFile + "; sleep 8"),
		askWhy("!empty cluster", "!are lost", "!to 1"),
	}},
	{"units", recording.World{Topology: recording.External}, []whyStep{
		typeLine("scp etcd-1:/etc/etcd/etcd.env etcd-2:/etc/etcd/; ssh etcd-2 systemctl restart etcd"),
		typeLine("ssh etcd-1 'echo >> /etc/systemd/system/etcd.service'"),
		typeLine("ssh etcd-3 'chown -R root /var/lib/etcd; chown etcd /var/lib/etcd; systemctl restart etcd'"),
		askWhy("an address that its machine lacks", "you ran `scp", "no daemon-reload", "`/var/lib/etcd/member` on etcd-3",
			"you ran `chown -R root"),
	}},
	{"unmounted file", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("sed -i 's#path: /etc/kubernetes/pki/etcd#path: /var/lib/new#' " + manifestFile + "; sleep 5"),
		askWhy("exists on the machine", "outside the volumes of etcd", "you ran `sed"),
	}},
	{"manifest", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine(`printf '[Service]\nExecStart=etcdctl get a\n' > /etc/systemd/system/job.service; systemctl start job; sleep 6`),
		askWhy("etcdctl failed in `job.service`", "was connecting without it"),
		typeLine("sed -i '/listen-client/s/2379/2479/g' " + manifestFile + "; sleep 6"),
		askWhy("`--listen-client-urls` of controlplane are `https://127.0.0.1:2479", "you ran `sed -i '/listen"),
		typeLine("sed -i 's/etcd:3.*/etcd:3.66-0/' " + manifestFile + "; sleep 5"),
		askWhy("ErrImagePull", "etcd:3.66-0`"),
	}},
	{"tiny quota", recording.World{Members: 1}, []whyStep{
		explains("lab kill m1; lab start m1 --quota-backend-bytes=2048; sleep 2; etcdctl put a 1", "command", "only 2 KiB",
			"!compaction"),
	}},
	{"forced start", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; sleep 5; etcdctl member remove $(etcdctl member list | grep ' m3,' | cut -d, -f1); sleep 1"),
		typeLine("lab kill m1; lab start m1 --force-new-cluster; sleep 4"),
		askWhy("m2 has been missing", "you ran `lab start m1 --force", "you ran `etcdctl member remove"),
	}},
	{"two forced starts", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill m1; lab start m1 --force-new-cluster; sleep 4"),
		typeLine("lab start m2 --force-new-cluster; sleep 4"),
		askWhy("m3 has been missing", "when you ran `lab start m1 --force"),
	}},
	{"old members start after a forced start", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill all; lab partition m1; lab start m1 --force-new-cluster; sleep 4; lab start m2 m3; sleep 4"),
		askWhy("2 separate clusters: (m2 and m3), (m1)", "--force-new-cluster", "!TLS"),
	}},
	{"the old cluster loses its quorum beside a forced one", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill all; lab partition m1; lab start m1 --force-new-cluster; lab start m2 m3; sleep 10"),
		typeLine("lab kill m3; sleep 5; etcdctl --endpoints=10.0.0.12:2379 put a 3"),
		askWhy("2 separate clusters", "m3 has been down", "lab kill m3"),
		typeLine("etcdctl --endpoints=10.0.0.13:2379 put a 3"),
		askWhy("2 separate clusters", "m3 has been down", "!former member"),
	}},
	{"a forced member restarts beside the old cluster", recording.World{Members: 3}, []whyStep{
		typeLine("lab partition m1; lab kill m1; lab start m1 --force-new-cluster; sleep 4"),
		typeLine("lab kill m1; lab start m1 --force-new-cluster=false; sleep 4"),
		askWhy("2 separate clusters: (m2 and m3), (m1)", "--force-new-cluster", "!TLS"),
	}},
	{"an old copy of a forced member rejoins after a second forced start", recording.World{Members: 3}, []whyStep{
		typeLine(`join() { c=$c,m$1=http://10.0.0.1$1:2380; etcdctl member add m$1 --peer-urls=http://10.0.0.1$1:2380` +
			atM1 + `; lab start m$1 --initial-cluster-state=existing --initial-cluster=$c; sleep 7; }`),
		typeLine("lab kill all; lab start m1 --force-new-cluster; sleep 3; c=m1=http://10.0.0.11:2380; join 4"),
		typeLine("lab kill m1 m4; cp -r m1.etcd old; lab start m1 --force-new-cluster; sleep 3"),
		typeLine("c=m1=http://10.0.0.11:2380; join 5; join 6; lab kill m1; sleep 4"),
		typeLine("rm -rf m1.etcd; mv old m1.etcd; lab start m1 --force-new-cluster=false; sleep 6"),
		askWhy("!separate clusters"),
	}},
	{"a member that has not heard of a new one", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; lab partition m3; sleep 1"),
		typeLine("etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2380" + atM1),
		typeLine("lab start m4 --initial-cluster-state=existing --initial-cluster=m1=http://10.0.0.11:2380," +
			"m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380,m4=http://10.0.0.14:2380; sleep 3"),
		typeLine("etcdctl member promote $(etcdctl member list" + atM1 + " | grep ' m4,' | cut -d, -f1)" + atM1),
		typeLine("lab kill m1 m2; lab cut m3 m4; sleep 4"),
		askWhy("The link between m3 and m4 has been cut", "!TLS"),
	}},
	{"data moved back", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill m2; mv m2.etcd old; lab start m2; sleep 1; rm -rf m2.etcd; mv old m2.etcd"),
		askWhy("has data again", "!lacks the data"),
		typeLine("lab start m2; sleep 3"),
		askWhy("because of an error", "!that error"),
	}},
	{"silent repair", recording.World{Members: 3}, []whyStep{
		typeLine("lab kill m2; mv m2.etcd old; sleep 5"),
		typeLine("mv old m2.etcd"),
		typeLine("sleep 35"),
		typeLine("sleep 35; lab start m2; sleep 3"),
		askWhy("m2 was down", "!was empty"), // that ended more than a minute ago
	}},
	{"stacked", recording.World{Topology: recording.Stacked}, []whyStep{
		typeLine("ssh lb 'echo >> /etc/haproxy/haproxy.cfg'"),
		askWhy("what HAProxy has loaded"),
		typeLine("ssh lb systemctl reload haproxy; ssh lb 'cd /etc/haproxy; cp haproxy.cfg a; mv a haproxy.cfg'"),
		askWhy("!HAProxy"),
		typeLine("scp /etc/kubernetes/pki/etcd/server.* controlplane-2:/etc/kubernetes/pki/etcd/"),
		askWhy("issued for `controlplane-1", "invalid for the address `10.0.0.12`", "when you ran `scp"),
		typeLine(`sed -i '/--data-dir/a\    - --force-new-cluster' ` + manifestFile + "; sleep 20"),
		askWhy("controlplane-2 and controlplane-3 have been missing", "each time it starts", "! to 1,"),
	}},
	{"join", recording.World{Topology: recording.Stacked}, []whyStep{
		typeLine("ssh node01 kubeadm reset -f; kubectl delete node node01"),
		typeLine("key=$(kubeadm init phase upload-certs --upload-certs | tail -n 1)"),
		typeLine("ssh node01 $(kubeadm token create --print-join-command --certificate-key $key); sleep 5"),
		askWhy("all 4 members", "!configured with the endpoint"),
	}},
	{"one member defragmented", recording.World{Members: 2}, []whyStep{
		typeLine("lab kill all; lab start m1 --quota-backend-bytes=400000; lab start m2 --quota-backend-bytes=400000"),
		typeLine("sleep 4; for i in $(seq 12); do lab load --writes 10 --size 4000; done"),
		askWhy("The database is filling"),
		typeLine("etcdctl compact --physical $(etcdctl get a -w json | jq .header.revision); etcdctl defrag" + atM1),
		typeLine("lab kill m1; lab start m1 --quota-backend-bytes=4000000; sleep 4"),
		askWhy(" of m2 is filling", "!too little"),
	}},
	{"two members differ", recording.World{Members: 2}, []whyStep{
		typeLine("etcdctl put a 1; sleep 1; lab disk m2 bitrot a"),
		askWhy("database of m2", "!database of m1"),
	}},
	{"key of the API server", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("cd /etc/kubernetes/pki; cp etcd/peer.key apiserver-etcd-client.key"),
		askWhy("apiserver-etcd-client.key` have been mismatched", "you ran `cp", "!does not trust", "!sending none"),
	}},
	{"new certificates", recording.World{Topology: recording.External}, []whyStep{
		typeLine("kubeadm reset -f; sleep 3; kubeadm init phase certs all"),
		askWhy("!does not trust"),
	}},
	{"reset", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("mv " + manifestFile + " /root; sleep 3"),
		explains("timeout 12 kubeadm token create", "command",
			"Your kubeadm request", "etcd.yaml` has been missing"),
		typeLine("mv /root/etcd.yaml " + manifestFile + "; sleep 15; kubeadm reset -f; sleep 2"),
		askWhy("you ran `kubeadm reset -f`", "because of the same command", "!systemctl"),
	}},
}

func TestWhyExplainsMistakes(t *testing.T) { runWhy(t, mistakes) }

func TestClustersEventFollowsTheGrouping(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		s.session("lab partition m1; lab kill m1; lab start m1 --force-new-cluster; sleep 1; lab kill m1; sleep 1")
		var got [][]string
		for _, e := range s.events {
			if e.Type == event.Clusters {
				got = append(got, e.Members)
			}
		}
		if want := [][]string{{"m1", "m2,m3"}, nil}; !slices.EqualFunc(got, want, slices.Equal) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestChangeEventsAreTheLearnersOwn(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		s.on("controlplane", "iptables -A INPUT -p tcp --dport 80 -j DROP")
		s.session("echo stop > notes; rm -f /etc/none; iptables -L; pkill -CONT etcd; mv " + manifestFile + " .; sleep 3")
		var got []string
		for _, e := range s.events {
			if e.Type == event.Change {
				got = append(got, e.What+" "+e.Key)
			}
		}
		if want := []string{"file " + manifestFile, "stop etcd"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
