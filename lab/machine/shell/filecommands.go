package shell

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/disk/files"
)

func mkdirUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "pv", "m", "p=parents", "m=mode")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing operand")
	}
	mode, code := fs.FileMode(0o755), 0
	if m, ok := o.value('m'); ok {
		n, err := strconv.ParseUint(m, 8, 12)
		if err != nil {
			return p.Fail("invalid mode ‘%s’", m)
		}
		mode = fs.FileMode(n)
	}
	make := p.FS.Mkdir
	if o.has('p') {
		make = p.FS.MkdirAll
	}
	for _, name := range names {
		_, missing := p.FS.Stat(p.Path(name))
		if err := make(p.Path(name), mode); err != nil {
			code = p.Fail("cannot create directory ‘%s’: %s", name, files.Reason(err))
		} else if missing != nil && o.has('v') {
			fmt.Fprintf(p.Stdout, "mkdir: created directory '%s'\n", name)
		}
	}
	return code
}

func rmdirUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "pv", "", "p=parents", "v=verbose")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing operand")
	}
	code := 0
	for i := 0; i < len(names); i++ {
		name := names[i]
		entry, err := p.FS.Stat(p.Path(name))
		if err == nil && !entry.IsDir() {
			err = files.ErrNotDirectory
		}
		if err == nil {
			err = p.FS.Remove(p.Path(name))
		}
		if err != nil {
			code = p.Fail("failed to remove '%s': %s", name, files.Reason(err))
			continue
		}
		if o.has('v') {
			fmt.Fprintf(p.Stdout, "rmdir: removing directory, '%s'\n", name)
		}
		if above := path.Dir(name); o.has('p') && above != "." && above != "/" {
			names = slices.Insert(names, i+1, above)
		}
	}
	return code
}

func rmUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "rRfvid", "", "r=recursive", "f=force")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(names) == 0 && !o.has('f') {
		return p.Fail("missing operand")
	}
	code := 0
	for _, name := range names {
		if err := rmOne(p, name, o.has('r') || o.has('R'), o.has('f')); err != nil {
			if kept, ok := errors.AsType[*fs.PathError](err); ok && strings.HasPrefix(kept.Path, p.Path(name)+"/") {
				name = path.Join(name, strings.TrimPrefix(kept.Path, p.Path(name)))
			}
			code = p.Fail("cannot remove '%s': %s", name, files.Reason(err))
			if errors.Is(err, files.ErrNotPermitted) && strings.HasPrefix(p.Path(name), "/var/log/") {
				p.Notice("the lab does not simulate deleting container logs, so it has kept the whole directory")
			}
		} else if o.has('v') {
			fmt.Fprintf(p.Stdout, "removed '%s'\n", name)
		}
	}
	return code
}

func rmOne(p *Process, name string, recursive, force bool) error {
	full := p.Path(name)
	entry, err := p.FS.Lstat(full)
	if strings.HasSuffix(name, "/") {
		entry, err = p.FS.Stat(full)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist) && force:
		return nil
	case err != nil:
		return err
	case full == "/" || full == p.Dir || strings.HasPrefix(p.Dir, full+"/"):
		return fmt.Errorf("refusing to remove the current directory or one above it")
	case entry.IsDir() && !recursive:
		return files.ErrIsDirectory
	case recursive:
		return p.FS.RemoveAll(full)
	}
	return p.FS.Remove(full)
}

func touchUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "camh", "dtr", "d=date", "r=reference", "c=no-create")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing file operand")
	}
	when, code := p.Now(), 0
	if text, ok := o.value('d'); ok {
		if when, err = parseDate(text, when.UTC()); err != nil {
			return p.Fail("invalid date format ‘%s’", text)
		}
	}
	if text, ok := o.value('t'); ok {
		if when, err = time.Parse("200601021504", strings.SplitN(text, ".", 2)[0]); err != nil {
			return p.Fail("invalid date format ‘%s’", text)
		}
	}
	if name, ok := o.value('r'); ok {
		entry, err := p.FS.Stat(p.Path(name))
		if err != nil {
			return p.Fail("failed to get attributes of '%s': %s", name, files.Reason(err))
		}
		when = entry.Time
	}
	for _, name := range names {
		if _, err := p.FS.Stat(p.Path(name)); err != nil && o.has('c') {
			continue
		}
		if err := p.FS.Touch(p.Path(name)); err != nil {
			code = p.Fail("cannot touch '%s': %s", name, files.Reason(err))
		} else if len(o) > 0 {
			_ = p.FS.Chtimes(p.Path(name), when)
		}
	}
	return code
}

