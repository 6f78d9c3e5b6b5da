package etcdproc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/etcdconfig"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// etcdProcess is a member's process as its supervisor sees it. It begins before the member
// does, and may end without one: by a flag that it does not know, say.
type etcdProcess struct {
	shell.ProgramStart
	rt   *Runtime
	node *Node
	once sync.Once
	gone context.Context
	end  context.CancelFunc

	linger atomic.Int64 // nanoseconds by which a graceful exit is delayed; see member.Member.Linger
}

func (rt *Runtime) runEtcd(m *machine.Machine, s shell.ProgramStart) shell.Program {
	p := &etcdProcess{ProgramStart: s, rt: rt, node: rt.nodeOn(m)}
	p.gone, p.end = context.WithCancel(context.Background())
	go p.run()
	return p
}

// ended tells the supervisor, once.
func (p *etcdProcess) ended(exit int) {
	p.once.Do(func() {
		p.end()
		go func() {
			if exit == 0 {
				time.Sleep(time.Duration(p.linger.Load()))
			}
			p.Ended(exit)
		}()
	})
}

// loadConfig parses the configuration of an etcd process.
func (rt *Runtime) loadConfig(m *machine.Machine, s shell.ProgramStart) (*etcdconfig.Config, error) {
	version, err := etcdversion.Parse(cmp.Or(s.Version, rt.Version().String()))
	if s.Image != "" {
		version, err = etcdversion.OfImage(s.Image)
	}
	if len(rt.config.Layout) > 0 { // recordings were made with the default version, whatever the manifest says
		version = etcdversion.Default
	}
	if err != nil {
		return nil, &etcdconfig.Exit{Code: shell.ExitFailed, Text: "etcd: " + err.Error()}
	}
	return etcdconfig.Load(etcdconfig.Source{
		Version: version, Args: s.Args[1:], Environ: s.Environ, ReadFile: reader(m.Files(), s.Path),
	})
}

func (p *etcdProcess) run() {
	n := p.node
	config, err := p.rt.loadConfig(n.Machine, p.ProgramStart)
	if err == nil {
		err = config.Validate()
	}
	var exit *etcdconfig.Exit
	switch {
	case errors.As(err, &exit):
		p.Log(exit.Error()) // without the usage, which would push the error out of a short log
		p.noteFailure(event.CauseUnknownFlag.Wrap(exit))
		p.ended(exit.Code)
		return
	case err != nil:
		p.exitWith("warn", "failed to verify flags", event.CauseConfig.Wrap(err))
		return
	case p.rt.Process(n) != nil:
		p.fatal(n.conflictWith(config))
		return
	}
	for _, notice := range config.Notices {
		p.Log(notice)
	}
	p.noticeUnreadable(config.Client.KeyFile, config.Peer.KeyFile)
	p.rt.mu.Lock()
	n.kept = p
	firstStart := n.lastProc == nil
	p.rt.mu.Unlock()
	if err := cmp.Or(p.mayWrite(config.DataDir), p.mayWrite(config.WALDir)); err != nil {
		p.fatal(event.CausePermissions.Wrap(err))
		return
	}
	// The installed files describe a cluster that grew one member at a time, but at boot all members start together.
	if firstStart && !p.rt.Ready() && p.rt.preinstalled(n) {
		config.InitialCluster, config.InitialClusterState = p.rt.foundingText(), "new"
	}
	if err := p.rt.start(n, config); err != nil && p.gone.Err() == nil {
		p.releaseEmptyDir()
		p.fatal(cmp.Or(errors.Unwrap(err), err)) // without the machine's name
		return
	}
	if dir := p.rt.mountedAt(n.dataDir); dir != nil {
		dir.Chown(p.User)
	}
	if p.gone.Err() != nil { // somebody ended it meanwhile
		_ = p.rt.Kill(n.name) // or it has ended by itself
	}
}

// releaseEmptyDir leaves an ordinary directory in place of a data directory that a failed start never wrote to.
func (p *etcdProcess) releaseEmptyDir() {
	at := p.node.starting
	if dir := p.rt.dirAt(at); dir == nil || !dir.Empty() {
		return
	}
	p.rt.forget(at)
	if p.User != "" {
		_ = p.rt.files.Chown(at, p.User) // mounting created the directory
	}
}

// mayWrite holds the data directory to the user that the process runs as.
func (p *etcdProcess) mayWrite(dir string) error {
	if p.User == "" || p.User == "root" || dir == "" {
		return nil
	}
	for _, part := range [][3]string{
		{".", "cannot access data directory", ".touch"}, {"member", "cannot access member directory", ".touch"},
		{"member/snap/db", "failed to open database", ""},
	} {
		entry, err := p.node.Machine.Files().Stat(p.Path(path.Join(dir, part[0])))
		if owner, _, _ := strings.Cut(entry.Owner, ":"); err == nil && owner != p.User { // etcd creates what is missing
			denied := &fs.PathError{Op: "open", Path: path.Join(dir, part[0], part[2]), Err: fs.ErrPermission}
			return fmt.Errorf("%s: %w", part[1], denied)
		}
	}
	return nil
}

