package shell

//lint:file-ignore ST1005 find's own words

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// findUtility walks trees in the order of names: find [PATH]... [EXPRESSION].
func findUtility(p *Process) int {
	f := &finder{p: p, deepest: files.MaxDepth, started: p.Now()}
	paths, err := f.parse(p.Args[1:])
	if err != nil {
		return p.Fail("%v", err)
	}
	for _, start := range paths {
		entry, err := p.FS.Lstat(p.Path(start))
		if err != nil {
			f.code = p.Fail("‘%s’: %s", start, files.Reason(err))
			continue
		}
		entry.Name = path.Base(start)
		f.start = start
		f.walk(start, entry, 0)
	}
	for _, one := range f.batches {
		f.exec(one.command, one.names)
	}
	return f.code
}

// found is a file that find looks at.
type found struct {
	files.Entry
	name  string
	depth int
}

// test tells whether a part of the expression holds; actions always do.
type test func(e *found) bool

type finder struct {
	p       *Process
	args    []string
	start   string
	started time.Time
	holds   test
	acts    bool // an action is named, so that files are not printed anyway
	shallow int
	deepest int
	depth   bool // what is in a directory comes before it
	pruned  bool
	over    bool
	batches []*batch
	code    int
}

// batch collects names for -exec COMMAND {} +.
type batch struct{ command, names []string }

func (f *finder) parse(args []string) (paths []string, err error) {
	for len(args) > 0 && (args[0] == "-L" || args[0] == "-H" || args[0] == "-P") {
		args = args[1:]
	}
	for len(args) > 0 && !strings.HasPrefix(args[0], "-") && args[0] != "!" && args[0] != "(" {
		paths, args = append(paths, args[0]), args[1:]
	}
	if len(paths) == 0 {
		paths = []string{"."}
	}
	f.args = args
	f.holds = func(*found) bool { return true }
	if len(args) > 0 {
		if f.holds, err = f.or(0); err == nil && len(f.args) > 0 {
			err = fmt.Errorf("paths must precede expression: `%s'", f.args[0])
		}
	}
	return paths, err
}

func (f *finder) or(depth int) (test, error) {
	if depth > MaxNesting {
		return nil, errors.New("the expression is nested too deep")
	}
	left, err := f.and(depth)
	for err == nil && len(f.args) > 0 && (f.args[0] == "-o" || f.args[0] == "-or") {
		f.args = f.args[1:]
		var right test
		a := left
		right, err = f.and(depth)
		left = func(e *found) bool { return a(e) || right(e) }
	}
	return left, err
}

func (f *finder) and(depth int) (test, error) {
	left, err := f.one(depth)
	for err == nil && len(f.args) > 0 && f.args[0] != "-o" && f.args[0] != "-or" && f.args[0] != ")" {
		if f.args[0] == "-a" || f.args[0] == "-and" {
			f.args = f.args[1:]
		}
		var right test
		a := left
		right, err = f.one(depth)
		left = func(e *found) bool { return a(e) && right(e) }
	}
	return left, err
}

func (f *finder) one(depth int) (test, error) {
	if len(f.args) == 0 {
		return nil, errors.New("expected an expression after the operator")
	}
	word := f.args[0]
	f.args = f.args[1:]
	switch word {
	case "!", "-not":
		inner, err := f.one(depth + 1)
		return func(e *found) bool { return !inner(e) }, err
	case "(":
		inner, err := f.or(depth + 1)
		if err == nil && (len(f.args) == 0 || f.args[0] != ")") {
			err = errors.New("invalid expression; expected to find a ')' but didn't see one")
		}
		if err == nil {
			f.args = f.args[1:]
		}
		return inner, err
	case "-exec", "-execdir", "-ok":
		return f.command(word)
	}
	if plain := f.plain(word); plain != nil {
		return plain, nil
	}
	if len(f.args) == 0 && strings.Contains(valuedTests, word+" ") {
		return nil, fmt.Errorf("missing argument to `%s'", word)
	} else if len(f.args) == 0 {
		return nil, fmt.Errorf("unknown predicate `%s'", word)
	}
	value := f.args[0]
	f.args = f.args[1:]
	return f.valued(word, value)
}

