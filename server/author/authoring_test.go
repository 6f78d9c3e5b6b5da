package author

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/internal/test/testlab"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
	"quorumlab/server/engine/checkpoint"
)

// converted types each line a second after the previous one, and returns the draft's files and messages as one text.
// A line in braces is an input, and a line of dots is a pause of ten seconds for each. If a line of the repair ends
// in "# wrong: COMMAND", the text also has the result of an attempt with that command instead.
func converted(t *testing.T, world recording.World, lines string, seeds ...uint64) string {
	t.Helper()
	module := testlab.Module(t)
	rec := recording.Recording{Format: recording.Format, Lab: module.SHA256(), World: world, Seed: seeds[0], Ticks: 1500}
	for line := range strings.SplitSeq(lines, "\n") {
		line = strings.TrimSpace(line)
		data := []byte(line)
		if strings.Trim(line, ".") == "" {
			rec.Ticks += 1000 * len(line)
			continue
		} else if line[0] != '{' {
			data, _ = json.Marshal(map[string]string{"type": "line", "text": line})
		}
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: rec.Ticks, Data: data})
		rec.Ticks += 100
	}
	var run Run
	if _, err := module.Replay(t.Context(), &rec, engine.Options{OnEvent: run.See}); err != nil {
		t.Fatal(err)
	}
	d, err := run.Draft(world)
	if err != nil {
		return err.Error()
	}
	d.Dir, d.Title, d.Lesson = "x", "Outage: one", "health"
	startups := checkpoint.Dir{Path: t.TempDir(), MaxBytes: 1 << 30}
	v := Verifier{module, seeds, func(string) {}, startups.For("test")}
	problems, err := v.Verify(t.Context(), d)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(lines, "ungraded") {
		v.NoteUngraded(t.Context(), d)
	}
	text := strings.Join(d.Notes, "\n")
	for _, name := range []string{"exercise.yaml", "task.md", "solution.sh"} {
		data, _ := fs.ReadFile(d.Files(), "x/"+name)
		text += "\n" + name + ":\n" + string(data)
	}
	for i, a := range d.solution {
		if _, wrong, found := strings.Cut(a.text, "# wrong: "); found {
			d.solution[i].command = &command{text: wrong}
			e, err := d.load()
			if err != nil {
				t.Fatal(err)
			}
			text += fmt.Sprintln("wrong:", v.play(t.Context(), d, e, seeds[0], true, new(trial)))
		}
	}
	return text + "problems: [" + strings.Join(problems, "\n") + "]"
}

// seedsWithM1First returns a seed with which m1 leads a cluster of three, followed by two with which it does not. Any
// change to the lab can change which seeds those are.
func seedsWithM1First(t *testing.T) []uint64 {
	module := testlab.Module(t)
	var led, others []uint64
	for seed := uint64(1); len(led) == 0 || len(others) < 2; seed++ {
		rec := recording.Recording{
			Format: recording.Format, Lab: module.SHA256(), World: recording.World{Members: 3}, Seed: seed, Ticks: 400,
		}
		var run Run
		if _, err := module.Replay(t.Context(), &rec, engine.Options{OnEvent: run.See}); err != nil {
			t.Fatal(err)
		}
		if run.stateAt(forever).holds("leader == m1") {
			led = append(led, seed)
		} else {
			others = append(others, seed)
		}
	}
	return []uint64{led[0], others[0], others[1]}
}

// longOutages take about ten seconds each, so only `make prove` runs them.
var longOutages = []string{
	"a changed object, and no API server at the mark",
	"a firewall that admits only peers",
	"a restore that the API server misses",
	"a stacked member",
	"editors and other machines",
}