// chmodUtility is chmod [-R] MODE FILE... A mode such as -x looks like an option, so there is no option parser.
func chmodUtility(p *Process) int {
	args := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(arg string) bool { return arg == "-R" || arg == "--recursive" })
	recursive := len(args) < len(p.Args)-1
	if len(args) < 2 {
		return p.Fail("missing operand")
	}
	code := 0
	for queue := args[1:]; len(queue) > 0; queue = queue[1:] {
		name := queue[0]
		entry, err := p.FS.Stat(p.Path(name))
		if err != nil {
			code = p.Fail("cannot access '%s': %s", name, files.Reason(err))
			continue
		}
		mode, err := newMode(args[0], entry.Mode.Perm())
		if err != nil {
			return p.Fail("invalid mode: ‘%s’", args[0])
		}
		if err := p.FS.Chmod(p.Path(name), mode); errors.Is(err, files.ErrNotPermitted) {
			if mode != entry.Mode.Perm() { // a mounted tree, such as a data directory, has fixed modes
				p.notSimulated("other modes in '" + name + "'")
			}
			continue
		} else if err != nil {
			code = p.Fail("changing permissions of '%s': %s", name, files.Reason(err))
		}
		if recursive && entry.IsDir() {
			p.step()
			children, _ := p.FS.ReadDir(p.Path(name))
			for _, child := range children {
				if child.Mode&fs.ModeSymlink == 0 {
					queue = append(queue, path.Join(name, child.Name))
				}
			}
		}
	}
	return code
}

// newMode reads 0640 or u+x,go-w.
func newMode(text string, mode fs.FileMode) (fs.FileMode, error) {
	if n, err := strconv.ParseUint(text, 8, 12); err == nil {
		return fs.FileMode(n), nil
	}
	for _, clause := range strings.Split(text, ",") {
		at := strings.IndexAny(clause, "+-=")
		if at < 0 {
			return 0, fs.ErrInvalid
		}
		who, bits := fs.FileMode(0), fs.FileMode(0)
		for _, letter := range clause[:at] {
			who |= map[rune]fs.FileMode{'u': 0o700, 'g': 0o070, 'o': 0o007, 'a': 0o777}[letter]
		}
		if at == 0 {
			who = 0o777
		}
		for _, letter := range clause[at+1:] {
			bit, ok := map[rune]fs.FileMode{'r': 0o444, 'w': 0o222, 'x': 0o111}[letter]
			if !ok {
				return 0, fs.ErrInvalid
			}
			bits |= bit
		}
		switch clause[at] {
		case '+':
			mode |= bits & who
		case '-':
			mode &^= bits & who
		case '=':
			mode = mode&^who | bits&who
		}
	}
	return mode, nil
}

// lsUtility lists: columns on a terminal, one a line elsewhere.
func lsUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "la1dhRtrAFS", "", "a=all", "R=recursive")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if len(names) == 0 {
		names = []string{"."}
	}
	slices.Sort(names)
	l := &lister{p: p, o: o}
	var plain, dirs []files.Entry
	look := p.FS.Stat
	if o.has('l') || o.has('d') {
		look = p.FS.Lstat
	}
	for _, name := range names {
		entry, err := look(p.Path(name))
		if err != nil {
			p.Fail("cannot access '%s': %s", name, files.Reason(err))
			l.code = 2
			continue
		}
		entry.Name = name
		if entry.IsDir() && !o.has('d') {
			dirs = append(dirs, entry)
		} else {
			plain = append(plain, entry)
		}
	}
	l.print(plain)
	for i, dir := range dirs {
		if i > 0 || len(plain) > 0 {
			fmt.Fprintln(p.Stdout)
		}
		l.directory(dir.Name, len(names) > 1 || o.has('R'))
	}
	return l.code
}

type lister struct {
	p    *Process
	o    optionSet
	code int
}

