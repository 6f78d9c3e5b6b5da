package cluster

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/lab/observe/inspect"
	"quorumlab/lab/recording"
)

// inspected is a test world with a grader's view of it.
type inspected struct {
	*story
	*inspect.Inspector
}

func inspectWorld(t *testing.T, world recording.World, test func(w inspected)) {
	tellOf(t, world, func(s *story) { test(inspected{s, s.NewInspector()}) })
}

// learner runs a script as the learner would, and waits for its effects to be applied.
func (w inspected) learner(script string) {
	w.t.Helper()
	if code, output := w.RunScript("set -e; " + script); code != 0 {
		w.t.Fatalf("%s: exit status %d: %s", script, code, output)
	}
	w.ticks(time.Second)
}

// check requires a script to pass if want is empty, and otherwise to fail with want in its message.
// In both cases the script must leave no trace.
func (w inspected) check(script, want string) (stale func() bool) {
	w.t.Helper()
	synctest.Wait()
	events, changes, start := len(w.events), w.World.files.Changes(), time.Now()
	passed, found, stale := w.RunCheck(script)
	if passed != (want == "") || !strings.Contains(found, want) {
		w.t.Errorf("%s: passed is %t with message %q, want %q", script, passed, found, want)
	}
	synctest.Wait()
	if want != "tried to wait" && (len(w.events) != events || w.World.files.Changes() != changes || time.Since(start) > 0) {
		w.t.Errorf("%s left a trace after %s: %+v", script, time.Since(start), w.events[events:])
	}
	return stale
}

func (w inspected) violations(got []string, want ...string) {
	w.t.Helper()
	if !slices.EqualFunc(got, want, strings.Contains) {
		w.t.Errorf("violations are %q, want %q", got, want)
	}
}

func TestChecksInspectEtcd(t *testing.T) {
	inspectWorld(t, recording.World{Members: 3}, func(w inspected) {
		w.learner(`etcdctl put name Jane; etcdctl put big "$(seq 1000)"; echo hello > note
			etcdctl put leased x --lease "$(etcdctl lease grant 600 | cut -d' ' -f2)"
			etcdctl --endpoints 10.0.0.11:2379 snapshot save s.db
			mkdir -p /usr/local/bin; echo true > /usr/local/bin/mine; chmod +x /usr/local/bin/mine`)
		for script, want := range map[string]string{
			`expect name Jane "$(etcdctl get name --print-value-only)"`:                           "",
			`expect name John "$(etcdctl get name --print-value-only)"`:                           "name: expected John, found Jane",
			`etcdctl get big | grep -qx 1000`:                                                     "",
			`expect n 3 "$(etcdctl --endpoints m2:2379 member list | wc -l)"`:                     "",
			`etcdctl endpoint health --cluster; etcdctl endpoint status; etcdctl endpoint hashkv`: "",
			`etcdctl lease timetolive "$(etcdctl lease list | tail -1)" | grep -q 600s`:           "",
			`grep -q hello note 2>/dev/null; etcdutl snapshot status s.db`:                        "",
			"false\ntrue":                              "exited with status 1",
			`echo "not yet"; exit 1`:                   "not yet",
			`false | jq -e .`:                          "exited with status",
			`(fail inner) || true`:                     "inner",
			`if etcdclt get x | grep x; then fail; fi`: "etcdclt: command not found",
			`mine`:                               "command not found",
			`etcdctl put name John`:              "checks are read-only",
			`etcdctl alarm list; etcdctl defrag`: "checks are read-only",
			`etcdutl snapshot restore s.db`:      "not available in checks",
			`! lab kill m1`:                      "not available in checks",
			`echo x > note`:                      "Read-only file system",
			`rm note || mv note n || mkdir d || ln -s a b || chmod 0 note || rm -r m1.etcd`: "Read-only file system",
			`while true; do :; done`: "limit of 5000 commands",
			`sleep 5`:                "tried to wait",
			`etcdctl watch name`:     "tried to wait",
			`sleep 100 & true`:       "",
		} {
			w.check(script, want)
		}

		stale := w.check(`etcdctl get name`, "")
		if w.learner(`etcdctl put other 1`); stale() {
			t.Error("an unrelated write made the check stale")
		}
		if w.learner(`etcdctl put name John`); !stale() {
			t.Error("a write to the key did not make the check stale")
		}

		w.learner(`etcdctl user add root:r; etcdctl user grant-role root root; etcdctl user add ann:a; etcdctl auth enable`)
		w.check(`etcdctl get name; etcdctl user list | grep -q ann`, "")
		w.check(`etcdctl --user ann:a get name`, "permission denied")
		w.check(`etcdctl --user root:wrong get name`, "authentication failed")
		w.RecordBaseline()
		w.learner(`etcdctl --user root:r auth disable`)
		w.violations(w.SecurityViolations(), "etcd authentication was turned off")

		w.learner(`lab kill m1; lab kill m2; sleep 5`)
		w.check(`etcdctl get name`, "no leader")
		w.check(`if etcdctl get name | grep -q .; then fail; fi`, "no leader")
		w.check(`! etcdctl --endpoints m3:2379 get name`, "")
		w.check(`etcdctl get name --consistency s`, "")
		w.check(`etcdctl --endpoints m1:2379 get name`, "etcd on m1 is not serving")
	})
}

