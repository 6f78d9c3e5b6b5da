package cluster

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// withoutMoment are the differences that no command or output reveals, with the reason.
var withoutMoment = map[string]string{
	"Slow requests":                     "it concerns lines that the log lacks, and times",
	"`/proc`":                           "any other file is missing, which its reader reports",
	"A readiness probe":                 "it only changes when a Pod becomes ready",
	"Consensus":                         "the library shows only in log indexes, which vary on a real cluster too",
	"gRPC flow control and compression": "they concern only the frames of a real client",
	"Downloads come from a simulated mirror": "a download works as it does from the real site, and the next sentence " +
		"has the visible difference",
}

// moment is a script in which a learner meets a difference, and the line that must then appear.
type moment struct {
	difference string // the topic of a row in testdata/differences.md, or the start of a sentence in its list
	cluster    recording.World
	script     string
	want       string
}

func moments() []moment {
	one, three := recording.World{Members: 1}, recording.World{Members: 3}
	bare, kube := recording.World{Topology: recording.Bare}, recording.World{Topology: recording.Kubeadm}
	const (
		install = `get() { curl -sL https://github.com/etcd-io/etcd/releases/download/v$1/etcd-v$1-linux-amd64.tar.gz |
			tar xz; mv etcd-v$1*/etcd* /usr/local/bin/; }; `
		run35 = install + "get 3.5.32; timeout 9 etcd 2> /dev/null; "
		pod   = `pod() { kubectl create -f - <<< "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {$1}}"; }; `
	)
	return []moment{
		{"Versions", bare, run35 + "get 3.6.16; timeout 1 etcd", "requires a recent patch release of 3.5"},
		{"Skipping a minor version", bare, run35 + "get 3.7.4; timeout 1 etcd", "a real etcd does not check"},
		{"`etcdctl` and `etcdutl`", bare, install + "get 3.5.32; etcdctl endpoint status", "^lab: .*those of 3.5$"},
		{"`etcdctl` and `etcdutl`", bare, install + "get 3.7.4; etcdutl --help", "^lab: .*those of 3.7$"},
		{"`etcdctl` and `etcdutl`", bare, install + "get 3.7.4; etcd &> log & sleep 3; etcdctl endpoint status -w table",
			`^\| 127.0.0.1:2379 \|.*\n\+-.*\nlab: .*those of 3.7$`},
		{"`etcdctl` and `etcdutl`", recording.World{Members: 1, Etcd: "3.7"}, "etcdctl --help", "^lab: .*help of 3.7$"},
		{"`etcdutl migrate`", bare, run35 + "get 3.6.16; etcdutl migrate --data-dir default.etcd --target-version 3.6",
			"^lab: the directory is unchanged"},
		{"Processes", bare, install + "get 3.6.16; etcd grpc-proxy start", "does not simulate etcd grpc-proxy"},
		{"Killing `etcdctl lock NAME COMMAND`", one, "etcdctl lock job sleep 9 & sleep 1; kill $!; wait",
			"^lab: .*`kill PID` leaves it running\nError: signal: terminated"},
		{"Killing `etcdctl lock NAME COMMAND`", one, "timeout 1 etcdctl lock a sleep 9; timeout -s INT 1 etcdctl lock b sleep 9",
			"^Error: signal: terminated\nlab: .*\nError: signal: interrupt"},
		{"Volumes", one, "lab disk m1 mount; df", "^lab: .*separate space"},
		{"Suspending a job", one, "sleep 9 & kill -STOP %1", "^lab: the job keeps running"},
		{"Stopping etcd on a machine", recording.World{Topology: recording.External},
			`sleep 3; for i in 1 2 3; do ssh etcd-$i 'systemctl restart etcd; journalctl -u etcd -g watches'; done`,
			"a real etcd now waits for its open watches"},
		{"kube-apiserver reconnecting to etcd", kube,
			`mv /etc/kubernetes/manifests/etcd.yaml .; sleep 9
			crictl logs $(crictl ps -q --name kube-apiserver) 2>&1`, "gRPC varies its pauses"},
		{"Free pages", one, `etcdctl put k $(seq -s, 3000); etcdctl put k new; etcdctl compact 3
			etcdctl snapshot save s.db; etcdutl snapshot restore s.db`, "^lab: .*free pages"},
		{"Starting a member", three, "lab start m4 --initial-cluster-state=existing", "^lab: .*waits for each peer"},
		{"After a site's power returns", three, "lab site a add m1; lab site a off; lab site a on", "^lab: .*dead connections"},
		{"Rejoining after a network fault", three, "lab partition m1; lab heal", "^lab: .*TCP's backoff"},
		{"Replaying old log entries", one, `etcdctl snapshot save s.db; etcdutl snapshot restore s.db --data-dir d
			lab stop m1; lab start m1 --data-dir=d; sleep 3; lab stop m1; lab start m1 --force-new-cluster; sleep 3
			lab stop m1; rm -r d/member/snap; lab start m1`, "a real member would start without its restored keys"},
		{"Replaying old log entries", three, `lab stop all; lab start all --snapshot-count=3 --snapshot-catchup-entries=2
			for i in 1 2 3 4 5 6; do etcdctl put k $i; done; sleep 21
			lab stop m3; rm -r m3.etcd/member/snap; lab start m3; lab logs m3 -n 50`, "the data will come from the leader"},
		{"A database without a WAL", one, "lab stop m1; rm -r m1.etcd/member/wal; lab start m1", "does not simulate starting"},
		{"Data files", one, "hexdump -C m1.etcd/member/wal/*.wal | head -1", "^lab: .*WAL and Raft snapshot formats"},
		{"Data files", one, "echo x >> m1.etcd/member/snap/db", "^lab: .*files of a running etcd"},
		{"Unknown keys in `--config-file`", one, "echo 'nmae: a' > c; lab stop m1; lab start m1 --config-file c",
			"nmae.*a real etcd does not log this"},
		{"Defragmentation, snapshots and restores", one, "etcdctl defrag", "^lab: .*disk throughput"},
		{"Metrics", one, "curl -s m1:2379/metrics | grep go_goroutines", "^lab: .*Go runtime"},

		{"`iptables`", kube, "iptables -nL", "^lab: .*kube-proxy"},
		{"`iptables`", bare, "iptables -nL FORWARD; iptables-save; echo end", "destination *\n[^l](.*\n)*COMMIT\n(#.*\n)?end$"},
		{"Connection tracking", bare, "iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT", "^lab: .*may not match"},
		{"`tc`", bare, "tc qdisc add dev eth0 root netem rate 1mbit", "^lab: .*only delay, jitter and loss"},
		{"Addresses", bare, "ip addr add 10.0.1.5/24 dev eth0; ip addr del 10.0.0.11/24 dev eth0", "netplan.*\n.*routing"},
		{"File permissions", recording.World{Topology: recording.External}, `ssh etcd-1 'journalctl -u etcd | grep -c "cannot read"
			chown root /etc/kubernetes/pki/etcd/peer.key; systemctl restart etcd; journalctl -u etcd -g "cannot read"'`,
			`^0\n.*cannot read .*peer.key`},
		{"File permissions", bare, "chown etcd /root", "^lab: .*no user etcd"},
		{"Disk", bare, "df -h", "^lab: df omits"},
		{"Large files", bare, "fallocate -l 1G big", "^lab: large files"},
		{"Large files", bare, "head -c 17000000 /dev/zero > big", "^lab: the lab does not simulate reading or writing files over 16 MiB"},
		{"Disk contention", bare, "dd if=/dev/zero of=big bs=1M count=100", "^lab: .*fixed delay"},
		{"Disk contention", bare, "ionice -c 3 true", "^lab: ionice has no effect"},
		{"Disk contention", bare, "iostat -x", "^lab: .*reads"},
		{"Full disk", bare, "fallocate -l 30G big", "^lab: .*disk pressure"},
		{"Full disk", kube, "lab disk controlplane full", "^lab: .*disk pressure"},
		{"CPU and memory", bare, "ps aux", "^lab: .*CPU or memory"},
		{"CPU and memory", one, "ps aux", `^root +701( +-){4} \?(.*\n)*lab: .*CPU or memory`},
		{"CPU and memory", bare, "free", `^Mem: +4016152( +-){5}\n.*\nlab: .*CPU or memory`},
		{"CPU and memory", bare, "sleep 130; ssh server-2 reboot; sleep 80; ssh server-2 uptime", "up 1 min\nlab: .*CPU or memory"},
		{"CPU and memory", one, "time sleep 1", `^real\t0m1.*\nuser\t-\nsys\t-\nlab: .*CPU or memory`},
		{"CPU and memory", one, "time -p sleep 1", `^real 1.00\nuser -\nsys -\nlab: .*CPU or memory`},
		{"CPU and memory", one, "etcdctl check datascale", "^lab: .*growth of the database"},
		{"Clock", bare, "timedatectl set-time 12:00", "^lab: Kubernetes objects keep the true time"},
		{"systemd", bare, "ssh server-2 reboot; sleep 11", "^lab: .*ExecStop="},
		{"systemd", bare, "ssh server-2 systemctl poweroff", "^lab: .*ExecStop="},
		{"cron", bare, "echo '* * * * * true' | crontab -", "^lab: .*PATH"},
		{"cron", bare, "echo '* * * * * root true' > /etc/cron.d/a; sleep 62; journalctl -u cron", "PATH may be"},

		{"The files are small placeholders", bare, install + "get 3.6.16", "^lab: checksums differ"},
		{"Commands really run", kube, "kubectl run web --image nginx; sleep 9; kubectl exec web -- ls", "simulates processes only in"},
		{"Other containers are placeholders", kube, "kubectl run web --image nginx; sleep 9; kubectl logs web", "^lab: .*placeholders"},
		{"Every container has a shell", kube, "sleep 5; kubectl -n kube-system exec etcd-controlplane -- sh -c true", "^lab: .*no shell"},
		{"Every container has a shell", kube, pod + "pod 'containers: [{name: c, image: registry.k8s.io/etcd:3.6.6-0, command: [sh]}]'",
			"^lab: .*no shell"},
		{"`readOnly` mounts", kube, pod + "pod 'serviceAccountName: default, volumes: [{name: v, emptyDir: {}}], " +
			"containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v, readOnly: true}]}]'",
			"^lab: .*tokens in Pods\nlab: .*readOnly"},
		{"`readOnly` mounts", kube, `sed -i '/- mountPath: .var.lib.etcd/a\      readOnly: true' /etc/kubernetes/manifests/etcd.yaml
			sleep 12; crictl logs $(crictl ps -q --name etcd)`, "does not simulate readOnly"},
		{"The kubelet keeps", kube, "sleep 1; openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem",
			"^lab: .*rotation.*\n.*system:node:controlplane"},
		{"Probes of etcd", kube, `sed -i s/metrics-urls=http/metrics-urls=https/ /etc/kubernetes/manifests/etcd.yaml
			sleep 12; crictl logs $(crictl ps -q --name etcd)`, "does not simulate TLS in probes"},
		{"Container logs", kube, "rm -r /var/log", "^lab: .*deleting container logs"},
		{"`crictl images`", kube, "crictl images", " -\nlab: .*image sizes"},
		{"`apt` installs etcd 3.5", bare, "apt-get install -y etcd-client", "^lab: Ubuntu 24.04 packages etcd 3.4"},
		{"`kubeadm` has the commands", bare, "wget -q https://dl.k8s.io/v1.36.0/bin/linux/amd64/kubeadm; chmod +x kubeadm; ./kubeadm join -h",
			"^lab: .*those of 1.36$"},
		{"`kubeadm reset` does not wait", recording.World{Topology: recording.External}, "kubeadm reset -f", "^lab: .*that wait$"},
		{"A flag that has no effect", kube, "kubeadm version --rootfs /", "does not simulate --rootfs"},
		{"There is no Pod network plugin", kube, "kubectl apply -f https://example.com/calico.yaml", "does not simulate network plugins"},
		{"There is no Pod network plugin", kube, "kubeadm init phase show-join-command", "^lab: .*network plugins"},
		{"CronJob schedules", kube, `kubectl create cronjob c --image busybox --schedule @daily
			kubectl patch cronjob c -p '{"spec": {"timeZone": "Asia/Tokyo"}}'`, "does not simulate spec.timeZone"},
		{"kube-apiserver starts without", kube, `sed -i /--service-account-/d /etc/kubernetes/manifests/kube-apiserver.yaml
			sleep 12; crictl logs $(crictl ps -q --name kube-apiserver)`, "a real API server exits"},
		{"Admission webhooks", kube, `kubectl apply -f - <<< '{apiVersion: admissionregistration.k8s.io/v1,
			kind: ValidatingWebhookConfiguration, metadata: {name: gate}}'`, "^lab: .*admission webhooks"},
		{"HAProxy is", bare, `apt-get install -y haproxy; printf 'backend b\n balance leastconn\n' >> /etc/haproxy/haproxy.cfg
			systemctl restart haproxy; sleep 1; journalctl -u haproxy`, "does not simulate some uses of: balance"},
		{"keepalived elects", bare, "iptables -A INPUT -p vrrp -j DROP", "^lab: .*VRRP packets"},
		{"kube-vip provides", kube, `i=ghcr.io/kube-vip/kube-vip:v1.0.1; ctr image pull $i
			ctr run --rm $i v /kube-vip manifest pod --address 10.0.0.9 --bgp`, "does not simulate bgp_enable"},
		{"`ctr` only pulls", bare, "apt-get install -y containerd; ctr containers list", "the lab simulates only"},
		{"SSH needs no keys", bare, "ssh ubuntu@server-2 true", "^lab: .*SSH authentication"},
		{"openssl does not", bare, "openssl genrsa -aes256 -out key; openssl req -new -key key", "^lab: .*-aes256.*\n.*the prompts of req"},
	}
}

