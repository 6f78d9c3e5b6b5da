package shell

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// readBuiltin reads one line into variables:
// read [-rs] [-p PROMPT] [-t SECONDS] [-u FD] [-a ARRAY] [-d END] [-n COUNT] [NAME...].
func readBuiltin(r *runner, p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "rse", "ptdnNuai")
	if err != nil {
		return p.Misuse("%v", err)
	}
	fd := 0
	if err := numberInto(o, 'u', &fd); err != nil || fd > 9 || r.fds[fd].r == nil {
		return p.Fail("%d: invalid file descriptor: Bad file descriptor", fd)
	}
	if prompt, ok := o.value('p'); ok && r.fds[fd].terminal {
		fmt.Fprint(p.Stderr, prompt)
	}
	if o.has('s') {
		p.HideTyping(true)
		defer p.HideTyping(false)
	}
	ctx, cancel := r.ctx, context.CancelFunc(func() {})
	if limit, ok := o.value('t'); ok {
		d, err := seconds(limit)
		if err != nil {
			return p.Fail("%s: invalid timeout specification", limit)
		}
		ctx, cancel = context.WithTimeout(ctx, d)
	}
	defer cancel()
	l := lineReader{raw: o.has('r'), end: '\n', most: MaxValueBytes + 1}
	if d, ok := o.value('d'); ok {
		l.end = 0
		if d != "" {
			l.end = d[0]
		}
	}
	for _, letter := range []byte("nN") {
		if err := numberInto(o, letter, &l.most); err != nil {
			return p.Fail("%v", err)
		}
	}
	line, ended := l.read(r, fd, ctx)
	if r.ctx.Err() != nil {
		return codeInterrupted
	}
	if ctx.Err() != nil {
		return 142
	}
	p.checkLine(line)
	if array, ok := o.value('a'); ok {
		fields := expand.ReadFields(r.expansion, line, -1, l.raw)
		if err := r.set(array, expand.Variable{Set: true, Kind: expand.Indexed, List: fields}); err != nil {
			return p.Fail("%v", err)
		}
		return oneIf(ended)
	}
	return max(oneIf(ended), r.spread(p, line, names, l.raw))
}

// checkLine ends a command whose lineReader has stopped at the limit, in the middle of a line.
func (p *Process) checkLine(line string) {
	if len(line) > MaxValueBytes {
		_ = p.runner.group.exceed("%s: a line is longer than %d KiB: the command was terminated", p.Args[0], MaxValueBytes>>10)
		panic(killed{codeExceeded})
	}
}

// spread gives the fields of a line to variables.
func (r *runner) spread(p *Process, line string, names []string, raw bool) int {
	fields := []string{line}
	if len(names) == 0 {
		names = []string{"REPLY"}
	} else {
		fields = expand.ReadFields(r.expansion, line, len(names), raw)
	}
	for i, name := range names {
		if !syntax.ValidName(name) {
			return p.Fail("`%s': not a valid identifier", name)
		}
		value := ""
		if i < len(fields) {
			value = fields[i]
		}
		if err := r.set(name, text(value)); err != nil {
			return p.Fail("%v", err)
		}
	}
	return 0
}

// lineReader reads up to an end, or so many characters; a backslash joins lines
// unless raw.
type lineReader struct {
	raw  bool
	end  byte
	most int
}

// read goes byte by byte, so that nothing beyond the line is taken.
func (l lineReader) read(r *runner, fd int, ctx context.Context) (line string, ended bool) {
	in := r.fds[fd].reader()
	if k, ok := in.(*keyboard); ok {
		in = &keyboard{tty: k.tty, ctx: ctx, rest: k.rest}
		defer func() { k.rest = in.(*keyboard).rest }()
	} else if from, ok := in.(*pipe); ok && ctx != r.ctx {
		in = &limitedReader{ctx: ctx, r: from}
	}
	var text []byte
	one := make([]byte, 1)
	for len(text) < l.most || utf8.RuneCount(text) < l.most {
		n, err := in.Read(one)
		if n == 0 && err != nil {
			return string(text), true
		}
		if one[0] == l.end {
			if !l.raw && l.end == '\n' && len(text) > 0 && text[len(text)-1] == '\\' {
				text = text[:len(text)-1]
				continue
			}
			return string(text), false
		}
		text = append(text, one[0])
	}
	return string(text), false
}

