package cluster

import (
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// explanation returns the sentences of the latest explanation with a trigger, among the events from an index on.
func (s *story) explanation(verb string, from int) (sentences []event.Event) {
	for _, e := range s.events[from:] {
		if e.Type == event.Why && e.Verb == verb {
			sentences = append(sentences[:e.N-1], e)
		}
	}
	return sentences
}

func textOf(sentences []event.Event) (text string) {
	for _, e := range sentences {
		text += e.Text + "\n"
	}
	return text
}

// whyStep is a line to type, and what the explanation with a trigger must then contain. A leading "!" negates.
type whyStep struct {
	line, verb string
	want       []string
}

func typeLine(line string) whyStep { return whyStep{line: line} }

func askWhy(want ...string) whyStep { return whyStep{"lab why", "asked", want} }

func explains(line, verb string, want ...string) whyStep { return whyStep{line, verb, want} }

const (
	atM1 = " --endpoints=10.0.0.11:2379"
	atM2 = " --endpoints=10.0.0.12:2379"
	// leadM1 makes m1 the leader.
	leadM1 = "etcdctl move-leader $(etcdctl member list | grep ' m1,' | cut -d, -f1); lab wait 1s"
)

// createOnEachMember returns a line that writes through the API server until a request fails. The control plane's own
// requests share the round robin and can take a member's turn, so one round over three members is not enough.
func createOnEachMember(prefix, timeout string) string {
	return "for i in $(seq 15); do kubectl create cm " + prefix + "$i --request-timeout=" + timeout + " || break; done"
}

type whyScenario struct {
	name  string
	world recording.World
	steps []whyStep
}

var whyScenarios = []whyScenario{
	{"a member that is both paused and cut off", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1),
		explains("lab pause m2; etcdctl put a 1"+atM2, "command", "`lab pause m2`", "!also has"),
		explains("lab cut m1 m2; etcdctl put a 1"+atM2, "command", "`lab pause m2`",
			"m2 also has no working connection to the leader, m1.", "`lab cut m1 m2`"),
		explains("etcdctl get a --consistency=s"+atM2, "command", "`lab pause m2`", "!`lab cut m1 m2`"),
	}},
	{"lost writes", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1),
		explains("lab kill m1; etcdctl put a 1"+atM2, "command", "Your write timed out", "m2 forwarded the write to m1",
			"`lab kill m1`", "only once", "!take effect later"),
		askWhy("so it is lost"),
		typeLine("lab start m1; sleep 1; " + leadM1),
		explains("lab pause m1; etcdctl put a 2"+atM2, "command", "forwarded the write to m1", "`lab pause m1`", "take effect later"),
		askWhy("So far, it has not.", "!is lost"),
		typeLine("lab resume m1; sleep 1; " + leadM1),
		explains("lab cut m1 m2 --one-way; etcdctl put a 4"+atM2, "command", "It was committed", "!take effect later"),
		explains("lab heal; sleep 2; lab partition m1; etcdctl put a 5"+atM1, "command", "m1 was the leader when the write arrived"),
		typeLine("lab heal; sleep 2; " + leadM1),
		typeLine("m3=$(etcdctl member list | grep ' m3,' | cut -d, -f1); lab kill m3"),
		explains("etcdctl move-leader $m3"+atM1+" & sleep 0.3; etcdctl put a 3"+atM1, "command", "m1 was transferring",
			"`lab kill m3`", "!cannot know"),
		explains("wait; etcdctl move-leader $m3"+atM1, "command", "only to a member that it can reach", "`lab kill m3`"),
		typeLine("lab firewall m1 2380 drop --inbound"),
		askWhy("m1 has not stepped down yet"),
	}},
	{"leadership transfers", recording.World{Members: 5}, []whyStep{
		typeLine(leadM1 + "; id() { etcdctl member list | grep $1:2380 | cut -d, -f1; }"),
		explains("etcdctl move-leader $(id 13)"+atM2, "command", "only to the leader", "m2 reported", "The leader is m1"),
		explains("etcdctl move-leader abc"+atM1, "command", "no member with the ID `abc`", "!learner"),
		typeLine("lab wait 5s; etcdctl member add m6 --learner --peer-urls=http://10.0.0.16:2380"),
		explains("etcdctl move-leader $(id 16)"+atM1, "command", "m6 is a learner", "!no member"),
		typeLine("m3=$(id 13); lab kill m3; lab kill m4"),
		explains("etcdctl move-leader $m3"+atM1, "command", "transfer leadership to m3", "`lab kill m3`", "!m4 ha"),
		explains("etcdctl move-leader $m3 --endpoints=10.0.0.14:2379,10.0.0.11:2379", "command", "gives up at the first",
			"`lab kill m4`"),
		explains("lab kill m5; lab wait 5s; etcdctl move-leader $m3"+atM2, "command", "m2 reported", "!The leader is",
			"`lab kill m5`"),
	}},
	{"quorum", recording.World{Members: 6}, []whyStep{
		askWhy("found no fault", "can lose 2 more members"),
		explains("lab partition m1,m2,m3 m4,m5,m6; lab wait 3s", "outage", "needs 4 of the 6", "more than 3"),
		explains("etcdctl put a 1"+atM2, "command", "Your write timed out", "m2 can reach 3 of 6", "needs 4",
			"m1, m2 and m3 have been cut off from m4, m5 and m6 since 0:0", "when you ran `lab partition m1,m2,m3"),
		askWhy("Your write timed out"),
		explains("lab heal; lab wait 5s", "election", "won the election", "were cut off"),
		askWhy("found no fault", "were cut off"),
	}},
	{"elections and reads", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1),
		explains("lab kill m1; lab until leader; lab wait 2s", "election", "m2 and m3 voted", "m1 has been down", "`lab kill m1`"),
		askWhy("lost redundancy", "if one more member fails", "m1 has been down", "!found no fault"),
		typeLine("lab start m1; lab wait 2s; " + leadM1),
		typeLine("etcdctl put a 1; lab wait 1s; lab cut m2 m1; lab cut m2 m3; etcdctl put a 2" + atM1),
		explains("etcdctl get a --consistency=s"+atM2, "command", "stale data", "between m1 and m2", "!m3"),
		explains("etcdctl get b --consistency=s"+atM2, "command"),
		explains("etcdctl lease revoke 1"+atM1, "command", "refused it", "!cut"),
		explains("lab heal; lab wait 3s; "+leadM1+"; lab stop m1; lab wait 1s", "election", "m1 has been stopped"),
	}},
	{"new members", recording.World{Members: 3}, []whyStep{
		typeLine("etcdctl member add m4 --learner --peer-urls=http://10.0.0.14:2380"),
		askWhy("waiting for m4 to join since", "when you ran `etcdctl member add m4", "m4 is a learner"),
	}},
	{"removal", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; etcdctl member remove $(etcdctl member list | grep ' m3,' | cut -d, -f1); lab wait 3s"),
		askWhy("lost redundancy", "if one more member fails", "m3 has been missing from the member list"),
		typeLine("etcdctl member add m4 --peer-urls=http://10.0.0.14:2380; lab wait 1s"),
		askWhy("!m3"),
	}},
	{"corrupt leader", recording.World{Members: 3}, []whyStep{
		typeLine("etcdctl put a 1; lab stop all; lab start all --corrupt-check-time=5s; lab wait 4s; " + leadM1),
		explains("lab disk m1 bitrot a; lab wait 11s; etcdctl put a 2", "command",
			"database of m1 has been different", "CORRUPT alarm has been active since", "!m2", "!m3"),
	}},
	{"quota", recording.World{Members: 1}, []whyStep{
		typeLine("lab stop m1; lab start m1 --quota-backend-bytes=1000000; lab until leader"),
		explains("for i in 1 2 3; do head -c 600000 /dev/zero | etcdctl put k; done", "command", "NOSPACE alarm at 0:0"),
		typeLine("etcdctl compact --physical $(etcdctl del k -w json | jq .header.revision); etcdctl defrag"),
		askWhy("not the quorum", "has room again", "NOSPACE alarm has been active since 0:0"),
		typeLine("etcdctl alarm disarm"),
		askWhy("found no fault"),
	}},
	{"faults behind others", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; etcdctl put a 1; lab cut m2 m3; lab cut m3 m2; lab wait 1s"),
		askWhy("can stop accepting writes if one more", "!can lose"),
		typeLine("lab heal; lab disk m2 bitrot a"),
		askWhy("The database of m2 has been different", "`lab disk m2 bitrot a`", "!database of m1", "!found no fault"),
		typeLine("lab firewall m2 2380 drop --inbound"),
		askWhy("m2 still follows the leader, m1", "`lab firewall m2 2380 drop --inbound`"),
		typeLine("lab firewall m2 2380 accept; lab partition m3; lab kill m3"),
		askWhy("`lab partition m3`", "`lab kill m3`"),
		typeLine("lab heal; lab start m3; lab wait 2s; lab kill m2 m3; lab partition m1 m2 m3; lab wait 3s"),
		explains("etcdctl put a 1"+atM1, "command", "`lab kill m2 m3`", "`lab partition m1 m2 m3`"),
	}},
	{"kubeadm files", recording.World{Topology: recording.Kubeadm}, []whyStep{
		explains("KUBECONFIG=/none kubectl get nodes", "command", "Without a kubeconfig"),
		typeLine("sed -i 's#path: /var/lib/etcd#path: /var/lib/typo#' " + manifestFile + "; sleep 12"),
		askWhy("using the data directory `/var/lib/typo`", "still in `/var/lib/etcd`", "!are lost"),
		typeLine("echo '  bad: [' >> " + manifestFile + "; sleep 30"),
		askWhy("etcd.yaml` has been invalid", "when you ran `echo '  bad", "couldn't parse"),
	}},
	{"recovery", recording.World{Topology: recording.External}, []whyStep{
		typeLine("ssh etcd-1 systemctl stop etcd; ssh etcd-2 systemctl disable --now etcd; sleep 40"),
		typeLine("ssh etcd-1 systemctl start etcd; kubectl create cm a"),
		askWhy("!`kubectl` fails", "!cannot tell"),
		typeLine("ssh etcd-2 reboot; sleep 25"),
		askWhy("`etcd.service` is not enabled"),
	}},
	{"silent member", recording.World{Topology: recording.External}, []whyStep{
		typeLine("lab power etcd-3 off; sleep 3"),
		explains(createOnEachMember("a", "2s"), "command",
			"still sends some of its requests to etcd-3", "`lab power etcd-3 off`"),
		explains("(sleep 1; lab power etcd-3 on) & "+createOnEachMember("b", "9s"), "command",
			"still waiting for an etcd member", "etcd-3 was powered off"),
	}},
	{"one-way firewall", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; lab firewall m3 2380 drop; lab wait 3s"),
		askWhy("can stop accepting writes if one more", "!can lose"),
	}},
	{"probes", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("sed -i 's#metrics-urls=http://127.0.0.1#metrics-urls=http://10.0.0.11#' " + manifestFile + "; sleep 35"),
		askWhy("Startup probe failed", "not listening at the address of its probes"),
		typeLine("sed -i 's#metrics-urls=http://10.0.0.11#metrics-urls=http://127.0.0.1#' " + manifestFile + "; sleep 35"),
		askWhy("found no fault"),
	}},
	{"units", recording.World{Topology: recording.External}, []whyStep{
		typeLine("ssh etcd-1 'systemctl stop etcd; mv /usr/local/bin/etcd /root; systemctl start --no-block etcd'; sleep 2"),
		askWhy("Unable to locate executable", "!stopped"),
		typeLine("ssh etcd-1 'systemctl stop etcd; mv /root/etcd /usr/local/bin; rm -r /etc/kubernetes/pki'; sleep 30"),
		typeLine("ssh etcd-1 systemctl start --no-block etcd; sleep 2"),
		askWhy("no such file", "since 0:3"),
	}},
	{"corrected configuration", recording.World{Topology: recording.External}, []whyStep{
		typeLine("e() { ssh etcd-1 \"$@\"; sleep 1; }; F=$(ssh etcd-1 grep -rl 10.0.0.11:2380 /etc/etcd /etc/systemd/system)"),
		typeLine("e sed -i /[Ll][Ii][Ss][Tt][Ee][Nn]/s/10.0.0.11/10.0.0.51/ $F; e systemctl daemon-reload"),
		typeLine("e systemctl restart --no-block etcd; sleep 2; e systemctl stop etcd"),
		askWhy("an address that its machine lacks"),
		typeLine("e ip addr add 10.0.0.51/24 dev eth0"),
		askWhy("has that address now, but it has not started since", "!has been configured with"),
		typeLine("e ip addr del 10.0.0.51/24 dev eth0; e sed -i s/10.0.0.51/10.0.0.11/ $F"),
		askWhy("configuration has changed, but it has not started since", "!has been configured with"),
	}},
	{"restores on three nodes", recording.World{Topology: recording.Stacked}, []whyStep{
		typeLine("each() { for n in 1 2 3; do ssh controlplane-$n \"$@\"; done; }; etcdctl " + secured + " snapshot save /root/s.db"),
		typeLine("for n in 2 3; do scp /root/s.db controlplane-$n:/root/; done; kubectl create cm a"),
		typeLine("each 'mv /var/lib/etcd /var/lib/old; etcdutl snapshot restore /root/s.db --data-dir /var/lib/etcd'"),
		askWhy("replaced while etcd was running", "controlplane-2 and controlplane-3 has been ignoring", "!found no fault"),
		typeLine("each 'mv /etc/kubernetes/manifests/*.yaml /root'; each 'while pgrep -x etcd || pgrep kube-apiserver; do sleep 1; done'"),
		typeLine("each 'mv /root/*.yaml /etc/kubernetes/manifests'; sleep 20"),
		askWhy("3 separate clusters", "!cache", "!ignoring"),
	}},
	{"stalled leader", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1 + "; lab disk m1 slow 2500ms; etcdctl put a 1; lab wait 3s"),
		typeLine("true"),
		askWhy("m1 lost the leadership at 0:0", "no heartbeats while it waits for its disk"),
	}},
	{"retired nodes", recording.World{Topology: recording.Stacked}, []whyStep{
		typeLine("lab power controlplane-3 off; sleep 8; e() { etcdctl " + secured + " $@; }"),
		typeLine("e member remove $(e member list | grep controlplane-3 | cut -d, -f1); sleep 2"),
		askWhy("found no fault", "!powered off"),
	}},
	{"authentication", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("e() { etcdctl " + secured + " $@; }; e user add root:a; e user grant-role root root; e auth enable"),
		explains("kubectl create ns a", "command", "The etcd user `kube-apiserver-etcd-client` is missing"),
	}},
	{"curl", recording.World{Members: 1}, []whyStep{
		typeLine("etcdctl user add root:a; etcdctl user grant-role root root; etcdctl auth enable"),
		explains(`curl -f m1:2379/v3/kv/put -d '{"key":"YQ=="}'`, "command", "HTTP status 400", "refused it", "!not answered"),
	}},
	{"unknown outcome", recording.World{Members: 3}, []whyStep{
		typeLine(leadM1),
		typeLine("lab disk m2 slow 3s; lab disk m3 slow 3s"),
		explains("etcdctl put a 1 --command-timeout=1s"+atM1+"; lab disk m2 ok; lab wait 9s", "command",
			"m2 has been taking 3 s", "m3 has been taking 3 s", "cannot know whether"),
		askWhy("`a` has that value now"),
		explains("etcdctl put a 1 --endpoints=10.0.0.11:2378", "command", "No etcd member listens at"),
	}},
	{"kubeadm", recording.World{Topology: recording.Kubeadm}, []whyStep{
		askWhy("found no fault"),
		explains("kubectl get pod missing", "command", "no such object", "!refused"),
		typeLine("mv /etc/kubernetes/manifests/etcd.yaml /root; sleep 10"),
		explains("kubectl get nodes --request-timeout=3s", "command", "etcd.yaml` has been missing", "you ran `mv"),
		typeLine("sed -i 's/--data-dir/--datadir/' /root/etcd.yaml; mv /root/etcd.yaml /etc/kubernetes/manifests; sleep 10"),
		askWhy("flag provided but not defined: -datadir"),
	}},
	{"restore", recording.World{Topology: recording.Kubeadm}, []whyStep{
		typeLine("etcdctl " + secured + " snapshot save /root/s.db; kubectl create deploy web --image=nginx; sleep 5"),
		typeLine("etcdutl snapshot restore /root/s.db --data-dir /var/lib/restored"),
		typeLine("sed -i 's#path: /var/lib/etcd#path: /var/lib/restored#' " + manifestFile + "; sleep 12"),
		explains("kubectl get deploy --request-timeout=5s", "command", "keeps its cache until it restarts"),
		typeLine("pkill kube-apiserver; sleep 15"),
		askWhy("the writes in between are lost", "found no fault"),
	}},
	{"by hand", recording.World{Topology: recording.External}, []whyStep{
		typeLine("ssh etcd-1 'systemctl stop etcd; chown -R root /var/lib/etcd; systemctl start --no-block etcd'; sleep 3"),
		askWhy("wrong user since", "when you ran `chown -R root /var/lib/etcd`"),
		typeLine("ssh etcd-2 dd if=/dev/zero of=/var/tmp/x bs=1M count=8192 conv=fsync & sleep 3"),
		askWhy("saturating the disk of etcd-2 since", "when you ran"),
		explains("ssh etcd-3 pkill -STOP etcd; sleep 9", "outage", "only 1 can take part", "etcd-3 has been paused", "!dd"),
		explains("kubectl create ns a --request-timeout=5s", "command", "wrong user", "`ssh etcd-3 pkill -STOP etcd`"),
	}},
	{"load balancer", recording.World{Topology: recording.Stacked}, []whyStep{
		typeLine("lb=$(grep -o 'server: https://[^:]*' /etc/kubernetes/admin.conf | cut -d/ -f3); ssh $lb systemctl stop haproxy"),
		explains("kubectl get nodes", "command", "HAProxy on", "has been stopped", "when you ran"),
		typeLine("ssh $lb systemctl start haproxy; timedatectl set-ntp false"),
		typeLine("date -s '+400 days'"),
		explains("kubectl get nodes", "command", "clock of controlplane-1 has been 400 days ahead", "`date -s"),
	}},
}

