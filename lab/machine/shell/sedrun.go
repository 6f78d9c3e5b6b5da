package shell

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"quorumlab/lab/disk/files"
)

// sed runs a program over the lines of all files.
type sed struct {
	p        *Process
	quiet    bool
	separate bool // the last line of each file is one
	zero     bool // lines end with a zero byte, which a text has none of
	commands []*sedCommand
	out      *bufio.Writer
	open     bool // what was printed last has no end of line

	names []string // files that are still to be read
	file  *bufio.Reader
	done  func() // closes it
	next  string // the line behind the one in the pattern space
	more  bool   // there is one
	first bool   // it is the first of its file
	ended bool   // it ends with a newline

	number   int
	space    string // the pattern space
	whole    bool   // its last line ended with a newline
	hold     string
	isLast   bool
	replaced bool // since the last line was read, or the last t
	quit     bool
	code     int
	missing  bool // a file that could not be read
	after    []string
	rounds   int
}

// run gives the exit code: 2 if a file could not be read.
func (s *sed) run(names []string) int {
	if len(names) == 0 {
		names = []string{"-"}
	}
	s.names = names
	s.read()
	again := false // D goes on with what is left
	for !s.quit && (again || s.advance()) {
		again = s.cycle()
	}
	if s.done != nil {
		s.done()
	}
	if s.missing {
		return 2
	}
	return s.code
}

// read reads one line ahead, since a program may ask whether a line is the last.
func (s *sed) read() {
	opened := false
	for {
		if s.file != nil {
			var line string
			var err error = io.EOF
			if s.zero {
				line = string(s.p.slurp(s.file))
			} else {
				line, err = s.p.line(s.file)
			}
			if line != "" {
				s.next, s.ended, s.more, s.first = line, false, true, opened
				if !s.zero {
					s.next, s.ended = strings.CutSuffix(line, "\n")
				}
				return
			}
			if err == nil {
				continue
			}
			s.done()
			s.file, s.done = nil, nil
		}
		if len(s.names) == 0 {
			s.more = false
			return
		}
		name := s.names[0]
		s.names = s.names[1:]
		r, done, err := s.p.input(name)
		if err != nil {
			s.missing = true
			if err == files.ErrIsDirectory {
				s.p.Fail("couldn't edit %s: not a regular file", name)
			} else {
				s.p.Fail("can't read %s: %s", name, files.Reason(err))
			}
			continue
		}
		s.file, s.done, opened = bufio.NewReaderSize(r, 4096), done, true
	}
}

// advance takes the next line.
func (s *sed) advance() bool {
	if !s.more {
		return false
	}
	s.space, s.whole = s.next, s.ended
	s.number++
	s.read()
	s.isLast = !s.more || s.separate && s.first
	return true
}

// println prints a line, and first the end of the one before if that has none.
func (s *sed) println(line any) {
	s.finish()
	fmt.Fprintln(s.out, line)
}

func (s *sed) finish() {
	if s.open {
		fmt.Fprintln(s.out)
		s.open = false
	}
}

// printSpace prints the pattern space. The last line ends as it did in the input.
func (s *sed) printSpace() {
	s.finish()
	fmt.Fprint(s.out, s.space)
	if s.open = s.isLast && !s.whole; !s.open {
		fmt.Fprintln(s.out)
	}
}

// cycle runs the program on the pattern space; it tells whether to run it again on what
// is left there.
func (s *sed) cycle() (again bool) {
	s.replaced = false
	deleted, again := s.execute()
	if !deleted && !s.quiet {
		s.printSpace()
	}
	s.flushAfter()
	return again
}

// flushAfter prints what a and r have put behind a line.
func (s *sed) flushAfter() {
	for _, text := range s.after {
		s.finish()
		fmt.Fprint(s.out, text)
	}
	s.after = s.after[:0]
}

// execute gives whether the pattern space is not printed at the end.
func (s *sed) execute() (deleted, again bool) {
	for at := 0; at < len(s.commands); {
		c := s.commands[at]
		at++
		if s.selects(c) == c.negated {
			if c.verb == '{' {
				at = c.jump
			}
			continue
		}
		switch c.verb {
		case 's':
			s.substitute(c)
		case 'y':
			s.space = strings.Map(func(r rune) rune {
				if to, ok := c.table[r]; ok {
					return to
				}
				return r
			}, s.space)
		case 'p':
			s.printSpace()
		case 'P':
			line, _, _ := strings.Cut(s.space, "\n")
			s.println(line)
		case '=':
			s.println(s.number)
		case 'i':
			s.println(c.text)
		case 'a':
			s.after = append(s.after, c.text+"\n")
		case 'r':
			if data, err := s.p.readWhole(c.text); err == nil { // one that is not there is empty
				s.after = append(s.after, string(data))
			}
		case 'c':
			if c.to == nil || !c.active {
				s.println(c.text)
			}
			return true, false
		case 'd':
			return true, false
		case 'D':
			_, rest, several := strings.Cut(s.space, "\n")
			s.space = rest
			return true, several
		case 'q', 'Q':
			s.quit, s.code = true, c.nth
			return c.verb == 'Q', false
		case 'n', 'N':
			if !s.more { // GNU's prints what there is, and ends
				s.quit = true
				return false, false
			}
			s.another(c.verb == 'N')
		case 'b', 't', 'T':
			if c.verb != 'b' && s.replaced != (c.verb == 't') {
				s.replaced = false
				break
			}
			s.p.tick(&s.rounds)
			s.replaced, at = s.replaced && c.verb == 'b', c.jump
		default:
			s.exchange(c.verb)
		}
	}
	return false, false
}