// mapfileBuiltin is mapfile [-t] [-n COUNT] [-s SKIP] [-d END] [ARRAY].
func mapfileBuiltin(r *runner, p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "t", "nsduOCc")
	if err != nil {
		return p.Misuse("%v", err)
	}
	count, skip, fd := 0, 0, 0
	for letter, into := range map[byte]*int{'n': &count, 's': &skip, 'u': &fd} {
		if numberInto(o, letter, into) != nil || fd > 9 {
			return p.Fail("invalid number for -%c", letter)
		}
	}
	name := "MAPFILE"
	if len(names) > 0 {
		name = names[0]
	}
	end := "\n"
	if d, ok := o.value('d'); ok {
		end = d + "\x00"[:oneIf(d == "")]
	}
	data := string(p.slurp(io.LimitReader(&fatalReader{p: p, r: r.fds[fd].reader()}, MaxValueBytes+1)))
	list := strings.SplitAfter(data, end)
	if list[len(list)-1] == "" {
		list = list[:len(list)-1]
	}
	list = list[min(skip, len(list)):]
	if count > 0 && count < len(list) {
		list = list[:count]
	} else if len(data) > MaxValueBytes {
		return p.Fail("the input is larger than %d KiB", MaxValueBytes>>10)
	}
	if o.has('t') {
		for i := range list {
			list[i] = strings.TrimSuffix(list[i], end)
		}
	}
	if err := r.set(name, expand.Variable{Set: true, Kind: expand.Indexed, List: list}); err != nil {
		return p.Fail("%v", err)
	}
	return 0
}

// umaskBuiltin, ulimitBuiltin and hashBuiltin tell what a shell on Linux tells;
// nothing here depends on them.
func umaskBuiltin(r *runner, p *Process) int {
	switch {
	case len(p.Args) == 1:
		fmt.Fprintln(p.Stdout, "0022")
	case p.Args[1] == "-S":
		fmt.Fprintln(p.Stdout, "u=rwx,g=rx,o=rx")
	default:
		if _, err := strconv.ParseUint(p.Args[1], 8, 12); err != nil && !strings.Contains(p.Args[1], "=") {
			return p.Fail("%s: octal number out of range", p.Args[1])
		}
	}
	return 0
}

func ulimitBuiltin(r *runner, p *Process) int {
	if len(p.Args) > 2 {
		return 0
	}
	if len(p.Args) == 2 && strings.Contains(p.Args[1], "n") {
		fmt.Fprintln(p.Stdout, "1024")
		return 0
	}
	fmt.Fprintln(p.Stdout, "unlimited")
	return 0
}

func hashBuiltin(r *runner, p *Process) int {
	code := 0
	for _, name := range p.Args[1:] {
		if !strings.HasPrefix(name, "-") && r.kind(name) == "" {
			code = p.Fail("%s: not found", name)
		}
	}
	return code
}

// pushdBuiltin is pushd DIRECTORY, popd and dirs.
func pushdBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	switch p.Args[0] {
	case "pushd":
		if len(args) == 0 {
			if len(r.stack) == 0 {
				return p.Fail("no other directory")
			}
			args = r.stack[:1]
			r.stack = r.stack[1:]
		}
		if len(r.stack) > MaxDepth {
			return p.Fail("directory stack full")
		}
		from := r.dir
		if err := r.chdir(args[0]); err != nil {
			return p.fileFail(args[0], err)
		}
		r.stack = append([]string{from}, r.stack...)
	case "popd":
		if len(r.stack) == 0 {
			return p.Fail("directory stack empty")
		}
		to := r.stack[0]
		r.stack = r.stack[1:]
		if err := r.chdir(to); err != nil {
			return p.fileFail(to, err)
		}
	}
	fmt.Fprintln(p.Stdout, strings.Join(append([]string{r.dir}, r.stack...), " "))
	return 0
}