// listedDifferences returns the topic of each table row, and each sentence of the list.
func listedDifferences(t *testing.T) (all []string) {
	page, err := os.ReadFile("../testdata/differences.md")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(page)) {
		if sentences, ok := strings.CutPrefix(strings.TrimSpace(line), "- "); ok {
			all = append(all, strings.Split(sentences, ". ")...)
		} else if cells := strings.Split(line, " | "); len(cells) > 1 && cells[0] != "| Topic" && cells[0] != "| ---" {
			all = append(all, strings.TrimPrefix(cells[0], "| "))
		}
	}
	return all
}

func TestListedDifferencesHaveANotice(t *testing.T) {
	var known []string
	for _, m := range moments() {
		known = append(known, m.difference)
	}
	for difference := range withoutMoment {
		known = append(known, difference)
	}
	listed := listedDifferences(t)
	// A topic must match in full, so that "Disk" does not cover "Disk contention".
	names := func(name, text string) bool {
		return name == text || !slices.Contains(listed, name) && strings.HasPrefix(text, name)
	}
	for _, text := range listed {
		if !slices.ContainsFunc(known, func(name string) bool { return names(name, text) }) {
			t.Errorf("%q needs a notice and an entry in moments, or a reason in withoutMoment", text)
		}
	}
	for _, name := range known {
		if !slices.ContainsFunc(listed, func(text string) bool { return names(name, text) }) {
			t.Errorf("the page does not list %q", name)
		}
	}
}