func TestOutages_slow(t *testing.T) {
	three, m1LeadsFirst := recording.World{Members: 3}, seedsWithM1First(t)
	for name, test := range map[string]struct {
		world recording.World
		seeds []uint64
		lines string
		want  []string // or, after !, unwanted
	}{
		"no mark":   {three, []uint64{1}, "lab kill m1", []string{"the run has no mark"}},
		"no repair": {three, []uint64{1}, "lab mark\nlab kill m1\nlab mark\nlab status", []string{"no repair after its last"}},
		"no goal":   {three, []uint64{1}, "lab mark\ntouch a", []string{"No goal was found"}},
		"no outage": {three, []uint64{1}, "lab kill leader; lab mark\nsleep 1\n.", []string{"passes without any input"}},
		"roles, clicks and mistakes": {three, m1LeadsFirst, `
			lab kil leader
			etcdctl watch a
			{"type":"interrupt"}
			lab kill leader
			..
			{"type":"lab","text":"disk m3 slow 200ms"}
			lab mark
			lab start m1
			lab disk m3 ok
			.`, []string{
			"`lab kil leader` is left out", "It is now `lab kill m1`", "!watch", "!sleep 2", "m.fsync_ms <= 10", "problems: []",
		}},
		"a role before the data": {three, m1LeadsFirst, `
			lab kill leader
			.
			etcdctl put a 1
			lab mark
			lab start m1
			.`, []string{"start: |\n  lab kill m1\n", "problems: []"}},
		"a false start, and a test write": {three, []uint64{1}, `
			lab loss m1 m3 30
			etcdctl snapshot save a.db
			etcdctl put order paid
			lab kill m2
			lab mark
			lab start m2; lab loss m1 m3 0
			until etcdctl get a; do sleep 1; done
			etcdctl put ungraded 1
			.`, []string{
			"fault: |\n  lab kill m2\n", "packet_loss", "len(voters) >= 3", "also passes without `etcdctl put ungraded 1`",
			"!without `until",
			"!without `lab start", "`etcdctl snapshot save a.db` failed in your run", "problems: []",
		}},
		"a setup for one seed": {three, m1LeadsFirst, `
			lab until 'leader == m1' --timeout 1s
			etcdctl put lock 1 --lease $(etcdctl lease grant 900 | cut -d' ' -f2)
			lab mark
			etcdctl lease revoke $(etcdctl lease list | tail -1)`, []string{"`lock` must be deleted", "problems: [With seed "}},
		"an expired certificate": {recording.World{Members: 1, TLS: &recording.TLS{Server: "server-expired"}}, []uint64{1}, `
			lab mark
			cd certs; cp server.crt server-expired.crt; cp server.key server-expired.key`, []string{
			"id: tls", "!m.healthy", "problems: []",
		}},
		"many keys": {recording.World{Members: 1}, []uint64{1}, "lab mark\nfor i in $(seq 52); do etcdctl put /o/$i $i; done",
			[]string{`len(keys("/o/")) >= 52`, `committed("/o/7") == "7"`, "fully check 2 of", "problems: []"}},
		"many equal new keys": {recording.World{Members: 1}, []uint64{1}, `
			lab mark
			for i in $(seq 52); do etcdctl put /o/$i x; done`, []string{
			`>= 52 and all([committed(k) == "x" for k in keys("/o/")])`, "!fully check", "problems: []",
		}},
		"many keys next to another": {recording.World{Members: 1}, []uint64{1}, `
			etcdctl put /o/config 1
			lab mark
			for i in $(seq 52); do etcdctl put /o/k$i x; done`, []string{
			`all([committed(k) == "x" for k in keys("/o/k")])`, "!fully check", "problems: []",
		}},
		"a firewall that admits only peers": {recording.World{Topology: "external"}, []uint64{1}, `
			ssh etcd-1 iptables -A INPUT -p tcp --dport 2380 -j DROP
			lab mark
			for peer in etcd-2 etcd-3; do ssh etcd-1 iptables -I INPUT -s $peer -j ACCEPT; done
			.`, []string{"nc -z $to 2380", "!2379", "problems: []"}},
		"a firewall, and a test write": {recording.World{Topology: "kubeadm"}, []uint64{1}, `
			iptables -A INPUT -s node01 -p tcp --dport 6443 -j DROP
			lab mark
			iptables -F; cd /etc/kubernetes/pki/etcd
			etcdctl --cacert ca.crt --cert server.crt --key server.key put probe 1`, []string{
			"nc -z $to 6443", "!2380", "!`probe`", "!fails:", "problems: []",
			"id: network\n    title: Let nodes connect", "!kube-scheduler",
		}},
		"many equal values": {recording.World{Members: 1}, []uint64{1}, `
			for i in $(seq 52); do etcdctl put /o/$i bad; etcdctl put /junk/$i x; done
			.
			lab mark
			for i in $(seq 52); do etcdctl put /o/$i good; done; etcdctl del --prefix /junk/
			.`, []string{
			"at least 52. Each must have the value `good`", "`/junk/` must be deleted", "!fully check", "problems: []",
		}},
		"values that a task cannot state": {recording.World{Members: 1}, []uint64{1}, `
			lab mark
			etcdctl put when "$(date)"; etcdctl put long $(seq -s x 50); etcdctl put $(seq -s x 50) 1; etcdctl put a b`,
			[]string{"`long`, `when` must exist", "`a` must have the value `b`", "fully check 3 of", "problems: []"}},
		"one key stays": {recording.World{Members: 1}, []uint64{1}, `
			for i in $(seq 7) keep; do etcdctl put /j/$i x; done
			lab mark
			for i in $(seq 7); do etcdctl del /j/$i; done`, []string{
			"`/j/6`, `/j/7` must be deleted", "    - /j/7\n", "!/j/*", "!len(keys", "problems: []",
		}},
		"a changed value": {recording.World{Members: 1}, []uint64{1}, `
			etcdctl put /config/payments enabled
			etcdctl put /config/payments disabled; lab mark
			etcdctl put /config/payments enabled # wrong: etcdctl put /config/payments banana`, []string{
			`intact("/config/payments")`, "problems: []",
			"wrong: the solution stops at step data", `seen: "/config/payments" is not as it was before the failure`,
		}},
		"a restore": {recording.World{Members: 1}, []uint64{1}, `
			B=backup.db; etcdctl put order secret; etcdctl snapshot save $B
			etcdctl put late 1
			etcdctl del order; lab mark
			lab kill m1; lab wipe m1; U=http://10.0.0.11:2380
			etcdutl snapshot restore $B --name m1 --initial-cluster m1=$U --initial-advertise-peer-urls $U
			lab start m1
			.`, []string{
			"fault: |\n  etcdctl del order\n", "delete:\n    - late", "!`late` must", "`order` must be as it was", "problems: []",
		}},
		"deleted and changed objects": {recording.World{Topology: "kubeadm"}, []uint64{1}, `
			k -n shop create cm texts --from-literal "a=it's {""{x}}"
			k -n shop get cm cart-settings texts -o yaml > a.yaml
			k delete -f a.yaml; k -n shop set image deploy/web '*=nginx:nosuchtag'; k -n shop scale deploy/cart --replicas 1
			k -n shop patch svc web -p '{"spec":{"selector":{"app":"wbe"}}}'
			lab mark
			k apply -f a.yaml # wrong: kubectl -n shop create cm cart-settings; kubectl -n shop create cm texts
			k -n shop rollout undo deploy/web
			k -n shop patch svc web -p '{"spec":{"selector":{"app":"web"}}}'`, []string{
			"same ConfigMap shop cart-settings .data '{", "`shop/web` must have the same Pod spec", "same Service shop web",
			"same ConfigMap shop texts", "`allow.delete`", "title: Restore the Kubernetes objects",
			"wrong: the solution stops at step", "The ConfigMap shop/cart-settings is not as it was",
			"!same Deployment shop cart", "!/registry/", "The repair uses `a.yaml`", "`#spec.replicas`", "problems: []",
		}},
		"a restore that the API server misses": {recording.World{Topology: "kubeadm"}, []uint64{1}, `
			cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /b.db
			k -n billing delete cm rates
			lab mark
			etcdutl snapshot restore /b.db --data-dir /var/lib/new
			sed -i 's#path: /var/lib/etcd$#path: /var/lib/new#' /etc/kubernetes/manifests/etcd.yaml
			...`, []string{"`--bump-revision`", "kubectl does not list the ConfigMap billing/rates"}},
		"a changed object, and no API server at the mark": {recording.World{Topology: "kubeadm"}, []uint64{1}, `
			k -n shop patch svc web -p '{"spec":{"type":"NodePort"}}'; k -n billing patch cm rates -p '{"data":{"a":"bad"}}'
			k -n shop scale deploy/web --replicas 4; mv /etc/kubernetes/manifests/kube-apiserver.yaml .; pkill -9 kube-apiserver
			.
			lab mark
			mv kube-apiserver.yaml /etc/kubernetes/manifests; until k get ns; do sleep 1; done
			..
			k -n shop patch svc web -p '{"spec":{"type":"ClusterIP"}}'; k -n shop scale deploy/web --replicas 3
			k -n billing patch cm rates -p '{"data":{"a":"new"}}'`, []string{
			"same Service shop web", "No goal checks the content of ConfigMap `billing/rates`.", "problems: []",
			`'["ClusterIP",`, "`shop/web` must have exactly 3 Pods, all ready", "`kubectl` did not work at the mark",
		}},
		"machines without etcd": {recording.World{Topology: "bare"}, []uint64{1},
			"lab power server-2 off\nlab mark\nlab power server-2 on\n.", []string{"must be on", "!etcd must", "problems: []"}},
		"a stacked member": {recording.World{Topology: "stacked"}, []uint64{1}, `
			ssh controlplane-2 mv /etc/kubernetes/manifests/etcd.yaml .
			.
			lab mark
			ssh controlplane-2 mv etcd.yaml /etc/kubernetes/manifests/
			...`, []string{"`haproxy`", "problems: []"}},
		"editors and other machines": {recording.World{Topology: "kubeadm"}, []uint64{1}, `
			k cordon node01
			cd /etc/kubernetes/manifests
			vi kube-scheduler.yaml
			%s/leader-elect/leader-select/
			wq
			{"type":"open","session":2,"host":"node01"}
			{"type":"line","session":2,"text":"systemctl stop kubelet"}
			..
			lab mark
			sed -i s/leader-select/leader-elect/ kube-scheduler.yaml
			ssh node01
			nano fix.sh
			{"type":"save","saved":"systemctl start kubelet\n","close":true}
			sh fix.sh; systemctl enable kubelet
			exit
			k uncordon node01; k create configmap a; k create configmap b; k create namespace c
			..`, []string{
			"ssh node01 'systemctl stop kubelet'", "`kube-scheduler` must be running", "`kubelet` must be running on `node01`",
			"`node01` must be `Ready`", "!allow", "!is-enabled", "problems: []",
			"Each of the ConfigMaps `default/a` (", "The namespace `c` (key `/registry/namespaces/c`) must exist.",
			"No goal checks the content of ConfigMap `default/a`, ConfigMap `default/b`.",
		}},
	} {
		if simtest.Round() == 0 && slices.Contains(longOutages, name) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			got := converted(t, test.world, test.lines, test.seeds...)
			for _, want := range test.want {
				if text, unwanted := strings.CutPrefix(want, "!"); strings.Contains(got, text) == unwanted {
					t.Fatalf("want %q in:\n%s", want, got)
				}
			}
		})
	}
}

