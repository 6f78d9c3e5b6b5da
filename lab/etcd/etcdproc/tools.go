package etcdproc

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/etcdctl"
	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// NodeEtcdctlVersion is the version that etcdctl of a node says it is.
const NodeEtcdctlVersion = "3.5.32"

// Tool returns the process for etcdctl or etcdutl, whose mistakes are explained.
func (rt *Runtime) Tool(p *shell.Process) *tool.Process {
	t := tool.Of(p)
	t.Chosen = rt.Version()
	t.Mistaken = func(mistake *tool.Mistake) { rt.Mistaken(p.Author(), mistake) }
	return t
}

// etcdctl runs an installed etcdctl. Version 3.5 still has the two subcommands that moved to etcdutl.
func (rt *Runtime) etcdctl(m *machine.Machine, p *shell.Process) int {
	t := rt.Tool(p)
	if len(rt.config.Layout) > 0 { // the computer on which recordings were made had the default version
		t.Installed = ""
	}
	run := func(dial client.Dialer) int { return etcdctl.Run(t, dialerOf(p, dial), rt.Saved) }
	if t.Release().Minor > 5 {
		return rt.RunClient(p, run)
	}
	if verb, rest, ok := movedVerb(p.Args[1:]); ok {
		fmt.Fprintf(p.Stderr, "Deprecated: Use `etcdutl snapshot %s` instead.\n\n", verb)
		older := *p
		older.Args = append([]string{"etcdutl", "snapshot", verb}, rest...)
		return rt.etcdutl(m, &older)
	}
	t.Environ = slices.DeleteFunc(t.Environ, func(v string) bool { return strings.HasPrefix(v, "ETCDCTL_API=") })
	return rt.RunClient(p, run)
}

// movedVerb finds `snapshot restore` and `snapshot status` among etcdctl's arguments, and
// leaves out the flags that say how to reach members.
func movedVerb(args []string) (verb string, rest []string, ok bool) {
	var words int
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, _, has := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		switch {
		case strings.HasPrefix(arg, "-") && strings.Contains(" endpoints cacert cert key user password command-timeout dial-timeout insecure-transport insecure-skip-tls-verify ", " "+name+" "):
			if !has && !strings.HasPrefix(name, "insecure") {
				i++
			}
		case strings.HasPrefix(arg, "-"):
			rest = append(rest, arg)
			if takesValue := !has && name != "skip-hash-check" && name != "mark-compacted" && name != "debug"; takesValue &&
				words < 2 && i+1 < len(args) && args[i+1] != "snapshot" {
				i++
				rest = append(rest, args[i])
			}
		case words == 0 && arg != "snapshot", words == 1 && arg != "restore" && arg != "status":
			return "", nil, false
		case words == 1:
			verb, words = arg, 2
		case words == 0:
			words = 1
		default:
			rest = append(rest, arg)
		}
	}
	return verb, rest, verb != ""
}

// etcdutl is that of a machine: its paths are those of its own files.
func (rt *Runtime) etcdutl(m *machine.Machine, p *shell.Process) int {
	return etcdutl.Run(rt.Tool(p), restorer{rt, p.FS, m, p}, rt.Emit)
}

// restorer is the world for a tool that sees the files of one machine.
type restorer struct {
	rt      *Runtime
	disk    *files.FS
	host    *machine.Machine
	process *shell.Process
}

// RestoreDataDir implements etcdutl.Restorer.
func (r restorer) RestoreDataDir(dir string, plan etcdutl.RestorePlan) error {
	plan.WALDir = r.disk.Global(plan.WALDir)
	return r.rt.Restore(r.disk.Global(dir), plan, r.rt.noteRestore(r.process, dir, plan))
}

// RestoreFailed records the failure for explanations.
func (r restorer) RestoreFailed(dir string, err error) {
	r.rt.Fleet.Record.Fail(r.process.Author(), r.process.Host, event.ChangedRestore, dir, err)
}

// SnapshotCache lets etcdutl read a file once for all members.
func (r restorer) SnapshotCache() *snapfile.ImportCache { return r.rt.SnapshotCache() }

// DataDirExists implements etcdutl.Restorer.
func (r restorer) DataDirExists(dir string) bool { return r.rt.DataDirExists(r.disk.Global(dir)) }

// Defragmented implements etcdutl.Restorer.
func (r restorer) Defragmented(dir string) { r.rt.Defragmented(r.disk.Global(dir)) }

// DatabaseSize implements etcdutl.Storage.
func (r restorer) DatabaseSize(dir string) (file, used int64) {
	return r.rt.DatabaseSize(r.disk.Global(dir))
}

// TransferTime implements etcdutl.Storage.
func (r restorer) TransferTime(_ string, bytes int64) time.Duration {
	return r.host.Disk.TransferTime(bytes)
}

// Locked implements etcdutl.Restorer.
func (r restorer) Locked(file string) bool { return r.rt.Locked(r.disk.Global(file)) }

// Saved tells of a snapshot file that came from a member.
func (rt *Runtime) Saved(e event.FileEvent, id uint64, content []byte) {
	for _, n := range rt.Nodes() {
		if p := rt.Process(n); p != nil && p.ID() == id {
			e.Member = n.name
		}
	}
	rt.Emit(e.Flat())
	rt.snapshots.learn(e, content)
}

// MemberAt names the member that answers at an address, seen from a host.
func (rt *Runtime) MemberAt(host, ip string) string {
	if ip == "localhost" {
		ip = "127.0.0.1"
	}
	if n := rt.nodeAt(ip); n != nil {
		return n.name
	}
	if n := rt.Node(host); n != nil && ip == "127.0.0.1" {
		return n.name
	}
	if m := rt.Fleet.Named(host); m != nil {
		if address, ok := m.Resolve(ip); ok && rt.nodeAt(address) != nil {
			return rt.NameAt(address)
		}
	}
	return ip
}

// etcd is the server as a shell command.
func (rt *Runtime) etcd(m *machine.Machine, p *shell.Process) int {
	_, err := rt.loadConfig(m, shell.ProgramStart{Args: p.Args, Version: p.Version, Dir: p.Dir, Place: path.Clean})
	var exit *etcdconfig.Exit
	if errors.As(err, &exit) && exit.Code == 0 { // --version and --help print to standard output
		fmt.Fprint(p.Stdout, exit.Text)
		return 0
	}
	return m.Foreground(p)
}
