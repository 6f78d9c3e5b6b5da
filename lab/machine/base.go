package machine

import (
	"errors"
	"fmt"
	"path"
	"strings"

	"quorumlab/lab/machine/shell"
)

const (
	unitDir  = "/usr/lib/systemd/system/"
	baseUnit = "[Unit]\nDescription=%s\n\n[Service]\nExecStart=%s\nRestart=on-failure\n\n[Install]\nWantedBy=multi-user.target\n"

	systemCrontab = `# minute hour day-of-month month day-of-week user command
17 * * * * root run-parts /etc/cron.hourly
25 6 * * * root run-parts /etc/cron.daily
47 6 * * 7 root run-parts /etc/cron.weekly
52 6 1 * * root run-parts /etc/cron.monthly
`
)

// installBaseSystem installs what every machine has. Time synchronization is off, so that a wrong clock stays wrong.
func (m *Machine) installBaseSystem() error {
	service := func(file, description string, start func(*Machine, shell.ProgramStart) shell.Program) error {
		name := path.Base(file)
		m.Fleet.Register(name, Program{Start: start, baseSystem: true})
		unit := fmt.Appendf(nil, baseUnit, description, file)
		return errors.Join(m.Install(file, ""), m.WriteFile(unitDir+name+".service", unit, 0o644))
	}
	err := errors.Join(
		service("/usr/sbin/cron", "Regular background program processing daemon", (*Machine).runCron),
		service("/usr/lib/systemd/"+timesyncUnit, "Network Time Synchronization", (*Machine).runTimesync),
		m.Symlink(unitDir+"cron.service", "/etc/systemd/system/multi-user.target.wants/cron.service"),
		m.Symlink("usr/lib", "/lib"),
		m.files.Mount("/proc", procFS{machine: m}),
		m.WriteFile("/etc/crontab", []byte(systemCrontab), 0o644),
		m.WriteFile("/etc/passwd", []byte("root:x:0:0:root:/root:/bin/bash\n"), 0o644),
	)
	for _, dir := range strings.Fields(`/usr/bin /usr/local/bin /usr/local/sbin /etc/default /var/lock /run/lock
		/etc/cron.d /etc/cron.hourly /etc/cron.daily /etc/cron.weekly /etc/cron.monthly`) {
		err = errors.Join(err, m.files.MkdirAll(dir, 0o755))
	}
	return err
}
