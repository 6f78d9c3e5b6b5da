package lab

import (
	"testing"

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
