package runner

import (
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// standIns are the programs that reach a machine's processes or another machine. They accept only what the procedures use.
var standIns = map[string]string{
	"ssh":       `exec lab ssh "$@"`,
	"systemctl": `exec lab systemctl "$@"`,
	"pgrep":     `exec lab pgrep "$@"`,
	"scp": `set -e
trap 'rm -f /tmp/scp.$$' EXIT
on() { if [[ $1 = *:* ]]; then ssh "${1%%:*}" "${@:2}"; else "${@:2}"; fi; }
on "$1" cp "${1#*:}" /tmp/scp.$$
on "$2" cp /tmp/scp.$$ "${2#*:}"`,
}

func installStandIns() error {
	var errs []error
	for name, script := range standIns {
		errs = append(errs, os.WriteFile(programDir+"/"+name, []byte("#!/bin/bash\n"+script+"\n"), 0o755))
	}
	return errors.Join(errs...)
}

// machine finds a machine by its host name.
func (c *cluster) machine(name string) (*member, error) {
	for _, m := range c.members() {
		if m.service != nil && m.hostname == name {
			return m, nil
		}
	}
	return nil, fmt.Errorf("%w: there is no machine %q", errUnsupported, name)
}

// ssh runs a command without standard input. Logging in to the caller's own machine does nothing.
func (c *call) ssh() error {
	if len(c.args) == 0 {
		return errUnsupported
	}
	m, err := c.machine(c.args[0])
	switch {
	case err != nil:
		return err
	case len(c.args) == 1 && m.host != c.from:
		return errUnsupported
	case m.off.Load():
		fmt.Fprintf(&c.stderr, "ssh: connect to host %s port 22: Connection timed out\n", m.hostname)
		c.exit = 255
		return nil
	}
	cmd := exec.Command("bash", "-c", strings.Join(c.args[1:], " "))
	cmd.Env = []string{"PATH=" + searchPath, "HOME=" + rootHome}
	cmd.Stdout = &c.out
	cmd.Stderr = &c.stderr
	if err := m.do(cmd.Start); err != nil {
		return err
	}
	_ = cmd.Wait() // the caller gets the exit status
	c.exit = cmd.ProcessState.ExitCode()
	return nil
}

func (c *call) systemctl() error {
	m, err := c.machine(c.from.hostname)
	if err != nil || m.service.staticPod {
		return errUnsupported
	}
	s := m.service
	switch strings.Join(c.args, " ") {
	case "cat etcd":
		unit, err := s.readFile(unitFile)
		c.printf("%s", unit)
		return err
	case "enable --now --no-block etcd":
		s.apply(func() { s.enabled, s.active = true, true })
	case "disable --now etcd":
		s.apply(func() { s.enabled, s.active = false, false })
	case "stop etcd":
		s.apply(func() { s.active = false })
	case "restart etcd":
		s.apply(func() { s.active = false })
		s.apply(func() { s.active = true })
	default:
		return errUnsupported
	}
	return nil
}

func (c *call) pgrep() error {
	m, err := c.machine(c.from.hostname)
	if err != nil || !slices.Equal(c.args, []string{"-x", "etcd"}) {
		return errUnsupported
	}
	if process := m.now().process; process != nil {
		c.printf("%d\n", process.Pid)
	} else {
		c.exit = 1
	}
	return nil
}

// power keeps the machine's network stack, and its unsynced writes.
func (c *call) power() error {
	if err := c.parse(2, math.MaxInt); err != nil {
		return err
	}
	state := c.args[len(c.args)-1]
	if state != "on" && state != "off" {
		return errUnsupported
	}
	for _, name := range c.args[:len(c.args)-1] {
		m, err := c.machine(name)
		if err != nil {
			return err
		}
		m.service.apply(func() {
			if wasOff := m.off.Swap(state == "off"); wasOff {
				m.service.active = m.service.enabled
			}
		})
		c.printf("%s is %s\n", name, state)
	}
	return nil
}
