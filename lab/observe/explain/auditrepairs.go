package explain

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/recording"
)

// This file completes the audit's findings with the command that did the damage, and with the repair.

// originOfMention returns the learner's latest change to a peer URL or a file that a cause names, or to the unit or
// manifest of its program. An error from start-up code says no more than that about where it came from.
func (s *survey) originOfMention(c cause) origin {
	host := c.evidence.member
	if s.Fleet.Named(host) == nil {
		host = recording.Workstation
	}
	switch {
	case c.kind == "cannot-start" && strings.Contains(c.clause, "by hand"):
		return s.originOf(host, event.ChangedStart, c.subject)
	case c.kind == "cannot-start" && strings.Contains(c.clause, "not started it yet"): // that is nobody's mistake
		return origin{}
	}
	var paths []string
	for word := range strings.FieldsFuncSeq(c.lead+" "+c.clause, func(r rune) bool { return strings.ContainsRune(" `():,\"'", r) }) {
		if strings.Contains(word, "/") && word+"/" != manifestDir {
			paths = append(paths, word)
		}
	}
	isNamed := func(file string) bool {
		return slices.ContainsFunc(paths, func(named string) bool {
			return strings.HasSuffix(file, named) || strings.HasPrefix(named, file+"/") || strings.HasPrefix(file, named+"/")
		})
	}
	isOfProgram := func(file string) bool {
		isConfiguration := strings.HasPrefix(file, "/etc/") || strings.Contains(file, "/lib/")
		return c.kind == "cannot-start" && isConfiguration && (strings.Contains(file, "/"+c.subject) || file+"/" == manifestDir)
	}
	journal := s.Fleet.Record.Since(s.startedAt)
	for _, entry := range slices.Backward(journal) {
		isUpdate := entry.Kind == changes.Member && entry.Old.Exists && entry.Old.Text != entry.New.Text
		if c.kind == "peer-url" && isUpdate && strings.Contains(c.clause, parseAddress(entry.New.Text).String()) {
			return s.known(entry.Origin)
		}
	}
	for _, matches := range []func(string) bool{isNamed, isOfProgram} {
		for _, entry := range slices.Backward(journal) {
			if entry.Kind == changes.File && entry.Host == host && matches(entry.Name) {
				return s.known(entry.Origin)
			}
		}
	}
	return origin{}
}

// repairs are the repairs that are the same on every machine, by the kind of cause. MACHINE stands for the machine.
var repairs = map[string]string{
	"power":         "Run `lab power MACHINE on`.",
	kindSitePower:   "Restore the power with `lab site SITE on`.",
	"site-link":     "Repair the link with `lab heal`.",
	"partition":     "Repair the network with `lab heal`.",
	"removed":       "Add MACHINE again with `etcdctl member add`, and start it with an empty data directory.",
	"learner":       "Promote it with `etcdctl member promote`.",
	"never-started": "Start MACHINE, or remove it with `etcdctl member remove`.",
	"starting":      "Wait for it to join, or read its log.",
	"peer-url":      "Correct the URL with `etcdctl member update`, or listen on it.",
	"disk-slow":     "Run `lab disk MACHINE ok`.",
	"disk-busy":     "Stop that process.",
	"alarm":         "Remove its cause, and run `etcdctl alarm disarm`.",
	"clock":         "Set the clock, or turn on `timedatectl set-ntp true`.",
	"route":         "Delete the route with `ip route del`.",
	"interface":     "Bring it back with `ip link set` or `ip addr add`.",
	"manifest":      "Put a valid manifest back.",
	"stale-cache":   "Restart that API server.",
	"no-leader":     "Start and connect a majority of the members.",
	"key-lost":      "Move or copy it back. If it is gone, issue it again with `kubeadm init phase certs`, or for a CA, start over.",
	"client-url":    "Correct its `--advertise-client-urls` or `--listen-client-urls`, and restart it.",
	"probe":         "Correct the probes in its manifest.",
}

