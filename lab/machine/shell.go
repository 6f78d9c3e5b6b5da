package machine

//lint:file-ignore ST1005 the errors are those of ssh

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/systemd"
)

// baseCommands are the commands that every machine has, in addition to the shell's own.
var baseCommands = map[string]func(*Machine, *shell.Process) int{
	"systemctl":        func(m *Machine, p *shell.Process) int { return m.Systemd.Systemctl(p) },
	"service":          func(m *Machine, p *shell.Process) int { return m.Systemd.Service(p) },
	"journalctl":       func(m *Machine, p *shell.Process) int { return m.Systemd.Journalctl(p) },
	"systemd-analyze":  func(m *Machine, p *shell.Process) int { return m.Systemd.Analyze(p) },
	"crontab":          (*Machine).crontab,
	"run-parts":        (*Machine).runParts,
	"logger":           (*Machine).logger,
	"flock":            (*Machine).flock,
	"reboot":           (*Machine).shutdown,
	"poweroff":         (*Machine).shutdown,
	"shutdown":         (*Machine).shutdown,
	"ping":             onStack((*nettools.Stack).Ping),
	"ip":               reconfiguring((*nettools.Stack).IP),
	"iptables":         reconfiguring((*nettools.Stack).Iptables),
	"iptables-save":    onStack((*nettools.Stack).Save),
	"iptables-restore": reconfiguring((*nettools.Stack).Restore),
	"tc":               reconfiguring((*nettools.Stack).Tc),
	"nc":               onStack((*nettools.Stack).Netcat),
	"ncat":             onStack((*nettools.Stack).Netcat),
	"netcat":           onStack((*nettools.Stack).Netcat),
	"hostname":         (*Machine).hostname,
	"timedatectl":      (*Machine).timedatectl,
	"hostnamectl":      (*Machine).hostnamectl,
	"iostat":           (*Machine).iostat,
	"uptime":           (*Machine).showUptime,
	"ps":               (*Machine).ps,
	"ss":               (*Machine).ss,
	"netstat":          (*Machine).ss,
	"pgrep":            (*Machine).pgrep,
	"pidof":            (*Machine).pgrep,
	"pkill":            (*Machine).pgrep,
	"killall":          (*Machine).pgrep,
}

func onStack(run func(*nettools.Stack, *shell.Process) int) func(*Machine, *shell.Process) int {
	return func(m *Machine, p *shell.Process) int { return run(m.stack, p) }
}

// ConfigureShell makes a shell log in to the fleet's machines and run their commands and installed programs.
func (f *Fleet) ConfigureShell(config *shell.Config) {
	config.Login, config.Reach, config.Connect = f.Login, f.reach, f.connect
	config.Clock, config.SetClock = f.Clock, f.setClock
	config.BulkWrite, config.Signaling = f.bulkWrite, f.signaling
	config.Uptime = func(host string) context.Context {
		m := f.Named(host)
		if m == nil {
			return nil
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.uptime
	}
	config.Boots = func(host string) int {
		if m := f.Named(host); m != nil {
			return m.bootCount()
		}
		return 0
	}
	config.Signal = func(host string, pid int, signal string) error {
		if m := f.Named(host); m != nil {
			return m.Signal(pid, signal)
		}
		return errNoProcess
	}
	for name, run := range baseCommands {
		config.Commands[name] = f.Command(func(m *Machine, p *shell.Process) int {
			if !p.FS.IsReadOnly() { // the grader's commands change nothing
				defer f.changes.Add(1)
			}
			return run(m, p)
		})
	}
	for _, name := range []string{"apt", "apt-get", "apt-cache", "apt-mark", "dpkg"} {
		config.Commands[name] = packages.Command
	}
	config.Binaries = map[string]shell.Command{}
	for name, p := range f.programs {
		delete(config.Commands, name)
		config.Binaries[name] = f.Command(p.Command)
	}
	maps.Copy(config.Completers, f.completers())
}

// Command returns a shell command that runs on the machine where it is typed.
func (f *Fleet) Command(run func(*Machine, *shell.Process) int) shell.Command {
	return func(p *shell.Process) int {
		m := f.Named(p.Host)
		if m == nil {
			return p.Fail("not available on %s; connect to a machine with ssh", p.Host)
		}
		return run(m, p)
	}
}

// Login returns the files and home directory of root on a host.
func (f *Fleet) Login(host string) shell.Login {
	login := shell.Login{Files: f.Files, User: "root", Home: "/root"}
	if m := f.Named(host); m != nil {
		login.Files = m.files
	}
	return login
}

// reach returns the machine that ssh connects to for a name or address.
func (f *Fleet) reach(from, name string) (host string, err error) {
	source := cmp.Or(f.Named(from), f.machines[0])
	ip, ok := source.Resolve(name)
	if !ok {
		return "", fmt.Errorf("Could not resolve hostname %s: Name or service not known", name)
	}
	target := f.At(ip)
	if strings.HasPrefix(ip, "127.") && (target == nil || name == "localhost") {
		target = source
	}
	if target != source && source.Host.Offline() {
		return "", fmt.Errorf("connect to host %s port 22: Network is unreachable", name)
	}
	if target == nil {
		return "", fmt.Errorf("connect to host %s port 22: No route to host", name)
	}
	if reachable, _ := source.Host.Probe(ip, sshPort); !reachable || !target.Powered() {
		return "", fmt.Errorf("connect to host %s port 22: Connection timed out", name)
	}
	return target.Name(), nil
}

func (m *Machine) shutdown(p *shell.Process) int {
	p.Notice(systemd.AbruptShutdown)
	p.Changed(event.ChangedPower, "")
	m.Power(p.Args[0] == "reboot" || systemd.Reboots(p.Args))
	return 0
}
