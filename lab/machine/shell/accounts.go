package shell

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"quorumlab/lab/disk/files"
)

// useraddUtility is useradd [OPTION]... NAME.
func useraddUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "rmMUN", "cdgGsu", "r=system", "m=create-home", "M=no-create-home",
		"U=user-group", "N=no-user-group", "c=comment", "d=home-dir", "d=home", "g=gid", "G=groups", "s=shell", "u=uid")
	if err != nil || len(names) != 1 {
		return p.Misuse("%v", cmp.Or(err, errors.New("expected one user name")))
	}
	name := names[0]
	if hasAccount(p, "/etc/passwd", name) {
		p.Fail("user '%s' already exists", name)
		return exitNameInUse
	}
	if o.has('u') || o.has('G') {
		p.notSimulated("user IDs and supplementary groups")
	}
	home, id := cmp.Or(o['d'], "/home/"+name), userID(name)
	line := fmt.Sprintf("%s:x:%d:%[2]d:%s:%s:%s", name, id, o['c'], home, cmp.Or(o['s'], "/bin/sh"))
	err = appendLine(p, "/etc/passwd", line)
	if err == nil && !o.has('g') && !o.has('N') && !hasAccount(p, "/etc/group", name) {
		err = appendLine(p, "/etc/group", fmt.Sprintf("%s:x:%d:", name, id))
	}
	if err == nil && o.has('m') {
		err = errors.Join(p.FS.MkdirAll(home, 0o750), p.FS.Chown(home, name))
	}
	if err != nil {
		return p.Fail("%v", err)
	}
	return 0
}

// groupaddUtility is groupadd [-f] [-r] NAME.
func groupaddUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "rf", "g", "r=system", "f=force", "g=gid")
	if err != nil || len(names) != 1 {
		return p.Misuse("%v", cmp.Or(err, errors.New("expected one group name")))
	}
	switch exists := hasAccount(p, "/etc/group", names[0]); {
	case exists && o.has('f'):
		return 0
	case exists:
		p.Fail("group '%s' already exists", names[0])
		return exitNameInUse
	case o.has('g'):
		p.notSimulated("group IDs")
	}
	if err := appendLine(p, "/etc/group", fmt.Sprintf("%s:x:%d:", names[0], userID(names[0]))); err != nil {
		return p.Fail("%v", err)
	}
	return 0
}

const exitNameInUse = 9

// hasAccount reports whether /etc/passwd or /etc/group lists a name.
func hasAccount(p *Process, file, name string) bool {
	text, _ := p.FS.ReadFile(file) // a missing file lists no names
	return name == root || strings.Contains("\n"+string(text), "\n"+name+":")
}

func appendLine(p *Process, file, line string) error {
	text, _ := p.FS.ReadFile(file) // WriteFile creates it
	return p.FS.WriteFile(file, []byte(string(text)+line+"\n"), 0o644)
}

// HasUser reports whether a machine has an account with the given name.
func HasUser(disk *files.FS, name string) bool {
	return name == root || hasAccount(&Process{FS: disk}, "/etc/passwd", name)
}
