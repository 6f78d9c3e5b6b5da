package shell

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// jobs are the background jobs of one terminal or script.
type jobs struct {
	mu   sync.Mutex
	list []*job
}

// job is one command in the background.
type job struct {
	number int
	pid    int64
	text   string
	group  *group
	done   chan struct{} // closed when status is there
	status int
	settle func() // tells a strict terminal that the script no longer depends on the job; nil in any other
}

func (j *jobs) add(text string, s *Shell) (*job, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	alive, number := 0, 1
	for _, one := range j.list {
		alive += oneIf(!one.ended())
		number = max(number, one.number+1)
	}
	if alive >= MaxJobs {
		return nil, fmt.Errorf("reached the limit of %d background jobs", MaxJobs)
	}
	j.list = slices.DeleteFunc(j.list, func(one *job) bool { return len(j.list) > 4*MaxJobs && one.ended() })
	added := &job{number: number, pid: s.pids.Add(1), text: text, done: make(chan struct{})}
	j.list = append(j.list, added)
	return added, nil
}

func (j *jobs) remove(one *job) {
	j.mu.Lock()
	j.list = slices.DeleteFunc(j.list, func(other *job) bool { return other == one })
	j.mu.Unlock()
}

func (j *jobs) all() []*job {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.list)
}

// find looks a job up by %number, %%, %- , %text or process id.
func (j *jobs) find(name string) *job {
	all := j.all()
	spec, byNumber := strings.CutPrefix(name, "%")
	switch {
	case name == "%%" || name == "%+" || name == "%":
		spec = ""
	case name == "%-":
		all, spec = all[:max(0, len(all)-1)], ""
	}
	if byNumber && spec == "" {
		if len(all) == 0 {
			return nil
		}
		return all[len(all)-1]
	}
	n, err := strconv.ParseInt(spec, 10, 64)
	for _, one := range all {
		if err == nil && (byNumber && int64(one.number) == n || !byNumber && one.pid == n) || err != nil && byNumber && strings.HasPrefix(one.text, spec) {
			return one
		}
	}
	return nil
}

func (j *job) ended() bool {
	select {
	case <-j.done:
		return true
	default:
		return false
	}
}

func (j *job) finish(status int) {
	j.status = status
	close(j.done)
}

// killedBy ends a group as a signal does.
type killedBy struct{ signal string }

func (k *killedBy) Error() string { return "killed by SIG" + k.signal }

// Signal lets a program find out from its context's cause whether it may clean up.
func (k *killedBy) Signal() string { return k.signal }

// kill ends a group with a signal, unless it ignores that signal.
func (g *group) kill(signal string) {
	if signal != "HUP" || g.nohup.Load() == 0 {
		g.cancel(&killedBy{signal})
	}
}

// endedBy names the signal that ended a group, "" if none did.
func endedBy(cause error) string {
	var by *killedBy
	switch {
	case errors.As(cause, &by):
		return by.signal
	case cause == errInterrupted:
		return "INT"
	}
	return ""
}

func (j *job) state() string {
	if !j.ended() {
		return "Running"
	}
	switch signal := endedBy(context.Cause(j.group.ctx)); {
	case j.status == 0:
		return "Done"
	case signal != "" && j.status == 128+signals[signal]:
		texts := map[string]string{"TERM": "Terminated", "KILL": "Killed", "HUP": "Hangup", "INT": "Interrupt", "QUIT": "Quit"}
		if text := texts[signal]; text != "" {
			return text
		}
	}
	return fmt.Sprintf("Exit %d", j.status)
}

func (j *job) line() string { return fmt.Sprintf("[%d]  %-22s %s", j.number, j.state(), j.text) }

// reap forgets the jobs of a terminal that ended; those of the login shell are
// told, before the next prompt.
func (r *runner) reap() {
	for _, one := range r.jobs.all() {
		if !one.ended() {
			continue
		}
		if slices.Contains(r.children, one) {
			r.session.print(one.line() + "\n")
		}
		r.forgetJob(one)
	}
}

func (r *runner) forgetJob(one *job) {
	r.jobs.remove(one)
	r.children = slices.DeleteFunc(r.children, func(c *job) bool { return c == one })
}

// waitFor waits for a job and gives its status; 130 if Ctrl-C came first.
func (r *runner) waitFor(one *job) int {
	select {
	case <-r.ctx.Done():
		return codeInterrupted
	case <-one.done:
	}
	r.forgetJob(one)
	return one.status
}

// jobsBuiltin is jobs [-l | -p | -r]; a job that ended is told once.
func jobsBuiltin(r *runner, p *Process) int {
	o, _, err := parseOptions(p.Args[1:], "lprs", "")
	if err != nil {
		return p.Misuse("%v", err)
	}
	for _, one := range r.jobs.all() {
		switch {
		case o.has('r') && one.ended() || o.has('s'):
			continue
		case o.has('p'):
			fmt.Fprintln(p.Stdout, one.pid)
		case o.has('l'):
			fmt.Fprintf(p.Stdout, "[%d]  %d %-22s %s\n", one.number, one.pid, one.state(), one.text)
		default:
			fmt.Fprintln(p.Stdout, one.line())
		}
		if one.ended() {
			r.forgetJob(one)
		}
	}
	return 0
}

