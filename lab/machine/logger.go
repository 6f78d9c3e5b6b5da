package machine

import (
	"bufio"
	"cmp"
	"fmt"
	"strings"

	"quorumlab/lab/machine/shell"
)

// logger is logger [-s] [-t TAG] [MESSAGE...]. Without a message it logs each line of its input.
func (m *Machine) logger(p *shell.Process) int {
	given, args, err := shell.ParseOptions(p.Args[1:], "t,tag=", "p,priority=", "s,stderr", "i")
	if err != nil {
		return exitCode(p, err)
	}
	if given.Has("p") {
		p.Fail("the lab does not simulate -p, and logs at the info level")
	}
	tag, pid, input := cmp.Or(given["t"], p.User()), m.PID(), p.Stdin
	if len(args) > 0 {
		input = strings.NewReader(strings.Join(args, " "))
	}
	lines := bufio.NewScanner(input)
	for lines.Scan() && p.Sleep(shell.Step) == nil {
		text := lines.Text()
		for ; len(text) > maxLogLine; text = text[maxLogLine:] {
			m.Systemd.Log(tag, pid, "", text[:maxLogLine])
		}
		m.Systemd.Log(tag, pid, "", text)
		if given.Has("s") {
			fmt.Fprintln(p.Stderr, tag+":", lines.Text())
		}
	}
	return exitCode(p, lines.Err())
}