func TestOnlyChangedRulesSuggestNetworkGoals(t *testing.T) {
	for text, want := range map[string]bool{
		"ssh m1 iptables -t filter -I INPUT -j DROP": true, "iptables --flush": true, "iptables-restore < rules": true,
		"iptables -L -n": false, "iptables-save": false, "iptables -S | grep -F 2380": false,
	} {
		if setsRules.MatchString(text) != want {
			t.Errorf("%s: want %t", text, want)
		}
	}
}

func TestARetriedRepairIsNotAWait(t *testing.T) {
	for text, want := range map[string]bool{
		"sleep 5":                                true,
		"until kubectl get ns; do sleep 1; done": true,
		"while ! etcdctl get a | grep b; do sleep 1; done":  true,
		"for i in $(seq 3); do ls && break; sleep 1; done":  true,
		"until ls a; do echo waiting; sleep 1; done":        true,
		"until ls a; do echo > a; sleep 1; done":            false,
		"until kubectl apply -f a.yaml; do sleep 1; done":   false,
		"until etcdctl get a && rm a.db; do sleep .5; done": false,
	} {
		if (&command{text: text}).onlyWaits() != want {
			t.Errorf("%s: want %t", text, want)
		}
	}
}

func TestPatternsAvoidKeptKeys(t *testing.T) {
	const names = "/a/k10 /a/k11 /a/k12 /a/k13 /a/k14 /a/k15"
	for kept, want := range map[string]string{"/b": "/a/*", "/a/config": "/a/k*", "/a/k16": names} {
		if got := strings.Join(patterns(strings.Fields(names), []string{kept}), " "); got != want {
			t.Errorf("next to %s: got %q, want %q", kept, got, want)
		}
	}
}

