package cluster

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// Each line starts with + if it changes something, and with - if it does not.
var effectScenarios = []struct {
	world recording.World
	lines string
}{
	{recording.World{Members: 3}, `
		- lab staus
		- lab status; lab kill m9; lab why; lab wait 100ms
		- etcdctl get --prefx a; etcdctl put a 1 --lease=60; etcdctl del none; etcdctl alarm list; etcdctl user list
		- for m in m1 m2; do curl -s $m:2379/health | jq .health > /dev/null; done; (cd /tmp; x=1)
		- ETCDCTL_ENDPOINTS=m1:1 etcdctl put a 1 --command-timeout=100ms; rm -f none; cat < none
		- printf 'val("a") = "1"\n\nput a 2\n\n\n' | etcdctl txn
		+ echo $(etcdctl put a 1)
		+ etcdctl put a 1
		+ curl -s m1:2379/v3/kv/deleterange -d '{"key":"YQ=="}'
		+ lease=$(etcdctl lease grant 60 | cut -d" " -f2)
		+ etcdctl lease keep-alive --once $lease
		- etcdctl lease keep-alive --once 1; etcdctl downgrade validate 3.5
		+ etcdctl role add reader
		+ etcdctl compact 2
		+ etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2380
		+ ETCDCTL_ENDPOINTS=m1:2379
		- export ETCDCTL_ENDPOINTS=m1:2379
		+ id=7
		+ for id in 8; do :; done
		+ mkdir d
		+ chmod 700 d
		+ cd d
		+ echo 1 | tee f
		+ alias e=etcdctl
		+ h() { etcdctl endpoint health; }
		- h
		+ etcdctl watch a &
		+ kill %1
		+ lab cut m1 m2
		+ lab heal
		- lab heal; lab disk m1 ok; lab firewall m1 2379 accept
		+ lab disk m1 slow 5ms
		+ lab disk m1 ok`},
	{recording.World{Topology: recording.Kubeadm}, `
		- kubectl get nodes; kubectl auth can-i get pods; kubectl uncordon node01; kubectl delete cm none
		- kubectl create cm a --dry-run=server; journalctl -u kubelet -n 1; systemctl start kubelet; iptables -L; ip a
		- openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -dates; kubeadm certs check-expiration; crictl ps
		- ssh node01 ls
		+ ssh node01
		+ exit
		+ kubectl cordon node01
		+ kubectl create cm a
		+ kubectl annotate cm a b=c
		+ kubectl delete cm a
		+ ip addr add 10.0.0.99/24 dev eth0
		+ ssh node01 systemctl disable kubelet`},
}

func TestEffectEventsFollowWhatALineChanged(t *testing.T) {
	for _, scenario := range effectScenarios {
		tellOf(t, scenario.world, func(s *story) {
			s.until("the prompt", func() bool { return s.seen(event.Prompt) })
			for marked := range strings.Lines(strings.TrimSpace(scenario.lines)) {
				mark, line, _ := strings.Cut(strings.TrimSpace(marked), " ")
				from := len(s.events)
				s.session(line)
				effects := slices.DeleteFunc(slices.Clone(s.events[from:]), func(e event.Event) bool {
					return e.Type != event.Effect
				})
				if len(effects) != strings.Count(mark, "+") {
					t.Errorf("%s: got %d effect events", strings.TrimSpace(marked), len(effects))
				}
			}
		})
	}
}
