package systemd

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const systemctlUsage = `systemctl controls the services and timers of this machine.

  systemctl status | show | cat UNIT...
  systemctl start | stop | restart | reload | kill UNIT...
  systemctl enable | disable | mask | unmask [--now] UNIT...
  systemctl is-active | is-enabled | is-failed UNIT...
  systemctl edit [--full] UNIT
  systemctl daemon-reload                    reload the unit files after changing one
  systemctl list-units | list-unit-files | list-timers [PATTERN...]
  systemctl reset-failed [UNIT...]
  systemctl reboot | poweroff
`

// control is one invocation of systemctl. Its methods run with the manager locked, and write to buffers.
type control struct {
	*shell.Process
	*Manager
	verb  string
	given shell.OptionSet
}

// queries are the subcommands that only read a unit, and actions are those that change one.
var (
	queries = map[string]func(*control, *unit) int{
		"status": (*control).status, "show": (*control).show, "cat": (*control).cat,
		"is-active": (*control).is, "is-enabled": (*control).is, "is-failed": (*control).is,
	}
	actions = map[string]func(*control, *unit) int{
		"start": (*control).startUnit, "stop": (*control).stopUnit, "kill": (*control).kill,
		"restart": (*control).restart, "try-restart": (*control).restart,
		"reload": (*control).reloadUnit, "reload-or-restart": (*control).reloadUnit,
		"enable": (*control).enable, "reenable": (*control).enable, "disable": (*control).disable,
		"mask": (*control).mask, "unmask": (*control).unmask,
	}
)

// Systemctl is the command.
func (m *Manager) Systemctl(p *shell.Process) int {
	given, args, err := shell.ParseOptionLists(p.Args[1:], []string{"property", "state", "type"},
		"now", "no-pager", "full,l", "lines,n=", "quiet,q", "all,a", "type,t=", "state=", "failed", "no-block", "force,f",
		"signal,s=", "output,o=", "property,p=", "value", "help,h", "no-legend", "plain", "system")
	switch {
	case err != nil:
		return p.Fail("%v", err)
	case given.Has("help"):
		fmt.Fprint(p.Stdout, systemctlUsage)
		return 0
	case len(args) == 0 || len(args) == 1 && args[0] == "status":
		args = []string{"list-units"}
	case listed("reboot poweroff halt", args[0]):
		p.Notice(AbruptShutdown)
		p.Changed(event.ChangedPower, "")
		m.machine.Power(args[0] == "reboot")
		return 0
	case args[0] == "edit" && len(args) > 1:
		return m.edit(p, named(args[1]), given)
	}
	var stdout, stderr strings.Builder
	buffered := *p
	buffered.Stdout, buffered.Stderr = &stdout, &stderr
	defer context.AfterFunc(p.Ctx, m.broadcast)()
	m.mu.Lock()
	code := (&control{&buffered, m, args[0], given}).run(args[1:])
	m.mu.Unlock()
	fmt.Fprint(p.Stderr, stderr.String())
	fmt.Fprint(p.Stdout, stdout.String())
	return code
}

func (c *control) run(names []string) int {
	switch c.verb {
	case "daemon-reload", "daemon-reexec":
		c.Affected()
		c.reload()
	case "list-units":
		c.listUnits(names)
	case "list-unit-files":
		c.listUnitFiles(names)
	case "list-timers":
		c.listTimers(names)
	case "reset-failed":
		c.Affected()
		for _, u := range c.matching(names) {
			if u.starts = nil; u.state == "failed" {
				u.state, u.sub, u.result = "inactive", "dead", ""
			}
		}
	default:
		return c.forEachUnit(names)
	}
	return 0
}

func (c *control) forEachUnit(names []string) (code int) {
	do, find := queries[c.verb], c.peek
	if do == nil {
		do, find = actions[c.verb], c.unit
	}
	switch {
	case do == nil && c.verb != "edit":
		return c.failf("Unknown command verb '%s', or one that the lab does not simulate. See systemctl --help.", c.verb)
	case len(names) == 0:
		return c.failf("Too few arguments.")
	}
	for _, name := range names {
		if strings.Contains(name, "*") {
			for _, u := range c.matching([]string{name}) {
				code = cmp.Or(do(c, cmp.Or(find(u.name), u)), code)
			}
		} else if u := find(path.Base(name)); u != nil {
			code = cmp.Or(do(c, u), code)
		} else {
			code = c.missing(c.verb, named(name))
		}
	}
	return code
}

func (c *control) failf(format string, args ...any) int {
	fmt.Fprintf(c.Stderr, format+"\n", args...)
	return 1
}

// await waits for a job unless --no-block was given, and reports whether the condition was met.
func (c *control) await(condition func() bool) bool {
	c.wait(forever, func() bool { return condition() || c.given.Has("no-block") || c.Ctx.Err() != nil })
	return condition()
}

