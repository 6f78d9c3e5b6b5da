package shell

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// ex is the editor under vi: what is typed behind its colon, line by line.
type ex struct {
	lines   []string
	at      int // the current line, from 1; 0 if there is none
	name    string
	out     io.Writer
	read    func(name string) ([]byte, error)
	write   func(name, text string) error
	saved   []string // as the file has them
	undone  [][]string
	search  string
	last    []string // of the last substitution: pattern, replacement, flags
	input   string   // a, i or c, while text is typed that ends with a dot
	from    int      // where that text goes
	ended   bool
	quietly bool // no report of what was read and written
}

// exError is a mistake, in vim's words.
type exError string

func (e exError) Error() string { return string(e) }

const (
	errNoWrite   exError = "E37: No write since last change (add ! to override)"
	errNoName    exError = "E32: No file name"
	errRange     exError = "E16: Invalid range"
	errNoPattern exError = "E35: No previous regular expression"
)

// load takes a file's text.
func (e *ex) load(text string) {
	e.lines = nil
	if text != "" {
		e.lines = strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	}
	e.saved, e.at = slices.Clone(e.lines), min(1, len(e.lines))
}

func (e *ex) text() string {
	if len(e.lines) == 0 {
		return ""
	}
	return strings.Join(e.lines, "\n") + "\n"
}

func (e *ex) changed() bool { return !slices.Equal(e.lines, e.saved) }

// do carries out one typed line.
func (e *ex) do(line string) error {
	if e.input != "" {
		if line == "." {
			e.input = ""
			return nil
		}
		e.lines = slices.Insert(e.lines, e.from, line)
		e.from++
		e.at = e.from
		return nil
	}
	line = strings.TrimLeft(line, ": \t")
	first, last, given, rest, err := e.addresses(line)
	if err != nil {
		return err
	}
	name := strings.TrimLeft(rest, " ")
	end := strings.IndexFunc(name, func(r rune) bool { return r < 'A' || r > 'z' || r > 'Z' && r < 'a' })
	if end < 0 {
		end = len(name)
	}
	if name != "" && strings.ContainsRune("sgv", rune(name[0])) && end > 1 && !slices.Contains([]string{"se", "set", "setlocal", "sort", "substitute", "global", "vglobal", "syntax", "startinsert"}, name[:end]) {
		end = 1 // the delimiter may be a letter
	}
	name, rest = name[:end], name[end:]
	if name == "" && rest == "" {
		if !given {
			last = e.at + 1
		}
		if last < 1 || last > len(e.lines) {
			return errRange
		}
		e.at = last
		return e.print(last, last, false)
	}
	return e.command(name, rest, first, last, given)
}

// addresses reads what stands before a command: 3, %, .,$ or /pattern/.
func (e *ex) addresses(line string) (first, last int, given bool, rest string, err error) {
	if after, ok := strings.CutPrefix(line, "%"); ok {
		return 1, len(e.lines), true, after, nil
	}
	first, last = e.at, e.at
	for {
		n, ok, after, err := e.address(line)
		if err != nil {
			return 0, 0, false, "", err
		}
		if ok {
			if !given {
				first = n
			}
			last, given = n, true
		}
		line = strings.TrimLeft(after, " ")
		if !strings.HasPrefix(line, ",") {
			break
		}
		line = strings.TrimLeft(line[1:], " ")
		given = true
	}
	if given && (first > last || first < 0 || last > len(e.lines)) {
		return 0, 0, false, "", errRange
	}
	return first, last, given, line, nil
}

func (e *ex) address(line string) (n int, ok bool, rest string, err error) {
	n = e.at
	switch {
	case line == "":
		return 0, false, line, nil
	case line[0] == '.':
		ok, line = true, line[1:]
	case line[0] == '$':
		n, ok, line = len(e.lines), true, line[1:]
	case line[0] == '/' || line[0] == '?':
		pattern, after := delimited(line[1:], line[0])
		if n, err = e.find(pattern, line[0] == '/'); err != nil {
			return 0, false, "", err
		}
		ok, line = true, after
	case line[0] >= '0' && line[0] <= '9':
		end := strings.IndexFunc(line, func(r rune) bool { return r < '0' || r > '9' })
		if end < 0 {
			end = len(line)
		}
		if n, err = strconv.Atoi(line[:end]); err != nil {
			return 0, false, "", errRange
		}
		ok, line = true, line[end:]
	}
	for line != "" && (line[0] == '+' || line[0] == '-') {
		sign, digits := 1, strings.TrimLeft(line[1:], "0123456789")
		if line[0] == '-' {
			sign = -1
		}
		count := line[1 : len(line)-len(digits)]
		by, _ := strconv.Atoi(cmp.Or(count, "1")) // digits alone
		n, ok, line = n+sign*by, true, digits
	}
	return n, ok, line, nil
}

