package explain

import (
	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/machine/shell"
)

// NoteMistake takes note of a command that failed before it sent a request. LineEnded explains it if the whole line
// fails and none of its requests has an explanation.
func (x *Explainer) NoteMistake(by shell.Author, mistake *tool.Mistake) {
	if by.N == 0 || by.Unit != "" || !x.enter() {
		return
	}
	defer x.mu.Unlock()
	if t := x.terminalAt(by); t != nil {
		t.mistake = explainMistake(mistake)
	}
}

func explainMistake(m *tool.Mistake) *chain {
	c := &chain{}
	say := func(role, lesson, format string, args ...any) {
		c.say(role, lesson, evidence{what: "terminal"}, format, args...)
	}
	switch m.Kind {
	case tool.SeveralEndpoints:
		say(roleSymptom, "", "etcdctl saved no snapshot, because it has several endpoints.")
		say(roleCause, onSnapshots, "A snapshot is a copy of one member's data, so you must choose the member. Put %s in "+
			"front of the command, or give `--endpoints` only that address.", code("ETCDCTL_ENDPOINTS="+m.Subject))
	case tool.DataDirInUse:
		say(roleSymptom, "", "Nothing was restored, because %s is not empty.", code(m.Subject))
		say(roleCause, onRestores, "A restore never overwrites data, whether it is a member's or is left from an earlier "+
			"attempt. Stop any member that uses the directory and move it away with `mv`, or choose another `--data-dir`.")
	case tool.InvalidMembership:
		say(roleSymptom, "", "Nothing was restored, because the flags do not describe %s as a member of the new cluster.",
			code(m.Subject))
		say(roleCause, onRestores, "`--initial-cluster` must list every member as `NAME=PEER_URL`, separated by commas. "+
			"`--name` and `--initial-advertise-peer-urls` must match one of those entries.")
	}
	return c
}
