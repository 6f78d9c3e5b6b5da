package inspect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const (
	// timeLimit bounds a check in the shell's accounting, in which each command costs shell.Step.
	timeLimit = 5 * time.Second
	// waitLimit ends a check that blocks. Virtual time advances only when every goroutine waits, so a check that only
	// computes never reaches it.
	waitLimit = 10 * time.Microsecond
	// maxMessageRunes bounds the feedback of a failed check.
	maxMessageRunes = 400
)

var (
	errTimeLimit = fmt.Errorf("the check exceeded its limit of %d commands", timeLimit/shell.Step)
	errNoLeader  = errors.New("etcd has no leader")
	errWaited    = errors.New("the check tried to wait, but a check observes a single instant")
)

// run is one execution of a check script. Commands in a pipeline use it concurrently.
type run struct {
	cluster Cluster
	stop    context.CancelCauseFunc

	mu     sync.Mutex
	probes []func() bool // each reports whether something that the script read has changed
}

// RunCheck runs a check script with `set -e`. If the script fails, found explains why. stale reports whether anything
// that the script read has changed since, apart from the clock; it is much cheaper than running the script again.
func (i *Inspector) RunCheck(script string) (passed bool, found string, stale func() bool) {
	ctx, cancel := context.WithTimeoutCause(context.Background(), waitLimit, errWaited)
	defer cancel()
	r := &run{cluster: i.cluster}
	ctx, r.stop = context.WithCancelCause(ctx)
	defer r.stop(nil)
	generation := i.cluster.Generation()
	r.watch(func() bool { return i.cluster.Generation() != generation })

	sh := r.newShell(i.host)
	var stdout, stderr tail
	code := i.runScript(ctx, sh, "set -e; "+script, shell.Stdio{Out: &stdout, Err: &stderr, Host: i.host})
	cause := context.Cause(ctx)
	sh.Close()

	stale = func() bool { return slices.ContainsFunc(r.probes, func(changed func() bool) bool { return changed() }) }
	switch {
	case cause == nil && code == 0:
		return true, "", stale
	case cause == nil:
		found = cmp.Or(stderr.lastLine(), stdout.lastLine(), fmt.Sprintf("the check exited with status %d", code))
	case stderr.lastLine() != "" && cause != errWaited && cause != errTimeLimit && cause != errNoLeader:
		found = fmt.Sprintf("%v (%s)", cause, stderr.lastLine())
	default:
		found = cause.Error()
	}
	return false, shorten(found, maxMessageRunes), stale
}

// runScript runs a check, and tells Trace which command ended it, if any.
func (i *Inspector) runScript(ctx context.Context, sh *shell.Shell, script string, stdio shell.Stdio) int {
	if i.Trace == nil {
		return sh.Run(ctx, script, stdio)
	}
	var last atomic.Pointer[event.ScriptEvent]
	code := sh.RunTraced(ctx, script, stdio, func(e event.ScriptEvent) { last.Store(&e) })
	result := event.ScriptEvent{Script: script, OK: code == 0 && ctx.Err() == nil}
	if failed := last.Load(); failed != nil && !result.OK {
		result = *failed
	}
	result.Source = "check"
	i.Trace(result.Flat())
	return code
}

func (r *run) watch(changed func() bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.probes = append(r.probes, changed)
}

// newShell returns a shell that shares nothing with the learner's except a read-only view of the files.
func (r *run) newShell(host string) *shell.Shell {
	var spent atomic.Int64
	login := func(host string) shell.Login {
		at := r.cluster.Login(host)
		at.Files = at.Files.ReadOnly()
		return at
	}
	return shell.New(shell.Config{
		Files:    login(host).Files,
		Login:    login,
		Env:      r.environment(),
		Reach:    r.reach,
		Commands: r.commands(),
		NotFound: func(name string) { r.stop(fmt.Errorf("%s: command not found", name)) },
		Emit:     func(event.Event) {},
		Clock:    r.cluster.Clock,
		Now:      time.Now,
		Sleep: func(d time.Duration) {
			if spent.Add(int64(d)) > int64(timeLimit) {
				r.stop(errTimeLimit)
			}
		},
	})
}

// reach resolves the target of ssh. Like a console, it needs power but no network.
func (r *run) reach(_, name string) (string, error) {
	for _, m := range r.cluster.Machines() {
		if name != m.Name && name != m.IP {
			continue
		}
		if !m.On {
			return "", fmt.Errorf("%s is powered off", m.Name)
		}
		return m.Name, nil
	}
	return "", fmt.Errorf("there is no machine named %s", name)
}

// tail retains the end of a stream.
type tail struct {
	mu   sync.Mutex
	text []byte
}

func (t *tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, p...)
	t.text = t.text[max(0, len(t.text)-4096):]
	return len(p), nil
}

func (t *tail) lastLine() string {
	text := strings.TrimSpace(string(t.text))
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// shorten makes text that may come from the learner safe to print on one line.
func shorten(text string, limit int) string {
	runes := []rune(text[:min(len(text), 4*limit+4)])
	if len(runes) > limit {
		runes = append(runes[:limit], '…')
	}
	for i, r := range runes {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			runes[i] = ' '
		}
	}
	return string(runes)
}
