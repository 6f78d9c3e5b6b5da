package inspect

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// readOnlyTools lists the machine tools that checks may use, with their allowed subcommands. Nil allows any arguments.
var readOnlyTools = map[string][]string{
	"systemctl":   {"is-active", "is-enabled", "is-failed", "status", "show", "cat", "list-units", "list-unit-files", "list-timers"},
	"crictl":      {"ps", "pods", "inspect", "logs"},
	"kubeadm":     {"version"},
	"apt-mark":    {"showhold"},
	"dpkg":        {"-l", "-s"},
	"iptables":    {"-S", "-L", "-C"},
	"tc":          {"qdisc show", "filter show"},
	"ip":          {"addr show", "link show", "route show"},
	"nc":          {"-z"},
	"crontab":     {"-l"},
	"timedatectl": {"status", "show"},
	"hostname":    nil,
	"journalctl":  nil,
	"ps":          nil,
	"pgrep":       nil,
	"pidof":       nil,
	"ss":          nil,

	"iptables-restore": nil, // only prints the rules
}

func (r *run) commands() map[string]shell.Command {
	commands := map[string]shell.Command{}
	for name, tool := range r.cluster.Tools() {
		if subcommands, ok := readOnlyTools[name]; ok {
			commands[name] = r.restrict(tool, subcommands)
		} else {
			commands[name] = r.refuse
		}
	}
	commands["etcdctl"], commands["kubectl"] = r.etcdctl, r.kubectl
	commands["etcdutl"] = r.restrict(etcdutl.Command(offline{}, func(event.Event) {}), []string{"snapshot status"})
	commands["expect"], commands["fail"] = r.expect, r.fail
	commands["anonymous_urls"], commands["from_yaml"] = r.anonymousURLs, r.fromYAML
	commands["longest_wait"] = r.longestWait
	commands["expect_peer_urls"] = r.expectPeerURLs
	commands["next_runs"] = r.nextRuns
	commands["written_by"] = r.writtenBy
	commands["apiserver_members"], commands["apiserver_prefix"] = r.apiServerMembers, r.apiServerPrefix
	return commands
}

func (r *run) restrict(tool shell.Command, subcommands []string) shell.Command {
	return func(p *shell.Process) int {
		line := strings.Join(p.Args[1:], " ") + " "
		matches := func(subcommand string) bool { return strings.HasPrefix(line, subcommand+" ") }
		if subcommands != nil && !slices.ContainsFunc(subcommands, matches) {
			r.stop(fmt.Errorf("%s is not available in checks; the first argument must be one of: %s",
				strings.Join(p.Args[:min(2, len(p.Args))], " "), strings.Join(subcommands, ", ")))
			return 1
		}
		return tool(p)
	}
}

// refuse fails the whole check, so that a negated command cannot pass by being unavailable.
func (r *run) refuse(p *shell.Process) int {
	r.stop(fmt.Errorf("%s is not available in checks", p.Args[0]))
	return 1
}

// fail is `fail MESSAGE`. It ends the check, even from a pipeline or subshell.
func (r *run) fail(p *shell.Process) int {
	r.stop(errors.New(cmp.Or(strings.Join(p.Args[1:], " "), "the check failed")))
	return 1
}

// expect is `expect SUBJECT EXPECTED FOUND`. It fails the check unless the last two are equal.
func (r *run) expect(p *shell.Process) int {
	if len(p.Args) != 4 {
		r.stop(errors.New("usage: expect SUBJECT EXPECTED FOUND (quote each argument)"))
		return 2
	}
	expected, found := strings.TrimSpace(p.Args[2]), strings.TrimSpace(p.Args[3])
	if expected == found {
		return 0
	}
	r.stop(fmt.Errorf("%s: expected %s, found %s", p.Args[1], cmp.Or(expected, "nothing"), cmp.Or(found, "nothing")))
	return 1
}

// offline is the etcdutl.Restorer for `snapshot status`, which only asks whether a file is locked.
type offline struct{ etcdutl.Restorer }

func (offline) Locked(string) bool { return false }
