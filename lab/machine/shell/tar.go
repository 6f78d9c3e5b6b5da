package shell

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// tarUtility is tar -c|-x|-t [-z] [-v] -f FILE [-C DIRECTORY] [--exclude=PATTERN] [NAME]...
func tarUtility(p *Process) int {
	args := slices.Clone(p.Args[1:])
	if len(args) > 0 && args[0] != "" && args[0][0] != '-' {
		args[0] = "-" + args[0] // tar czf
	}
	t := &tarRun{p: p, dir: p.Dir}
	o, names, err := parseOptions(args, "cxtzvpkahOPjJo123", "fC",
		"c=create", "x=extract", "x=get", "t=list", "z=gzip", "v=verbose", "f=file", "C=directory", "O=to-stdout",
		"p=preserve-permissions", "k=keep-old-files", "h=dereference", "P=absolute-names", "o=no-same-owner",
		"1=same-owner", "2=numeric-owner", "3=wildcards", "X=strip-components", "X=strip", "E=exclude")
	if err != nil {
		return p.Misuse("%v", err)
	}
	t.o, t.excluded = o, o.all('E')
	if n, ok := o.value('X'); ok {
		if t.strip, err = strconv.Atoi(n); err != nil || t.strip < 0 {
			return p.Misuse("%s: Invalid number of elements", n)
		}
	}
	if dir, ok := o.value('C'); ok {
		t.dir = p.Path(dir)
		if entry, err := p.FS.Stat(t.dir); err != nil || !entry.IsDir() {
			return p.Misuse("%s: Cannot open: No such file or directory", dir)
		}
	}
	file, ok := o.value('f')
	if !ok {
		file = "-"
	}
	switch {
	case o.has('j') || o.has('J'):
		return p.Misuse("the lab simulates only gzip compression (-z)")
	case o.has('c') && len(names) == 0:
		return p.Misuse("Cowardly refusing to create an empty archive")
	case o.has('c'):
		return t.create(file, names)
	case o.has('x') || o.has('t'):
		return t.read(file, names)
	}
	return p.Misuse("You must specify one of the '-ctx' options")
}

type tarRun struct {
	p        *Process
	o        optionSet
	dir      string
	excluded []string
	out      bytes.Buffer
	writer   *tar.Writer
	strip    int // leading path elements to drop
	stripped bool
	code     int
}

func (t *tarRun) create(file string, names []string) int {
	t.writer = tar.NewWriter(&t.out)
	for _, name := range names {
		t.add(name)
	}
	if err := t.writer.Close(); err != nil {
		return t.p.Misuse("%v", err)
	}
	t.out.Write(make([]byte, (10240-t.out.Len()%10240)%10240))
	data := t.out.Bytes()
	if t.o.has('z') || t.o.has('a') && (strings.HasSuffix(file, "gz")) {
		data = compress(data)
	}
	if file == "-" {
		_, _ = t.p.Stdout.Write(data)
	} else if err := t.p.FS.WriteFile(t.p.Path(file), data, 0o644); err != nil {
		return t.p.Misuse("%s: Cannot open: %s", file, files.Reason(err))
	}
	return t.ended()
}

func (t *tarRun) ended() int {
	if t.code != 0 {
		t.p.Fail("Exiting with failure status due to previous errors")
	}
	return t.code
}

// verbose names a file, on stderr if the archive itself is written to stdout.
func (t *tarRun) verbose(name string) {
	if t.o.has('v') {
		w := t.p.Stdout
		if file := t.o['f']; t.o.has('c') && (file == "" || file == "-") {
			w = t.p.Stderr
		}
		fmt.Fprintln(w, name)
	}
}

func (t *tarRun) add(name string) {
	if t.excludes(name) {
		return
	}
	full := absolute(t.dir, name)
	entry, err := t.p.FS.Lstat(full)
	if t.o.has('h') {
		entry, err = t.p.FS.Stat(full)
	}
	var data []byte
	if err == nil && entry.Mode.IsRegular() {
		data, err = t.p.FS.ReadFile(full)
	}
	if err != nil {
		t.code = t.p.Misuse("%s: Cannot stat: %s", name, files.Reason(err))
		return
	}
	if stored := strings.TrimLeft(name, "/"); stored != name && !t.stripped && !t.o.has('P') {
		t.stripped = true
		fmt.Fprintln(t.p.Stderr, "tar: Removing leading `/' from member names")
	}
	shown := strings.TrimSuffix(name, "/") + "/"[:oneIf(entry.IsDir())]
	t.verbose(shown)
	if err := t.write(shown, entry, data); err != nil {
		t.code = t.p.Misuse("%s: %v", name, err)
	}
	if t.out.Len() > files.MaxFileBytes {
		t.p.die(2, "Wrote only 4096 of 10240 bytes: File too large")
	}
	if !entry.IsDir() {
		return
	}
	t.p.step()
	entries, _ := t.p.FS.ReadDir(full)
	for _, one := range entries {
		t.add(strings.TrimSuffix(name, "/") + "/" + one.Name)
	}
}

// excludes reports whether --exclude matches a name or one of its directories.
func (t *tarRun) excludes(name string) bool {
	return slices.ContainsFunc(t.excluded, func(pattern string) bool {
		return matches(pattern, name) || matches("*/"+pattern+"/*", "/"+name+"/")
	})
}