// noticeUnreadable says so if the owner and mode of a key would keep a real etcd from starting.
func (p *etcdProcess) noticeUnreadable(keys ...string) {
	for _, key := range keys {
		entry, err := p.node.Machine.Files().Stat(p.Path(key))
		owner, group, _ := strings.Cut(entry.Owner, ":")
		readable := owner == p.User || group == p.User && entry.Mode&0o040 != 0 || entry.Mode&0o004 != 0
		if key != "" && err == nil && p.User != "" && p.User != "root" && !readable {
			p.Log("the user " + p.User + " cannot read " + key + ", so a real etcd would exit: the lab does not simulate that")
			return
		}
	}
}

// fatal logs why a process could not start, as etcd does, and ends it.
func (p *etcdProcess) fatal(err error) {
	crash, logged := errors.AsType[tool.Crash](err)
	if !logged {
		p.exitWith("fatal", "discovery failed", err)
		return
	}
	p.noteFailure(err)
	if crash.Level == "fatal" {
		p.ended(shell.ExitFailed)
		return
	}
	p.ended(exitPanic)
}

// exitPanic is the status with which the Go runtime ends a process.
const exitPanic = 2

func (p *etcdProcess) exitWith(level, message string, err error) {
	var b strings.Builder
	fields := []tool.Field{{Key: "error", Value: err.Error()}}
	tool.Entry{Level: level, Caller: "etcdmain/etcd.go:204", Text: message, Fields: fields}.JSON(&b, p.node.host.Now())
	p.Log(strings.TrimSuffix(b.String(), "\n"))
	p.noteFailure(err)
	p.ended(shell.ExitFailed)
}

func (p *etcdProcess) noteFailure(err error) {
	p.rt.mu.Lock()
	defer p.rt.mu.Unlock()
	p.node.failure, p.node.cause, p.node.startErr = err.Error(), event.CauseOf(err), err
}

// Stop implements shell.Program.
func (p *etcdProcess) Stop() {
	if running := p.rt.Process(p.node); p.node.kept == p && running != nil {
		p.linger.Store(int64(running.Linger()))
		go func() { _ = p.rt.Stop(p.node.name) }() // a frozen process does not hear it
		return
	}
	p.ended(0)
}

// Kill implements shell.Program.
func (p *etcdProcess) Kill() {
	if p.node.kept == p && p.rt.Kill(p.node.name) == nil {
		return
	}
	p.ended(shell.ExitKilled)
}

// Ready implements shell.Program.
func (p *etcdProcess) Ready() bool {
	one := p.rt.Process(p.node)
	return one != nil && one.Joined()
}

// Load implements machine.Loaded.
func (p *etcdProcess) Load() (cpu time.Duration, bytes int64) {
	const cpuPerPut = 300 * time.Microsecond
	one := p.rt.Process(p.node)
	if one == nil || p.node.kept != p {
		return 0, 0
	}
	_, bytes = one.Inspect().Store().Size()
	return time.Duration(one.Inspect().Puts()) * cpuPerPut, bytes
}

// Healthy implements shell.Program.
func (p *etcdProcess) Healthy(path string) bool {
	one := p.rt.Process(p.node)
	if one == nil || p.node.paused {
		return false
	}
	return one.Healthy(path)
}

// over tells the supervisor of a node's process, if there is one, that it has ended.
func (n *Node) over(exit int) {
	if n.kept != nil {
		n.kept.ended(exit)
	}
}

// SetPaused implements machine.Pausable.
func (p *etcdProcess) SetPaused(paused bool) error { return p.rt.SetPaused(p.node.name, paused) }

// listening returns the addresses on which etcd listens on a machine.
func (rt *Runtime) listening(m *machine.Machine) (addresses []string) {
	if urls := rt.nodeOn(m).listen.Load(); urls != nil {
		for _, url := range slices.Concat(urls.Clients, urls.Peers, urls.Metrics) {
			ip, port := member.BindAddress(url)
			address := fmt.Sprintf("%s:%d", ip, port)
			if !slices.Contains(addresses, address) { // http:// and https:// can share a socket
				addresses = append(addresses, address)
			}
		}
	}
	return addresses
}

// conflictWith explains why a second etcd cannot start on this machine.
func (n *Node) conflictWith(second *etcdconfig.Config) error {
	ip, port := member.BindAddress(etcdconfig.Split(second.ListenPeerURLs)[0])
	if _, used := member.BindAddress(n.listen.Load().Peers[0]); used == port {
		return fmt.Errorf("listen tcp %s:%d: bind: address already in use", ip, port)
	}
	return errors.New("the lab does not simulate more than one etcd process per machine")
}
