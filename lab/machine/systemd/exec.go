package systemd

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/shell"
)

// Exit codes for a process that could not be started, or that SIGTERM ended.
const (
	exitTerminated = 143
	exitChdir      = 200
	exitExec       = 203
	exitStdout     = 209
	exitUser       = 217
)

var exitNames = map[int]string{
	0: "SUCCESS", 1: "FAILURE", 2: "INVALIDARGUMENT",
	exitChdir: "CHDIR", exitExec: "EXEC", exitStdout: "STDOUT", exitUser: "USER",
}

var exitSignals = map[int]string{shell.ExitHangup: "1/HUP", shell.ExitKilled: "9/KILL"}

// process is one execution of a command of a service.
type process struct {
	shell.Program // nil if it could not be started
	pid           int
	args          []string
	mayFail       bool // the command has the prefix "-"
	exited        bool
	exit          int
}

func (p *process) running() bool { return p != nil && !p.exited }

func (p *process) outcome() string {
	if signal := exitSignals[p.exit]; signal != "" {
		return "code=killed, status=" + signal
	}
	return fmt.Sprintf("code=exited, status=%d/%s", p.exit, cmp.Or(exitNames[p.exit], "n/a"))
}

// spawn starts one command of a service. It returns nil if the environment cannot be loaded or the power is off.
func (m *Manager) spawn(u *unit, key, command string) *process {
	environ, err := u.environment(m.machine.Files())
	if !m.current(u) {
		return nil
	} else if err != nil {
		u.problem, u.result = "Failed to load environment files: "+files.Reason(err), "resources"
		m.report(u, priorityError, "%s: %s", u.name, u.problem)
		return nil
	}
	if u.main.running() {
		environ["MAINPID"] = strconv.Itoa(u.main.pid)
	}
	s, mayFail := u.describeStart(command, environ)
	s.PID = m.machine.PID()
	p := &process{pid: s.PID, args: s.Args, mayFail: mayFail}
	if key == "ExecStart" {
		u.main = p
	}
	if u.job != nil {
		s.By = u.job.by
	}
	s.Ended = func(exit int) {
		m.mu.Lock()
		defer m.mu.Unlock()
		p.exited, p.exit = true, exit
		m.wake.Broadcast()
	}
	exit, problem := m.prepare(u, &s)
	if u.problem = problem; exit != 0 {
		m.report(u, priorityError, "%s: %s", u.name, problem)
		p.exited, p.exit = true, exit
	} else {
		p.Program = m.machine.Run(s)
	}
	return p
}

// describeStart returns the process of one of a unit's commands, and whether the command has the prefix "-".
func (u *unit) describeStart(command string, environ map[string]string) (s shell.ProgramStart, mayFail bool) {
	line := strings.TrimLeft(command, "-+!:")
	prefixes := strings.TrimSuffix(command, line)
	s = shell.ProgramStart{
		Args: splitWords(line), User: "root", Unit: u.name, Place: func(name string) string { return name },
		UnitText: joinSources(u.sources),
	}
	if len(s.Args) == 0 {
		s.Args = []string{""}
	} else if !strings.Contains(prefixes, ":") {
		s.Args = append(s.Args[:1:1], expandVariables(s.Args[1:], environ)...)
	}
	if !strings.ContainsAny(prefixes, "+!") {
		s.User = cmp.Or(u.get("User"), "root")
	}
	for _, name := range slices.Sorted(maps.Keys(environ)) {
		s.Environ = append(s.Environ, name+"="+environ[name])
	}
	return s, strings.Contains(prefixes, "-")
}

