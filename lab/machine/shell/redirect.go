package shell

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
)

// redirect applies redirections to the descriptors; the closers end the files
// that it opened. If one fails, it is told and the command must not run.
func (r *runner) redirect(list []*syntax.Redirect) (closers []func() error, ok bool) {
	for _, one := range list {
		done, err := r.redirectOne(one)
		if done != nil {
			closers = append(closers, done)
		}
		if err != nil {
			r.fail("%v", err)
			return closers, false
		}
		if r.stopped() {
			return closers, false
		}
	}
	return closers, true
}

func (r *runner) redirectOne(one *syntax.Redirect) (func() error, error) {
	fd, err := descriptor(one)
	if err != nil {
		return nil, err
	}
	switch one.Op {
	case syntax.Hdoc, syntax.DashHdoc:
		return nil, r.document(fd, one)
	}
	if done, ok := r.connected(fd, one); ok {
		return done, nil
	}
	word, ok := r.literal(one.Word)
	if !ok {
		return nil, nil
	}
	switch one.Op {
	case syntax.WordHdoc:
		r.fds[fd] = stream{r: strings.NewReader(word + "\n")}
		return nil, nil
	case syntax.DplIn, syntax.DplOut:
		return r.duplicate(fd, one, word)
	case syntax.RdrIn, syntax.RdrInOut:
		return r.readFrom(fd, word)
	case syntax.RdrAll, syntax.AppAll:
		done, err := r.writeTo(1, word, one.Op == syntax.AppAll)
		if err == nil {
			r.fds[2] = r.fds[1]
		}
		return done, err
	}
	return r.writeTo(fd, word, one.Op == syntax.AppOut)
}

// descriptor tells which descriptor a redirection is about.
func descriptor(one *syntax.Redirect) (int, error) {
	if one.N != nil {
		n, err := strconv.Atoi(one.N.Value)
		if err != nil || n < 0 || n > 9 {
			return 0, fmt.Errorf("%s: bad file descriptor", one.N.Value)
		}
		return n, nil
	}
	switch one.Op {
	case syntax.RdrIn, syntax.RdrInOut, syntax.DplIn, syntax.Hdoc, syntax.DashHdoc, syntax.WordHdoc:
		return 0, nil
	}
	return 1, nil
}