// delimited cuts a text at a delimiter that no backslash stands before.
func delimited(text string, delimiter byte) (part, rest string) {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == delimiter:
			return b.String(), text[i+1:]
		case text[i] == '\\' && i+1 < len(text):
			if i++; text[i] != delimiter {
				b.WriteByte('\\')
			}
		}
		b.WriteByte(text[i])
	}
	return b.String(), ""
}

func (e *ex) pattern(text string) (matcher, error) {
	if text == "" {
		text = e.search
	}
	if text == "" {
		return nil, errNoPattern
	}
	e.search = text
	insensitive := strings.Contains(text, `\c`)
	return posix(strings.ReplaceAll(text, `\c`, ""), false, insensitive)
}

// find goes to the next line, or the one before, that matches, around the end.
func (e *ex) find(text string, forward bool) (int, error) {
	rx, err := e.pattern(text)
	if err != nil {
		return 0, err
	}
	for i := 1; i <= len(e.lines); i++ {
		n := (e.at - 1 + i) % len(e.lines)
		if !forward {
			n = (e.at - 1 - i + 2*len(e.lines)) % len(e.lines)
		}
		if rx.MatchString(e.lines[n]) {
			return n + 1, nil
		}
	}
	return 0, exError("E486: Pattern not found: " + e.search)
}

func (e *ex) remember() {
	if e.undone = append(e.undone, slices.Clone(e.lines)); len(e.undone) > 100 {
		e.undone = e.undone[1:]
	}
}

func (e *ex) command(name, rest string, first, last int, given bool) error {
	force := strings.HasPrefix(rest, "!")
	argument := strings.TrimSpace(strings.TrimPrefix(rest, "!"))
	if len(e.lines) == 0 && strings.Contains(" d delete s p print m move t copy y ", " "+name+" ") {
		return errRange
	}
	switch name {
	case "w", "write", "wq", "x", "xit", "wa", "wqa", "xa", "ZZ":
		if name[0] != 'x' && name != "ZZ" || e.changed() {
			if err := e.save(argument); err != nil {
				return err
			}
		}
		e.ended = name != "w" && name != "write" && name != "wa"
	case "q", "quit", "qa", "qall":
		if e.changed() && !force {
			return errNoWrite
		}
		e.ended = true
	case "e", "edit":
		if e.changed() && !force {
			return errNoWrite
		}
		e.name = cmp.Or(argument, e.name)
		text, _ := e.read(e.name) // a new file is empty
		e.load(string(text))
	case "r", "read":
		text, err := e.read(argument)
		if err != nil {
			return exError("E484: Can't open file " + argument)
		}
		e.remember()
		more := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
		e.lines = slices.Insert(e.lines, last, more...)
		e.at = last + 1
	case "s", "substitute", "&", "&&":
		return e.substitute(rest, first, last)
	case "g", "global", "v", "vglobal":
		return e.global(rest, first, last, given, name[0] == 'v' || force)
	case "d", "delete":
		e.remember()
		e.lines = slices.Delete(e.lines, first-1, last)
		e.at = min(first, len(e.lines))
	case "a", "append", "i", "insert", "c", "change":
		e.remember()
		e.input, e.from = name[:1], last
		switch name[0] {
		case 'i':
			e.from = max(0, last-1)
		case 'c':
			e.lines = slices.Delete(e.lines, max(0, first-1), last)
			e.from = max(0, first-1)
		}
	case "m", "move", "t", "copy", "co":
		return e.moveOrCopy(name, argument, first, last)
	case "p", "print", "P", "l", "list":
		e.at = last
		return e.print(first, last, false)
	case "nu", "number":
		e.at = last
		return e.print(first, last, true)
	case "j", "join":
		last = max(last, min(first+1, len(e.lines)))
		e.remember()
		joined := e.lines[first-1]
		for _, line := range e.lines[first:last] {
			joined += " " + strings.TrimLeft(line, " \t")
		}
		e.lines = slices.Replace(e.lines, first-1, last, joined)
		e.at = first
	case "u", "undo":
		if len(e.undone) == 0 {
			return exError("Already at oldest change")
		}
		e.lines, e.undone = e.undone[len(e.undone)-1], e.undone[:len(e.undone)-1]
		e.at = min(e.at, len(e.lines))
	case "se", "set", "setlocal", "syntax", "noh", "nohlsearch", "startinsert", "map", "let", "colorscheme":
	case "f", "file":
		fmt.Fprintf(e.out, "%q line %d of %d\n", e.name, e.at, len(e.lines))
	default:
		switch {
		case name == "" && strings.HasPrefix(rest, "="):
			if !given {
				last = len(e.lines)
			}
			fmt.Fprintln(e.out, last)
		case name == "" && (rest[0] == '>' || rest[0] == '<'):
			e.indent(rest, first, last)
		case name == "" && strings.HasPrefix(rest, "&"):
			return e.substitute("", first, last)
		default:
			return exError("E492: Not an editor command: " + name + rest)
		}
	}
	return nil
}