func TestWhy(t *testing.T) { runWhy(t, whyScenarios) }

func runWhy(t *testing.T, scenarios []whyScenario) {
	for _, scenario := range scenarios {
		t.Run(scenario.name, func(t *testing.T) {
			tellOf(t, scenario.world, func(s *story) {
				s.until("the prompt", func() bool { return s.seen(event.Prompt) })
				for _, step := range scenario.steps {
					from := len(s.events)
					output := s.session(step.line)
					got := textOf(s.explanation(step.verb, from))
					s.t.Logf("$ %s\n%s", step.line, got)
					wrong := func(want string) bool {
						text, negated := strings.CutPrefix(want, "!")
						return strings.Contains(got, text) == negated
					}
					if i := slices.IndexFunc(step.want, wrong); i >= 0 {
						s.t.Errorf("$ %s\n%.500swant %q in the explanation:\n%s", step.line, output, step.want[i], got)
					} else if step.want == nil && got != "" || step.verb == "asked" && !strings.HasPrefix(output, got) {
						s.t.Errorf("$ %s\n%shas the explanation:\n%s", step.line, output, got)
					}
				}
			})
		})
	}
}

func TestWhyQuotesAClick(t *testing.T) {
	tell(t, 3, func(s *story) {
		if err := s.Input([]byte(`{"type":"lab","text":"kill all"}`)); err != nil {
			t.Fatal(err)
		}
		s.ticks(2 * time.Second)
		why := s.explanation("outage", 0)
		if len(why) == 0 || why[len(why)-1].Value != "lab kill all" || why[len(why)-1].Why != "killed" {
			t.Errorf("got %+v", why)
		}
	})
}

