package shell

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// run runs another command from a builtin with other input, and gives its status.
func (r *runner) run(args []string, in io.Reader) int {
	saved := r.fds
	if in != nil {
		r.fds[0] = stream{r: in}
	}
	r.executeCommand(args)
	r.fds = saved
	return r.status
}

// wrappers run the command behind their options, which change nothing here.
var wrappers = map[string]string{"nice": "n", "ionice": "cnp", "setsid": "", "stdbuf": "ioe", "time": "of", "chroot": "", "unshare": ""}

// wrapperBuiltin is nice, ionice, setsid and stdbuf.
func wrapperBuiltin(r *runner, p *Process) int {
	o, command, err := parseLeading(p.Args[1:], "pvfwt", wrappers[p.Args[0]])
	if err != nil {
		return p.Misuse("%v", err)
	}
	if p.Args[0] == "ionice" {
		p.Notice("ionice has no effect: the lab does not simulate I/O priorities")
	}
	if len(command) == 0 || p.Args[0] == "ionice" && o.has('p') {
		return 0
	}
	status := 1
	r.deeper(func() { status = r.run(command, nil) })
	return status
}

// nohupBuiltin is nohup COMMAND...
func nohupBuiltin(r *runner, p *Process) int {
	if len(p.Args) < 2 {
		return p.Fail("missing operand") * 125
	}
	saved := r.fds
	defer func() { r.fds = saved }()
	if r.fds[1].terminal {
		file, err := p.FS.Append(p.Path("nohup.out"), 0o600)
		if err != nil {
			return p.Fail("failed to open 'nohup.out': %v", err) * 127
		}
		defer file.Close()
		fmt.Fprintln(p.Stderr, "nohup: ignoring input and appending output to 'nohup.out'")
		if r.fds[1] = (stream{w: file}); r.fds[2].terminal {
			r.fds[2] = r.fds[1]
		}
	}
	r.group.nohup.Add(1)
	defer r.group.nohup.Add(-1)
	status := 1
	r.deeper(func() { status = r.run(p.Args[1:], empty{}) })
	return status
}

// IgnoresHangup reports whether the process has inherited an ignored SIGHUP, from nohup or from an empty trap.
func (p *Process) IgnoresHangup() bool { return p.runner.ignoresHangup() }

func (r *runner) ignoresHangup() bool {
	action, trapped := r.traps["HUP"]
	return trapped && action == "" || r.group.nohup.Load() > 0
}

// envBuiltin is env [-i] [-u NAME] [NAME=VALUE...] [COMMAND...].
func envBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	local := newScope(r.variables, r.variables.ledger)
	defer local.free()
	hide := func(name string, v expand.Variable) bool {
		v.Exported = false
		return local.put(name, v) == nil
	}
	for ; len(args) > 0; args = args[1:] {
		arg := args[0]
		name, value, assigned := strings.Cut(arg, "=")
		switch {
		case arg == "-u" && len(args) > 1:
			args = args[1:]
			hide(args[0], r.variables.get(args[0]))
			continue
		case name == "--unset" && assigned:
			hide(value, r.variables.get(value))
			continue
		case arg == "-i" || arg == "-" || arg == "--ignore-environment":
			r.variables.each(hide)
			continue
		case assigned && syntax.ValidName(name):
			v := text(value)
			v.Exported = true
			if err := local.put(name, v); err != nil {
				return p.Fail("%v", err)
			}
			continue
		case arg == "--":
			args = args[1:]
		case strings.HasPrefix(arg, "-"):
			p.Fail("invalid option -- '%s'", strings.TrimLeft(arg, "-"))
			return 125
		}
		break
	}
	r.variables = local
	defer func() { r.variables = local.outer }()
	if len(args) > 0 {
		if err := p.startable(args[0]); err != nil {
			p.Fail("‘%s’: No such file or directory", args[0])
			return 127
		}
		code := 1
		r.deeper(func() { code = r.run(args, nil) })
		return code
	}
	for _, line := range r.environ() {
		fmt.Fprintln(p.Stdout, line)
	}
	return 0
}

