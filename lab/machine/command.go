package machine

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// This file connects the two kinds of process: a supervisor can start a shell command, and a shell can start a daemon.

// command is a shell command that runs under a supervisor. If it is a wrapper script around a daemon, that daemon
// answers its readiness and health checks.
type command struct {
	goroutine
	daemon atomic.Pointer[shell.Program]
}

// commandKey is the context key of the enclosing command.
type commandKey struct{}

func (c *command) Ready() bool {
	daemon := c.daemon.Load()
	return daemon != nil && (*daemon).Ready()
}

func (c *command) Healthy(path string) bool {
	daemon := c.daemon.Load()
	return daemon == nil || (*daemon).Healthy(path)
}

func (m *Machine) runCommand(s shell.ProgramStart) shell.Program {
	c := &command{}
	m.mu.Lock()
	ctx, cancel := context.WithCancelCause(context.WithValue(m.uptime, commandKey{}, c))
	m.mu.Unlock()
	c.cancel = cancel
	stdout, stderr := &lineWriter{log: s.Log}, &lineWriter{log: s.Log}
	if s.Stdout != nil {
		stdout.log = s.Stdout
	}
	in := shell.Invocation{
		Host: m.Name(), User: s.User, Dir: s.Dir, Args: s.Args, Environ: s.Environ, Stdout: stdout, Stderr: stderr,
		Unit: s.Unit, By: s.By,
	}
	if s.Image != "" {
		in.Container = &shell.Container{Image: s.Image, Place: s.Place, PodNetwork: s.PodNetwork}
	}
	go func() {
		exit := m.Fleet.Shell.Spawn(ctx, in)
		stdout.flush()
		stderr.flush()
		if Killed(ctx) {
			exit = shell.ExitKilled
		}
		if s.Image != "" {
			c.Kill() // background jobs do not outlive their container
		}
		s.Ended(exit)
	}()
	return c
}

// maxLogLine is the length at which a line of output is split.
const maxLogLine = 4096

// logLineCost is the virtual time that a line of output takes, which bounds the work of a command that prints forever.
const logLineCost = 100 * time.Microsecond

// lineWriter passes its input to a log, one line at a time.
type lineWriter struct {
	log     func(line string)
	mu      sync.Mutex
	pending []byte
}

func (w *lineWriter) Write(data []byte) (int, error) {
	time.Sleep(time.Duration(bytes.Count(data, []byte("\n"))) * logLineCost)
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, b := range data {
		if b != '\n' {
			w.pending = append(w.pending, b)
		}
		if b == '\n' || len(w.pending) == maxLogLine {
			w.log(string(w.pending))
			w.pending = w.pending[:0]
		}
	}
	return len(data), nil
}

func (w *lineWriter) flush() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.pending) > 0 {
		w.log(string(w.pending))
		w.pending = nil
	}
}

const (
	// logBacklog is how many lines a daemon can log ahead of a slow reader. Further lines are dropped.
	logBacklog = 1024
	// interruptGrace is how long an interrupted daemon has to exit before it is killed.
	interruptGrace = 10 * time.Second
)

// Foreground runs the daemon named by p.Args[0] as a child of a shell, and copies its log to stderr.
func (m *Machine) Foreground(p *shell.Process) int {
	lines, exited := make(chan string, logBacklog), make(chan int, 1)
	s := shell.ProgramStart{
		Args: p.Args, Version: p.Version, Environ: p.Environ(), User: p.User(), Dir: p.Dir,
		IgnoresHangup: p.IgnoresHangup(), By: p.Author(),
		Log: func(line string) {
			select {
			case lines <- line:
			default:
			}
		},
		Ended: func(exit int) { exited <- exit },
	}
	if c := p.Container(); c != nil {
		s.Image, s.Place = c.Image, c.Place
	}
	p.Changed(event.ChangedStart, p.Args[0])
	daemon := m.spawn(p.Args[0], s, m.Fleet.programs[p.Args[0]].Start)
	if parent, ok := p.Ctx.Value(commandKey{}).(*command); ok {
		parent.daemon.Store(&daemon)
	}
	var overdue <-chan time.Time
	for interrupted := p.Ctx.Done(); ; {
		select {
		case line := <-lines:
			if _, err := fmt.Fprintln(p.Stderr, line); err != nil && p.Ctx.Err() == nil {
				daemon.Kill() // SIGPIPE
			}
		case <-interrupted:
			if interrupted, overdue = nil, time.After(interruptGrace); Killed(p.Ctx) {
				daemon.Kill()
			} else {
				daemon.Stop()
			}
		case <-overdue:
			daemon.Kill()
		case exit := <-exited:
			for len(lines) > 0 {
				fmt.Fprintln(p.Stderr, <-lines)
			}
			return exit
		}
	}
}
