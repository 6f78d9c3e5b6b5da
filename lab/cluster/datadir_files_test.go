package cluster

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// Guides save snapshots into the data directory, because it is the only writable mount of the etcd Pod.
func TestOtherFilesInADataDirectory(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.expects("controlplane",
			[]string{"sleep 5; kubectl -n kube-system exec etcd-controlplane -- etcdctl FLAGS snapshot save /var/lib/etcd/s.db",
				"Snapshot saved"},
			[]string{"cd /var/lib/etcd; etcdutl snapshot restore s.db --data-dir trial; ls . trial | xargs",
				".: member s.db trial trial: member"},
			[]string{"touch /var/lib/etcd/member/x", "busy"},
			[]string{"pkill etcd; sleep 30; ls /var/lib/etcd | xargs; kubectl get ns", "member s.db trial", "shop"},
			[]string{"mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 20; mv /var/lib/etcd /root/old; ls /root/old | xargs",
				"member s.db trial"},
			[]string{"ls /var/lib/etcd", "No such file"},
			[]string{"rm -r /root/old/member; ls /root/old | xargs", "s.db trial", "!member"},
			[]string{"rm -r /root/old && ls /root", "!old", "!exit"},
		)
	})
}

// The recovery procedures restore next to member/ and swap the two, which also works in a mount point.
func TestRestoreNextToMemberAndRollBack(t *testing.T) {
	const functions = `set -e; D=/var/lib/etcd PKI=/etc/kubernetes/pki/etcd
		export ETCDCTL_CACERT=$PKI/ca.crt ETCDCTL_CERT=$PKI/server.crt ETCDCTL_KEY=$PKI/server.key
		each() { for host in $HOSTS; do ssh $host "$1"; done; }
		prepare() {
			local all=$(etcdctl member list | awk -F', ' '{print $3 "=" $4}' | paste -s -d,)
			for one in ${all//,/ }; do
				scp /tmp/saved.db ${one%=*}:/tmp/f.db
				ssh ${one%=*} etcdutl snapshot restore /tmp/f.db --data-dir $D/restore --name ${one%=*} --initial-cluster $all \
					--initial-advertise-peer-urls ${one#*=} --initial-cluster-token new --bump-revision 1000000 --mark-compacted
			done
			each "chown -R --reference=$D $D/restore && du -sk $D && df --output=avail -k $D"
		}
		swap() {
			each "$STOP"; sleep 10
			each "mv -T $D/member $D/$2 && mv -T $D/$1 $D/member && test -f $D/member/snap/db && rm -rf $D/restore"
			each "$START"; sleep 20
			echo values: $(for host in $HOSTS; do etcdctl --endpoints $host:2379 get k --print-value-only; done | uniq -c)
		}
	`
	const pods = `STOP='mv ` + manifestFile + ` /root' START='mv /root/etcd.yaml ` + manifestFile + `'`
	const units = `STOP='systemctl stop etcd' START='systemctl start --no-block etcd'`
	for _, row := range []struct{ topology, hosts, settings, setup string }{
		{recording.Kubeadm, "controlplane", pods, "true"},
		{recording.Stacked, "controlplane-1 controlplane-2 controlplane-3", pods, "lab disk all mount"},
		{recording.External, "etcd-1 etcd-2 etcd-3", units, "lab disk etcd-2 mount"},
	} {
		t.Run(row.topology, func(t *testing.T) {
			tellOf(t, recording.World{Topology: row.topology}, func(s *story) {
				hosts := strings.Fields(row.hosts)
				prelude := fmt.Sprintf("HOSTS='%s' %s; %s", row.hosts, row.settings, functions)
				values := fmt.Sprintf("values: %d ", len(hosts))
				s.expects(hosts[0],
					[]string{row.setup, "!(exit"},
					[]string{prelude + "etcdctl put k saved; etcdctl snapshot save /tmp/saved.db; etcdctl put k later", "!(exit"},
					[]string{prelude + "prepare; swap restore/member before; etcdctl put k lost", values + "saved", "!(exit"},
					[]string{prelude + "swap before abandoned; etcdctl put k last", values + "later", "!(exit"},
					[]string{prelude + "prepare; swap restore/member before; etcdctl put k new", values + "saved", "!(exit"},
				)
			})
		})
	}
}

