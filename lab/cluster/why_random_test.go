package cluster

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// injectable is a fault and its repair. A and B stand for two members, and IP for the address of B.
type injectable struct {
	do, undo string
	harmless bool // it can never make a write fail
}

var labInjectables = []injectable{
	{do: "lab kill A", undo: "lab start A"},
	{do: "lab stop A", undo: "lab start A"},
	{do: "lab pause A", undo: "lab resume A"},
	{do: "lab cut A B", undo: "lab heal A B"},
	{do: "lab partition A", undo: "lab heal"},
	{do: "lab loss A B 100%", undo: "lab loss A B 0%"},
	{do: "lab firewall A 2380 drop", undo: "lab firewall A 2380 accept"},
	{do: "lab firewall A 2379 drop", undo: "lab firewall A 2379 accept"},
	{do: "lab disk A slow 6s", undo: "lab disk A ok"},
	{do: "lab latency A B 8ms", harmless: true},
	{do: "lab disk A slow 45ms", harmless: true},
}

var toolInjectables = []injectable{
	{do: "ssh A systemctl stop etcd", undo: "ssh A systemctl start --no-block etcd"},
	{do: "ssh A pkill -STOP etcd", undo: "ssh A pkill -CONT etcd"},
	{do: "ssh A iptables -A INPUT -s IP -j DROP", undo: "ssh A iptables -D INPUT -s IP -j DROP"},
	{do: "ssh A iptables -A INPUT -p tcp --dport 2379 -j REJECT", undo: "ssh A iptables -D INPUT -p tcp --dport 2379 -j REJECT"},
	{do: "ssh A ip route add blackhole IP", undo: "ssh A ip route del blackhole IP"},
	{do: "ssh A tc qdisc add dev eth0 root netem delay 3s", undo: "ssh A tc qdisc del dev eth0 root"},
	{do: "ssh A fallocate -l 100G /var/big", undo: "ssh A 'rm /var/big; systemctl restart --no-block etcd'"},
	{do: "lab power A off", undo: "lab power A on"},
	{do: "ssh A iptables -A INPUT -p tcp --dport 8080 -j DROP", harmless: true},
	{do: "ssh A date -s tomorrow", harmless: true},
}

// TestWhyNamesWhatBrokeWrites injects random faults until a write fails. The explanation must name only commands that
// can do harm, and undoing those must restore writes. Faults hit different members, so that no repair undoes two.
func TestWhyNamesWhatBrokeWrites(t *testing.T) {
	from, to := simtest.Seeds(0, 15, 100)
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			world, faults := recording.World{Members: 3 + seed%3}, labInjectables
			if seed%5 == 0 {
				world, faults = recording.World{Topology: recording.External}, toolInjectables
			}
			tellOf(t, world, func(s *story) { s.breakAndExplain(rand.New(rand.NewPCG(uint64(seed), 1)), faults) })
		})
	}
}

func (s *story) breakAndExplain(chance *rand.Rand, faults []injectable) {
	s.until("the prompt", func() bool { return s.seen(event.Prompt) })
	members := s.names()
	put := "etcdctl put key value --endpoints=" + s.node(members[chance.IntN(len(members))]).ClientURL()
	if s.config.HasComputers() {
		put += " --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/apiserver-etcd-client.crt" +
			" --key=/etc/kubernetes/pki/apiserver-etcd-client.key"
	}
	var why []event.Event
	writes := func() bool {
		from := len(s.events)
		s.session(put)
		why = s.explanation("command", from)
		return slices.ContainsFunc(s.events[from:], func(e event.Event) bool { return e.Type == event.Exit && e.Code == 0 })
	}
	injected := map[string]injectable{}
	var log []string
	for _, a := range chance.Perm(len(members)) {
		f, b := faults[chance.IntN(len(faults))], members[(a+1+chance.IntN(len(members)-1))%len(members)]
		fill := strings.NewReplacer(" A ", " "+members[a]+" ", "B ", b+" ", "IP", s.node(b).Machine.Address())
		expand := func(line string) string { // twice, because "A B" shares a space
			return strings.TrimSpace(fill.Replace(fill.Replace(line + " ")))
		}
		f.do, f.undo = expand(f.do), expand(f.undo)
		injected[f.do], log = f, append(log, f.do+"\n"+s.session(f.do))
		s.ticks(5 * time.Second)
		if !writes() {
			break
		}
	}
	if why == nil {
		if !writes() && why == nil {
			s.t.Fatalf("no explanation after\n%s%s", strings.Join(log, ""), s.session(put))
		}
		return
	}
	report := strings.Join(log, "") + put + "\n" + textOf(why)
	s.t.Log(report)
	var undo []string
	for _, e := range why {
		f, known := injected[e.Value]
		switch {
		case e.State != "cause":
		case !known || f.harmless:
			s.t.Fatalf("%q is irrelevant, or has lost its command:\n%s", e.Text, report)
		case !slices.Contains(undo, f.undo):
			undo = append(undo, f.undo)
		}
	}
	if undo == nil {
		s.t.Fatalf("no cause:\n%s", report)
	}
	for _, line := range undo {
		s.session(line)
	}
	s.ticks(10 * time.Second)
	for attempt := 0; !writes(); attempt++ {
		if attempt == 4 {
			s.t.Fatalf("writes still fail after %q:\n%s\nThe explanation is now:\n%s", undo, report, textOf(why))
		}
	}
}
