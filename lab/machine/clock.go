package machine

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const (
	timesyncUnit = "systemd-timesyncd"
	// timesyncInterval is the shortest poll interval of systemd-timesyncd.
	timesyncInterval = 32 * time.Second
)

// Clock returns the wall clock of a host. Hosts without an operating system have the true time.
func (f *Fleet) Clock(host string) time.Time {
	if m := f.Named(host); m != nil {
		return m.Now()
	}
	return time.Now()
}

func (f *Fleet) setClock(host string, now time.Time) error {
	m := f.Named(host)
	if m == nil || now.Unix() < 0 || now.Year() > 2200 {
		return files.ErrInvalid
	}
	m.setClockOffset(time.Until(now))
	return nil
}

func (m *Machine) setClockOffset(offset time.Duration) {
	m.Host.SetClockOffset(offset)
	m.Fleet.changes.Add(1)
	m.mu.Lock()
	close(m.clockSet)
	m.clockSet = make(chan struct{})
	m.mu.Unlock()
	m.Systemd.ClockChanged()
}

// runTimesync is systemd-timesyncd. It steps the clock to the true time.
func (m *Machine) runTimesync(s shell.ProgramStart) shell.Program {
	return Go(s, nil, func(ctx context.Context) int {
		for running := true; running; running = lab.Sleep(ctx, timesyncInterval) {
			if m.Host.ClockOffset() != 0 {
				m.setClockOffset(0)
				m.Fleet.Record.Add(s.By.Through(s.Unit), m.Name(), event.ChangedClock, "")
				s.Log("Initial clock synchronization to " + m.Now().UTC().Format(clockLayout) + ".")
			}
		}
		return 0
	})
}

const clockLayout = "Mon 2006-01-02 15:04:05 UTC"

// timedatectl is timedatectl [status | show | set-ntp BOOL | set-time TIME].
func (m *Machine) timedatectl(p *shell.Process) int {
	service, enabled, synchronized := "inactive", "no", "no"
	if m.Systemd.Active(timesyncUnit) {
		if service, enabled = "active", "yes"; m.Host.ClockOffset() == 0 {
			synchronized = "yes"
		}
	}
	switch line := strings.Join(p.Args[1:], " "); line {
	case "", "status":
		now := m.Now().UTC().Format(clockLayout)
		for _, row := range [][2]string{
			{"Local time", now}, {"Universal time", now}, {"Time zone", "Etc/UTC (UTC, +0000)"},
			{"System clock synchronized", synchronized}, {"NTP service", service},
		} {
			fmt.Fprintf(p.Stdout, "%25s: %s\n", row[0], row[1])
		}
	case "show":
		fmt.Fprintf(p.Stdout, "Timezone=Etc/UTC\nNTP=%s\nNTPSynchronized=%s\n", enabled, synchronized)
	case "set-ntp true", "set-ntp yes", "set-ntp on", "set-ntp 1":
		return runChild(p, "systemctl", "enable", "--now", "--quiet", timesyncUnit)
	case "set-ntp false", "set-ntp no", "set-ntp off", "set-ntp 0":
		return runChild(p, "systemctl", "disable", "--now", "--quiet", timesyncUnit)
	case "set-timezone UTC", "set-timezone Etc/UTC":
	default:
		if p.Args[1] != "set-time" || len(p.Args) != 3 {
			return p.Fail("the lab does not simulate %s; use status, show, set-ntp or set-time", line)
		}
		if enabled == "yes" {
			fmt.Fprintln(p.Stderr, "Failed to set time: Automatic time synchronization is enabled")
			return 1
		}
		quiet := *p
		quiet.Stdout = io.Discard
		return runChild(&quiet, "date", "-s", p.Args[2])
	}
	return 0
}

// runChild runs a command with the streams of p, and returns its exit code.
func runChild(p *shell.Process, args ...string) int {
	code, err := p.Attach(args)
	if err != nil {
		return p.Fail("%v", err)
	}
	return code
}