// prepare sets up the directories and output of a process, or returns the exit code of the step that failed.
func (m *Manager) prepare(u *unit, s *shell.ProgramStart) (exit int, problem string) {
	disk := m.machine.Files()
	if !shell.HasUser(disk, s.User) {
		return exitUser, noSuchUser
	}
	for _, name := range u.list("StateDirectory") {
		dir, user := path.Join("/var/lib", name), cmp.Or(u.get("User"), "root")
		if err := cmp.Or(disk.MkdirAll(dir, 0o755), disk.Chown(dir, user+":"+cmp.Or(u.get("Group"), user))); err != nil {
			return shell.ExitFailed, "Failed to set up special execution directory in /var/lib: " + files.Reason(err)
		}
	}
	if problem := m.enterDirectory(u, s); problem != "" {
		return exitChdir, problem
	}
	var outErr, logErr error
	s.Stdout, outErr = m.openOutput(u, s, u.get("StandardOutput"))
	if s.Log = s.Stdout; cmp.Or(u.get("StandardError"), "inherit") != "inherit" {
		s.Log, logErr = m.openOutput(u, s, u.get("StandardError"))
	}
	if err := cmp.Or(outErr, logErr); err != nil {
		return exitStdout, "Failed to set up standard output: " + files.Reason(err)
	}
	if problem := m.execProblem(s.Args); problem != "" {
		return exitExec, problem
	}
	return 0, ""
}

const noSuchUser = "Failed to determine user credentials: No such process"

// enterDirectory sets the working directory of a process, or returns why it cannot.
func (m *Manager) enterDirectory(u *unit, s *shell.ProgramStart) (problem string) {
	dir, optional := strings.CutPrefix(strings.Replace(u.get("WorkingDirectory"), "~", "/root", 1), "-")
	if _, err := m.machine.Files().Stat(dir); err == nil {
		s.Dir = dir
	} else if !optional {
		return "Changing to the requested working directory failed: " + files.Reason(err)
	}
	return ""
}

// execProblem returns why a command cannot be executed, or "".
func (m *Manager) execProblem(args []string) string {
	text, err := m.machine.Files().ReadFile(args[0])
	if !m.machine.Knows(args[0]) {
		return fmt.Sprintf("Unable to locate executable '%s': %s", args[0], files.Reason(cmp.Or(err, files.ErrPermission)))
	}
	for _, arg := range args {
		if len(arg) >= shell.MaxValueBytes { // expandVariables has stopped there
			return fmt.Sprintf("Failed to execute %s: Argument list too long", args[0])
		}
	}
	if _, _, binary := shell.ParseExecutable(text); err == nil && !binary && !bytes.HasPrefix(text, []byte("#!")) {
		return fmt.Sprintf("Failed to execute %s: Exec format error", args[0])
	}
	return ""
}

// openOutput returns a function that writes a line to a StandardOutput= destination.
func (m *Manager) openOutput(u *unit, s *shell.ProgramStart, destination string) (func(line string), error) {
	mode, name, toFile := strings.Cut(destination, ":")
	if mode == "null" {
		return func(string) {}, nil
	}
	if !toFile {
		ident := cmp.Or(u.get("SyslogIdentifier"), path.Base(s.Args[0]))
		return func(line string) { m.log(ident, s.PID, u.name, line) }, nil
	}
	disk := m.machine.Files()
	if _, _, mounted := disk.Mounted(disk.Resolve(name)); mounted {
		return nil, files.ErrPermission
	}
	if mode != "append" {
		if err := disk.WriteFile(name, nil, 0o644); err != nil {
			return nil, err
		}
	}
	file, err := disk.Append(name, 0o644)
	out := &files.Watched{File: file, Report: func(lost error) {
		m.log("systemd", 1, u.name, shell.LostOutput+name+": "+files.Reason(lost))
	}}
	return func(line string) { fmt.Fprintln(out, line) }, err
}

// checkExit reports whether a process succeeded, and otherwise records the failure in u.result.
func (m *Manager) checkExit(u *unit, p *process) bool {
	clean := (p.exit == exitTerminated || p.exit == shell.ExitHangup) && u.get("Type") != "oneshot" ||
		slices.Contains(u.list("SuccessExitStatus"), strconv.Itoa(p.exit))
	if p.exit == 0 || p.mayFail || p == u.main && clean {
		return true
	}
	role, result := "Control", "exit-code"
	if p == u.main {
		role = "Main"
	}
	if exitSignals[p.exit] != "" {
		result = "signal"
	}
	m.report(u, priorityWarning, "%s: %s process exited, %s", u.name, role, p.outcome())
	u.result = cmp.Or(u.result, result)
	return false
}