func TestChecksInspectMachines(t *testing.T) {
	inspectWorld(t, recording.World{Topology: recording.External}, func(w inspected) {
		w.learner(`sleep 5; kubectl config set-context --current --namespace shop; ssh etcd-2 systemctl disable etcd`)
		const certs = `p=/etc/kubernetes/pki; etcdctl --cert $p/apiserver-etcd-client.crt --key $p/apiserver-etcd-client.key`
		for script, want := range map[string]string{
			`ssh etcd-1 systemctl is-enabled etcd`:                                                  "",
			`ssh etcd-2 systemctl is-enabled etcd`:                                                  "disabled",
			`ssh etcd-1 systemctl stop etcd`:                                                        "not available in checks",
			`ssh etcd-1 'journalctl -u etcd -n 1; ps aux; pgrep etcd; ss -tln; systemctl cat etcd'`: "",
			`crictl ps; kubeadm version; apt-mark showhold; dpkg -l`:                                "",
			`openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -checkend 0`:                 "",
			`kubectl get deploy -n shop web -o json | jq -e '.spec.replicas == 3'`:                  "",
			`kubectl get pod toolbox; kubectl get pods -A; kubectl get --raw /readyz`:               "",
			`kubectl -s https://controlplane-2:6443 get nodes`:                                      "",
			`kubectl --kubeconfig /root/.kube/config get deploy web`:                                "",
			`kubectl --kubeconfig /etc/kubernetes/scheduler.conf get secrets`:                       "forbidden",
			`expect answer no "$(kubectl auth can-i get pods --as jane)"`:                           "",
			`kubectl delete pod toolbox`:                                                            "checks are read-only",
			`kubectl -n kube-system exec kube-apiserver-controlplane-1 -- true`:                     "not available in checks",
			`etcdctl member list`:                                                           "",
			certs + ` --cacert $p/etcd/ca.crt get none`:                                     "",
			certs + ` --cacert $p/ca.crt get none`:                                          "unknown authority",
			`expect open "" "$(anonymous_urls)"`:                                            "",
			`expect members "etcd-1 etcd-2 etcd-3" "$(apiserver_members controlplane-2)"`:   "",
			`if apiserver_members node01; then :; fi`:                                       "no API server is serving on node01",
			`expect prefix none "$(apiserver_prefix controlplane-1 /registry/secrets/a/b)"`: "",
			`expect port 1 "$(echo 'a: {b: [1]}' | from_yaml | jq '.a.b[0]')"`:              "",
			`[ "$(next_runs '0 3 * 1-12 SUN')" = "$(next_runs '0 3 * * 0')" ]`:              "",
			`[ "$(next_runs '0 3 * 2-12 SUN')" != "$(next_runs '0 3 * * 0')" ]`:             "",
			`echo 'a: [' | from_yaml`:                                                       "error converting YAML",
		} {
			w.check(script, want)
		}
		stale := w.check(`kubectl get deploy -A`, "")
		if w.ticks(15 * time.Second); stale() {
			t.Error("an idle cluster made the check stale")
		}
		if w.learner(`kubectl scale deploy web --replicas 1`); !stale() {
			t.Error("scaling did not make the check stale")
		}

		const second = `kubectl -s https://controlplane-2:6443 get namespace default`
		stale = w.check(second, "")
		w.learner(`ssh controlplane-2 "sed -i '/- kube-apiserver$/a\    - --bind-address=127.0.0.1' \
			/etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 12`)
		if w.check(second, "no API server accepts connections"); !stale() {
			t.Error("a new bind address did not make the check stale")
		}

		stale = w.check(`apiserver_members controlplane-1`, "")
		if w.learner(`ssh etcd-3 iptables -A INPUT -p tcp --dport 2379 -j DROP`); !stale() {
			t.Error("a firewall rule did not make the check stale")
		}
		w.check(`apiserver_members controlplane-1`, "cannot use its endpoint https://10.0.0.13:2379")
		w.learner(`ssh etcd-3 iptables -I INPUT -s 192.0.2.0/24 -j ACCEPT`)
		w.check(`ssh etcd-3 'printf "*filter\n-A INPUT -s 192.0.2.7 -j DROP\nCOMMIT" | iptables-restore' | grep 7/32`, "")
		w.check(`nc -z -s 192.0.2.9 etcd-3 2379; nc -z -s 192.0.3.9 etcd-3 2379 || fail blocked`, "blocked")
		w.learner(`ssh etcd-3 'iptables -F; sed -i "/LISTEN_CLIENT/s#https://127#http://127#" /etc/etcd/etcd.env
			systemctl restart etcd'; sleep 3`)
		w.check(`fail "$(anonymous_urls)"`, "http://127.0.0.1:2379 on etcd-3")
		w.check(`ssh etcd-3 'p=/etc/kubernetes/pki/etcd
			etcdctl --endpoints https://127.0.0.1:2379 --cacert $p/ca.crt --cert $p/peer.crt --key $p/peer.key get none'`,
			"does not use TLS")
		w.learner(`ssh etcd-3 'sed -i "/LISTEN_CLIENT/s#http://127#https://127.0.0.1:2379,&#" /etc/etcd/etcd.env
			systemctl restart etcd'`)
		w.check(`expect sockets 1 "$(ssh etcd-3 ss -ltn | grep -c 127.0.0.1:2379)"`, "")

		const absent = `if kubectl get nodes | grep -q node01; then fail; fi`
		w.learner(`for i in 1 2; do ssh etcd-$i systemctl stop etcd; done; sleep 5`)
		w.check(absent, "the API server is not working")
		w.learner(`for i in 1 2; do ssh controlplane-$i rm /etc/kubernetes/manifests/kube-apiserver.yaml; done; sleep 60`)
		w.check(absent, "the API server is not running")
		w.check(`! kubectl -s https://controlplane-2:6443 get nodes`, "")
	})
}