// another is n, which prints the pattern space and goes on with the next line, or N, which
// adds that.
func (s *sed) another(add bool) {
	before := s.space + "\n"
	if !add {
		before = ""
		if !s.quiet {
			s.printSpace()
		}
	}
	s.flushAfter()
	s.advance()
	if len(before) > maxLineBytes {
		s.p.die(4, "a line is longer than %d KiB", maxLineBytes>>10)
	}
	s.space = before + s.space
}

// exchange is what works with the hold space.
func (s *sed) exchange(verb byte) {
	switch verb {
	case 'g':
		s.space = s.hold
	case 'G':
		s.space += "\n" + s.hold
	case 'h':
		s.hold = s.space
	case 'H':
		s.hold += "\n" + s.space
	case 'x':
		s.space, s.hold = s.hold, s.space
	case 'z':
		s.space = ""
	}
	if len(s.space)+len(s.hold) > MaxSlurpBytes {
		s.p.die(4, "memory exhausted: the lines are larger than %d MiB", MaxSlurpBytes>>20)
	}
}

func (s *sed) selects(c *sedCommand) bool {
	switch {
	case c.from == nil:
		return true
	case c.to == nil:
		return s.at(c.from)
	case c.active:
		if c.until > 0 {
			c.active = s.number < c.until
			return s.number <= c.until
		}
		c.active = !s.at(c.to)
		return true
	case !s.at(c.from):
		return false
	}
	c.active, c.until = true, 0
	switch {
	case c.to.rx == nil && !c.to.last && c.to.line >= 0:
		c.until = c.to.line
	case c.to.line < 0:
		c.until = s.number - c.to.line
	}
	if c.until > 0 || c.to.rx == nil && !c.to.last {
		c.active = c.until > s.number
	}
	return true
}

func (s *sed) at(a *sedAddress) bool {
	switch {
	case a.last:
		return s.isLast
	case a.rx != nil:
		return a.rx.MatchString(s.space)
	case a.step > 0:
		return s.number >= a.line && (s.number-a.line)%a.step == 0
	}
	return s.number == a.line
}

func (s *sed) substitute(c *sedCommand) {
	count, last := 0, 0
	var b strings.Builder
	for _, loc := range c.rx.FindAllStringSubmatchIndex(s.space, -1) {
		count++
		if count < c.nth || !c.global && count > max(1, c.nth) {
			continue
		}
		b.WriteString(s.space[last:loc[0]])
		expandReplacement(&b, c.text, s.space, loc)
		last = loc[1]
		if b.Len() > maxLineBytes {
			s.p.die(4, "a line is longer than %d KiB", maxLineBytes>>10)
		}
	}
	if count == 0 || count < c.nth {
		return
	}
	s.replaced = true
	b.WriteString(s.space[last:])
	s.space = b.String()
	if c.print {
		s.printSpace()
	}
}

// expandReplacement writes a replacement: & and \1 stand for what matched, \U and \L
// change the case up to \E, \u and \l that of one letter.
func expandReplacement(b *strings.Builder, text, subject string, loc []int) {
	all, one := byte('E'), byte('E')
	put := func(s string) {
		if s == "" {
			return
		}
		switch all {
		case 'U':
			s = strings.ToUpper(s)
		case 'L':
			s = strings.ToLower(s)
		}
		_, size := utf8.DecodeRuneInString(s)
		switch one {
		case 'u':
			s = strings.ToUpper(s[:size]) + s[size:]
		case 'l':
			s = strings.ToLower(s[:size]) + s[size:]
		}
		one = 'E'
		b.WriteString(s)
	}
	group := func(n int) {
		if 2*n+1 < len(loc) && loc[2*n] >= 0 {
			put(subject[loc[2*n]:loc[2*n+1]])
		}
	}
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '&':
			group(0)
		case c != '\\' || i+1 == len(text):
			b.WriteByte(c)
		default:
			i++
			switch d := text[i]; {
			case d >= '0' && d <= '9':
				group(int(d - '0'))
			case d == 'n':
				b.WriteByte('\n')
			case d == 't':
				b.WriteByte('\t')
			case d == 'U' || d == 'L' || d == 'E':
				all = d
			case d == 'u' || d == 'l':
				one = d
			default:
				b.WriteByte(d)
			}
		}
	}
}
