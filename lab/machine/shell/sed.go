package shell

import (
	"bufio"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
)

// sedUtility edits line by line, with all commands but e, F, l, R, v, w and W.
func sedUtility(p *Process) int {
	o, scripts, args, err := sedArguments(p.Args[1:])
	if err != nil {
		return p.Fail("%v", err)
	}
	if name, ok := o.value('f'); ok {
		r, done, err := p.input(name)
		if err != nil {
			return p.Fail("couldn't open file %s: %s", name, files.Reason(err))
		}
		scripts = append(scripts, string(p.slurp(r)))
		done()
	}
	if len(scripts) == 0 {
		if len(args) == 0 {
			return p.Fail("usage: %s", usages["sed"])
		}
		scripts, args = args[:1], args[1:]
	}
	commands, err := parseSed(strings.Join(scripts, "\n"), o.has('E') || o.has('r'))
	if err != nil {
		return p.Fail("%v", err)
	}
	suffix, inPlace := o.value('i')
	if !inPlace {
		s := &sed{p: p, quiet: o.has('n'), separate: o.has('s'), zero: o.has('z'), commands: commands, out: p.buffer()}
		code := s.run(args)
		_ = s.out.Flush()
		return code
	}
	if len(args) == 0 {
		return p.Fail("no input files")
	}
	code := 0
	for _, name := range args {
		code = max(code, sedInPlace(p, name, suffix, commands, o))
	}
	return code
}

// sedArguments collects -e, which may be given several times. What is typed right behind
// -i is the suffix of a copy.
func sedArguments(args []string) (o optionSet, scripts, operands []string, err error) {
	suffix := ""
	for i, arg := range args {
		plain, after, found := strings.Cut(arg, "i")
		if name, long := strings.CutPrefix(arg, "--in-place="); long {
			args, suffix = slices.Replace(slices.Clone(args), i, i+1, "-i"), name
		} else if found && after != "" && len(plain) > 0 && plain[0] == '-' && strings.Trim(plain[1:], "nErsuz") == "" {
			args, suffix = slices.Replace(slices.Clone(args), i, i+1, plain+"i"), after
		}
		if arg == "--" || suffix != "" {
			break
		}
	}
	o, operands, err = parseOptions(args, "nErsiuz", "ef", "n=quiet", "n=silent", "E=regexp-extended", "i=in-place", "e=expression", "f=file")
	if o.has('i') {
		o['i'] = suffix
	}
	if err == nil {
		scripts = o.all('e')
	}
	return o, scripts, operands, err
}

func sedInPlace(p *Process, name, suffix string, commands []*sedCommand, o optionSet) int {
	var edited strings.Builder
	for _, c := range commands {
		c.active = false
	}
	s := &sed{p: p, quiet: o.has('n'), zero: o.has('z'), commands: commands, out: bufio.NewWriter(&edited)}
	if code := s.run([]string{name}); code != 0 && s.code == 0 {
		return code
	}
	_ = s.out.Flush()
	entry, _ := p.FS.Stat(p.Path(name))
	if suffix != "" {
		copied := name + suffix
		if strings.Contains(suffix, "*") {
			copied = path.Join(path.Dir(name), strings.ReplaceAll(suffix, "*", path.Base(name)))
		}
		if data, err := p.FS.ReadFile(p.Path(name)); err == nil {
			err = p.FS.WriteFile(p.Path(copied), data, entry.Mode.Perm())
			if err != nil {
				return p.fileFail(copied, err)
			}
		}
	}
	if err := p.FS.WriteFile(p.Path(name), []byte(edited.String()), entry.Mode.Perm()); err != nil {
		return p.fileFail(name, err)
	}
	return s.code
}

// sedCommand is one command with its addresses.
type sedCommand struct {
	from, to *sedAddress
	negated  bool
	verb     byte
	rx       matcher
	text     string // replacement, or what a, i and c add
	global   bool
	print    bool
	nth      int
	table    map[rune]rune
	block    []*sedCommand // of {, which is flattened
	jump     int           // where the program goes on: behind a block, or at a label
	active   bool          // inside its range
	until    int           // last line of the range, if it is a number
}

type sedAddress struct {
	line, step int
	last       bool
	rx         matcher
}

// sedParser reads a script.
type sedParser struct {
	text     string
	at       int
	extended bool
	depth    int
	last     matcher // an empty expression means the one before
}

func (s *sedParser) compile(expr string, ignoreCase bool) (matcher, error) {
	if expr == "" {
		if s.last == nil {
			return nil, fmt.Errorf("no previous regular expression")
		}
		return s.last, nil
	}
	rx, err := posix(expr, s.extended, ignoreCase)
	s.last = rx
	return rx, err
}

