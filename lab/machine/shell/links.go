package shell

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"path"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
)

// lnUtility is ln -s [-f] [-n] TARGET... [LINK]; a link without -s is a copy of the file.
func lnUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "sfnrvTb", "t", "s=symbolic", "f=force", "n=no-dereference", "r=relative", "v=verbose")
	if err != nil {
		return p.Fail("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing file operand")
	}
	target, link := names[0], path.Base(names[0])
	if len(names) > 1 {
		link = names[1]
	}
	look := p.FS.Stat
	if o.has('n') || o.has('T') {
		look = p.FS.Lstat
	}
	if entry, err := look(p.Path(link)); err == nil && entry.IsDir() {
		link = strings.TrimSuffix(link, "/") + "/" + path.Base(target)
	}
	if _, err := p.FS.Lstat(p.Path(link)); err == nil {
		if !o.has('f') {
			return p.Fail("failed to create %slink '%s': File exists", map[bool]string{true: "symbolic "}[o.has('s')], link)
		}
		if err := p.FS.Remove(p.Path(link)); err != nil {
			return p.Fail("cannot remove '%s': %s", link, files.Reason(err))
		}
	}
	if !o.has('s') {
		return copier{p: p, dereference: true, preserve: allAttributes}.copy(target, link)
	}
	if err := p.FS.Symlink(target, p.Path(link)); err != nil {
		return p.Fail("failed to create symbolic link '%s': %s", link, files.Reason(err))
	}
	if o.has('v') {
		fmt.Fprintf(p.Stdout, "'%s' -> '%s'\n", link, target)
	}
	return 0
}

// readlinkUtility is readlink [-f] FILE...; realpath is readlink -f that wants the file to be there.
func readlinkUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "femnsqvLPz", "", "f=canonicalize", "e=canonicalize-existing", "m=canonicalize-missing", "s=no-symlinks")
	if err != nil {
		return p.Fail("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing operand")
	}
	code := 0
	for _, name := range names {
		if p.Args[0] == "readlink" && !o.has('f') && !o.has('e') && !o.has('m') {
			target, err := p.FS.Readlink(p.Path(name))
			if err != nil {
				code = 1
				continue
			}
			fmt.Fprintln(p.Stdout, target)
			continue
		}
		resolved := p.FS.Resolve(p.Path(name))
		_, err := p.FS.Stat(path.Dir(resolved))
		if o.has('e') && err == nil {
			_, err = p.FS.Stat(resolved)
		}
		if err != nil && !o.has('m') {
			if code = 1; p.Args[0] == "realpath" {
				p.fileFail(name, err)
			}
			continue
		}
		fmt.Fprintln(p.Stdout, resolved)
	}
	return code
}

// mktempUtility is mktemp [-d] [-p DIRECTORY] [--suffix=S] [TEMPLATE].
func mktempUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "dqut", "ps", "d=directory", "p=tmpdir", "s=suffix", "q=quiet", "u=dry-run")
	if err != nil {
		return p.Fail("%v", err)
	}
	template, dir := "tmp.XXXXXXXXXX", "/tmp"
	if len(names) > 0 {
		template, dir = names[0], ""
	}
	if d, ok := o.value('p'); ok || o.has('t') {
		if dir = d; dir == "" {
			dir = "/tmp"
		}
	}
	stem := strings.TrimRight(template, "X")
	if len(template)-len(stem) < 3 {
		return p.Fail("too few X's in template ‘%s’", template)
	}
	name := stem
	for range len(template) - len(stem) {
		name += string("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"[rand.IntN(62)])
	}
	name = path.Join(dir, name) + o['s']
	switch {
	case o.has('u'):
	case o.has('d'):
		err = p.FS.Mkdir(p.Path(name), 0o700)
	default:
		err = p.FS.WriteFile(p.Path(name), nil, 0o600)
	}
	if err != nil {
		return p.Fail("failed to create %s via template ‘%s’: %s", map[bool]string{true: "directory", false: "file"}[o.has('d')], template, files.Reason(err))
	}
	fmt.Fprintln(p.Stdout, name)
	return 0
}

