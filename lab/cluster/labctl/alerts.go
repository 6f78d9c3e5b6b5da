package labctl

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"quorumlab/lab/observe/monitor"
)

var alertsVerb = &verb{
	name: "alerts",
	args: "[--rules]",
	does: "list pending and firing alerts",
	more: "The alerts are those of etcd's monitoring mixin, with windows shortened from minutes to seconds.\n" +
		"Monitoring starts the first time you run lab alerts or lab metrics.",
	examples: []string{"lab alerts", "lab alerts --rules", "watch lab alerts"},
	flags: func(f *pflag.FlagSet) {
		f.Bool("rules", false, "list every rule, with the lab's values and the mixin's")
	},
	run: (*call).alerts,
}

// monitored is a World that supports monitoring.
type monitored interface {
	StartMonitoring()
	Monitor() *monitor.Monitor
}

// monitor starts monitoring if necessary, and then waits for the two scrapes that a rate needs.
func (c *call) monitor() (*monitor.Monitor, error) {
	world, ok := c.world.(monitored)
	if !ok {
		return nil, errors.New("this cluster does not support monitoring")
	}
	if world.Monitor() == nil {
		world.StartMonitoring()
		fmt.Fprintf(c.Stderr, "Monitoring started. Members are scraped every %v.\n", monitor.Interval)
		if c.Sleep(monitor.Interval+50*time.Millisecond) != nil {
			return nil, errInterrupted
		}
	}
	return world.Monitor(), nil
}

func (c *call) alerts() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	if rules, _ := c.flags.GetBool("rules"); rules {
		for _, r := range monitor.Rules {
			c.printf("%s (%s)\n  lab:   %s, for %v\n  mixin: %s\n", r.Name, r.Severity, r.Condition, r.For, r.Mixin)
		}
		return nil
	}
	m, err := c.monitor()
	if err != nil {
		return err
	}
	alerts := m.Alerts()
	if len(alerts) == 0 {
		c.printf("No alerts are pending or firing.\n")
	}
	for _, state := range []string{"firing", "pending"} {
		for _, a := range alerts {
			if a.State() == state {
				c.printf("%-8s %s (%s, active for %v)\n%8s %s\n", state, a.Name, a.Severity, a.Active, "", a.Description)
			}
		}
	}
	return nil
}
