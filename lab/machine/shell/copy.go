package shell

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
)

// copyOptions are the long options that cp and mv share.
var copyOptions = []string{
	"f=force", "v=verbose", "n=no-clobber", "u=update", "i=interactive", "t=target-directory", "T=no-target-directory",
}

// targets pairs each source of cp or mv with its destination.
func targets(p *Process, o optionSet, names []string) (pairs [][2]string, err error) {
	if dir, ok := o.value('t'); ok && len(names) > 0 {
		names = append(names, dir)
	}
	switch {
	case len(names) == 0:
		return nil, errors.New("missing file operand")
	case len(names) == 1:
		return nil, fmt.Errorf("missing destination file operand after '%s'", names[0])
	case len(names) > 2 && o.has('T'):
		return nil, fmt.Errorf("extra operand '%s'", names[2])
	}
	sources, target := names[:len(names)-1], names[len(names)-1]
	entry, err := p.FS.Stat(p.Path(target))
	into := err == nil && entry.IsDir() && !o.has('T')
	if !into && (len(sources) > 1 || o.has('t')) {
		return nil, fmt.Errorf("target '%s': %s", target, files.Reason(cmp.Or[error](err, files.ErrNotDirectory)))
	}
	for _, source := range sources {
		to := target
		if into && path.Base(source) != "." { // DIR/. stands for the contents of DIR
			to = strings.TrimRight(target, "/") + "/" + path.Base(p.Path(source))
		}
		if file, err := p.FS.Stat(p.Path(source)); err == nil && !file.IsDir() && strings.HasSuffix(to, "/") {
			return nil, fmt.Errorf("cannot create regular file '%s': Not a directory", to)
		}
		if _, err := p.FS.Stat(p.Path(to)); err == nil && o.has('i') && !o.has('n') {
			p.notSimulated("the prompt of -i, and overwrites '" + to + "'")
		}
		pairs = append(pairs, [2]string{source, to})
	}
	return pairs, nil
}

func cpUtility(p *Process) int {
	c := copier{p: p}
	args := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(arg string) bool {
		list, ok := strings.CutPrefix(arg, "--preserve=")
		if ok {
			c.preserve += "," + strings.ReplaceAll(list, "all", allAttributes)
		}
		return ok
	})
	long := append([]string{"r=recursive", "a=archive", "p=preserve", "L=dereference", "P=no-dereference"}, copyOptions...)
	o, names, err := parseOptions(args, "rRapfvnudLPHTi", "t", long...)
	if err != nil {
		return p.Misuse("%v", err)
	}
	pairs, err := targets(p, o, names)
	if err != nil {
		return p.Fail("%v", err)
	}
	c.options, c.recursive = o, o.has('r') || o.has('R') || o.has('a')
	c.dereference = o.has('L') || o.has('H') || !c.recursive && !o.has('d') && !o.has('P')
	if o.has('a') || o.has('p') {
		c.preserve = allAttributes
	}
	code := 0
	for _, pair := range pairs {
		code = max(code, c.copy(pair[0], pair[1]))
	}
	return code
}

const allAttributes = "mode,ownership,timestamps"

// setAttributes gives a file the listed attributes of entry. Mounted trees manage their own, so errors are ignored.
func setAttributes(disk *files.FS, name string, entry files.Entry, list string) {
	if strings.Contains(list, "mode") {
		_ = disk.Chmod(name, entry.Mode)
	}
	if strings.Contains(list, "ownership") {
		_ = disk.Chown(name, entry.Owner)
	}
	if strings.Contains(list, "timestamps") {
		_ = disk.Chtimes(name, entry.Time)
	}
}

// copier copies files and directory trees within one machine.
type copier struct {
	p           *Process
	options     optionSet
	recursive   bool
	dereference bool   // copy the target of a symbolic link instead of the link
	preserve    string // as in --preserve
}

