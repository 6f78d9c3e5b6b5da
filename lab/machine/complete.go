package machine

import (
	"strings"

	"quorumlab/lab/machine/shell"
)

// Offers completes a command's words: the first from a list, those behind it from another.
type Offers struct{ First, Then []string }

// Complete implements shell.Completer.
func (o Offers) Complete(words []string, _ string) []string {
	if len(words) == 1 || o.Then == nil {
		return o.First
	}
	return o.Then
}

// completers complete what one types on a machine.
func (f *Fleet) completers() map[string]shell.Completer {
	units := strings.Fields("containerd cron etcd kubelet")
	hosts := append(f.Names(), shell.FileHere)
	return map[string]shell.Completer{
		"systemctl": Offers{
			strings.Fields("cat daemon-reload disable enable is-active is-enabled kill " +
				"list-timers list-unit-files list-units restart show start status stop"),
			append([]string{"--now", "--no-block"}, units...),
		},
		"service":    Offers{units, strings.Fields("restart start status stop")},
		"journalctl": Offers{First: append(strings.Fields("-f -n -o -u --no-pager --since"), units...)},
		"ssh":        Offers{First: hosts}, "scp": Offers{First: hosts}, "ping": Offers{First: hosts},
	}
}
