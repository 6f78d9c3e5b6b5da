package author

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

var (
	enablesUnit = regexp.MustCompile(`(?:ssh (?:root@)?([\w.-]+) .*?)?systemctl (?:--now )?enable (?:--now )?(\w[\w.@-]*)`)
	grantsRole  = regexp.MustCompile(`\buser grant-role (\w[\w.-]*) (\w[\w.-]*)`)
	setsRules   = regexp.MustCompile(`iptables(-restore|[^;|&\n]* (-[ADFIPR]|--(append|delete|flush|insert|policy))\b)`)
	touchesTLS  = regexp.MustCompile(`cert|\.crt`)
)

const handshakes = `urls=$(etcdctl member list | cut -d, -f5)
for url in $urls; do
  etcdctl --endpoints $url --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key endpoint status ||
    fail "A client cannot connect to $url over TLS"
done`

const connections = `for from in %s; do
  for to in %s; do
    %sssh $from nc -z $to %d || fail "$from cannot connect to $to on port %[4]d"
  done
done`

// routes are the connections between processes that a firewall must allow.
var routes = []struct {
	from, to   string
	port       int
	onlyOthers bool // the process does not connect to its own machine
	clients    string
	task       string
}{
	{"etcd", "etcd", 2380, true, "peers", "The etcd members must be able to connect to each other."},
	{"kube-apiserver", "etcd", 2379, false, "API servers", "Every API server must be able to connect to every etcd member."},
	{"etcd", "etcd", 2379, false, "clients", "A client on a member's machine must be able to connect to every member."},
	{"kubelet", "kube-apiserver", 6443, false, "nodes", "Every node must be able to connect to every API server."},
}

// running returns the machines on which a process is up, separated by spaces.
func (s *state) running(process string) string {
	var machines []string
	for _, e := range s.all(event.Machine) {
		if s.holds(fmt.Sprintf("process(%q, %q).up", e.Member, process)) {
			machines = append(machines, e.Member)
		}
	}
	return strings.Join(machines, " ")
}

// checkGoals returns the goals that events cannot show. The run's commands suggest them, and only a run of the draft
// can tell whether they were false at the mark and true at the end.
func (d *Draft) checkGoals() (goals []goal) {
	add := func(id, title, task, check string) {
		if !slices.ContainsFunc(goals, func(g goal) bool { return g.check == check }) {
			goals = append(goals, goal{id: id, title: title, clauses: []clause{{task: task}}, check: check, tentative: true})
		}
	}
	for _, a := range d.solution {
		for _, m := range enablesUnit.FindAllStringSubmatch(a.text, -1) {
			host := cmp.Or(m[1], a.at.host)
			add("enabled", "Make "+m[2]+" start at boot", fmt.Sprintf("`%s` must start when `%s` boots.", m[2], host),
				fmt.Sprintf(`ssh %s systemctl is-enabled %s || fail "%[2]s does not start when %[1]s boots"`, host, m[2]))
		}
		for _, m := range grantsRole.FindAllStringSubmatch(a.text, -1) {
			add("access", "Restore access to etcd", fmt.Sprintf("The user `%s` must have the role `%s`.", m[1], m[2]),
				fmt.Sprintf(`etcdctl user get %s | grep -E '^Roles:.* %s( |$)' || fail "%[1]s lacks the role %s"`, m[1], m[2]))
		}
		if d.world.TLS != nil && !d.world.HasComputers() && !a.onlyReads() && touchesTLS.MatchString(a.text) {
			add("tls", "Let clients connect", "A client must be able to use every member with `certs/client.crt`.", handshakes)
		}
	}
	if slices.ContainsFunc(d.history.all, func(c *command) bool { return setsRules.MatchString(c.text) }) {
		for _, r := range routes {
			if from, to := d.states.end.running(r.from), d.states.end.running(r.to); from != "" && to != "" {
				unless := ""
				if r.onlyOthers {
					unless = "[ $from = $to ] || "
				}
				add("network", "Let "+r.clients+" connect", r.task, fmt.Sprintf(connections, from, to, unless, r.port))
			}
		}
	}
	return goals
}

// dropUnrepaired removes the checks that a run of the solution did not turn from failing to passing.
func (d *Draft) dropUnrepaired(t *Trace) (dropped bool) {
	before := len(d.goals)
	d.goals = slices.DeleteFunc(d.goals, func(g goal) bool {
		last := t.checks[g.check]
		return g.tentative && last != nil && (t.passedAtFirst[g.check] || !last.OK)
	})
	return len(d.goals) < before
}
