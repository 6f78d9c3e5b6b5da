package explain

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/internal/machine"
	"quorumlab/lab/manifest"
	"quorumlab/lab/member"
)

func (n *Node) lostData() bool {
	return n.Process == nil && n.Last != nil && (n.Dir == nil || n.Dir.Empty())
}

func (s *survey) poweredOff(name string) cause {
	return cause{
		kind: "power", lesson: onFailover, evidence: evidence{member: name},
		clause: "The machine " + name + " {is} powered off", origin: s.changes[change{name, wentOff}],
	}
}

// whyDown returns why etcd on a node does nothing, or nil if it runs.
func (s *survey) whyDown(n *Node) []cause {
	name := n.Name()
	switch {
	case n.HasOS() && !n.Powered():
		return []cause{s.poweredOff(name)}
	case n.Process != nil && n.Paused:
		return []cause{{
			kind: "paused", lesson: onPauses, evidence: evidence{member: name},
			clause: etcdOn(n) + " {is} paused", origin: s.changes[change{name, wasPaused}],
		}}
	case n.Process != nil && !n.Process.Joined():
		return s.fullDisk(n) // it would exit at its first write
	case n.Process != nil:
		return nil
	case n.Exit == member.ReasonRemoved:
		return []cause{s.removed(name)}
	}
	causes := slices.Concat(s.unsupervised(n.Machine, "etcd"), notExecuted(n))
	signaled := n.Exit == "stopped" || n.Exit == "killed"
	if signaled && len(causes) == 0 {
		causes = append(causes, s.exited(name, "etcd", etcdOn(n), n.Exit))
	}
	damage := s.damage(n)
	if n.hasFailed() && len(damage) > 0 {
		damage[0].lead, damage[0].evidence = exitSentence(etcdOn(n), n.Exit), s.exitEvidence(n)
	} else if !signaled && len(causes) == 0 {
		causes = append(causes, s.failure(n))
	}
	return append(causes, damage...)
}

// etcdOn names a member's process. Without an operating system, the member is all there is.
func etcdOn(n *Node) string {
	if n.HasOS() {
		return "etcd on " + n.Name()
	}
	return n.Name()
}

func exitSentence(process, err string) string {
	firstLine, _, _ := strings.Cut(err, "\n")
	return fmt.Sprintf("%s exited with the error %s.", process, code(firstLine))
}

func (s *survey) exited(host, program, subject, kind string) cause {
	state := "down"
	if kind == "stopped" {
		state = "stopped"
	}
	return cause{
		kind: kind, lesson: onFailover, evidence: evidence{member: host},
		clause: subject + " {is} " + state, origin: s.changes[change{host, program}],
	}
}

func (s *survey) removed(name string) cause {
	return cause{
		kind: "removed", lesson: onRemoval, evidence: evidence{member: name},
		lead:   name + " was removed from the cluster, so its etcd has shut down.",
		clause: name + " {is} missing from the member list", origin: s.changes[change{name, wasOusted}],
	}
}

// unsupervised returns why the kubelet does not start a static Pod that it used to run.
func (s *survey) unsupervised(m *machine.Machine, program string) (causes []cause) {
	if !s.hadManifest[change{m.Name(), program}] {
		return nil
	}
	lead := fmt.Sprintf("The kubelet on %s is not running %s.", m.Name(), program)
	if !exists(m, manifestOf(program)) {
		causes = append(causes, cause{
			kind: "manifest", lesson: onStaticPods, evidence: evidence{member: m.Name()}, lead: lead,
			clause: fmt.Sprintf("The manifest %s {is} missing on %s", code(manifestOf(program)), m.Name()),
			origin: s.originOf(m.Name(), settingNoManifest, program),
		})
	}
	if text, err := m.Files().ReadFile(manifestOf(program)); err == nil {
		file := path.Base(manifestOf(program))
		read := func() (*manifest.Pod, error) { return manifest.Read(text, file, m.Name()) }
		if _, err := s.manifests.Get(read, text, []byte(file), []byte(m.Name())); err != nil {
			causes = append(causes, cause{
				kind: "manifest", lesson: onStaticPods, evidence: evidence{member: m.Name()},
				lead:   fmt.Sprintf("The kubelet on %s cannot start %s: %s.", m.Name(), program, code(err.Error())),
				clause: fmt.Sprintf("The manifest %s {is} invalid on %s", code(manifestOf(program)), m.Name()),
			})
		}
	}
	if !m.Runs("kubelet") {
		c := s.exited(m.Name(), "kubelet", "The kubelet on "+m.Name(), "stopped")
		c.lead, c.lesson = fmt.Sprintf("%s on %s is not running, and only the kubelet starts it.", program, m.Name()), onStaticPods
		causes = append(causes, c)
	}
	return causes
}

// notExecuted returns why systemd fails before etcd itself runs.
func notExecuted(n *Node) []cause {
	if !n.HasOS() || n.Systemd.StartProblem("etcd.service") == "" {
		return nil
	}
	return []cause{{
		kind: "unit", lesson: onStartErrors, evidence: evidence{member: n.Name()},
		lead:   fmt.Sprintf("systemd on %s reported %s.", n.Name(), code(n.Systemd.StartProblem("etcd.service"))),
		clause: "`etcd.service` on " + n.Name() + " {is} unable to run its command",
	}}
}

