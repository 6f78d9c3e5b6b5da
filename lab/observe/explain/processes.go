package explain

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine"
	"quorumlab/lab/network/secure"
)

func (n *Node) lostData() bool {
	return n.Process == nil && n.Last != nil && (n.Dir == nil || n.Dir.Empty()) &&
		!exists(n.Machine, n.DataDir+"/member/wal")
}

func (s *survey) poweredOff(name string) cause {
	if site := s.Fleet.Sites.Of(name); s.Fleet.Sites.Off(site) {
		return s.siteWithoutPower(site)
	}
	return cause{
		kind: "power", lesson: onFailover, evidence: evidence{member: name},
		origin: s.originOf(name, event.ChangedPower),
	}.about(name, "The machine %s {is} powered off", "The machines %s {are} powered off")
}

// whyDown returns why etcd on a node does nothing, or nil if it runs.
func (s *survey) whyDown(n *Node) []cause {
	name := n.Name()
	switch {
	case s.isOff(n):
		return []cause{s.poweredOff(name)}
	case n.Process != nil && n.Paused:
		c := cause{kind: "paused", lesson: onPauses, evidence: evidence{member: name}}
		c.origin = s.originOf(name, event.ChangedPause, "etcd")
		return []cause{c.aboutEtcd(n, "paused")}
	case n.Process != nil && !n.Process.Joined():
		return s.fullDisk(n) // it would exit at its first write
	case n.Process != nil:
		return nil
	case s.wasOusted(n):
		return []cause{s.removed(name)}
	}
	causes := slices.Concat(s.unsupervised(n.Machine, "etcd"), notExecuted(n))
	signaled := n.Exit == "stopped" || n.Exit == "killed"
	if signaled && len(causes) == 0 {
		causes = append(causes, s.exited(name, "etcd", "", n.Exit).aboutEtcd(n, exitStates[n.Exit]))
	}
	damage := s.damage(n)
	if n.hasFailed() && len(damage) > 0 {
		damage[0].lead, damage[0].evidence = exitSentence(etcdOn(n), n.Exit), s.exitEvidence(n)
		if n.Cause == event.CauseBootstrapped {
			damage[0].lead += " A member that has lost its data must be removed and added again."
		}
	} else if !signaled && len(causes) == 0 {
		causes = append(causes, s.failure(n))
	}
	if n.lostLog() {
		causes = append(causes, s.partialRestore()...)
	}
	return append(causes, damage...)
}

// etcdOn names a member's process.
func etcdOn(n *Node) string { return n.Prefix + n.Name() }

// aboutEtcd sets the clause for a state of a member's process.
func (c cause) aboutEtcd(n *Node, state string) cause {
	if n.Prefix == "" { // the names are the subject
		return c.about(n.Name(), "%s {is} "+state, "%s {are} "+state)
	}
	clause := n.Prefix + "%s {is} " + state
	return c.about(n.Name(), clause, clause)
}

var exitStates = map[string]string{"stopped": "stopped", "killed": "down"}

func exitSentence(process, err string) string {
	firstLine, _, _ := strings.Cut(err, "\n")
	return fmt.Sprintf("%s exited with the error %s.", process, code(firstLine))
}

func (s *survey) exited(host, program, subject, kind string) cause {
	return cause{
		kind: kind, lesson: onFailover, evidence: evidence{member: host},
		clause: subject + " {is} " + exitStates[kind], origin: s.changes[change{host, program}],
	}
}

