package shell

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"quorumlab/lab/disk/files"
)

// prompt is what a shell asks with: # for root, and where machines have terminals of
// their own also the machine and the directory.
func (r *runner) prompt() string {
	end := "$ "
	if r.user == root {
		end = "# "
	}
	if r.shell.config.Reach == nil {
		return end
	}
	dir := r.dir
	if rest, ok := strings.CutPrefix(dir, r.homeOf(r.user)); ok && (rest == "" || rest[0] == '/') {
		dir = "~" + rest
	}
	return r.host + ":" + dir + end
}

// reach finds the machine that [USER@]HOST means.
func (r *runner) reach(name string) (host string, err error) {
	if _, after, ok := strings.Cut(name, "@"); ok {
		name = after
	}
	return r.shell.config.Reach(r.host, name)
}

// userOf returns the user in [USER@]HOST, or "".
func userOf(destination string) string {
	return destination[:max(0, strings.IndexByte(destination, '@'))]
}

// loginAs returns the login of a user, or the default one for "". Guides assume accounts such as ubuntu, so every
// user can log in, and gets a home directory on first use.
func (s *Shell) loginAs(host, user string) Login {
	at := s.login(host)
	if user != "" && user != at.User {
		at.User, at.Home = user, path.Join("/home", files.Clean(user))
		if at.Files.Mkdir(at.Home, 0o750) == nil {
			_ = at.Files.Chown(at.Home, user) // it was just created
		}
	}
	return at
}

// logIn makes a new shell the login shell of a user.
func (r *runner) logIn(user string) {
	at := r.shell.loginAs(r.host, user)
	if at.User == r.user {
		return
	}
	r.user, r.home, r.dir = at.User, at.Home, at.Home
	for name, value := range r.environOf(user, false, nil) {
		v := text(value)
		v.Exported = true
		_ = r.variables.put(name, v) // a new shell is far from its memory limit
	}
}

const anyLogin = "every user name can log in without a key: the lab does not simulate SSH authentication"

// sshBuiltin is ssh [OPTION...] [USER@]HOST [COMMAND...]: a shell, or one command, on
// another machine. Keys are in place.
func sshBuiltin(r *runner, p *Process) int {
	o, args, err := parseLeading(p.Args[1:], "46AaCfGgKkMNnqsTtVvXxYy", "BbcDEeFIiJLlmOopQRSWw")
	if err != nil {
		return p.Fail("%v\n%s", err, usages["ssh"]) + 254
	}
	if len(args) == 0 {
		fmt.Fprintln(p.Stderr, "usage:", usages["ssh"])
		return 255
	}
	host, err := r.reach(args[0])
	if err != nil {
		fmt.Fprintf(p.Stderr, "ssh: %v\n", err)
		return 255
	}
	for _, letter := range []byte("DJLRWw") { // tunnels
		if o.has(letter) {
			p.notSimulated("-" + string(letter))
		}
	}
	user := cmp.Or(o['l'], userOf(args[0]))
	if o.has('i') || user != "" && user != root {
		p.Notice(anyLogin)
	}
	if len(args) > 1 && args[1] == "--" {
		args = args[1:]
	}
	if len(args) > 1 {
		return r.on(host, user, strings.Join(args[1:], " "))
	}
	return p.enterAs(host, user)
}

// Enter opens a shell on another machine, to which a terminal belongs once this command has ended.
// Without a terminal the shell runs what the command would read.
func (p *Process) Enter(host string) int { return p.enterAs(host, "") }

func (p *Process) enterAs(host, user string) int {
	r := p.runner
	if r.session == nil || r != r.session.main || !r.fds[0].terminal {
		text := p.slurp(p.Stdin)
		return r.on(host, user, string(text))
	}
	return r.visit(host, user)
}

// visit opens a shell on another machine within the shell of a terminal.
func (r *runner) visit(host, user string) int {
	if len(r.session.outer) >= MaxDepth {
		r.errorf("shells are nested deeper than %d", MaxDepth)
		return 1
	}
	next := newRunner(r.shell, r.session, host, nil)
	next.logIn(user)
	next.interactive()
	next.boots = r.shell.config.Boots(host)
	r.session.next = next
	return 0
}

