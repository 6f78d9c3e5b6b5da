package shell

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
)

// session is one terminal: its keyboard, its screen, and the shell that runs
// there, with state of its own.
type session struct {
	shell  *Shell
	number int
	host   string
	tty    *tty
	screen *screen

	reported reportedVariables // used only by the goroutine of the shell in front

	strict   atomic.Bool
	pendings atomic.Uint64 // numbers the pending work of a strict terminal

	mu      sync.Mutex
	group   *group    // of the command that runs, or nil
	main    *runner   // the shell in front; its goroutine alone changes it
	outer   []*runner // the shells that it was opened from
	next    *runner   // one that a command opened
	shown   view      // what completion may know of main
	history []string
	n       int
}

// view is what of a shell's state others may look at while it runs.
type view struct {
	files     *files.FS
	home, dir string
	variables []string
	functions []string
	aliases   map[string]string
}

func newSession(s *Shell, number int, host string) *session {
	one := &session{shell: s, number: number, host: host, screen: &screen{emit: s.config.Emit, session: number}}
	one.tty = newTTY(one.screen)
	one.login()
	return one
}

// login gives the session a shell with nothing remembered but the history.
func (s *session) login() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.main = newRunner(s.shell, s, s.host, nil)
	s.main.interactive()
	s.look()
}

// change goes to a shell that was opened, or back from one that was left.
func (s *session) change(left bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if last := len(s.outer) - 1; left {
		s.outer[last].status = s.main.status
		s.main.variables.free()
		s.main, s.outer = s.outer[last], s.outer[:last]
	} else {
		s.outer = append(s.outer, s.main)
		s.main, s.next = s.next, nil
	}
	s.main.flow = flow{}
	s.look()
}

// ready shows the prompt: # for root.
func (s *session) ready() {
	s.prompt(s.main.prompt())
}

// look notes what completion may see; s.mu is held.
func (s *session) look() {
	s.shown = view{
		files: s.main.files, home: s.main.home, dir: s.main.dir,
		variables: s.main.names(),
		functions: slices.Sorted(maps.Keys(s.main.functions)),
		aliases:   s.main.aliases,
	}
}

func (s *session) running() *group {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.group
}

func (s *session) interrupt() {
	s.tty.clear()
	if g := s.running(); g != nil {
		g.interrupt()
		return
	}
	_ = s.tty.push(key{kind: keyInterrupt})
}

// loop reads commands until the shell is closed.
func (s *session) loop() {
	typed := ""
	s.ready()
	for {
		k, err := s.tty.next(s.shell.ctx)
		if err != nil {
			s.screen.Flush()
			return
		}
		switch {
		case k.kind == keySave: // the editor has ended
		case k.kind == keyInterrupt:
			typed = ""
			s.main.status = 130 // as after SIGINT
			s.print("^C\n")
			s.ready()
		case k.kind == keyEnd && typed == "":
			s.print("Use \"exit\" to leave the shell.\n")
			s.ready()
		case k.kind == keyEnd:
			s.reject(typed, fmt.Errorf("syntax error: unexpected end of file"))
			typed = ""
			s.ready()
		default:
			typed += k.text + "\n"
			typed = s.take(typed)
		}
	}
}

// take runs what was typed if it is complete, and gives back what still waits
// for more lines.
func (s *session) take(typed string) (rest string) {
	file, err := parse(typed, true)
	switch {
	case isIncomplete(err) && len(typed) <= MaxLineBytes:
		s.prompt("> ")
		return typed
	case err != nil:
		s.reject(typed, err)
	case len(file.Stmts) > 0:
		if source := s.main.unaliased(s.again(typed)); source != typed {
			if file, err = parse(source, false); err != nil {
				s.reject(typed, err)
				break
			}
			s.run(strings.TrimRight(typed, "\n"), source, file)
			break
		}
		s.run(strings.TrimRight(typed, "\n"), typed, file)
	}
	s.ready()
	return ""
}

// again puts the last command in the place of !! and shows what became of it.
func (s *session) again(typed string) string {
	words := strings.Split(typed, " ")
	found := false
	for i, word := range words {
		if strings.TrimRight(word, "\n") == "!!" && len(s.history) > 0 {
			words[i], found = strings.Replace(word, "!!", s.history[len(s.history)-1], 1), true
		}
	}
	if !found {
		return typed
	}
	typed = strings.Join(words, " ")
	s.print(typed)
	return typed
}

func (s *session) prompt(text string) {
	s.mu.Lock()
	dir := s.main.dir
	s.mu.Unlock()
	s.screen.show(event.PromptEvent{Text: text, Cwd: dir}.Flat())
}

// print writes something that belongs to no command.
func (s *session) print(text string) {
	fmt.Fprint(s.screen.writer(0, "err"), text)
}

// begin counts and remembers a complete command.
func (s *session) begin(text, expanded string) int {
	s.mu.Lock()
	s.n++
	n := s.n
	s.history = append(s.history, text)
	if len(s.history) > MaxHistory {
		s.history = slices.Delete(s.history, 0, 1)
	}
	s.mu.Unlock()
	s.screen.show(event.CommandEvent{N: n, Text: text, Expanded: expanded}.Flat())
	return n
}

// reject answers a command that is not understood.
func (s *session) reject(typed string, err error) {
	n := s.begin(strings.TrimRight(typed, "\n"), "")
	fmt.Fprintln(s.screen.writer(n, "err"), "sh:", err)
	s.main.status = 2
	s.screen.show(event.ExitEvent{Command: n, Code: 2}.Flat())
}

// run runs a complete command to its end.
func (s *session) run(text, source string, file *syntax.File) {
	expanded := strings.TrimRight(source, "\n")
	if expanded == text {
		expanded = ""
	}
	n := s.begin(text, expanded)
	g := newGroup(s.shell, s.shell.ctx)
	out, err := s.screen.writer(n, "out"), s.screen.writer(n, "err")
	r := s.main
	r.enter(g)
	r.source, r.author = source, Author{Session: s.number, N: n, Line: text}
	r.fds[0].r = &keyboard{tty: s.tty, ctx: g.ctx}
	r.fds[1].w, r.fds[2].w = g.bounded(out), g.bounded(err)
	s.mu.Lock()
	s.group = g
	s.mu.Unlock()
	s.reportVariables(r, Author{}) // the values that the first line starts with
	redefined := r.watchDefinitions()
	if !s.dropped(r, err) {
		r.file(file)
	}
	if redefined() || r.flow.exit || s.next != nil {
		r.affected()
	}
	if r.flow.exit {
		r.leave()
	}
	s.mu.Lock()
	s.group = nil
	s.mu.Unlock()
	r.status = g.verdict(r, err)
	if context.Cause(g.ctx) == errInterrupted {
		fmt.Fprintln(out, "^C")
	}
	g.end()
	s.tty.hidden.Store(false)
	if !r.flow.exit {
		s.dropped(r, err)
	}
	s.ended(n, r)
	s.reportVariables(s.main, r.author) // another shell may be in front now
	s.reportTrap(n)
}

func (s *session) ended(n int, r *runner) {
	exit := event.ExitEvent{Command: n, Code: r.status}
	if r.flow.exit && len(s.outer) == 0 {
		exit.Kind = "logout"
	}
	s.screen.show(exit.Flat())
	switch {
	case r.flow.exit && len(s.outer) > 0:
		s.change(true)
		return
	case r.flow.exit:
		s.login()
		return
	case s.next != nil:
		s.change(false)
		return
	}
	r.flow = flow{}
	s.mu.Lock()
	s.look()
	s.mu.Unlock()
	r.reap()
}