func (l *lister) directory(name string, titled bool) {
	p := l.p
	p.step()
	entries, err := p.FS.ReadDir(p.Path(name))
	if err != nil {
		p.Fail("cannot open directory '%s': %s", name, files.Reason(err))
		l.code = 2
		return
	}
	if titled {
		fmt.Fprintf(p.Stdout, "%s:\n", name)
	}
	if !l.o.has('a') && !l.o.has('A') {
		entries = slices.DeleteFunc(entries, func(e files.Entry) bool { return strings.HasPrefix(e.Name, ".") })
	}
	if l.o.has('a') {
		here, _ := p.FS.Stat(p.Path(name))
		above := here
		here.Name, above.Name = ".", ".."
		entries = append([]files.Entry{here, above}, entries...)
	}
	if l.o.has('l') {
		blocks := int64(0)
		for _, e := range entries {
			blocks += (e.Bytes + 4095) / 4096 * 4
		}
		fmt.Fprintf(p.Stdout, "total %d\n", blocks)
	}
	l.print(entries)
	if !l.o.has('R') {
		return
	}
	for _, e := range entries {
		if e.IsDir() && e.Name != "." && e.Name != ".." {
			fmt.Fprintln(p.Stdout)
			l.directory(path.Join(name, e.Name), true)
		}
	}
}

func (l *lister) print(entries []files.Entry) {
	switch {
	case l.o.has('t'):
		lab.SortStable(entries, func(a, b files.Entry) int { return b.Time.Compare(a.Time) })
	case l.o.has('S'):
		lab.SortStable(entries, func(a, b files.Entry) int { return int(b.Bytes - a.Bytes) })
	}
	if l.o.has('r') {
		slices.Reverse(entries)
	}
	switch {
	case l.o.has('l'):
		l.long(entries)
	case l.p.Terminal && !l.o.has('1'):
		l.columns(entries)
	default:
		out := l.p.buffer()
		for _, e := range entries {
			fmt.Fprintln(out, l.name(e))
		}
		_ = out.Flush()
	}
}

func (l *lister) name(e files.Entry) string {
	switch {
	case e.Mode&fs.ModeSymlink != 0 && l.o.has('l'):
		return e.Name + " -> " + e.Target
	case l.o.has('F') && e.IsDir():
		return e.Name + "/"
	}
	return e.Name
}

func (l *lister) long(entries []files.Entry) {
	width, owner, group := 1, 1, 1
	for _, e := range entries {
		width, owner, group = max(width, len(l.size(e))), max(owner, len(ownerOf(e))), max(group, len(groupOf(e)))
	}
	out := l.p.buffer()
	for _, e := range entries {
		fmt.Fprintf(out, "%s %d %-*s %-*s %*s %s %s\n", modeText(e.Mode), 1+oneIf(e.IsDir()), owner, ownerOf(e), group, groupOf(e), width, l.size(e),
			e.Time.UTC().Format("Jan _2 15:04"), l.name(e))
	}
	_ = out.Flush()
}

func (l *lister) size(e files.Entry) string {
	n := e.Bytes
	if e.IsDir() && n == 0 {
		n = 4096
	}
	if !l.o.has('h') {
		return strconv.FormatInt(n, 10)
	}
	return humanSize(n)
}

// humanSize writes a size as ls -h: rounded up, K M G of 1024.
func humanSize(n int64) string {
	if n < 1024 {
		return strconv.FormatInt(n, 10)
	}
	size, unit := float64(n)/1024, 0
	for size >= 1023.5 && unit < 2 {
		size, unit = size/1024, unit+1
	}
	if size < 10 {
		return fmt.Sprintf("%.1f%c", float64(int64(size*10+0.999999))/10, "KMG"[unit])
	}
	return fmt.Sprintf("%d%c", int64(size+0.999999), "KMG"[unit])
}

func modeText(mode fs.FileMode) string {
	text := []byte("-rwxrwxrwx")
	switch {
	case mode.IsDir():
		text[0] = 'd'
	case mode&fs.ModeCharDevice != 0:
		text[0] = 'c'
	case mode&fs.ModeSymlink != 0:
		text[0] = 'l'
	}
	for i := range 9 {
		if mode&(1<<(8-i)) == 0 {
			text[i+1] = '-'
		}
	}
	return string(text)
}

// columns writes names below each other in as many columns as fit in 80.
func (l *lister) columns(entries []files.Entry) {
	if len(entries) == 0 {
		return
	}
	widest := 0
	for _, e := range entries {
		widest = max(widest, len(l.name(e))+2)
	}
	columns := min(max(1, 80/widest), len(entries))
	rows := (len(entries) + columns - 1) / columns
	out := l.p.buffer()
	for row := range rows {
		line := ""
		for i := row; i < len(entries); i += rows {
			line += fmt.Sprintf("%-*s", widest, l.name(entries[i]))
		}
		fmt.Fprintln(out, strings.TrimRight(line, " "))
	}
	_ = out.Flush()
}
