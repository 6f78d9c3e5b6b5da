package cluster

import (
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

const (
	sinceItWorked = "Since this last worked, you changed:\nAt "
	useEtcd1      = "export ETCDCTL_ENDPOINTS=https://10.0.0.11:2379 ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt " +
		"ETCDCTL_CERT=/etc/kubernetes/pki/apiserver-etcd-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/apiserver-etcd-client.key"
)

var changeScenarios = []whyScenario{
	{"variables", recording.World{Members: 3}, []whyStep{
		typeLine("export ETCDCTL_DIAL_TIMEOUT=1s; etcdctl put a 1; mkdir d; spare=1"),
		typeLine("export ETCDCTL_COMMAND_TIMEOUT=1s; unset ETCDCTL_COMMAND_TIMEOUT; export ETCDCTL_ENDPOINTS=m1:2380"),
		explains("etcdctl get a", "command", sinceItWorked, "`export ETCDCTL_ENDPOINTS=m1:2380` changed `ETCDCTL_ENDPOINTS` "+
			"from `http://10.0.0.11:2379,", "to `m1:2380`.", "!TIMEOUT", "!mkdir", "!spare", "!put"),
		typeLine("export ETCDCTL_ENDPOINTS=m1:2379; etcdctl get a; lab stop m1; sleep 2"),
		explains("etcdctl get a", "command", "`lab stop m1`", "Before this last worked, you changed:", "to `m1:2379`"),
	}},
	{"keys, leases and users", recording.World{Members: 1}, []whyStep{
		typeLine("etcdctl put /user tmp; etcdctl put /users/ann 1; etcdctl put /b 2; etcdctl del /user --prefix"),
		explains("etcdctl get /users/ann", "command", "did not find the key `/users/ann`", sinceItWorked,
			"deleted the key `/users/ann`, which had `1`.", "!/b"),
		explains("etcdctl get /never", "command"),
		explains("etcdctl get b", "command", "Before this, you changed:", "created the key `/b` with `2`"),
		typeLine("id=$(etcdctl lease grant 99 | cut -d' ' -f2); etcdctl put l 1 --lease=$id; etcdctl lease revoke $id"),
		explains("etcdctl get l", "command", "`etcdctl lease revoke $id` deleted the key `l`", "created the key `l` with `1` (lease"),
		explains("etcdctl lease keep-alive --once $id", "command", "revoked the lease", "!sent no request"),
		typeLine("etcdctl user add root:r; etcdctl user grant-role root root; etcdctl role add app; etcdctl user add u:p"),
		typeLine("etcdctl role grant-permission app read /b; etcdctl user grant-role u app; etcdctl auth enable"),
		typeLine("etcdctl --user u:p get /b; etcdctl --user root:r role revoke-permission app /b"),
		explains("etcdctl --user u:p get /b", "command", sinceItWorked, "removed `read on only the key \"/b\"`", "!enabled authentication"),
		typeLine("etcdctl --user root:r role delete app"),
		explains("etcdctl --user u:p get /c", "command", "Before this, you changed:", "changed the user `u`: removed `app`"),
	}},
	{"five commands, newest first", recording.World{Members: 1}, []whyStep{
		typeLine("etcdctl put k0 v; sleep 1; etcdctl put k1 v; sleep 1; etcdctl put k2 v; etcdctl put k3 v; etcdctl put k4 v"),
		typeLine("sleep 1; etcdctl put k5 v; sleep 1; etcdctl put k6 v"),
		explains("etcdctl get k", "command", "`k6` with `v`.\nAt ", "!`k2` with `v`.\nAt ", "k2", "!k1", "!k0"),
	}},
	{"usage", recording.World{Members: 1}, []whyStep{
		explains("etcdctl get a --prefx", "command", "sent no request", "names the argument `--prefx`"),
		explains("etcdctl lease revoke $ID", "command", "After `etcdctl`, the shell passed 2 words: `lease` and `revoke`",
			"`ID` had no value"),
		explains("etcdctl move-leader m1", "command", "names the argument `m1`", "hexadecimal ID"),
		explains("etcdctl member remove 0xab", "command", "hexadecimal ID"),
		explains("etcdctl lease revoke zz", "command", "sent no request", "!member"),
		explains("etcdctl get a --cacert certs/none.crt", "command", "names the argument `certs/none.crt`"),
		explains("lab kill m9", "command", "names the argument `m9`"),
		explains("echo a | grep b", "command"),
		explains("etcdctl get a --prefx || true", "command"),
	}},
	{"a command that has never worked", recording.World{Members: 1}, []whyStep{
		typeLine("port=2380"),
		explains("etcdctl --endpoints 10.0.0.11:$port get a", "command", "Before this, you changed:", "!last worked"),
	}},
	{"another machine", recording.World{Topology: "kubeadm"}, []whyStep{
		typeLine("ssh node01"),
		typeLine("cat /etc/kubernetes/admin.conf"),
		askWhy("moved this terminal from `controlplane` to `node01`", "!HOSTNAME"),
	}},
	{"flags and limits", recording.World{Members: 3}, []whyStep{
		typeLine("lab stop m2; lab start m2 --advertise-client-urls=http://127.0.0.1:2379; sleep 3"),
		explains("etcdctl endpoint health --cluster", "command", "what m2 advertises", "!etcdctl is configured",
			"`--advertise-client-urls=http://10.0.0.12:2379` became `--advertise-client-urls=http://127.0.0.1:2379`"),
		explains("head -c 3000000 /dev/zero | etcdctl put k", "command", "the client's own limit", "!received the request"),
		typeLine("lab stop m3; lab start m3 --quota-backend-bytes=1000; sleep 6; etcdctl put k v" + atM1 + "; sleep 1"),
		explains("etcdctl put k v"+atM1, "command", "quota of m3 is only 1000 bytes"),
		typeLine("etcdctl member remove $(etcdctl member list | grep m3 | cut -d, -f1); sleep 2"),
		explains("etcdctl put k v"+atM1, "command", "A former member raised", "!quota of m3"),
		explains("lab stop m2; sleep 3; etcdctl get k"+atM1, "command", "`lab stop m2`", "m3 has been missing from the member list"),
	}},
	{"Kubernetes", recording.World{Topology: recording.Kubeadm}, []whyStep{
		explains("export KUBECONFIG=/admin.config; kubectl get pods", "command", sinceItWorked, "set `KUBECONFIG` to `/admin.config`"),
		typeLine("unset KUBECONFIG; kubectl create cm a; kubectl get cm a; kubectl delete cm --all"),
		explains("kubectl get cm a", "command", sinceItWorked, "deleted `configmaps/a` in the namespace `default`", "!KUBECONFIG"),
		typeLine("kubectl create cm other; mv .kube/config .kube/conf; kubectl get pods; mv .kube/conf .kube/config"),
		explains("kubectl get nodse", "command", "names the argument `nodse`", "!.kube", "!Since"),
		explains("kubectl get cm none", "command", "no such object in the namespace `default`", "!other", "!.kube"),
		typeLine("kubectl cordon node01; kubectl taint node node01 a=b:NoSchedule; kubectl create deployment d --image=nginx"),
		typeLine("mv /etc/kubernetes/manifests/kube-scheduler.yaml .; kubectl scale deployment d --replicas=2"),
		explains("kubectl rollout status deployment d --timeout=1s", "command", "added `spec.unschedulable: true`",
			"added `spec.taints: a=b:NoSchedule`", "`spec.replicas: 1` became `spec.replicas: 2`",
			"moved `/etc/kubernetes/manifests/kube-scheduler.yaml` to `/root/kube-scheduler.yaml`"),
		typeLine("kubectl uncordon node01; ssh node01 sed -i s/manifests/typo/ /var/lib/kubelet/config.yaml; kubectl get pods"),
		askWhy("reported no error", "became `staticPodPath: /etc/kubernetes/typo`", "!unschedulable"),
	}},
	{"services", recording.World{Topology: recording.External}, []whyStep{
		typeLine(useEtcd1 + "; ssh etcd-1 'echo ETCD_SNAPSHOT_COUNT=5000 > /etc/etcd/etcd.env'; etcdctl get a"),
		explains("ssh etcd-1 systemctl restart etcd; etcdctl get a", "command", "a start of `etcd` on etcd-1",
			"Before that, you changed:", "removed `ETCD_NAME=etcd-1`", "added `ETCD_SNAPSHOT_COUNT=5000`", "!ETCDCTL_"),
		typeLine(`ssh etcd-2 "sed -i '/^ExecStart=.usr/p' /etc/systemd/system/etcd.service; systemctl daemon-reload"`),
		explains("ssh etcd-2 systemctl restart etcd", "command", "`systemctl` failed", "added `ExecStart=/usr", "!etcd-1"),
		askWhy("more than one ExecStart", "cannot be started again", "added `ExecStart=/usr"),
		typeLine(`ssh etcd-3 "systemctl stop etcd; cp -r /var/lib/etcd /data; sed -i s#/var/lib/etcd#/data# /etc/etcd/etcd.env"`),
		explains("ssh etcd-3 systemctl start etcd", "command", "The directory `/data` on etcd-3", "created `/data` on etcd-3."),
	}},
	{"firewalls", recording.World{Topology: recording.External}, []whyStep{
		typeLine(useEtcd1 + "; ssh etcd-1 iptables -A INPUT -s 10.0.0.99 -j ACCEPT"),
		explains("ETCDCTL_ENDPOINTS=https://10.0.0.21:2379 etcdctl get a", "command", "Before this, you changed:"),
		explains("ssh etcd-1 iptables -A INPUT -p tcp --dport 2379 -j DROP; etcdctl get a", "command", "has been blocking",
			"added the iptables rule `-A INPUT -s 10.0.0.99/32 -j ACCEPT` on etcd-1"),
		explains("ssh etcd-1 'iptables -F; tc qdisc add dev eth0 root netem delay 20s'; etcdctl get a", "command", "`tc` rule",
			"!must catch up"),
	}},
	{"moved address", recording.World{Topology: recording.External}, []whyStep{
		typeLine(useEtcd1 + "; etcdctl get a; ssh etcd-1 ip addr add 10.0.0.51/24 dev eth0"),
		explains("ssh etcd-1 ip addr del 10.0.0.11/24 dev eth0; etcdctl get a", "command", sinceItWorked,
			"removed the address `10.0.0.11` on etcd-1"),
		typeLine("date"),
		askWhy("The address `10.0.0.11` of such a connection has been missing from etcd-1"),
	}},
}

func TestWhyListsChanges(t *testing.T) { runWhy(t, changeScenarios) }

func TestWhyListsNoChangeOfASetupScript(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		s.on("controlplane", "kubectl cordon node01; mv /etc/kubernetes/manifests/kube-scheduler.yaml /root")
		// The scenario "Kubernetes" shows that this failure lists both changes if the learner makes them.
		got := s.session("kubectl create deployment d --image=nginx; kubectl rollout status deployment d --timeout=1s; lab why")
		if !strings.Contains(got, "deployments/d") || strings.Contains(got, "node01") || strings.Contains(got, "scheduler") {
			t.Errorf("got:\n%s", got)
		}
	})
}