func (e *ex) print(first, last int, numbers bool) error {
	for i := first; i <= last && i >= 1; i++ {
		if numbers {
			fmt.Fprintf(e.out, "%3d ", i)
		}
		fmt.Fprintln(e.out, e.lines[i-1])
	}
	return nil
}

func (e *ex) save(name string) error {
	other := name != "" && name != e.name
	if name = cmp.Or(name, e.name); name == "" {
		return errNoName
	}
	text := e.text()
	if err := e.write(name, text); err != nil {
		return exError(fmt.Sprintf("%q E212: Can't open file for writing", name))
	}
	if !e.quietly {
		fmt.Fprintf(e.out, "%q %dL, %dB written\n", name, len(e.lines), len(text))
	}
	if !other || e.name == "" {
		e.name, e.saved = name, slices.Clone(e.lines)
	}
	return nil
}

func (e *ex) substitute(rest string, first, last int) error {
	what := e.last
	if rest != "" && !strings.ContainsRune(" \tgic", rune(rest[0])) {
		pattern, after := delimited(rest[1:], rest[0])
		text, flags := delimited(after, rest[0])
		what = []string{cmp.Or(pattern, e.search), text, flags}
	}
	if what == nil {
		return errNoPattern
	}
	e.last = what
	rx, err := e.pattern(what[0] + map[bool]string{true: `\c`}[strings.Contains(what[2], "i")])
	if err != nil {
		return err
	}
	e.search = what[0]
	e.remember()
	changed, count := 0, 0
	for i := first - 1; i < last && i >= 0; i++ {
		line, from := e.lines[i], 0
		var b strings.Builder
		for _, loc := range rx.FindAllStringSubmatchIndex(line, -1) {
			b.WriteString(line[from:loc[0]])
			expandReplacement(&b, what[1], line, loc)
			from = loc[1]
			count++
			if !strings.Contains(what[2], "g") {
				break
			}
		}
		if from > 0 || b.Len() > 0 {
			e.lines[i] = b.String() + line[from:]
			e.at = i + 1
			changed++
		}
	}
	if count == 0 {
		e.undone = e.undone[:len(e.undone)-1]
		if strings.Contains(what[2], "e") {
			return nil
		}
		return exError("E486: Pattern not found: " + what[0])
	}
	e.lines = strings.Split(strings.Join(e.lines, "\n"), "\n") // a replacement may hold new lines
	if changed > 2 {
		fmt.Fprintf(e.out, "%d substitutions on %d lines\n", count, changed)
	}
	return nil
}

func (e *ex) global(rest string, first, last int, given, inverse bool) error {
	if rest = strings.TrimPrefix(rest, "!"); rest == "" {
		return exError("E148: Regular expression missing from :global")
	}
	if !given {
		first, last = 1, len(e.lines)
	}
	pattern, command := delimited(rest[1:], rest[0])
	rx, err := e.pattern(pattern)
	if err != nil {
		return err
	}
	var kept []int // from the end: what is behind a line that goes stays where it is
	for i := last; i >= first && i >= 1; i-- {
		if rx.MatchString(e.lines[i-1]) != inverse {
			kept = append(kept, i)
		}
	}
	if len(kept) == 0 {
		return exError("E486: Pattern not found: " + pattern)
	}
	if command == "" || command == "p" {
		slices.Reverse(kept)
	}
	for _, i := range kept {
		e.at = i
		if err := e.do(strconv.Itoa(i) + cmp.Or(command, "p")); err != nil {
			return err
		}
	}
	return nil
}

func (e *ex) moveOrCopy(name, argument string, first, last int) error {
	to, ok, _, err := e.address(argument)
	if err != nil || !ok || to < 0 || to > len(e.lines) {
		return errors.Join(err, errRange)
	}
	e.remember()
	block := slices.Clone(e.lines[first-1 : last])
	if name[0] == 'm' {
		if to >= first && to < last {
			return exError("E134: Cannot move a range of lines into itself")
		}
		e.lines = slices.Delete(e.lines, first-1, last)
		if to >= last {
			to -= len(block)
		}
	}
	e.lines = slices.Insert(e.lines, to, block...)
	e.at = to + len(block)
	return nil
}

func (e *ex) indent(rest string, first, last int) {
	e.remember()
	for i := first - 1; i < last && i >= 0; i++ {
		for _, r := range rest {
			if r == '>' {
				e.lines[i] = "  " + e.lines[i]
			} else {
				e.lines[i] = strings.TrimPrefix(strings.TrimPrefix(e.lines[i], " "), " ")
			}
		}
	}
}