// ubuntuAccounts exist on a new Ubuntu server, although the lab's /etc/passwd omits them.
const ubuntuAccounts = " daemon bin sys sync games man lp mail news uucp proxy www-data backup list irc nobody syslog sshd "

// chownUtility is chown [-R] {OWNER[:GROUP] | --reference=FILE} FILE..., and chgrp.
func chownUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "RhvcfLHP", "r", "R=recursive", "r=reference")
	if err != nil {
		return p.Fail("%v", err)
	}
	if file, ok := o.value('r'); ok {
		reference, err := p.FS.Stat(p.Path(file))
		if err != nil {
			return p.Fail("failed to get attributes of '%s': %s", file, files.Reason(err))
		}
		owner := groupOf(reference)
		if p.Args[0] == "chown" {
			owner = ownerOf(reference) + ":" + owner
		}
		names = append([]string{owner}, names...)
	}
	if len(names) < 2 {
		return p.Fail("missing operand")
	}
	if user, _, _ := strings.Cut(names[0], ":"); p.Args[0] == "chown" && strings.Trim(user, "0123456789") != "" &&
		userID(user) == 997 && !strings.Contains(ubuntuAccounts, " "+user+" ") && !hasAccount(p, "/etc/passwd", user) {
		p.Notice("a real chown fails, because there is no user " + user + ": the lab does not simulate that check")
	}
	code := 0
	var change func(name string)
	change = func(name string) {
		entry, err := p.FS.Stat(p.Path(name))
		if err != nil {
			code = p.Fail("cannot access '%s': %s", name, files.Reason(err))
			return
		}
		owner := names[0]
		if p.Args[0] == "chgrp" {
			owner = ownerOf(entry) + ":" + owner
		} else if strings.HasPrefix(owner, ":") {
			owner = ownerOf(entry) + owner
		}
		_ = p.FS.ChownEntry(p.Path(name), strings.TrimSuffix(owner, ":"))
		if !o.has('R') || !entry.IsDir() {
			return
		}
		p.step()
		entries, _ := p.FS.ReadDir(p.Path(name))
		for _, one := range entries {
			change(path.Join(name, one.Name))
		}
	}
	for _, name := range names[1:] {
		change(name)
	}
	return code
}

// truncateUtility is truncate -s [+|-]SIZE FILE...
func truncateUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "c", "s", "s=size", "c=no-create")
	if err != nil {
		return p.Fail("%v", err)
	}
	text, ok := o.value('s')
	if !ok || len(names) == 0 {
		return p.Fail("you must specify ‘--size’ and a file")
	}
	size, err := byteCount(strings.TrimLeft(text, "+-"))
	if err != nil {
		return p.Fail("Invalid number: ‘%s’", text)
	}
	for _, name := range names {
		entry, err := p.FS.Stat(p.Path(name))
		if err != nil && o.has('c') {
			continue
		}
		want := size
		switch text[0] {
		case '+':
			want = entry.Bytes + size
		case '-':
			want = max(0, entry.Bytes-size)
		}
		file, err := p.FS.Append(p.Path(name), 0o644)
		if err == nil {
			err = file.Truncate(want)
			_ = file.Close()
		}
		if err != nil {
			return p.Fail("failed to truncate '%s' at %d bytes: %s", name, want, files.Reason(err))
		}
	}
	return 0
}

// byteCount reads 512, 4k, 1M, 1MB (of 1000) and 2GiB.
func byteCount(text string) (int64, error) {
	digits := text[:len(text)-len(strings.TrimLeft(text, "0123456789"))]
	n, err := strconv.ParseInt(digits, 10, 40)
	unit := strings.TrimSuffix(text[len(digits):], "iB")
	base := int64(1024)
	if len(unit) == 2 && unit[1] == 'B' {
		base, unit = 1000, unit[:1]
	}
	if err != nil || unit == "" {
		return n, err
	}
	power := strings.Index("cKMGT", strings.ToUpper(strings.Replace(unit, "c", "C", 1)))
	if unit == "c" {
		power = 0
	}
	if unit == "b" {
		return n * 512, nil
	}
	if power < 0 || len(unit) > 1 {
		return 0, fs.ErrInvalid
	}
	for range power {
		n *= base
	}
	return n, nil
}
