package machine

import (
	"cmp"
	"context"
	"path"

	"quorumlab/lab/machine/shell"
)

// Program is something that can be installed on a machine. At least one of Start and Command is set.
type Program struct {
	// Start starts a daemon and returns immediately.
	Start func(*Machine, shell.ProgramStart) shell.Program
	// Command runs a command-line tool. For a daemon it defaults to Foreground.
	Command func(*Machine, *shell.Process) int
	// Listening returns the addresses on which the daemon listens, for ss. It may be nil.
	Listening func(*Machine) []string

	baseSystem bool // it produces no process events
}

// Register defines what the executables and images of a program do.
func (f *Fleet) Register(name string, p Program) {
	if f.programs == nil {
		f.programs = map[string]Program{}
	}
	if p.Command == nil {
		p.Command = (*Machine).Foreground
	}
	f.programs[name] = p
}

// Registered reports whether the lab has a program.
func (f *Fleet) Registered(name string) bool { return f.programs[name].Command != nil }

// Install writes the executable of the program that the last element of the path names.
func (m *Machine) Install(file, version string) error {
	return m.WriteFile(file, shell.Executable(path.Base(file), version), 0o755)
}

// Knows implements systemd.Machine: it reports whether a command can be executed.
func (m *Machine) Knows(command string) bool {
	return shell.LookPath(m.files, "/", "", command) != "" || m.Fleet.Shell.Provides(command)
}

// identify returns the name and version of the program that a start refers to.
// installed is false for a script or a command of the base system.
func (m *Machine) identify(s shell.ProgramStart) (name, version string, installed bool) {
	name = path.Base(s.Args[0])
	if s.Image != "" {
		_, installed = m.Fleet.programs[name]
		return name, shell.ImageVersion(s.Image), installed
	}
	data, _ := m.files.ReadFile(shell.LookPath(m.files, s.Dir, "", s.Args[0])) // the shell reports a missing file
	if name, version, ok := shell.ParseExecutable(data); ok {
		return name, version, true
	}
	return name, "", false
}

// Run starts a daemon, a script or any other command, and returns immediately. Every supervisor starts processes
// through it. A container whose entry point the lab does not have stays idle until it is stopped.
func (m *Machine) Run(s shell.ProgramStart) shell.Program {
	if len(s.Args) == 0 {
		s.Args = []string{"?"}
	}
	s.Dir = cmp.Or(s.Dir, "/")
	name, version, installed := m.identify(s)
	s.Version = version
	start := (*Machine).runCommand
	if daemon := m.Fleet.programs[name].Start; installed && daemon != nil {
		start = daemon
	} else if s.Image != "" && !installed && !m.Fleet.Shell.Provides(s.Args[0]) {
		if _, err := m.files.Stat(s.Path(s.Args[0])); err != nil {
			start = Idle
		}
	}
	return m.spawn(name, s, start)
}

// Idle is a daemon that does nothing until it is stopped.
func Idle(_ *Machine, s shell.ProgramStart) shell.Program {
	return Go(s, nil, func(ctx context.Context) int {
		<-ctx.Done()
		return 0
	})
}

// Go runs a function as a daemon. A signal cancels the context. healthy answers probes, and may be nil.
func Go(s shell.ProgramStart, healthy func(path string) bool, run func(context.Context) int) shell.Program {
	ctx, cancel := context.WithCancelCause(context.Background())
	go func() {
		exit := run(ctx)
		if Killed(ctx) {
			exit = shell.ExitKilled
		}
		cancel(nil) // closes the ports of a daemon that exited on its own
		s.Ended(exit)
	}()
	return &goroutine{cancel, healthy}
}

// Killed reports whether the context of a process was cancelled by SIGKILL.
func Killed(ctx context.Context) bool { return shell.SignalOf(ctx) == "KILL" }

// goroutine implements shell.Program for a function that takes a context.
type goroutine struct {
	cancel  context.CancelCauseFunc
	healthy func(path string) bool
}

func (g *goroutine) Stop()                    { g.cancel(shell.Signalled("TERM")) }
func (g *goroutine) Kill()                    { g.cancel(shell.Signalled("KILL")) }
func (g *goroutine) Ready() bool              { return true }
func (g *goroutine) Healthy(path string) bool { return g.healthy == nil || g.healthy(path) }
