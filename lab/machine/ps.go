package machine

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
)

// ps is ps [aux | -ef | -e | -p PID | -C NAME].
func (m *Machine) ps(p *shell.Process) int {
	args := strings.Join(p.Args[1:], " ")
	now := p.Now().UTC()
	long := strings.Contains(args, "u")
	switch {
	case args == "":
		fmt.Fprintf(p.Stdout, "    PID TTY          TIME CMD\n   1001 pts/0    00:00:00 bash\n   1002 pts/0    00:00:00 ps\n")
		return 0
	case long:
		fmt.Fprintln(p.Stdout, "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND")
	default:
		fmt.Fprintln(p.Stdout, "UID          PID    PPID  C STIME TTY          TIME CMD")
	}
	show := func(one *Process, tty string) {
		f, cpu := one.usage(now.Sub(one.Since))
		user, start, line := cmp.Or(one.User, "root"), one.Since.UTC().Format("15:04"), strings.Join(one.Args, " ")
		if long {
			fmt.Fprintf(p.Stdout, "%-8s %7d %4.1f %4.1f %6d %5d %-8s Ssl  %s %3d:%02d %s\n", user, one.PID, f.cpuPercent,
				100*float64(f.residentKiB)/memoryKiB, f.virtualKiB, f.residentKiB, tty, start,
				cpu/time.Minute, cpu/time.Second%60, line)
			return
		}
		fmt.Fprintf(p.Stdout, "%-8s %7d       1 %2d %s %-8s %s %s\n", user, one.PID, int(f.cpuPercent), start, tty,
			time.Time{}.Add(cpu).Format(time.TimeOnly), line)
	}
	unlisted := func(name string, pid int, since time.Time, args ...string) *Process {
		return &Process{ProgramStart: shell.ProgramStart{PID: pid, Args: args}, Name: name, Since: since}
	}
	show(unlisted("init", 1, m.bootedAt, "/sbin/init"), "?")
	show(unlisted("sshd", 612, m.bootedAt, "sshd: /usr/sbin/sshd -D"), "?")
	for _, one := range m.Processes() {
		show(one, "?")
	}
	show(unlisted("bash", 1001, now, "bash"), "pts/0")
	show(unlisted("ps", 1002, now, p.Args...), "pts/0")
	p.Notice(estimatedUsage)
	return 0
}