func TestDefaultRulesForKeys(t *testing.T) {
	inspectWorld(t, recording.World{Members: 3}, func(w inspected) {
		w.learner(`for k in a b c d; do etcdctl put /k/$k 1; done; sleep 1`) // until m1 has applied them
		w.learner(`etcdctl --endpoints 10.0.0.11:2379 snapshot save s.db`)
		w.RecordBaseline()
		w.learner(`etcdctl put /k/a 2; etcdctl del /k/b /k/d; etcdctl put /k/c 1; etcdctl put /k/d 1; etcdctl put new 1`)
		w.violations(w.DataViolations(nil, nil),
			`/k/a was changed: expected "1", found "2"`, "/k/b is missing", "/k/c was deleted and re-created")
		w.violations(w.DataViolations([]string{"/k/*"}, []string{"*c"}), "/k/b is missing")
		w.violations(w.ClusterViolations())

		w.learner(`lab stop all; lab wipe all`)
		w.violations(w.DataViolations(nil, nil), "No etcd member is running")
		w.learner(`for i in 1 2 3; do etcdutl snapshot restore s.db --data-dir m$i.etcd; done; lab start all; sleep 5`)
		w.violations(w.DataViolations(nil, nil))
		w.violations(w.ClusterViolations(), "m1 and m2 do not form one cluster", "m1 and m3 do not form one cluster")
	})
}