func (c *control) startUnit(u *unit) int {
	c.warn(u)
	if u.job == nil {
		c.record(event.ChangedStart, u)
	}
	if err := c.start(u, c.Author()); err != nil {
		return c.failf("Failed to start %s: %v", u.name, err)
	}
	j := u.job
	if !c.await(func() bool { return !j.starting }) {
		return c.unfinished()
	}
	reason := ""
	switch j.failure {
	case "":
		return 0
	case "canceled":
		return c.failf("Job for %s canceled.", u.name)
	case "dependency":
		return c.failf("A dependency job for %s failed. See 'journalctl -xe' for details.", u.name)
	case "timeout":
		reason = " because a timeout was exceeded"
	case "resources":
		reason = " because of unavailable resources or another system error"
	case "exit-code":
		reason = " because the control process exited with error code"
	}
	return c.failf("Job for %s failed%s.\nSee \"systemctl status %[1]s\" and \"journalctl -xeu %[1]s\" for details.",
		u.name, reason)
}

// unfinished returns the exit code when there is no result to report.
func (c *control) unfinished() int {
	if c.Ctx.Err() != nil {
		return 130
	}
	return 0
}

func (c *control) stopUnit(u *unit) int {
	c.warn(u)
	for _, stopped := range c.stop(u) {
		c.record(event.ChangedStop, stopped)
	}
	j := u.job
	c.await(func() bool { return j == nil || j.done })
	return c.unfinished()
}

func (c *control) restart(u *unit) int {
	if u.job == nil && c.verb == "try-restart" {
		return 0
	}
	if !u.invalid {
		for _, stopped := range c.stop(u) {
			c.record(event.ChangedStop, stopped)
			c.record(event.ChangedStart, stopped)
			if err := c.start(stopped, c.Author()); err != nil {
				return c.failf("Failed to restart %s: %v", stopped.name, err)
			}
		}
	}
	return c.startUnit(u)
}

func (c *control) reloadUnit(u *unit) int {
	switch reloadable := u.get("ExecReload") != ""; {
	case c.verb == "reload-or-restart" && (!reloadable || u.state != "active"):
		return c.restart(u)
	case !reloadable:
		return c.failf("Failed to reload %s: Job type reload is not applicable for unit %[1]s.", u.name)
	case u.state != "active":
		return c.failf("%s is not active, cannot reload.", u.name)
	case !c.runCommands(u, &job{}, "ExecReload"):
		u.result = "" // the service keeps running
		return c.failf("Job for %s failed.", u.name)
	}
	c.Affected()
	return 0
}

func (c *control) kill(u *unit) int {
	signal := shell.SignalNamed(cmp.Or(c.given["signal"], "TERM"))
	kernel, anySignal := c.machine.(interface {
		Signal(pid int, signal string) error
	})
	switch {
	case signal == "":
		return c.failf("Failed to parse signal string %s.", c.given["signal"])
	case !u.main.running():
		return c.failf("Failed to kill unit %s: No main process to kill", u.name)
	case anySignal:
		c.Signaling(u.main.pid, signal)
		if err := kernel.Signal(u.main.pid, signal); err != nil {
			return c.failf("Failed to kill unit %s: %v", u.name, err)
		}
	case signal == "KILL":
		u.main.Kill()
	default:
		u.main.Stop()
	}
	return 0
}

func (c *control) missing(verb, name string) int {
	switch verb {
	case "show":
		return c.printProperties(map[string]string{
			"Id": name, "LoadState": "not-found", "ActiveState": "inactive", "SubState": "dead", "MainPID": "0",
		})
	case "status":
		fmt.Fprintf(c.Stderr, "Unit %s could not be found.\n", name)
		return 4
	case "is-active", "is-failed":
		fmt.Fprintln(c.Stdout, "inactive")
		return 4
	case "is-enabled":
		fmt.Fprintln(c.Stdout, "not-found")
		return 4
	case "enable", "disable":
		fmt.Fprintf(c.Stderr, "Failed to %s unit: Unit %s does not exist\n", verb, name)
		return 1
	case "cat":
		fmt.Fprintf(c.Stderr, "No files found for %s.\n", name)
		return 1
	}
	fmt.Fprintf(c.Stderr, "Failed to %s %s: Unit %s not found.\n", verb, name, name)
	return 5
}

// warn says that a file has changed since it was read.
func (c *control) warn(u *unit) {
	if c.changed(u) {
		fmt.Fprintf(c.Stderr, "Warning: The unit file, source configuration file or drop-ins of %s changed on disk. Run 'systemctl daemon-reload' to reload units.\n", u.name)
	}
}

// Service is the older command: service UNIT start.
func (m *Manager) Service(p *shell.Process) int {
	if len(p.Args) == 2 && p.Args[1] == "--status-all" {
		return m.Systemctl(&shell.Process{Args: []string{"systemctl", "list-units"}, Stdout: p.Stdout, Stderr: p.Stderr, Ctx: p.Ctx})
	}
	if len(p.Args) != 3 {
		fmt.Fprintln(p.Stderr, "Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]")
		return 1
	}
	turned := *p
	turned.Args = []string{"systemctl", p.Args[2], p.Args[1]}
	return m.Systemctl(&turned)
}

// Reboots tells whether `shutdown` was asked to start the machine again.
func Reboots(args []string) bool {
	return slices.Contains(args, "-r") || slices.Contains(args, "--reboot")
}

// record notes a change under the name of a unit, and under that of its program.
func (c *control) record(what event.Changed, u *unit) {
	c.Changed(what, strings.TrimSuffix(u.name, ".service"))
	if u.main.running() {
		c.Changed(what, path.Base(u.main.args[0]))
	}
}
