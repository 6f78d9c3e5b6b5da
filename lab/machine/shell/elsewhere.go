package shell

import (
	_ "embed"
	"fmt"
	"strings"
)

// elsewhereTable has a line for commands that a node or a desk has and the lab
// has not: their names, what they do there, and what to type here.
//
//go:embed elsewhere.txt
var elsewhereTable string

// machinesTable has what differs where the shell is on a machine with services and
// containers.
//
//go:embed onmachines.txt
var machinesTable string

// elsewhere tells what to type instead of a command that is not here; "" if it
// is no command anywhere.
func elsewhere(name string, onMachine bool) string {
	table := elsewhereTable
	if onMachine {
		table = machinesTable + table
	}
	return adviceIn(table, name)
}

// adviceIn returns the advice that a table has for a command, or "".
func adviceIn(table, name string) string {
	for line := range strings.Lines(table) {
		names, rest, _ := strings.Cut(strings.TrimSpace(line), "|")
		if !strings.Contains(" "+names+" ", " "+name+" ") {
			continue
		}
		what, instead, _ := strings.Cut(rest, "|")
		return fmt.Sprintf("not available in this lab. On a real system it %s. Try instead: %s",
			what, strings.ReplaceAll(instead, `\|`, "|"))
	}
	return ""
}

// places are the directories that nodes of Kubernetes have, with what to look at here.
var places = [][2]string{
	{"/etc/kubernetes/pki", "in this lab, the certificates are in ~/certs if TLS is enabled"},
	{"/etc/kubernetes",
		"this cluster has no kubelet; instead of moving a manifest, use lab stop and lab start (lab start m1 --help " +
			"shows the flags)"},
	{"/var/lib/etcd", "in this lab, the data directory of m1 is ~/m1.etcd, unless you pass --data-dir to lab start"},
	{"/etc/etcd", "in this lab, you configure a member by passing flags to lab start; TLS certificates are in ~/certs"},
	{"/etc/systemd", "this cluster has no systemd; lab start m1 --help shows a member's flags"},
	{"/var/log/pods", "use lab logs m1 to see a member's log"},
	{"/var/log/containers", "use lab logs m1 to see a member's log"},
}

// hint says once in a command line what to look at, if a command failed and
// named a file of a node that is not here.
func (r *runner) hint(args []string) {
	if r.status == 0 || r.group.hinted || r.ctx.Err() != nil || r.shell.config.Login != nil {
		return
	}
	for _, arg := range args[1:] {
		for _, place := range places {
			at := strings.Index(arg, place[0])
			if at < 0 || at > 0 && arg[at-1] != '=' && arg[at-1] != '@' {
				continue
			}
			if _, err := r.files.Stat(arg[at:]); err != nil {
				r.group.hinted = true
				r.errorf("%s: %s", place[0], place[1])
				return
			}
		}
	}
}