// unsupervised returns why the kubelet does not start a static Pod that it used to run.
func (s *survey) unsupervised(m *machine.Machine, program string) (causes []cause) {
	if !s.hadManifest[change{m.Name(), program}] {
		return nil
	}
	lead := fmt.Sprintf("The kubelet on %s is not running %s.", m.Name(), program)
	if !exists(m, manifestOf(program)) {
		clause := "The manifest " + code(manifestOf(program)) + " {is} missing on %s"
		causes = append(causes, cause{
			kind: "manifest", lesson: onStaticPods, evidence: evidence{member: m.Name()}, lead: lead,
			origin: s.originOfFile(m.Name(), manifestOf(program)),
		}.about(m.Name(), clause, clause))
	}
	if text, err := m.Files().ReadFile(manifestOf(program)); err == nil {
		file := path.Base(manifestOf(program))
		check := func(text []byte) error {
			read := func() (*manifest.Pod, error) { return manifest.Read(text, file, m.Name()) }
			_, err := s.manifests.Get(read, text, []byte(file), []byte(m.Name()))
			return err
		}
		invalid := func(text []byte) bool { return check(text) != nil }
		if err := check(text); err != nil {
			causes = append(causes, cause{
				kind: "manifest", lesson: onStaticPods, evidence: evidence{member: m.Name()},
				lead:   fmt.Sprintf("The kubelet on %s cannot start %s: %s.", m.Name(), program, code(err.Error())),
				clause: fmt.Sprintf("The manifest %s {is} invalid on %s", code(manifestOf(program)), m.Name()),
				origin: s.known(s.Fleet.Record.OfState(m.Name(), manifestOf(program), invalid)),
			})
		}
	}
	if problem := s.StartProblem(m.Name(), program); problem != "" && causes == nil {
		causes = append(causes, cause{
			kind: "manifest", lesson: onStaticPods, evidence: evidence{member: m.Name()},
			lead:   fmt.Sprintf("The kubelet on %s reports %s.", m.Name(), code(problem)),
			clause: fmt.Sprintf("%s on %s {is} without a container", program, m.Name()),
			origin: s.changes[change{m.Name(), program}], delayed: true,
		})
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
	if n.Systemd.StartProblem("etcd.service") == "" {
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
	add := func(kind, lesson, one, several string, o origin) {
		c := cause{kind: kind, lesson: lesson, origin: o, evidence: evidence{member: name}}
		causes = append(causes, c.about(name, one, several))
	}
	switch failed := n.hasFailed(); {
	case failed && n.Cause == event.CausePermissions:
		dir := n.DataDir
		if denied, ok := errors.AsType[*fs.PathError](n.StartErr); ok {
			dir = strings.TrimSuffix(denied.Path, "/.touch")
		}
		add("permissions", onStartErrors, "The directory "+strings.ReplaceAll(code(dir), "%", "%%")+
			" on %s {is} owned by the wrong user", "",
			later(s.originOf(name, event.ChangedOwner, dir), s.originOf(name, event.ChangedRestore, n.DataDir)))
	case failed && !slices.Contains(needingData, n.Cause): // it would fail with its data too
	case failed && n.Cause == event.CauseNotListed && s.originOf(name, event.ChangedRemoved).at != 0: // wiped on purpose
	case n.lostData():
		add("data-lost", onReplacement, "The data directory of %s {is} empty", "The data directories of %s {are} empty",
			later(s.originOf(name, event.ChangedData, "deleted"), s.originOf(name, event.ChangedData, "moved")))
	}
	if n.Dir != nil && n.Dir.Check() != nil {
		add("wal-corrupt", onReplacement, "The write-ahead log of %s {is} damaged", "",
			s.originOf(name, event.ChangedDisk, "corrupt"))
	}
	return causes
}

// needingData are the causes of an exit that a member's own data would have prevented.
var needingData = []event.Cause{event.CauseBootstrapped, event.CauseNoPeers, event.CauseNotListed, event.CauseLogLost}

// startErrors describe the causes of etcd's exits. The one for "" stands for any other.
var startErrors = map[event.Cause]struct{ kind, lesson, clause string }{
	event.CauseNoSpace:     {"crashed", onFullDisks, "%s {is} down"},
	event.CauseVersion:     {"version", onVersions, "The version of %s {is} incompatible with its cluster or its data"},
	event.CauseUnknownFlag: {"config", onStartErrors, "%s {is} configured with a flag that it does not accept"},
	event.CauseConfig:      {"config", onStartErrors, "The configuration of %s {is} invalid"},
	event.CauseAddress:     {"config", onStartErrors, "%s {is} configured with an address that its machine lacks"},
	event.CauseLogLost:     {"data-lost", onReplacement, "%s {is} missing acknowledged log entries"},
	event.CauseDamagedWAL:  {"start-failed", onDamagedFiles, "%s {is} down because of {that} error"},
	event.CauseDamagedDB:   {"start-failed", onDamagedFiles, "%s {is} down because of {that} error"},
	event.CauseCorrupt:     {"corrupt", onCorruptAlarm, "The database of %s {is} different from those of its peers"},
	event.CauseNotListed:   {"config", onNewMembers, "The `--initial-cluster` of %s {is} different from the member list"},
	event.CauseNoPeers:     {"start-failed", onNewMembers, "%s {is} unable to reach a running cluster that it could join"},
	event.CauseBootstrapped: {
		"data-lost", onReplacement, "%s {is} configured with a data directory that lacks the data of its earlier start",
	},
	"": {"start-failed", onStartErrors, "%s {is} down because of {that} error"},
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
		if isDisabled(n) {
			c.lead = n.Name() + " has rebooted, and `etcd.service` is not enabled, so it did not start."
		}
		c.clause, c.evidence.at = etcdOn(n)+" {is} down", s.now // the reboot itself shows nothing
		return c
	}
	c.lead = exitSentence(etcdOn(n), n.Exit)
	e := cmp.Or(startErrors[n.Cause], startErrors[""])
	if n.Cause == event.CauseBootstrapped && n.Last != nil && !n.lostData() {
		e, c.lead = startErrors[""], c.lead+" Its data directory has data again, but it has not started since."
	}
	c.kind, c.lesson, c.clause = e.kind, e.lesson, fmt.Sprintf(e.clause, etcdOn(n))
	c.at = s.failures[n.Name()].at
	if change := s.changeSinceExit(n); change != "" && (c.kind == "config" || n.Cause == "") {
		c.lead, c.clause = c.lead+" "+change+", but it has not started since.", etcdOn(n)+" {is} down"
		return c
	}
	if c.kind == "crashed" {
		c.lead += " Its disk has room again."
	}
	if c.kind == "config" || n.Cause == "" {
		c.origin = cmp.Or(s.originOfFlag(n.Machine, "etcd", n.Exit), c.origin)
	}
	if c.kind == "config" && s.EtcdConfigFiles(n.Machine) == nil {
		c.origin = s.originOf(n.Name(), event.ChangedStart, "etcd")
	}
	if pair, ok := errors.AsType[*secure.PairError](n.StartErr); ok {
		return startedWithWrongPair(c, n, pair)
	}
	if n.Cause == event.CauseNotListed && s.reference != nil {
		return s.notListed(c, n)
	}
	return s.orUnmounted(c, n.Machine, "etcd", n.Exit)
}

// changeSinceExit says why the error of a member's latest exit may no longer apply, or returns "".
func (s *survey) changeSinceExit(n *Node) string {
	exited := s.failures[n.Name()].last
	files := s.EtcdConfigFiles(n.Machine)
	if files == nil || exited == 0 {
		return ""
	}
	for _, file := range files {
		if s.originOfFile(n.Name(), file).at > exited {
			return "Its configuration has changed"
		}
	}
	_, listener, _ := strings.Cut(n.Exit, "listen tcp ")
	if ip, _, _ := strings.Cut(listener, ":"); n.Cause == event.CauseAddress && n.Host.Trace(ip, 0).Machine == n.Name() {
		return "Its machine has that address now"
	}
	return ""
}

// hasFailed reports whether etcd on a node is down because of an error.
func (n *Node) hasFailed() bool {
	return n.Process == nil && !slices.Contains(uneventful, n.Exit)
}

// uneventful are the values of Node.Exit that are not errors.
var uneventful = []string{"", "stopped", "killed", "started", "new", "not installed", "no power", "not started since the boot"}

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