func (c copier) copy(from, to string) (code int) {
	p := c.p
	p.step()
	source, target := p.Path(from), p.Path(to)
	stat := p.FS.Lstat
	if c.dereference || strings.HasSuffix(from, "/") || path.Base(from) == "." {
		stat = p.FS.Stat
	}
	entry, err := stat(source)
	switch {
	case err != nil:
		return p.Fail("cannot stat '%s': %s", from, files.Reason(err))
	case !entry.IsDir() && leaves(p, c.options, from, to):
		return 0
	case source == target:
		return p.Fail("'%s' and '%s' are the same file", from, to)
	case entry.IsDir() && !c.recursive:
		return p.Fail("-r not specified; omitting directory '%s'", from)
	case entry.IsDir() && strings.HasPrefix(target+"/", source+"/"):
		return p.Fail("cannot copy a directory, '%s', into itself, '%s'", from, to)
	}
	if c.options.has('v') {
		fmt.Fprintf(p.Stdout, "'%s' -> '%s'\n", from, to)
	}
	switch {
	case entry.Mode&fs.ModeSymlink != 0:
		_ = p.FS.Remove(target) // Symlink reports a target that is still there
		if err := p.FS.Symlink(entry.Target, target); err != nil {
			return p.Fail("cannot create symbolic link '%s': %s", to, files.Reason(err))
		}
		return 0
	case entry.IsDir():
		code = c.copyDirectory(from, to, entry.Mode.Perm())
	default:
		if err := copyFile(p, source, target, entry.Mode.Perm()); err != nil {
			return p.Fail("cannot create regular file '%s': %s", to, files.Reason(err))
		}
	}
	setAttributes(p.FS, target, entry, c.preserve)
	return code
}

func (c copier) copyDirectory(from, to string, mode fs.FileMode) (code int) {
	p := c.p
	if err := p.FS.MkdirAll(p.Path(to), mode); err != nil {
		return p.Fail("cannot create directory '%s': %s", to, files.Reason(err))
	}
	entries, err := p.FS.ReadDir(p.Path(from))
	if err != nil {
		return p.Fail("cannot access '%s': %s", from, files.Reason(err))
	}
	c.dereference = c.options.has('L')
	for _, entry := range entries {
		code = max(code, c.copy(path.Join(from, entry.Name), path.Join(to, entry.Name)))
	}
	return code
}

func mvUtility(p *Process) (code int) {
	o, names, err := parseOptions(p.Args[1:], "fnviuT", "t", copyOptions...)
	if err != nil {
		return p.Misuse("%v", err)
	}
	pairs, err := targets(p, o, names)
	if err != nil {
		return p.Fail("%v", err)
	}
	for _, pair := range pairs {
		if leaves(p, o, pair[0], pair[1]) {
			continue
		}
		moved := move(p, pair[0], pair[1])
		if moved == 0 && o.has('v') {
			fmt.Fprintf(p.Stdout, "renamed '%s' -> '%s'\n", pair[0], pair[1])
		}
		code = max(code, moved)
	}
	return code
}

// leaves tells whether -n or -u leave a target as it is.
func leaves(p *Process, o optionSet, from, to string) bool {
	there, err := p.FS.Stat(p.Path(to))
	if err != nil || o.has('n') {
		return err == nil
	}
	source, err := p.FS.Stat(p.Path(from))
	return o.has('u') && err == nil && !source.IsDir() && !source.Time.After(there.Time)
}

func copyFile(p *Process, from, to string, mode fs.FileMode) error {
	in, err := p.FS.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	return p.writeWhole(to, mode, func(out io.Writer) error {
		_, err := io.Copy(out, &fatalReader{p: p, r: in})
		return err
	})
}

// move renames, or copies and removes where a rename cannot reach.
func move(p *Process, from, to string) int {
	err := p.FS.Rename(p.Path(from), p.Path(to))
	switch {
	case err == nil:
		return 0
	case !errors.Is(err, files.ErrCrossDevice):
		if _, missing := p.FS.Stat(p.Path(from)); missing != nil {
			return p.Fail("cannot stat '%s': %s", from, files.Reason(missing))
		}
		return p.Fail("cannot move '%s' to '%s': %s", from, to, files.Reason(err))
	}
	if code := (copier{p: p, recursive: true, preserve: allAttributes}).copy(from, to); code != 0 {
		return code
	}
	if err := p.FS.RemoveAll(p.Path(from)); err != nil {
		return p.Fail("cannot remove '%s': %s", from, files.Reason(err))
	}
	return 0
}