func TestWhyLeavesNoTrace(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Stacked}, func(s *story) {
		s.on("controlplane-1", "iptables -A INPUT -p tcp --dport 2380 -j DROP")
		from, now := len(s.events), s.micros()
		if _, err := s.Why(shell.Author{}); err != nil {
			t.Fatal(err)
		}
		for _, e := range s.events[from:] {
			if e.Type != event.Why || e.T != now {
				t.Errorf("asking caused %+v", e)
			}
		}
	})
}

// After each restart, a member with a full disk runs until its first write. The cause is the same in those moments.
func TestWhyNamesAFullDiskBetweenCrashes(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		s.session("ssh etcd-1 systemctl stop etcd; ssh etcd-2 systemctl stop etcd; ssh etcd-3 fallocate -l 100G /var/big")
		s.session("ssh etcd-3 systemctl restart --no-block etcd")
		for range 5 {
			from := len(s.events)
			s.session("etcdctl put key value --endpoints=https://10.0.0.13:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt" +
				" --cert=/etc/kubernetes/pki/apiserver-etcd-client.crt --key=/etc/kubernetes/pki/apiserver-etcd-client.key")
			if got := textOf(s.explanation("command", from)); !strings.Contains(got, "The disk of etcd-3 has been full") {
				s.t.Fatalf("the disk is missing from:\n%s", got)
			}
		}
	})
}
