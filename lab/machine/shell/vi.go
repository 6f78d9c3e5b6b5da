package shell

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

// maxEdited is the largest file that a page's editor gets.
const maxEdited = 64 << 10

// editorBuiltin is vi and nano. Whoever shows the terminal may lay an editor over it: the
// edit event has the file, and each save comes back as an input. Without one, what is
// typed are ex's commands, behind a colon.
func editorBuiltin(r *runner, p *Process) int {
	var commands []string
	args := slices.Clone(p.Args[1:])
	var names []string
	for i := 0; i < len(args); i++ {
		switch arg := args[i]; {
		case arg == "-c" && i+1 < len(args):
			i++
			commands = append(commands, args[i])
		case strings.HasPrefix(arg, "+") && len(arg) > 1:
			commands = append(commands, arg[1:])
		case strings.HasPrefix(arg, "-") && len(arg) > 1 || arg == "+":
		default:
			names = append(names, arg)
		}
	}
	e := &ex{out: p.Stdout, read: func(name string) ([]byte, error) { return p.readWhole(name) }}
	e.write = func(name, text string) error { return p.FS.WriteFile(p.Path(name), []byte(text), 0o644) }
	if len(names) > 0 {
		e.name = names[0]
		if entry, err := p.FS.Stat(p.Path(e.name)); err == nil && entry.IsDir() {
			return p.Fail("%s is a directory", e.name)
		}
		text, err := e.read(e.name)
		e.load(string(text))
		if len(commands) == 0 {
			what := fmt.Sprintf("%dL, %dB", len(e.lines), len(text))
			if err != nil {
				what = "[New]"
			}
			fmt.Fprintf(p.Stdout, "%q %s\n", e.name, what)
		}
	}
	for _, command := range commands {
		if err := e.do(command); err != nil {
			fmt.Fprintln(p.Stderr, err)
		}
		if e.ended {
			return 0
		}
	}
	return r.edit(p, e)
}

// edit takes what is typed, or what a page's editor saves, until the editor is left.
func (r *runner) edit(p *Process, e *ex) int {
	atTerminal := r.session != nil && r.fds[0].terminal
	show := func(err error) {
		if text := e.text(); len(text) <= maxEdited {
			shown := event.EditEvent{Editor: p.Args[0], Path: e.name, Text: text}
			if err != nil {
				shown.Error = err.Error()
			}
			r.session.screen.show(shown.Flat())
		}
	}
	if atTerminal {
		show(nil)
		opened := e.saved
		defer func() {
			ended := event.EditEvent{}
			if text := (&ex{lines: e.saved}).text(); !slices.Equal(opened, e.saved) && len(text) <= maxEdited {
				ended.ChangedPath, ended.ChangedText = e.name, text
			}
			r.session.screen.show(ended.Flat())
		}()
	}
	input := lineReader{raw: true, end: '\n', most: MaxValueBytes + 1}
	for !e.ended {
		if atTerminal {
			colon := ":"
			if e.input != "" {
				colon = ""
			}
			r.session.prompt(colon)
		}
		line, ended := "", false
		if atTerminal {
			typed, err := r.session.tty.next(r.ctx)
			if err != nil {
				return codeInterrupted
			}
			if typed.kind == keySave {
				err := e.take(typed.text, typed.close)
				if err != nil {
					fmt.Fprintln(p.Stderr, err)
				}
				if !e.ended {
					show(err)
				}
				continue
			}
			line, ended = typed.text, typed.kind == keyEnd
		} else {
			line, ended = input.read(r, 0, r.ctx)
			p.checkLine(line)
		}
		if r.ctx.Err() != nil {
			return codeInterrupted
		}
		if ended && line == "" {
			return 1
		}
		if err := e.do(line); err != nil {
			fmt.Fprintln(p.Stderr, err)
		}
	}
	return 0
}

// take saves what a page's editor has, or leaves it; a text that is nil was not saved.
func (e *ex) take(text string, done bool) error {
	if text == unsaved {
		e.ended = done
		return nil
	}
	e.lines = strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	if text == "" {
		e.lines = nil
	}
	err := e.save("")
	e.ended = done && err == nil // what could not be written is still there to be written elsewhere
	return err
}

// unsaved stands for a file that an editor was left without saving: no text has this byte.
const unsaved = "\xff"

// Save gives the editor that runs in a session what somebody has saved in its place, or,
// if text is nil, ends it without saving.
func (s *Shell) Save(number int, text *string, done bool) error {
	if text != nil && len(*text) > maxEdited {
		return errors.New("the file is too large to save from the editor")
	}
	k := key{kind: keySave, text: unsaved, close: done}
	if text != nil {
		k.text = *text
	}
	return s.with(number, func(one *session) error { return one.tty.push(k) })
}