// In a new cluster, the same writes in the same order give the keys their old create revisions.
func TestKeysInANewClusterAreRecreated(t *testing.T) {
	inspectWorld(t, recording.World{Members: 1}, func(w inspected) {
		w.learner(`etcdctl put a 1; etcdctl snapshot save s.db`)
		w.RecordBaseline()
		w.learner(`sleep 1; lab stop all; lab wipe all; lab start all; sleep 5; etcdctl put a 1`)
		w.violations(w.DataViolations(nil, nil), "a was deleted and re-created")
		w.violations(w.DataViolations(nil, []string{"a"}))
		w.learner(`lab stop m1; lab start m1 --force-new-cluster; sleep 5`)
		w.violations(w.DataViolations(nil, nil), "a was deleted and re-created")
		w.learner(`lab stop all; lab wipe all; etcdutl snapshot restore s.db --data-dir m1.etcd; lab start all; sleep 5`)
		w.violations(w.DataViolations(nil, nil))
	})
}

func TestDefaultRulesForObjects(t *testing.T) {
	inspectWorld(t, recording.World{Topology: recording.Kubeadm}, func(w inspected) {
		w.RecordBaseline()
		w.learner(`kubectl -n shop get deploy web -o yaml | kubectl apply -f -
			kubectl -n shop rollout restart deploy cart; kubectl -n billing delete pods --all
			kubectl label node node01 disk=ssd; kubectl cordon node01; kubectl uncordon node01
			pkill kube-apiserver; sleep 40; lab power node01 off; sleep 70`)
		w.violations(w.DataViolations(nil, nil))
		w.violations(w.SecurityViolations())

		w.learner(`kubectl -n shop scale deploy web --replicas 1; kubectl -n shop delete secret db
			kubectl -n billing get cm rates -o yaml > a; kubectl replace --force -f a &&
			kubectl delete -f a && kubectl create -f a && kubectl delete -f a && kubectl apply -f a`)
		w.violations(w.DataViolations(nil, nil), "ConfigMap billing/rates was deleted and re-created",
			"Deployment shop/web was changed at spec.replicas: expected 3, found 1", "Secret shop/db is missing")
		change, remove := []string{"deployments/shop/web#spec.replicas"}, []string{"secrets/*", "configmaps/billing/*"}
		w.violations(w.DataViolations(change, remove))
		w.learner(`kubectl create service clusterip a --tcp 80 && sleep 1 && kubectl get ep a &&
			kubectl delete service a && sleep 1 && ! kubectl get ep a`)
		w.learner(`kubectl -n shop set image deploy/web '*=httpd:2.4'`)
		w.violations(w.DataViolations(change, remove), "spec.template.spec.containers.0.image")

		w.learner(`kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
			sed -i 's/--client-cert-auth=true/--client-cert-auth=false/' /etc/kubernetes/manifests/etcd.yaml; sleep 3`)
		w.violations(w.SecurityViolations(), "etcd client port of controlplane", "controlplane:/root/.kube/config")
		w.RecordBaseline()
		w.learner(`sed -i 's#,https://10.0.0.11:2379#,http://10.0.0.11:2379#' /etc/kubernetes/manifests/etcd.yaml; sleep 3`)
		w.violations(w.SecurityViolations(), "TLS for an etcd listen URL of controlplane")
	})
}