func parseSed(script string, extended bool) ([]*sedCommand, error) {
	s := &sedParser{text: script, extended: extended}
	list, err := s.list(false)
	if err != nil {
		return nil, fmt.Errorf("-e expression #1, char %d: %w", min(s.at, len(script)), err)
	}
	return linked(flattened(nil, list))
}

// flattened puts what stands in blocks behind them.
func flattened(program, list []*sedCommand) []*sedCommand {
	for _, c := range list {
		program = append(program, c)
		if c.verb == '{' {
			program = flattened(program, c.block)
			c.jump = len(program)
		}
	}
	return program
}

// linked finds the labels of b, t and T.
func linked(program []*sedCommand) ([]*sedCommand, error) {
	for _, c := range program {
		if c.verb != 'b' && c.verb != 't' && c.verb != 'T' {
			continue
		}
		c.jump = len(program)
		if c.text != "" {
			if c.jump = slices.IndexFunc(program, func(l *sedCommand) bool { return l.verb == ':' && l.text == c.text }); c.jump < 0 {
				return nil, fmt.Errorf("can't find label for jump to `%s'", c.text)
			}
		}
	}
	return program, nil
}

func (s *sedParser) peek() byte {
	if s.at < len(s.text) {
		return s.text[s.at]
	}
	return 0
}

func (s *sedParser) skip(chars string) {
	for s.at < len(s.text) && strings.IndexByte(chars, s.text[s.at]) >= 0 {
		s.at++
	}
}

func (s *sedParser) list(inBlock bool) ([]*sedCommand, error) {
	if s.depth++; s.depth > MaxDepth {
		return nil, fmt.Errorf("blocks are nested too deep")
	}
	defer func() { s.depth-- }()
	var list []*sedCommand
	for {
		s.skip(" \t\n;")
		switch s.peek() {
		case 0:
			if inBlock {
				return nil, fmt.Errorf("unmatched `{'")
			}
			return list, nil
		case '}':
			if !inBlock {
				return nil, fmt.Errorf("unexpected `}'")
			}
			s.at++
			return list, nil
		case '#':
			for s.peek() != 0 && s.peek() != '\n' {
				s.at++
			}
			continue
		}
		c, err := s.command()
		if err != nil {
			return nil, err
		}
		list = append(list, c)
	}
}

func (s *sedParser) command() (*sedCommand, error) {
	c := &sedCommand{}
	var err error
	if c.from, err = s.address(); err != nil {
		return nil, err
	}
	if s.skip(" "); c.from != nil && s.peek() == ',' {
		s.at++
		s.skip(" ")
		if c.to, err = s.address(); err == nil && c.to == nil {
			err = fmt.Errorf("unexpected `,'")
		}
		if err != nil {
			return nil, err
		}
	}
	s.skip(" ")
	if s.peek() == '!' {
		c.negated = true
		s.at++
		s.skip(" ")
	}
	c.verb = s.peek()
	s.at++
	switch c.verb {
	case 0:
		return nil, fmt.Errorf("missing command")
	case '{':
		c.block, err = s.list(true)
		return c, err
	case 's':
		return c, s.substitution(c)
	case 'y':
		return c, s.transliteration(c)
	case 'a', 'i', 'c':
		s.addition(c)
		return c, nil
	case 'q', 'Q':
		s.skip(" \t")
		c.nth = s.number()
		return c, s.end()
	case 'p', 'P', 'd', 'D', '=', 'g', 'G', 'h', 'H', 'x', 'n', 'N', 'z':
		return c, s.end()
	case ':', 'b', 't', 'T', 'r':
		s.skip(" \t")
		from, ends := s.at, ";\n}"
		if c.verb == 'r' {
			ends = "\n"
		}
		for s.at < len(s.text) && strings.IndexByte(ends, s.text[s.at]) < 0 {
			s.at++
		}
		if c.text = strings.TrimSpace(s.text[from:s.at]); c.text == "" && c.verb == ':' {
			return nil, fmt.Errorf("\":\" lacks a label")
		}
		return c, nil
	}
	return nil, fmt.Errorf("unknown command: `%c'", c.verb)
}

// end wants the end of a command.
func (s *sedParser) end() error {
	s.skip(" \t")
	if c := s.peek(); c != 0 && c != ';' && c != '\n' && c != '}' {
		return fmt.Errorf("extra characters after command")
	}
	return nil
}