func TestRenamingMember(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		const cd = "cd /var/lib/etcd; "
		s.expects("etcd-1",
			[]string{cd + "systemctl stop etcd; cp -a member copy; mv -T member copy", "Directory not empty"},
			[]string{cd + "mv -T copy member", "Directory not empty"},
			[]string{cd + "mv member missing/member", "No such file"},
			[]string{cd + "fallocate -l 30G filler; mv -T member old; stat -c '%n %U' . old/snap/db", ". etcd\nold/snap/db etcd"},
			[]string{cd + "etcdutl snapshot restore old/snap/db --skip-hash-check --data-dir new", "no space left", "(exit 1)"},
			[]string{cd + "rm filler; mv -T old member; systemctl start etcd", "!(exit"},
		)
	})
}

func TestADiskIsEmptyOnlyUntilDataIsMovedBack(t *testing.T) {
	tell(t, 1, func(s *story) {
		isEmpty := func() (empty bool) {
			s.ticks(time.Second)
			for _, e := range s.events {
				if e.Type == event.Disk {
					empty = e.Wiped
				}
			}
			return empty
		}
		s.ok("lab stop m1; mv m1.etcd/member old; mkdir m1.etcd/member")
		if !isEmpty() {
			t.Error("the disk is not reported as empty")
		}
		s.ok("mv -T old m1.etcd/member")
		if isEmpty() {
			t.Error("the disk is still reported as empty")
		}
	})
}

func TestJoiningNextToOldData(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.ok("etcdctl put k 1; lab disk m3 mount")
		for round := range 2 {
			s.ticks(settled)
			s.ok("lab stop m3; lab until leader; etcdctl member remove %s", s.id("m3"))
			s.ok("mv -T m3.etcd/member m3.etcd/before-%d; etcdctl member add m3 --peer-urls=http://10.0.0.13:2380", round)
			s.ok("lab start m3 --initial-cluster-state=existing; sleep 2")
			s.prints("ETCDCTL_ENDPOINTS=m3:2379 etcdctl get k", "k\n1\n")
		}
		s.prints("ls m3.etcd | xargs", "before-0 before-1 lost+found member\n")
	})
}

// The messages are those of coreutils 9.1 and util-linux 2.38.
func TestDataDirectoryAsMountPoint(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		const cd, busy = "cd /var/lib; ", ": Device or resource busy\n(exit 1)"
		s.expects("etcd-1",
			[]string{cd + "findmnt etcd || mountpoint etcd", "etcd is not a mountpoint\n(exit 32)"},
			[]string{"lab disk all mount; ssh etcd-2 reboot; sleep 40; ssh etcd-2 mountpoint /var/lib/etcd", "is a mountpoint"},
			[]string{cd + "ls etcd | xargs; findmnt etcd", "lost+found member", "/var/lib/etcd /dev/vdb ext4"},
			[]string{"df --output=target | xargs; findmnt -T /var/lib/etcd/member", "on / /var/lib/etcd\n", "/dev/vdb"},
			[]string{cd + "fallocate -l 30G etcd/filler; df etcd; rm etcd/filler", "100% /var/lib/etcd", "!vda"},
			[]string{cd + "systemctl stop etcd; cp -r etcd copy; mv etcd old", "cannot move 'etcd' to 'old'" + busy},
			[]string{cd + "mv -T copy etcd", busy},
			[]string{cd + "rmdir etcd", "failed to remove 'etcd'" + busy},
			[]string{cd + "rm -rf etcd", "cannot remove 'etcd'" + busy},
			[]string{cd + "stat -c %U etcd; ls etcd | wc -l", "etcd\n0\n"},
			[]string{"lab disk etcd-1 mount; " + cd + "etcdutl snapshot restore copy/member/snap/db --data-dir etcd", "not empty"},
			[]string{cd + "lab wipe etcd-1 && mountpoint etcd", "is a mountpoint"},
		)
	})
}