func printenvBuiltin(r *runner, p *Process) int {
	if len(p.Args) == 1 {
		return envBuiltin(r, p)
	}
	code := 0
	for _, name := range p.Args[1:] {
		value, ok := p.Env(name)
		if !ok {
			code = 1
			continue
		}
		fmt.Fprintln(p.Stdout, value)
	}
	return code
}

// timeoutBuiltin is timeout [-k DURATION] [-s SIGNAL] DURATION COMMAND...; 124 if
// the time was up.
func timeoutBuiltin(r *runner, p *Process) int {
	o, args, err := parseLeading(p.Args[1:], "vpf", "ks", "k=kill-after", "s=signal", "p=preserve-status", "f=foreground", "v=verbose")
	if err != nil {
		return p.Fail("%v", err) * 125
	}
	if len(args) < 2 {
		return p.Fail("missing operand") * 125
	}
	limit, err := seconds(args[0])
	if err != nil {
		return p.Fail("%v", err) * 125
	}
	if limit == 0 {
		limit = 1 << 62
	}
	signal, _ := o.value('s')
	var cause error
	if signal = signalName(signal); signal != "" && signal != "EXIT" && signal != "TERM" {
		cause = Signalled(signal)
	}
	ctx, cancel := context.WithTimeoutCause(r.ctx, limit, cause)
	defer cancel()
	status := 0
	r.within(ctx, func() {
		saved := r.fds
		if k, ok := r.fds[0].r.(*keyboard); ok {
			r.fds[0].r = &keyboard{tty: k.tty, ctx: ctx}
		} else if from, ok := r.fds[0].r.(*pipe); ok {
			r.fds[0].r = &limitedReader{ctx: ctx, r: from}
		}
		r.executeCommand(args[1:])
		status = r.status
		r.fds = saved
	})
	if ctx.Err() == nil || r.ctx.Err() != nil {
		return status
	}
	switch {
	case signal == "KILL":
		return 137
	case o.has('p'):
		return 128 + max(signals[signal], 15*oneIf(signal == "" || signal == "EXIT"))
	}
	return 124
}

// limitedReader ends a read when its context does.
type limitedReader struct {
	ctx context.Context
	r   *pipe
}

func (l *limitedReader) Read(b []byte) (int, error) {
	stop := context.AfterFunc(l.ctx, func() {
		l.r.mu.Lock()
		l.r.changed.Broadcast()
		l.r.mu.Unlock()
	})
	defer stop()
	return l.r.readUntil(b, l.ctx)
}

// watchBuiltin is watch [-n SECONDS] [-t] COMMAND...; it ends by Ctrl-C.
func watchBuiltin(r *runner, p *Process) int {
	o, args, err := parseLeading(p.Args[1:], "dtbegcxw", "n", "n=interval", "d=differences", "t=no-title")
	if err != nil {
		return p.Misuse("%v", err)
	}
	every, ok := o.value('n')
	if !ok {
		every = "2"
	}
	pause, err := seconds(every)
	if err != nil || len(args) == 0 {
		return p.Misuse("usage: watch [-n SECONDS] COMMAND [ARG]...")
	}
	for {
		clearBuiltin(r, p)
		if !o.has('t') {
			fmt.Fprintf(p.Stdout, "Every %ss: %s    %s\n\n", every, strings.Join(args, " "), p.Now().UTC().Format(time.DateTime))
		}
		r.sourced(strings.Join(args, " "))
		if r.flow.exit || p.Sleep(max(pause, 100*time.Millisecond)) != nil {
			return r.status
		}
	}
}