// killBuiltin is kill [-SIGNAL | -s SIGNAL] PID|%JOB...
func killBuiltin(r *runner, p *Process) int {
	signal, targets := "TERM", p.Args[1:]
	if len(targets) > 0 && (targets[0] == "-l" || targets[0] == "-L") {
		return listSignals(p)
	}
	if len(targets) > 1 && (targets[0] == "-s" || targets[0] == "-n") {
		targets = slices.Concat([]string{"-" + targets[1]}, targets[2:])
	}
	if len(targets) > 0 && len(targets[0]) > 1 && targets[0][0] == '-' {
		if targets[0] != "--" {
			if signal = signalName(targets[0][1:]); signal == "" {
				return p.Fail("%s: invalid signal specification", targets[0][1:])
			}
		}
		targets = targets[1:]
	}
	if len(targets) == 0 {
		return p.Misuse("usage: kill %%JOB|PID ... (to kill a member, use: lab kill MEMBER)")
	}
	code := 0
	for _, target := range targets {
		one := r.jobs.find(target)
		switch {
		case one != nil && one.ended():
			code = p.Fail("(%s) - No such process", target)
		case one != nil:
			if number := signals[signal]; number > 0 && number < 17 {
				p.Affected()
				one.group.kill(signal)
			} else if signal == "STOP" || signal == "TSTP" {
				p.Notice("the job keeps running: the lab does not simulate suspending it; use `lab pause` for a member")
			}
		case target == strconv.FormatInt(r.pid, 10):
			if signal != "EXIT" {
				cmp.Or(r.starter, r.group).kill(signal)
			}
		case strings.HasPrefix(target, "%"):
			code = p.Fail("%s: no such job", target)
		case r.shell.config.Signal != nil:
			pid, err := strconv.Atoi(target)
			if err != nil {
				code = p.Fail("%s: arguments must be process or job IDs", target)
				continue
			}
			p.Signaling(pid, signal)
			if err := r.shell.config.Signal(r.host, pid, signal); err != nil {
				code = p.Fail("(%s) - %v", target, err)
			}
		case len(target) == 3 && target[0] == '7': // as ps numbers them
			code = p.Fail("(%s) - Operation not permitted (to kill a member, use: lab kill m%c)", target, target[2])
		case len(target) > 1 && target[0] == 'm':
			code = p.Fail("%s: arguments must be process or job IDs (to kill a member, use: lab kill %s)", target, target)
		default:
			code = p.Fail("(%s) - No such process", target)
		}
	}
	return code
}

// waitBuiltin is wait [-n] [PID | %JOB]...
func waitBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	if len(args) > 0 && args[0] == "-n" {
		return r.waitForAny()
	}
	status := 0
	if len(args) == 0 {
		for _, one := range slices.Clone(r.children) {
			r.waitFor(one)
		}
		if r.ctx.Err() != nil {
			return codeInterrupted
		}
		return 0
	}
	for _, name := range args {
		one := r.jobs.find(name)
		if one == nil {
			p.Fail("%s: no such job", name)
			status = 127
			continue
		}
		status = r.waitFor(one)
	}
	return status
}

// waitForAny waits until one of the jobs has ended.
func (r *runner) waitForAny() int {
	for len(r.children) > 0 && r.step() {
		for _, one := range r.children {
			if one.ended() {
				return r.waitFor(one)
			}
		}
	}
	if r.ctx.Err() != nil {
		return codeInterrupted
	}
	return 127
}

// fgBuiltin waits for a job as if it had been started in front; bg has nothing
// to do, since no job is ever stopped.
func fgBuiltin(r *runner, p *Process) int {
	name := "%%"
	if len(p.Args) > 1 {
		name = p.Args[1]
	}
	one := r.jobs.find(name)
	if one == nil {
		return p.Fail("%s: no such job", strings.Replace(name, "%%", "current", 1))
	}
	if p.Args[0] == "bg" {
		return p.Fail("job %d already in background", one.number) * 0
	}
	fmt.Fprintln(p.Stdout, one.text)
	status := r.waitFor(one)
	if r.ctx.Err() != nil {
		one.group.cancel(context.Cause(r.group.ctx))
	}
	return status
}

func disownBuiltin(r *runner, p *Process) int {
	names := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(s string) bool { return strings.HasPrefix(s, "-") })
	if len(names) == 0 {
		names = []string{"%%"}
	}
	for _, name := range names {
		one := r.jobs.find(name)
		if one == nil {
			return p.Fail("%s: no such job", name)
		}
		if one.settle != nil {
			one.settle()
		}
		r.forgetJob(one)
	}
	return 0
}

// killAtPowerOff ends a job when its host loses power.
func (s *Shell) killAtPowerOff(host string, g *group) {
	if s.config.Uptime == nil {
		return
	}
	if uptime := s.config.Uptime(host); uptime != nil && uptime.Err() == nil {
		stop := context.AfterFunc(uptime, func() { g.cancel(context.Cause(uptime)) })
		context.AfterFunc(g.ctx, func() { stop() })
	}
}