// repairOf returns a sentence that says how to repair a cause.
func (a *audit) repairOf(c cause) string {
	host := c.evidence.member
	hasOS := a.Fleet.Named(host) != nil
	needsData := slices.Contains([]string{"data-lost", "wal-corrupt", "corrupt"}, c.kind) ||
		c.kind == "cannot-start" && strings.Contains(c.clause, "write-ahead log")
	switch isDown := c.kind == "stopped" || c.kind == "killed" || c.kind == "crashed"; {
	case isDown && !hasOS:
		return fmt.Sprintf("Run `lab start %s`.", host)
	case isDown && slices.ContainsFunc(auditedDaemons, func(d daemon) bool { return d.name == c.subject }):
		if !a.Fleet.Named(host).Systemd.StartsAtBoot(c.subject) {
			return fmt.Sprintf("Run `systemctl enable --now %s` there.", c.subject)
		}
		return fmt.Sprintf("Run `systemctl start %s` there.", c.subject)
	case isDown:
		return "Start it again."
	case c.kind == "paused" && !hasOS:
		return fmt.Sprintf("Run `lab resume %s`.", host)
	case c.kind == "paused":
		return "Run `pkill -CONT etcd` there."
	case c.kind == "firewall" && c.subject != "": // see survey.firewall
		return fmt.Sprintf("Run `lab firewall %s %s accept`.", host, c.clause[strings.LastIndex(c.clause, " ")+1:])
	case c.kind == "firewall":
		if _, rule, isRule := strings.Cut(c.clause, "`-A "); isRule && !strings.Contains(rule, "…") {
			return "Run `iptables -D " + rule[:strings.Index(rule, "`")] + "` there."
		}
		return "Change that with `iptables`."
	case c.kind == "disk-full" && !hasOS:
		return fmt.Sprintf("Run `lab disk %s ok`.", host)
	case c.kind == "disk-full":
		return "Find what fills it with `du`, and remove that."
	case (c.kind == "latency" || c.kind == "loss") && strings.Contains(c.clause, "`tc`"):
		return "Delete the rule with `tc qdisc del`."
	case c.kind == "latency":
		return "Run `lab latency 5ms`."
	case c.kind == "loss":
		return "Run `lab heal`."
	case c.kind == "key-mode":
		return fmt.Sprintf("Run `chmod 600 %s`.", c.subject)
	case c.kind == "cannot-start" && strings.Contains(c.clause, "is not enabled"):
		return fmt.Sprintf("Run `systemctl enable %s` there.", c.subject)
	case c.kind == "cannot-start" && strings.Contains(c.clause, "not started it yet"):
		return "Wait a few seconds."
	case c.kind == "cannot-start" && strings.Contains(c.clause, "no valid manifest") && strings.HasPrefix(c.subject, "kube-"):
		phase := "kubeadm init phase control-plane " + strings.TrimPrefix(c.subject, "kube-")
		return "Put a valid manifest back, or write a new one with " + code(phase) + "."
	case c.kind == "cannot-start" && strings.Contains(c.clause, "the same Pod"):
		return "Keep only the right file in that directory, and move the other out."
	case c.kind == "cannot-start" && strings.Contains(c.clause, "by hand"):
		return "Run it from an enabled service."
	case needsData && len(a.seats) == 1:
		return "Put its data back, or restore a snapshot."
	case needsData:
		return fmt.Sprintf("Remove %s from the cluster, and add it again with an empty data directory.", host)
	case c.kind == "cannot-start" && strings.Contains(c.clause, "no such file"):
		return "Move or copy the file back, or create it again."
	case repairs[c.kind] != "":
		return strings.ReplaceAll(repairs[c.kind], "MACHINE", host)
	case c.kind == "tls" || strings.HasPrefix(c.kind, "certificate-"):
		return "Put back a valid certificate and its key, or issue new ones."
	}
	return "Correct the configuration."
}
