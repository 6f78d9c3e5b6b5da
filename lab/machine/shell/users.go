package shell

import (
	"fmt"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// learner and root are the users that there always are. Files may be read and
// written by both: owners and modes are kept and shown, and stop nobody.
const (
	learner = "learner"
	root    = "root"
)

// userID gives a user's number; system users have those below 1000.
func userID(name string) int {
	switch name {
	case root:
		return 0
	case learner:
		return 1000
	}
	return 997
}

// sudoBuiltin is sudo [-u USER] [-E] [-i | -s] [NAME=VALUE...] [COMMAND...].
func sudoBuiltin(r *runner, p *Process) int {
	var named []string
	words := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(word string) bool {
		list, ok := strings.CutPrefix(word, "--preserve-env=")
		if ok {
			named = append(named, strings.Split(list, ",")...)
		}
		return ok
	})
	o, args, err := parseLeading(words, "nEHSkKVvlbisPAB", "ugpCTDRr", "u=user", "g=group", "E=preserve-env", "n=non-interactive", "i=login", "s=shell",
		"l=list", "H=set-home", "V=version")
	if err != nil {
		return p.Fail("%v\nusage: %s", err, usages["sudo"])
	}
	user := root
	if u, ok := o.value('u'); ok {
		user = strings.TrimPrefix(u, "#0")
		if user == "" {
			user = root
		}
	}
	switch {
	case o.has('V'):
		fmt.Fprintln(p.Stdout, "Sudo version 1.9.15p5")
		return 0
	case o.has('l'):
		fmt.Fprintf(p.Stdout, "User %s may run the following commands on %s:\n    (ALL : ALL) NOPASSWD: ALL\n", r.user, r.host)
		return 0
	case len(args) == 0 && (o.has('i') || o.has('s')):
		return r.nest(user, o.has('i'), o.has('E'))
	case len(args) == 0 && (o.has('v') || o.has('k') || o.has('K')):
		return 0
	case len(args) == 0:
		return p.Fail("a command is missing\nusage: %s", usages["sudo"])
	}
	return r.as(user, args, o.has('E'), named...)
}

// homeOf is a user's home directory.
func (r *runner) homeOf(user string) string {
	if user == root {
		return "/root"
	}
	return r.home
}

// environOf lists the variables that another user's command gets: all there are,
// or only what a login has (the machine's own ETCDCTL_ENDPOINTS, as if it were in
// /etc/environment) and those that are named. What was exported is gone then.
func (r *runner) environOf(user string, all bool, named []string) map[string]string {
	env := map[string]string{}
	if !all {
		env = r.shell.environment(r.host)
		env["HOME"] = r.homeOf(user)
	}
	for _, one := range r.environ() {
		name, value, _ := strings.Cut(one, "=")
		if all || strings.HasPrefix(name, "LC_") || slices.Contains(named, name) {
			env[name] = value
		}
	}
	env["USER"], env["LOGNAME"] = user, user
	if user != r.user {
		env["SUDO_USER"] = r.user
	}
	return env
}

// as runs a command as another user, with variables before it as sudo takes them.
func (r *runner) as(user string, args []string, all bool, named ...string) int {
	local := newScope(nil, r.variables.ledger)
	defer local.free()
	put := func(name, value string) {
		v := text(value)
		v.Exported = true
		if err := local.put(name, v); err != nil {
			r.group.cancel(err)
		}
	}
	for name, value := range r.environOf(user, all, named) {
		put(name, value)
	}
	for len(args) > 0 {
		name, value, ok := strings.Cut(args[0], "=")
		if !ok || !syntax.ValidName(name) {
			break
		}
		put(name, value)
		args = args[1:]
	}
	if len(args) == 0 {
		return 0
	}
	outer, variables := r.user, r.variables
	r.variables, r.user = local, user
	defer func() { r.variables, r.user = variables, outer }()
	switch args[0] {
	case "cd", "export", "alias", "source", ".", "set", "exit", "history", "jobs", "read":
		r.errorf("sudo: %s: command not found", args[0])
		return 1
	}
	status := 1
	r.deeper(func() { status = r.run(args, nil) })
	return status
}

// suBuiltin is su [-] [USER] [-c COMMAND].
func suBuiltin(r *runner, p *Process) int {
	login := slices.Contains(p.Args, "-") || slices.Contains(p.Args, "-l")
	args := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(s string) bool { return s == "-" || s == "-l" })
	o, names, err := parseOptions(args, "mp", "cs", "c=command")
	if err != nil {
		return p.Misuse("%v", err)
	}
	user := root
	if len(names) > 0 {
		user = names[0]
	}
	if command, ok := o.value('c'); ok {
		return r.as(user, []string{"sh", "-c", command}, !login)
	}
	return r.nest(user, login, !login)
}

// nest opens a shell within the shell of a terminal: what is typed next goes to
// it, and exit leads back.
func (r *runner) nest(user string, login, all bool) int {
	if r.session == nil || r != r.session.main || !r.fds[0].terminal {
		return 0
	}
	if len(r.session.outer) >= MaxDepth {
		r.errorf("shells are nested deeper than %d", MaxDepth)
		return 1
	}
	next := newRunner(r.shell, r.session, r.host, nil)
	next.user, next.options.aliases = user, true
	for name, value := range r.environOf(user, all, nil) {
		v := text(value)
		v.Exported = true
		_ = next.variables.put(name, v)
	}
	if next.dir = r.dir; login {
		next.dir = r.homeOf(user)
	}
	r.session.next = next
	return 0
}

func whoamiBuiltin(r *runner, p *Process) int {
	fmt.Fprintln(p.Stdout, r.user)
	return 0
}

// idBuiltin is id [-u | -g | -G] [-n] [USER].
func idBuiltin(r *runner, p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "ugGnr", "")
	if err != nil {
		return p.Fail("%v", err)
	}
	user := r.user
	if len(names) > 0 {
		user = names[0]
	}
	n := userID(user)
	switch {
	case n == 997 && user != r.user && !hasAccount(p, "/etc/passwd", user):
		return p.Fail("‘%s’: no such user", user)
	case (o.has('u') || o.has('g') || o.has('G')) && o.has('n'):
		fmt.Fprintln(p.Stdout, user)
	case o.has('u') || o.has('g') || o.has('G'):
		fmt.Fprintln(p.Stdout, n)
	default:
		more := ""
		if user == learner {
			more = ",27(sudo)"
		}
		fmt.Fprintf(p.Stdout, "uid=%d(%s) gid=%d(%s) groups=%d(%s)%s\n", n, user, n, user, n, user, more)
	}
	return 0
}