// dropped ends a shell that ssh has opened on a machine that went down since, and tells so.
func (s *session) dropped(r *runner, err io.Writer) bool {
	if r.boots == 0 || r.boots == s.shell.config.Boots(r.host) {
		return false
	}
	fmt.Fprintf(err, "Connection to %s closed by remote host.\nConnection to %[1]s closed.\n", r.host)
	r.status, r.flow.exit = 255, true
	return true
}

// on runs commands in a login shell of another machine, with this one's streams.
func (r *runner) on(host, user, text string) int {
	there := newRunner(r.shell, r.session, host, r.group)
	defer there.variables.free()
	there.logIn(user)
	there.author, there.handling, there.traced = r.author, r.handling, r.traced
	there.fds, there.ctx, there.depth, there.notices, there.log = r.fds, r.ctx, r.depth, r.notices, r.log
	there.deeper(func() { there.sourced(text) })
	there.leave()
	return there.status
}

// place is one end of a copy: a path on a machine.
type place struct {
	files *files.FS
	name  string
}

func (r *runner) place(p *Process, arg string) (place, error) {
	host, name, remote := strings.Cut(arg, ":")
	if !remote || strings.Contains(host, "/") {
		return place{r.files, p.Path(arg)}, nil
	}
	user := userOf(host)
	host, err := r.reach(host)
	if err != nil {
		return place{}, err
	}
	if user != "" && user != root {
		p.Notice(anyLogin)
	}
	at := r.shell.loginAs(host, user)
	if name == "" || name == "~" || strings.HasPrefix(name, "~/") {
		name = at.Home + strings.TrimPrefix(name, "~")
	}
	return place{at.Files, absolute(at.Home, name)}, nil
}

// expand returns the files that a source matches, or the source itself.
func (from place) expand() (all []place) {
	for _, name := range from.files.Glob(from.name) {
		all = append(all, place{from.files, name})
	}
	if all == nil {
		return []place{from}
	}
	return all
}

// scpBuiltin is scp [-r] SOURCE... TARGET, each of them PATH or [USER@]HOST:PATH.
func scpBuiltin(r *runner, p *Process) int {
	o, args, err := parseOptions(p.Args[1:], "346ABCOpqRrsTv", "cDFiJloPSX")
	if err != nil || len(args) < 2 {
		fmt.Fprintln(p.Stderr, "usage:", usages["scp"])
		return 1
	}
	target, err := r.place(p, args[len(args)-1])
	if err != nil {
		return p.Fail("%v", err)
	}
	there, err := target.files.Stat(target.name)
	into := err == nil && there.IsDir()
	status := 0
	for _, arg := range args[:len(args)-1] {
		pattern, err := r.place(p, arg)
		if err != nil {
			status = p.Fail("%v", err)
			continue
		}
		sources := pattern.expand()
		if !into && (len(args) > 2 || len(sources) > 1 || strings.HasSuffix(args[len(args)-1], "/") && !o.has('r')) {
			return p.Fail("%s: No such file or directory", target.name)
		}
		for _, source := range sources {
			to := target
			if into && path.Base(arg) != "." {
				to.name = path.Join(to.name, path.Base(source.name))
			}
			if err := p.copyTo(source, to, o); err != nil {
				status = p.Fail("%v", err)
			}
		}
	}
	return status
}

// copyTo copies a file, or with -r a directory, to exactly the given name.
func (p *Process) copyTo(from, to place, o optionSet) error {
	p.step()
	entry, err := from.files.Stat(from.name)
	if err != nil {
		return fmt.Errorf("%s: %s", from.name, files.Reason(err))
	}
	if o.has('p') {
		defer setAttributes(to.files, to.name, entry, "mode,timestamps")
	}
	if !entry.IsDir() {
		data, err := from.files.ReadFile(from.name)
		if err == nil {
			err = p.runner.authored(to.files).WriteFile(to.name, data, entry.Mode)
		}
		if err != nil {
			return fmt.Errorf("%s: %s", to.name, files.Reason(err))
		}
		return nil
	}
	if !o.has('r') {
		return fmt.Errorf("%s: not a regular file", from.name)
	}
	list, err := from.files.ReadDir(from.name)
	if err == nil {
		err = to.files.MkdirAll(to.name, entry.Mode)
	}
	if err != nil {
		return fmt.Errorf("%s: %s", to.name, files.Reason(err))
	}
	for _, one := range list {
		err = errors.Join(err, p.copyTo(place{from.files, path.Join(from.name, one.Name)}, place{to.files, path.Join(to.name, one.Name)}, o))
	}
	return err
}