func TestPatternsNeverMatchEveryKey(t *testing.T) {
	got := strings.Join(patterns(strings.Fields("1 2 3 4 5 6 a1 a2 a3 a4 a5 a6 /b/c"), nil), " ")
	if want := "1 2 3 4 5 6 /b/c a*"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEditsGiveTheSavedText(t *testing.T) {
	disk := files.New(time.Now)
	sh := shell.New(shell.Config{
		Files: disk, Now: time.Now, Sleep: func(time.Duration) {},
		Reach: func(_, name string) (string, error) { return name, nil }, // only machines have editors
	})
	defer sh.Close()
	random := rand.New(rand.NewPCG(1, 2))
	lines := []string{"a", "ab", "a.b", "axb", "  - a", "", ".", "END", "wq", `$x & \1 #`, `b: "/c"`, "\td "}
	text := func() (s string) {
		for range random.IntN(7) {
			s += lines[random.IntN(len(lines))] + "\n"
		}
		return s
	}
	for range 2000 {
		before, after := text(), text()
		script := hereDocument("cat > /f", "", before) + hereDocument("vi /f", "", edits(before, after)+"wq\n")
		sh.Run(t.Context(), script, shell.Stdio{})
		if got, _ := disk.ReadFile("/f"); string(got) != after {
			t.Fatalf("got %q, want %q from:\n%s", got, after, script)
		}
	}
}