// plain are the tests and actions without an argument.
func (f *finder) plain(word string) test {
	always := func(do func(e *found)) test {
		f.acts = true
		return func(e *found) bool { do(e); return true }
	}
	switch word {
	case "-true", "-noleaf", "-xdev", "-mount", "-follow", "-daystart", "-readable", "-writable":
		return func(*found) bool { return true }
	case "-false":
		return func(*found) bool { return false }
	case "-depth":
		f.depth = true
		return func(*found) bool { return true }
	case "-executable":
		return func(e *found) bool { return e.Mode&0o111 != 0 }
	case "-empty":
		return f.isEmpty
	case "-prune":
		return func(*found) bool { f.pruned = true; return true }
	case "-quit":
		return always(func(*found) { f.over = true })
	case "-print":
		return always(func(e *found) { fmt.Fprintln(f.p.Stdout, e.name) })
	case "-print0":
		return always(func(e *found) { fmt.Fprint(f.p.Stdout, e.name+"\x00") })
	case "-ls":
		return always(func(e *found) {
			fmt.Fprintf(f.p.Stdout, "%7d %6d %s %3d %-8s %-8s %8d %s %s\n", inode(e.name), (e.Bytes+1023)/1024, modeText(e.Mode), 1+oneIf(e.IsDir()), ownerOf(e.Entry), groupOf(e.Entry),
				e.Bytes, e.Time.UTC().Format("Jan _2 15:04"), e.name)
		})
	case "-delete":
		f.depth = true
		return always(func(e *found) {
			if e.name == "." {
				return
			}
			if err := f.p.FS.Remove(f.p.Path(e.name)); err != nil {
				f.code = f.p.Fail("cannot delete ‘%s’: %s", e.name, files.Reason(err))
			}
		})
	}
	return nil
}

func (f *finder) isEmpty(e *found) bool {
	if !e.IsDir() {
		return e.Bytes == 0
	}
	entries, err := f.p.FS.ReadDir(f.p.Path(e.name))
	return err == nil && len(entries) == 0
}

// command is -exec COMMAND ; and -exec COMMAND {} +.
func (f *finder) command(word string) (test, error) {
	end := slices.IndexFunc(f.args, func(s string) bool { return s == ";" || s == "+" })
	if end < 1 {
		return nil, fmt.Errorf("missing argument to `%s'", word)
	}
	command, many := f.args[:end], f.args[end] == "+"
	f.args, f.acts = f.args[end+1:], true
	if many {
		one := &batch{command: command[:len(command)-1]}
		f.batches = append(f.batches, one)
		return func(e *found) bool { one.names = append(one.names, e.name); return true }, nil
	}
	return func(e *found) bool {
		args := slices.Clone(command)
		for i := range args {
			args[i] = strings.ReplaceAll(args[i], "{}", e.name)
		}
		return f.exec(args, nil) == 0
	}, nil
}

func (f *finder) exec(command, names []string) int {
	r, status := f.p.runner, 1
	f.p.step()
	r.deeper(func() { status = r.run(slices.Concat(command, names), empty{}) })
	if f.p.Ctx.Err() != nil {
		panic(killed{codeInterrupted})
	}
	return status
}

// valuedTests are the predicates that valued knows.
const valuedTests = "-name -iname -path -wholename -ipath -regex -type -user -group -perm -printf -size -mtime -mmin -newer -newermt -maxdepth -mindepth "

func (f *finder) valued(word, value string) (test, error) {
	lower := strings.ToLower(value)
	switch word {
	case "-name":
		return func(e *found) bool { return matches(value, e.Name) }, nil
	case "-iname":
		return func(e *found) bool { return matches(lower, strings.ToLower(e.Name)) }, nil
	case "-path", "-wholename":
		return func(e *found) bool { return matches(value, e.name) }, nil
	case "-ipath":
		return func(e *found) bool { return matches(lower, strings.ToLower(e.name)) }, nil
	case "-regex", "-iregex":
		rx, err := posix("^("+value+")$", true, word == "-iregex")
		return func(e *found) bool { return rx.MatchString(e.name) }, err
	case "-regextype":
		return func(*found) bool { return true }, nil
	case "-type", "-xtype":
		if strings.Trim(value, "fdlcbps,") != "" {
			return nil, fmt.Errorf("Unknown argument to -type: %s", value)
		}
		return func(e *found) bool { return strings.Contains(value, typeLetter(e.Mode)) }, nil
	case "-user", "-group":
		return func(e *found) bool {
			return value == map[bool]string{true: ownerOf(e.Entry), false: groupOf(e.Entry)}[word == "-user"]
		}, nil
	case "-perm":
		mode, err := strconv.ParseUint(strings.TrimLeft(value, "-/"), 8, 12)
		if err != nil {
			return nil, fmt.Errorf("invalid mode ‘%s’", value)
		}
		want := fs.FileMode(mode)
		return func(e *found) bool {
			has := e.Mode.Perm() & want
			return value[0] == '/' && has != 0 || value[0] == '-' && has == want || e.Mode.Perm() == want
		}, nil
	case "-printf":
		f.acts = true
		return func(e *found) bool { fmt.Fprint(f.p.Stdout, f.format(value, e)); return true }, nil
	case "-size":
		return compared(value, map[byte]int64{'c': 1, 'w': 2, 'b': 512, 'k': 1 << 10, 'M': 1 << 20, 'G': 1 << 30}, 512, word, func(e *found, unit int64) int64 { return (e.Bytes + unit - 1) / unit })
	case "-mtime", "-atime", "-ctime":
		return compared(value, nil, int64(24*time.Hour), word, f.age)
	case "-mmin", "-amin", "-cmin":
		return compared(value, nil, int64(time.Minute), word, f.age)
	case "-newer", "-newermt":
		return f.newer(word, value)
	case "-maxdepth", "-mindepth":
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 {
			return nil, fmt.Errorf("Expected a positive decimal integer argument to %s, but got ‘%s’", word, value)
		}
		if word == "-maxdepth" {
			f.deepest = n
		} else {
			f.shallow = n
		}
		return func(*found) bool { return true }, nil
	}
	return nil, fmt.Errorf("unknown predicate `%s'", word)
}