// write appends one member to the archive.
func (t *tarRun) write(name string, e files.Entry, data []byte) error {
	if !t.o.has('P') {
		name = strings.TrimLeft(name, "/")
	}
	kinds := map[string]byte{"f": tar.TypeReg, "d": tar.TypeDir, "l": tar.TypeSymlink, "c": tar.TypeChar}
	err := t.writer.WriteHeader(&tar.Header{
		Typeflag: kinds[typeLetter(e.Mode)], Name: name, Linkname: e.Target, Size: int64(len(data)),
		Mode: int64(e.Mode.Perm()), ModTime: e.Time.Truncate(time.Second),
		Uname: ownerOf(e), Uid: userID(ownerOf(e)), Gname: groupOf(e), Gid: userID(groupOf(e)),
	})
	if err == nil {
		_, err = t.writer.Write(data)
	}
	return err
}

// read lists or unpacks an archive.
func (t *tarRun) read(file string, names []string) int {
	r, done, err := t.p.input(file)
	if err != nil {
		t.p.Fail("%s: Cannot open: %s", file, files.Reason(err))
		return t.p.Misuse("Error is not recoverable: exiting now")
	}
	data := t.p.slurp(r)
	done()
	if t.o.has('z') || bytes.HasPrefix(data, []byte("\x1f\x8b")) {
		var unpacked limitedBuffer
		if err := decompress(&unpacked, bytes.NewReader(data)); errors.Is(err, files.ErrTooLarge) {
			return t.p.Misuse("%s: %s", file, files.Reason(err))
		} else if err != nil {
			fmt.Fprintf(t.p.Stderr, "gzip: stdin: %v\n", err)
			return t.p.Misuse("Error is not recoverable: exiting now")
		}
		data = unpacked.data
	}
	seen := map[string]bool{}
	for archive := tar.NewReader(bytes.NewReader(data)); ; {
		h, err := archive.Next()
		if err == io.EOF && len(data) > 0 {
			break
		}
		if err != nil {
			return t.p.Misuse("This does not look like a tar archive")
		}
		e := files.Entry{
			Name: path.Clean(h.Name), Bytes: h.Size, Mode: h.FileInfo().Mode(), Time: h.ModTime.UTC(),
			Target: h.Linkname, Owner: h.Uname + ":" + h.Gname,
		}
		content := t.p.slurp(archive)
		wanted := slices.IndexFunc(names, func(name string) bool {
			return within(e.Name, name) || t.o.has('3') && matches(name, e.Name)
		})
		if (len(names) == 0 || wanted >= 0) && !t.excludes(e.Name) {
			if wanted >= 0 {
				seen[names[wanted]] = true
			}
			t.member(e, content)
		}
	}
	for _, name := range names {
		if !seen[name] {
			t.code = t.p.Misuse("%s: Not found in archive", name)
		}
	}
	return t.ended()
}

// within tells whether a file is a name, or below it.
func within(file, name string) bool {
	name = path.Clean(name)
	return path.Clean(file) == name || strings.HasPrefix(path.Clean(file), name+"/")
}

func (t *tarRun) member(e files.Entry, content []byte) {
	shown := e.Name + "/"[:oneIf(e.IsDir())]
	if t.o.has('t') {
		if t.o.has('v') {
			owner := ownerOf(e) + "/" + groupOf(e)
			if t.o.has('2') {
				owner = fmt.Sprintf("%d/%d", userID(ownerOf(e)), userID(groupOf(e)))
			}
			shown = fmt.Sprintf("%s %s %*d %s %s", modeText(e.Mode), owner, max(1, 18-len(owner)), e.Bytes, e.Time.Format("2006-01-02 15:04"), shown)
		}
		fmt.Fprintln(t.p.Stdout, shown)
		return
	}
	t.verbose(shown)
	parts := strings.Split(e.Name, "/")
	name := strings.Join(parts[min(t.strip, len(parts)):], "/")
	if !t.o.has('P') {
		name = strings.TrimLeft(name, "/")
	}
	if name == "" {
		return
	}
	if t.o.has('O') {
		_, _ = t.p.Stdout.Write(content)
		return
	}
	full, err := absolute(t.dir, name), error(nil)
	if !t.o.has('P') && !strings.HasPrefix(full+"/", strings.TrimSuffix(files.Clean(t.dir), "/")+"/") {
		t.code = t.p.Misuse("%s: Member name contains '..'", name)
		return
	}
	if e.IsDir() {
		err = t.p.FS.MkdirAll(full, e.Mode.Perm())
	} else if _, missing := t.p.FS.Lstat(full); missing == nil && t.o.has('k') {
		err = files.ErrExist
	} else if err = t.p.FS.MkdirAll(path.Dir(full), 0o755); err == nil && e.Mode&fs.ModeSymlink != 0 {
		_ = t.p.FS.Remove(full)
		err = t.p.FS.Symlink(e.Target, full)
	} else if err == nil {
		err = t.p.FS.WriteFile(full, content, e.Mode.Perm())
	}
	if err != nil {
		t.code = t.p.Misuse("%s: Cannot open: %s", name, files.Reason(err))
		return
	}
	switch {
	case e.Mode&fs.ModeSymlink != 0:
	case t.o.has('1') || t.p.runner.user == root && !t.o.has('o'):
		setAttributes(t.p.FS, full, e, allAttributes)
	default:
		setAttributes(t.p.FS, full, e, "mode,timestamps")
	}
}
