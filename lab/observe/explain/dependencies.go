package explain

import (
	"path"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// This file decides which of the learner's changes a command depends on.

// closeness is how directly a command depends on a change.
type closeness int

const (
	unrelated closeness = iota
	distant             // the request may pass it
	near                // it is on a machine that the explanation mentions
	direct              // the command reads or names it
)

// parts is a set of the things that a command's result can depend on, apart from what it names.
type parts uint

const (
	etcdServers parts = 1 << iota // their configuration, processes, data directories and membership
	kubeServers                   // the same for everything else on the machines
	ownMachine                    // both of these, but only where the command ran
	networking
	etcdAccess
	kubeObjects
)

// localTools are the programs other than clients whose result depends on more than their files.
var localTools = map[string]parts{
	"systemctl": ownMachine, "service": ownMachine, "journalctl": ownMachine, "crictl": ownMachine, "ctr": ownMachine,
	"ss": ownMachine, "ps": ownMachine, "pgrep": ownMachine, "etcd": ownMachine | etcdServers, "lab": etcdServers,
	"ssh": networking, "scp": networking, "ping": networking, "nc": networking,
}

// dependencies is what one command depends on.
type dependencies struct {
	*command
	parts    parts
	words    []string // its arguments and the values in them, and the keys of its request
	keys     []string // those of its request, if the result depends on their values
	paths    []string // the words and the client's variables, as absolute paths
	reported string   // its error and its explanation
	machines []string // those that the explanation mentions
	narrow   bool     // as in chain
}

func dependenciesOf(cmd *command, c *chain) *dependencies {
	d := &dependencies{command: cmd, parts: partsOf(cmd), reported: cmd.complaint(), narrow: c.narrow}
	split := func(text string) []string {
		return strings.FieldsFunc(text, func(r rune) bool { return r == '=' || r == ',' || r == ':' })
	}
	for _, arg := range cmd.Args[1:] {
		d.words = append(d.words, split(arg)...)
	}
	for _, word := range slices.Concat(d.words, split(strings.Join(cmd.environ, ",")), cmd.Args[:1]) {
		d.paths = append(d.paths, cmd.pathOf(word))
	}
	if last := cmd.lastCall(); last != nil && last.request.Method != "Put" && (last.reply.OK || d.parts != etcdAccess) &&
		!cmd.use.failedOnTheWay() {
		d.keys = append(d.keys, last.request.Key)
		for _, op := range last.request.Ops {
			d.keys = append(d.keys, op.Key)
		}
	}
	for _, sentence := range c.sentences {
		if sentence.Role != roleHealthy {
			d.reported += "\n" + sentence.Text
			d.machines = append(d.machines, sentence.Member)
		}
	}
	return d
}

func (c *command) lastCall() *call {
	if c.use == nil {
		return nil
	}
	if len(c.use.suspects) > 0 {
		return c.use.suspects[0]
	}
	return c.use.latest
}

func (c *command) pathOf(word string) string {
	if path.IsAbs(word) {
		return path.Clean(word)
	}
	return path.Join(c.Dir, word)
}

func partsOf(cmd *command) parts {
	const servers = etcdServers | kubeServers | networking
	u, last := cmd.use, cmd.lastCall()
	switch {
	case u == nil:
		return localTools[cmd.name()]
	case cmd.name() == "kubeadm":
		return servers | kubeObjects
	case cmd.name() == "curl" && last == nil:
		return servers
	case cmd.sentNothing():
		return 0
	case u.api != nil && u.failedOnTheWay():
		return servers | etcdAccess
	case u.api != nil && object.IsReason(u.api.err, "Forbidden"):
		return kubeObjects | kubeServers
	case u.api != nil:
		return servers | kubeObjects
	case u.failedOnTheWay():
		return etcdServers | networking
	case last == nil:
		return 0
	}
	method := last.request.Method
	isAboutAccess := strings.HasPrefix(method, "User") || strings.HasPrefix(method, "Role") || strings.HasPrefix(method, "Auth")
	if last.cause() == event.CauseAuth || isAboutAccess {
		return etcdAccess
	}
	if last.request.Key != "" && last.reply.OK || method == "Txn" || strings.HasPrefix(method, "Lease") {
		return 0
	}
	return etcdServers
}

// isClientVariable also accepts the misspellings of a variable's name, which no client reads.
func isClientVariable(name string) bool {
	return strings.HasPrefix(name, "ETCD") || strings.HasPrefix(name, "KUBE")
}

// isMemberSetting reports whether a variable is one of those that `etcdctl member add` prints.
func isMemberSetting(name string) bool {
	return name == "ETCD_NAME" || strings.HasPrefix(name, "ETCD_INITIAL_")
}

func (d *dependencies) has(wanted parts) bool { return d.parts&wanted != 0 }

// on returns how directly the command depends on a change.
func (d *dependencies) on(e *changes.Entry) closeness {
	how := d.onSubject(e)
	missed := how == direct && (e.Kind != changes.File || slices.Contains(d.paths, e.Name))
	if e.By == d.By || e.Transient && !missed { // it did that itself, or nothing has changed in the end
		return unrelated
	}
	return how
}

func (d *dependencies) onSubject(e *changes.Entry) closeness {
	switch e.Kind {
	case changes.Variable:
		return d.onVariable(e)
	case changes.File:
		return d.onFile(e)
	case changes.Key:
		return d.onKey(e.Name)
	case changes.Object:
		return d.onObject(e)
	case changes.Lease:
		last := d.lastCall()
		isAboutLeases := last != nil && (last.cause() == event.CauseNoLease || strings.HasPrefix(last.request.Method, "Lease"))
		return max(when(isAboutLeases, near), when(d.namesID(e.Name), direct))
	case changes.User, changes.Role, changes.Auth:
		return when(d.has(etcdAccess), max(near, when(slices.Contains(d.words, e.Name), direct)))
	case changes.Member:
		return max(when(d.has(etcdServers), near), when(d.namesID(e.Name), direct))
	case changes.Network:
		return d.onMachine(e.Host, d.has(networking))
	case changes.Powered, changes.Clock:
		return d.onMachine(e.Host, d.has(networking|etcdServers))
	case changes.Started, changes.Stopped:
		return min(d.onMachine(e.Host, d.has(kubeServers) || d.has(etcdServers) && concernsEtcd(e.Name)), distant)
	case changes.Restored, changes.Wiped:
		return max(d.onMachine(e.Host, d.has(etcdServers)), when(d.foundNothing(), near),
			when(e.Host == d.Host && slices.Contains(d.paths, d.pathOf(e.Name)), direct))
	}
	return d.onMachine(e.Host, d.has(etcdServers))
}

// namesID reports whether the command or its explanation has the ID of a lease or a member.
func (d *dependencies) namesID(id string) bool {
	same := func(word string) bool { return strings.TrimLeft(word, "0") == strings.TrimLeft(id, "0") }
	return slices.ContainsFunc(d.words, same) || strings.Contains(d.reported, id)
}

// completes reports whether a change may be the other half of a cause that names its command: the only endpoint that
// is left, a rule that was meant to let the traffic pass, or the place to which a missing manifest has gone.
func (d *dependencies) completes(c *chain, e *changes.Entry) bool {
	return slices.ContainsFunc(c.causes, func(one cause) bool {
		switch {
		case e.Kind == changes.Variable:
			return d.narrow && e.Name == "ETCDCTL_ENDPOINTS"
		case e.Host != one.evidence.member:
			return false
		case e.Kind == changes.Network:
			return isFirewall(one)
		}
		return one.kind == "manifest" && e.Kind == changes.File && strings.Contains(one.clause, "/"+path.Base(e.Name))
	})
}

func when(applies bool, then closeness) closeness {
	if applies {
		return then
	}
	return unrelated
}

func (d *dependencies) onMachine(host string, passed bool) closeness {
	if d.has(ownMachine) && host == d.Host || passed && slices.Contains(d.machines, host) {
		return near
	}
	return when(passed, distant)
}

func (d *dependencies) onVariable(e *changes.Entry) closeness {
	refers := hasWord(d.By.Command, "$"+e.Name) || strings.Contains(d.By.Command, "${"+e.Name+"}")
	kubernetes := strings.HasPrefix(d.name(), "kube")
	switch {
	case e.Session != d.By.Session:
		return unrelated
	case refers, e.Name == "PATH" && d.Status == 127:
		return direct
	case strings.HasPrefix(e.Name, "ETCD") && (d.name() == "etcd" || d.name() == "etcdctl" && !isMemberSetting(e.Name)):
		return max(distant, when(d.Status != 0, direct))
	case strings.HasPrefix(e.Name, "KUBE") && kubernetes:
		return direct
	case e.Name == "PWD":
		return when(d.lacksFile(), near)
	}
	return when(e.Name == "HOSTNAME" && d.Status != 0, distant)
}

func (d *dependencies) lacksFile() bool {
	complaint := strings.ToLower(d.complaint())
	return strings.Contains(complaint, "no such file") || strings.Contains(complaint, "does not exist")
}

// concernsEtcd reports whether a path or a service can have an effect on a member.
func concernsEtcd(name string) bool {
	return slices.ContainsFunc([]string{"etcd", "kubelet", "containerd", "/etc/hosts", "iptables"}, func(part string) bool {
		return strings.Contains(name, part)
	}) || strings.HasPrefix(manifestDir, name+"/")
}

func isWithin(file, dir string) bool { return strings.HasPrefix(file+"/", dir+"/") }

func (d *dependencies) onFile(e *changes.Entry) closeness {
	named := slices.ContainsFunc(d.paths, func(file string) bool {
		return file == e.Name || isWithin(file, e.Name) && e.Old.Exists
	})
	kubeconfig := strings.HasPrefix(d.name(), "kube") && strings.Contains(e.Name, "/.kube")
	local := e.Host == d.Host || e.Host == recording.Workstation
	sameName := slices.ContainsFunc(d.paths, func(file string) bool { return path.Base(file) == path.Base(e.Name) })
	personal := slices.ContainsFunc([]string{"/root", "/home", "/tmp"}, func(dir string) bool { return isWithin(e.Name, dir) })
	switch {
	case local && (named || kubeconfig), hasWord(d.reported, e.Name):
		return direct
	case sameName && d.lacksFile() && e.New.Exists: // it may be in another directory, or on another machine
		return near
	case e.Host == recording.Workstation: // members without a machine keep their files there
		isMembers := strings.Contains(e.Name, ".etcd") || slices.Contains([]string{".pem", ".crt", ".key"}, path.Ext(e.Name))
		return when(isMembers && d.has(etcdServers), distant)
	case personal, !e.Old.Exists && e.New.Digest != "" && !isWithin(e.Name, "/etc") && !isWithin(e.Name, "/usr"): // a backup
		return unrelated
	case d.has(kubeObjects) && e.Old.Exists: // the scheduler, a controller or any kubelet may read it
		return near
	}
	return d.onMachine(e.Host, d.has(kubeServers) || d.has(etcdServers) && concernsEtcd(e.Name))
}

func (d *dependencies) onKey(key string) closeness {
	if d.use != nil && d.use.api != nil {
		return when(strings.HasPrefix(key, "/registry"), near)
	}
	for _, asked := range d.keys {
		if asked != "" && strings.HasPrefix(key, asked) && (key == asked || d.lastCall().request.End != "") {
			return direct
		}
	}
	for _, asked := range d.keys {
		if asked != "" && (d.foundNothing() || d.Status != 0) && (strings.HasPrefix(key, asked) || resembles(key, asked)) {
			return near
		}
	}
	return unrelated
}

// resembles reports whether one name may be a misspelling of another.
func resembles(a, b string) bool {
	plain := func(name string) string { return strings.ToLower(strings.Trim(name, "/ ")) }
	return plain(a) == plain(b) || len(a) > 3 && shell.Nearest(a, []string{b}) != "" && !differsInDigits(a, b)
}

func differsInDigits(a, b string) bool {
	const digits = "0123456789"
	return strings.TrimRight(a, digits) == strings.TrimRight(b, digits)
}

func (d *dependencies) onObject(e *changes.Entry) closeness {
	resource, name, _ := strings.Cut(e.Name, "/")
	named := slices.ContainsFunc(d.words, func(word string) bool { return path.Base(word) == name })
	switch {
	case !d.has(kubeObjects):
		return unrelated
	case named || hasWord(d.reported, name):
		return direct
	case d.use.api != nil && object.IsReason(d.use.api.err, "NotFound"):
		return when(resource == "namespaces" && !e.New.Exists || resembles(name, path.Base(d.use.api.path)), near)
	case resource == "nodes", strings.Contains(resource, "role") && !d.has(etcdServers):
		return near
	}
	return distant
}
