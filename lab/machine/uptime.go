package machine

import (
	"fmt"
	"time"

	"quorumlab/lab/machine/shell"
)

// showUptime is uptime [-p | -s], without the load average.
func (m *Machine) showUptime(p *shell.Process) int {
	given, _, err := shell.ParseOptions(p.Args[1:], "p,pretty", "s,since")
	if err != nil {
		return p.Fail("%v", err)
	}
	m.mu.Lock()
	up := time.Since(m.bootedAt)
	m.mu.Unlock()
	switch now := m.Now().UTC(); {
	case given.Has("p"):
		fmt.Fprintf(p.Stdout, "up %d minutes\n", up/time.Minute)
	case given.Has("s"):
		fmt.Fprintln(p.Stdout, now.Add(-up).Format(time.DateTime))
	default:
		fmt.Fprintf(p.Stdout, " %s up %d min\n", now.Format(time.TimeOnly), up/time.Minute)
		p.Notice(shell.NoResourceUsage)
	}
	return 0
}