// xargsBuiltin is xargs [-n MAX] [-I TEXT] [-r] [-0] [COMMAND...].
func xargsBuiltin(r *runner, p *Process) int {
	o, command, err := parseLeading(p.Args[1:], "rt0i", "nIPLd")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(command) == 0 {
		command = []string{"echo"}
	}
	most := 1000
	if n, ok := o.value('n'); ok {
		if most, err = strconv.Atoi(n); err != nil || most < 1 {
			return p.Fail("invalid number %q for -n option", n)
		}
	}
	replace, byLine := o.value('I')
	if o.has('i') { // as it was before -I
		replace, byLine = "{}", true
	}
	words, err := xargsWords(p, o, byLine)
	if err != nil {
		return p.Fail("%v", err)
	}
	if byLine {
		most = 1
	}
	status := 0
	for first := true; first && !o.has('r') && !byLine || len(words) > 0; first = false {
		n := min(most, len(words))
		args := slices.Concat(command, words[:n])
		if byLine {
			args = slices.Clone(command)
			for i := range args {
				args[i] = strings.ReplaceAll(args[i], replace, words[0])
			}
		}
		words = words[n:]
		p.step()
		if o.has('t') {
			fmt.Fprintln(p.Stderr, strings.Join(args, " "))
		}
		code := r.run(args, empty{})
		if r.ctx.Err() != nil {
			return codeInterrupted
		}
		if code == 127 || code == 126 {
			return code
		}
		if code != 0 {
			status = 123
		}
	}
	return status
}

func xargsWords(p *Process, o optionSet, byLine bool) ([]string, error) {
	if o.has('0') {
		data := strings.TrimSuffix(string(p.slurp(p.Stdin)), "\x00")
		if data == "" {
			return nil, nil
		}
		return strings.Split(data, "\x00"), nil
	}
	var words []string
	kept := 0
	for line := range p.lines(p.Stdin) {
		list := []string{strings.TrimLeft(line, " \t")}
		if !byLine {
			var err error
			if list, err = splitQuoted(line); err != nil {
				return nil, err
			}
		} else if list[0] == "" {
			continue
		}
		words = append(words, list...)
		if kept += len(line) + 32; kept > MaxSlurpBytes {
			return nil, fmt.Errorf("too many arguments")
		}
	}
	return words, nil
}

// splitQuoted splits a line at blanks as xargs does: quotes and backslashes count.
func splitQuoted(line string) ([]string, error) {
	var words []string
	var word strings.Builder
	started, quoteChar := false, byte(0)
	for i := 0; i < len(line); i++ {
		c := line[i]
		switch {
		case quoteChar != 0:
			if c == quoteChar {
				quoteChar = 0
			} else {
				word.WriteByte(c)
			}
		case c == '\'' || c == '"':
			quoteChar, started = c, true
		case c == '\\' && i+1 < len(line):
			i++
			word.WriteByte(line[i])
			started = true
		case c == ' ' || c == '\t':
			if started {
				words = append(words, word.String())
				word.Reset()
				started = false
			}
		default:
			word.WriteByte(c)
			started = true
		}
	}
	if quoteChar != 0 {
		return nil, fmt.Errorf("unmatched quote in %.40q", line)
	}
	if started {
		words = append(words, word.String())
	}
	return words, nil
}

func seconds(s string) (time.Duration, error) {
	unit := time.Second
	switch {
	case strings.HasSuffix(s, "ms"):
		unit, s = time.Millisecond, strings.TrimSuffix(s, "ms")
	case strings.HasSuffix(s, "s"):
		s = strings.TrimSuffix(s, "s")
	case strings.HasSuffix(s, "m"):
		unit, s = time.Minute, strings.TrimSuffix(s, "m")
	case strings.HasSuffix(s, "h"):
		unit, s = time.Hour, strings.TrimSuffix(s, "h")
	case strings.HasSuffix(s, "d"):
		unit, s = 24*time.Hour, strings.TrimSuffix(s, "d")
	}
	n, err := strconv.ParseFloat(s, 64)
	if err != nil || n < 0 || n*float64(unit) > float64(1<<62) || n != n {
		return 0, fmt.Errorf("invalid time interval ‘%s’", s)
	}
	return time.Duration(n * float64(unit)), nil
}