func (f *finder) age(e *found, unit int64) int64 { return int64(f.started.Sub(e.Time)) / unit }

func (f *finder) newer(word, value string) (test, error) {
	var when time.Time
	if word == "-newer" {
		entry, err := f.p.FS.Stat(f.p.Path(value))
		if err != nil {
			return nil, fmt.Errorf("‘%s’: %s", value, files.Reason(err))
		}
		when = entry.Time
	} else {
		var err error
		if when, err = parseDate(value, f.started); err != nil {
			return nil, fmt.Errorf("I cannot figure out how to interpret ‘%s’ as a date or time", value)
		}
	}
	return func(e *found) bool { return e.Time.After(when) }, nil
}

// compared reads +N, -N and N, with a letter for its unit if there are such.
func compared(value string, units map[byte]int64, unit int64, word string, measure func(e *found, unit int64) int64) (test, error) {
	digits := strings.TrimLeft(value, "+-")
	if last := len(digits) - 1; last > 0 && units[digits[last]] > 0 {
		unit, digits = units[digits[last]], digits[:last]
	}
	n, err := strconv.ParseInt(digits, 10, 32)
	if err != nil {
		return nil, fmt.Errorf("invalid argument `%s' to `%s'", value, word)
	}
	return func(e *found) bool {
		switch got := measure(e, unit); value[0] {
		case '+':
			return got > n
		case '-':
			return got < n
		default:
			return got == n
		}
	}, nil
}

func typeLetter(mode fs.FileMode) string {
	switch {
	case mode.IsDir():
		return "d"
	case mode&fs.ModeSymlink != 0:
		return "l"
	case mode&fs.ModeDevice != 0:
		return "c"
	}
	return "f"
}

// format is -printf.
func (f *finder) format(text string, e *found) string {
	text, _ = unescape(text, false)
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '%' || i+1 == len(text) {
			b.WriteByte(text[i])
			continue
		}
		i++
		switch text[i] {
		case 'p':
			b.WriteString(e.name)
		case 'f':
			b.WriteString(e.Name)
		case 'h':
			b.WriteString(path.Dir(e.name))
		case 'P':
			b.WriteString(strings.TrimPrefix(strings.TrimPrefix(e.name, f.start), "/"))
		case 's':
			b.WriteString(strconv.FormatInt(e.Bytes, 10))
		case 'k':
			b.WriteString(strconv.FormatInt((e.Bytes+1023)/1024, 10))
		case 'm':
			b.WriteString(strconv.FormatInt(int64(e.Mode.Perm()), 8))
		case 'M':
			b.WriteString(modeText(e.Mode))
		case 'u':
			b.WriteString(ownerOf(e.Entry))
		case 'g':
			b.WriteString(groupOf(e.Entry))
		case 'y':
			b.WriteString(typeLetter(e.Mode))
		case 'd':
			b.WriteString(strconv.Itoa(e.depth))
		case 't', 'c', 'a':
			b.WriteString(strftime(e.Time.UTC(), "%a %b %e %H:%M:%S.%N0 %Y"))
		case 'T', 'C', 'A':
			if i++; i < len(text) {
				b.WriteString(strftime(e.Time.UTC(), map[byte]string{'@': "%s.%N0", '+': "%F+%T.%N0", 'S': "%S.%N0", 'T': "%T.%N0"}[text[i]]))
				if strings.IndexByte("@+ST", text[i]) < 0 {
					b.WriteString(strftime(e.Time.UTC(), "%"+text[i:i+1]))
				}
			}
		default:
			b.WriteByte(text[i])
		}
	}
	return b.String()
}

func (f *finder) walk(name string, entry files.Entry, depth int) {
	if f.over {
		return
	}
	e := &found{entry, name, depth}
	f.pruned = false
	if !f.depth {
		f.visit(e)
	}
	if entry.IsDir() && depth < f.deepest && !f.pruned && !f.over {
		f.below(e)
	}
	if f.depth && !f.over {
		f.visit(e)
	}
}

func (f *finder) visit(e *found) {
	if e.depth >= f.shallow && f.holds(e) && !f.acts {
		fmt.Fprintln(f.p.Stdout, e.name)
	}
}

func (f *finder) below(e *found) {
	f.p.step()
	entries, err := f.p.FS.ReadDir(f.p.Path(e.name))
	if err != nil {
		f.code = f.p.Fail("‘%s’: %s", e.name, files.Reason(err))
		return
	}
	for _, entry := range entries {
		f.walk(strings.TrimSuffix(e.name, "/")+"/"+entry.Name, entry, e.depth+1)
	}
}