// damage returns what on a node's disk keeps etcd from running.
func (s *survey) damage(n *Node) []cause {
	name := n.Name()
	causes := s.fullDisk(n)
	add := func(kind, lesson, clause string, o origin) {
		causes = append(causes, cause{kind: kind, lesson: lesson, clause: clause, origin: o, evidence: evidence{member: name}})
	}
	switch {
	case strings.Contains(n.Exit, "permission denied") && strings.Contains(n.Exit, "cannot access"):
		add("permissions", onStartErrors, "The data directory on "+name+" {is} owned by the wrong user",
			s.originOf(name, settingOwner, ownerOf(n.Machine, s.dataDirs[name])))
	case n.lostData() && !strings.Contains(n.Exit, "has a database"): // its log is expected in another directory
		add("data-lost", onReplacement, "The data directory of "+name+" {is} empty", s.originOf(name, settingNoData, ""))
	case n.Dir != nil && n.Dir.Check() != nil:
		add("wal-corrupt", onReplacement, "The write-ahead log of "+name+" {is} damaged", origin{})
	}
	return causes
}

type startError struct{ text, kind, lesson, clause string }

// startErrors classify the errors with which etcd exits. The first match applies, and the last matches all.
var startErrors = []startError{
	{"no space left", "crashed", onFullDisks, "%s {is} down"},
	{"downgrade", "version", onVersions, "The version of %s {is} older than its cluster allows"},
	{"is not supported", "version", onVersions, "The version of %s {is} incompatible with its data"},
	{"incompatible with", "version", onVersions, "The version of %s {is} incompatible with its cluster"},
	{"flag provided but not defined", "config", onVersions, "%s {is} configured with an unknown flag"},
	{"tocommit", "data-lost", onReplacement, "%s {is} missing log entries that it had acknowledged"},
	{"data inconsistency", "corrupt", onCorruptAlarm, "The database of %s {is} different from those of its peers"},
	{"--", "config", onStartErrors, "The configuration of %s {is} invalid"},
	{"", "start-failed", onStartErrors, "%s {is} down because of that error"},
}

func classify(exit string) *startError {
	return &startErrors[slices.IndexFunc(startErrors, func(e startError) bool { return strings.Contains(exit, e.text) })]
}

const unitDir = "/etc/systemd/system/"

// failure describes a process that exited by itself, or never ran.
func (s *survey) failure(n *Node) cause {
	c := cause{evidence: s.exitEvidence(n), origin: origin{at: s.changes[change{n.Name(), "etcd"}].at}}
	if n.Last == nil && !n.hasFailed() {
		return s.neverStarted(n.Name())
	}
	if !n.hasFailed() {
		c.kind, c.lesson, c.lead = "stopped", onFailover, n.Name()+" has rebooted, and nothing has started etcd since."
		if exists(n.Machine, unitDir+"etcd.service") && !exists(n.Machine, unitDir+"multi-user.target.wants/etcd.service") {
			c.lead = n.Name() + " has rebooted, and `etcd.service` is not enabled, so it did not start."
		}
		c.clause = etcdOn(n) + " {is} down"
		return c
	}
	c.lead = exitSentence(etcdOn(n), n.Exit)
	e := classify(n.Exit)
	c.kind, c.lesson, c.clause = e.kind, e.lesson, fmt.Sprintf(e.clause, etcdOn(n))
	c.at = s.failures[n.Name()].at
	if c.kind == "crashed" {
		c.lead += " Its disk has room again."
	}
	if c.kind == "config" && n.HasOS() {
		c.origin = cmp.Or(s.originOfFlag(n.Machine, "etcd", n.Exit), c.origin)
	}
	return c
}

// hasFailed reports whether etcd on a node is down because of an error.
func (n *Node) hasFailed() bool {
	return n.Process == nil && !slices.Contains(uneventful, n.Exit)
}

// uneventful are the values of Node.Exit that are not errors.
var uneventful = []string{"", "stopped", "killed", "started", "new", "not installed", "no power", "not started since the boot"}

func (s *survey) neverStarted(name string) cause {
	return cause{
		kind: "never-started", lesson: onNewMembers, evidence: evidence{member: name},
		lead:   name + " was added as a member, but its etcd has never joined the cluster.",
		clause: name + " {is} on the member list", origin: s.changes[change{name, wasAdded}],
	}
}

// exitEvidence points to the log if its last line is the reason for the exit.
func (s *survey) exitEvidence(n *Node) evidence {
	if s.lastLogMessage(n.Name(), n.Exit) == n.Exit && n.Exit != "" {
		return evidence{member: n.Name(), what: "log", key: n.Exit, at: s.changes[change{n.Name(), "etcd"}].at}
	}
	return evidence{member: n.Name()}
}

// lastLogMessage returns the message of the latest of a member's recent log lines that contains a text, or "".
func (s *survey) lastLogMessage(name, text string) string {
	const recent = 20
	lines, _ := s.Logs(name) // every node has a log
	for _, line := range slices.Backward(lines[max(0, len(lines)-recent):]) {
		var entry struct {
			Msg string `json:"msg"`
		}
		if strings.Contains(line, text) && json.Unmarshal([]byte(line), &entry) == nil {
			return entry.Msg
		}
	}
	return ""
}