// document makes a here-document the input.
func (r *runner) document(fd int, one *syntax.Redirect) error {
	expansion := expand.Document
	if delimiter := one.Word.Lit(); one.Hdoc != nil && (delimiter == "" || strings.Contains(delimiter, `\`)) {
		// A quoted delimiter also keeps the backslashes.
		expansion = func(_ *expand.Config, body *syntax.Word) (string, error) { return body.Lit(), nil }
	}
	text, ok := r.one(one.Hdoc, expansion)
	if !ok {
		return nil
	}
	if one.Op == syntax.DashHdoc {
		lines := strings.SplitAfter(text, "\n")
		for i := range lines {
			lines[i] = strings.TrimLeft(lines[i], "\t")
		}
		text = strings.Join(lines, "")
	}
	r.fds[fd] = stream{r: strings.NewReader(text)}
	return nil
}

// duplicate makes a descriptor another's copy: `2>&1`; `>&-` closes it, and
// `>&file` is `&>file`.
func (r *runner) duplicate(fd int, one *syntax.Redirect, word string) (func() error, error) {
	if word == "-" {
		old, used := r.fds[fd].w, false
		r.fds[fd] = stream{}
		for _, other := range r.fds {
			used = used || other.w == old
		}
		if to, ok := old.(*pipe); ok && !used {
			to.closeWrite()
		}
		return nil, nil
	}
	n, err := strconv.Atoi(word)
	if err != nil && one.Op == syntax.DplOut && one.N == nil {
		done, err := r.writeTo(1, word, false)
		if err == nil {
			r.fds[2] = r.fds[1]
		}
		return done, err
	}
	if err != nil || n < 0 || n > 9 || r.fds[n].r == nil && r.fds[n].w == nil {
		return nil, fmt.Errorf("%s: Bad file descriptor", word)
	}
	r.fds[fd] = r.fds[n]
	return nil, nil
}

func (r *runner) readFrom(fd int, word string) (func() error, error) {
	switch word {
	case "/dev/stdin", "/dev/fd/0", "/dev/tty":
		r.fds[fd] = r.fds[0]
		return nil, nil
	}
	if strings.HasPrefix(word, tcpDevice) {
		return r.redirectTCP(fd, word)
	}
	file, err := r.files.Open(absolute(r.dir, word))
	if err != nil {
		return nil, fmt.Errorf("%s: %s", word, files.Reason(err))
	}
	opened := &OpenFile{Path: absolute(r.dir, word), opener: r}
	r.fds[fd] = stream{r: file, file: opened}
	return func() error {
		opened.Unlock()
		return file.Close()
	}, nil
}

func (r *runner) writeTo(fd int, word string, appending bool) (func() error, error) {
	switch word {
	case "/dev/stdout", "/dev/fd/1":
		r.fds[fd] = r.fds[1]
		return nil, nil
	case "/dev/stderr", "/dev/fd/2", "/dev/tty":
		r.fds[fd] = r.fds[2]
		return nil, nil
	case "/dev/null":
		r.fds[fd] = stream{w: io.Discard}
		return nil, nil
	}
	if strings.HasPrefix(word, tcpDevice) {
		return r.redirectTCP(fd, word)
	}
	open := r.authored(r.files).Create
	if appending {
		open = r.authored(r.files).Append
	}
	file, err := open(absolute(r.dir, word), 0o644)
	if err != nil {
		return nil, fmt.Errorf("%s: %s", word, files.Reason(err))
	}
	opened := &OpenFile{Path: absolute(r.dir, word), opener: r}
	r.fds[fd] = stream{w: file, file: opened}
	return func() error {
		opened.Unlock()
		err := file.Close()
		if err == nil && r.status == 0 {
			err = file.Lost()
		}
		if err != nil {
			return fmt.Errorf("%s: %s", word, files.Reason(err))
		}
		return nil
	}, nil
}

// LostOutput starts the message about a write that a limit of the lab refused.
const LostOutput = "lab: output was lost: "

// watchFiles reports lost writes to the redirected files. The message bypasses stderr, which may be the same full file.
// If the redirections last until the shell exits, it then fails.
func (r *runner) watchFiles(lasting bool) {
	log, strict, n := r.log, r.strict(), r.author.N
	for fd := range r.fds {
		file, ok := r.fds[fd].w.(*files.File)
		if !ok {
			continue
		}
		r.fds[fd].w = &files.Watched{File: file, Report: func(lost error) {
			to := log
			if to == nil {
				to = r.noticeWriter()
			}
			fmt.Fprintf(orDiscard(to), LostOutput+"%s: %s\n", file.Name(), files.Reason(lost))
			if strict {
				r.session.screen.show(event.StrictEvent{Kind: "lost", Command: n, Subject: file.Name()}.Flat())
			}
		}}
		if lasting {
			r.held = append(r.held, func() error {
				if file.Lost() != nil && r.status == 0 {
					r.status = 1
				}
				return nil
			})
		}
	}
}

const tcpDevice = "/dev/tcp/"

// redirectTCP redirects a descriptor to /dev/tcp/HOST/PORT, as bash does.
func (r *runner) redirectTCP(fd int, word string) (func() error, error) {
	if r.shell.config.Connect == nil {
		return nil, fmt.Errorf("%s: the lab does not simulate this without a topology", word)
	}
	name, port, _ := strings.Cut(strings.TrimPrefix(word, tcpDevice), "/")
	conn, err := r.shell.config.Connect(r.ctx, r.host, name, port)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", word, err)
	}
	context.AfterFunc(r.ctx, func() { conn.Close() })
	r.fds[fd] = stream{r: conn, w: conn}
	return conn.Close, nil
}