func TestNoticesAppear(t *testing.T) {
	for _, m := range moments() {
		t.Run(m.difference, func(t *testing.T) {
			tellOf(t, m.cluster, func(s *story) {
				if output := s.runLong(m.script); !regexp.MustCompile("(?m)" + m.want).MatchString(output) {
					t.Errorf("%s\nprints nothing that matches %s:\n%s", m.script, m.want, output)
				}
			})
		})
	}
}

func TestABusyMountPointIsNoLimitOfTheLab(t *testing.T) {
	tell(t, 1, func(s *story) {
		output := s.runLong("lab disk m1 mount; lab stop m1; mv m1.etcd old; rm -r m1.etcd")
		if strings.Count(output, "resource busy") != 2 || strings.Contains(output, "does not simulate") {
			t.Error(output)
		}
	})
}

func TestNoticeReachesOnlyTheTerminalAndOnlyOnce(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Bare}, func(s *story) {
		if _, output := s.RunScript("df"); strings.Contains(output, "lab:") {
			t.Errorf("a setup script got a notice:\n%s", output)
		}
		const line = `df > out 2>&1; echo $? $(grep -c lab: out) $(ssh server-2 df 2>&1 | grep -c lab:)`
		if err := s.shell.Line(1, line); err != nil {
			t.Fatal(err)
		}
		s.until("the command exits", func() bool { return s.seen(event.Exit) })
		var screen string
		for _, e := range s.events {
			if e.Type == event.Output && e.N == 1 {
				screen += e.Text
			}
		}
		if !regexp.MustCompile(`^lab: df omits.*\n0 0 0\n$`).MatchString(screen) {
			t.Errorf("the terminal shows:\n%s", screen)
		}
	})
}