func (s *sedParser) address() (*sedAddress, error) {
	c := s.peek()
	switch {
	case c == '$':
		s.at++
		return &sedAddress{last: true}, nil
	case c >= '0' && c <= '9':
		a := &sedAddress{line: s.number()}
		if s.peek() == '~' {
			s.at++
			a.step = s.number()
		}
		return a, nil
	case c == '+':
		s.at++
		return &sedAddress{line: -s.number()}, nil
	case c == '/' || c == '\\':
		if c == '\\' {
			s.at++
		}
		expr, err := s.delimited(s.peek())
		if err != nil {
			return nil, fmt.Errorf("unterminated address regex")
		}
		ignoreCase := s.peek() == 'I'
		s.at += oneIf(ignoreCase)
		rx, err := s.compile(expr, ignoreCase)
		return &sedAddress{rx: rx}, err
	}
	return nil, nil
}

func (s *sedParser) number() int {
	n := 0
	for s.peek() >= '0' && s.peek() <= '9' && n < 1<<30 {
		n = n*10 + int(s.peek()-'0')
		s.at++
	}
	return n
}

// delimited reads up to the next delimiter; the one at hand opens it.
func (s *sedParser) delimited(delimiter byte) (string, error) {
	s.at++
	return s.upTo(delimiter)
}

func (s *sedParser) upTo(delimiter byte) (string, error) {
	var b strings.Builder
	class := false
	for ; s.at < len(s.text); s.at++ {
		c := s.text[s.at]
		switch {
		case c == '\\' && s.at+1 < len(s.text):
			s.at++
			if s.text[s.at] != delimiter {
				b.WriteByte('\\')
			}
			b.WriteByte(s.text[s.at])
			continue
		case c == delimiter && !class:
			s.at++
			return b.String(), nil
		case c == '[':
			class = true
		case c == ']':
			class = false
		}
		b.WriteByte(c)
	}
	return "", fmt.Errorf("unterminated")
}

func (s *sedParser) substitution(c *sedCommand) error {
	delimiter := s.peek()
	expr, err := s.delimited(delimiter)
	if err != nil || delimiter == 0 {
		return fmt.Errorf("unterminated `s' command")
	}
	if c.text, err = s.replacement(delimiter); err != nil {
		return fmt.Errorf("unterminated `s' command")
	}
	ignoreCase := false
	for {
		switch f := s.peek(); {
		case f == 'g':
			c.global = true
		case f == 'p':
			c.print = true
		case f == 'i' || f == 'I':
			ignoreCase = true
		case f >= '1' && f <= '9':
			c.nth = s.number()
			continue
		default:
			if c.rx, err = s.compile(expr, ignoreCase); err != nil {
				return err
			}
			if s.end() != nil {
				return fmt.Errorf("unknown option to `s'")
			}
			return nil
		}
		s.at++
	}
}

func (s *sedParser) replacement(delimiter byte) (string, error) {
	var b strings.Builder
	for ; s.at < len(s.text); s.at++ {
		c := s.text[s.at]
		if c == '\\' && s.at+1 < len(s.text) {
			s.at++
			if s.text[s.at] != delimiter || delimiter == '&' {
				b.WriteByte('\\')
			}
			b.WriteByte(s.text[s.at])
			continue
		}
		if c == delimiter {
			s.at++
			return b.String(), nil
		}
		b.WriteByte(c)
	}
	return "", fmt.Errorf("unterminated")
}

func (s *sedParser) transliteration(c *sedCommand) error {
	delimiter := s.peek()
	from, err := s.delimited(delimiter)
	if err != nil {
		return fmt.Errorf("unterminated `y' command")
	}
	to, err := s.upTo(delimiter)
	if err != nil {
		return fmt.Errorf("unterminated `y' command")
	}
	a, b := []rune(from), []rune(to)
	if len(a) != len(b) {
		return fmt.Errorf("strings for `y' command are different lengths")
	}
	c.table = map[rune]rune{}
	for i := range a {
		c.table[a[i]] = b[i]
	}
	return s.end()
}

// addition reads the text of a, i and c: the rest of the line.
func (s *sedParser) addition(c *sedCommand) {
	s.skip(" \t")
	if s.peek() == '\\' { // what follows keeps its leading spaces, on this line or the next
		s.at++
		if rest := strings.TrimLeft(s.text[s.at:], " \t"); strings.HasPrefix(rest, "\n") {
			s.at = len(s.text) - len(rest) + 1
		}
	}
	var text strings.Builder
	for ; s.at < len(s.text) && s.text[s.at] != '\n'; s.at++ {
		if s.text[s.at] != '\\' || s.at+1 == len(s.text) {
			text.WriteByte(s.text[s.at])
			continue
		}
		s.at++ // a line's end behind a backslash belongs to the text
		switch next := s.text[s.at]; next {
		case 'n':
			text.WriteByte('\n')
		case 't':
			text.WriteByte('\t')
		default:
			text.WriteByte(next)
		}
	}
	c.text = text.String()
}
