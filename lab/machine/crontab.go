package machine

import (
	"cmp"
	"fmt"
	"path"

	"quorumlab/lab/machine/cron"
	"quorumlab/lab/machine/shell"
)

// crontab is crontab [-u USER] [-l | -r | -e | FILE].
func (m *Machine) crontab(p *shell.Process) int {
	given, args, err := shell.ParseOptions(p.Args[1:], "u=", "l", "r", "e")
	if err != nil || len(args) > 1 {
		return p.Fail("usage: crontab [-u USER] [-l | -r | -e | FILE]")
	}
	user := cmp.Or(given["u"], p.User())
	if !shell.HasUser(p.FS, user) {
		return p.Fail("user `%s' unknown", user)
	}
	file, source := path.Join(crontabDir, user), append(args, "-")[0]
	text, err := p.FS.ReadFile(file)
	switch {
	case err != nil && (given.Has("l") || given.Has("r")):
		fmt.Fprintln(p.Stderr, "no crontab for", user)
		return 1
	case given.Has("l"):
		fmt.Fprintf(p.Stdout, "%s", text)
		return 0
	case given.Has("r"):
		return exitCode(p, p.FS.Remove(file))
	case given.Has("e"):
		source = "/tmp/crontab." + user
		if code := cmp.Or(exitCode(p, p.FS.WriteFile(source, text, 0o600)), p.Edit(source, "VISUAL")); code != 0 {
			return code
		}
		fmt.Fprintln(p.Stderr, "crontab: installing new crontab")
	}
	if source == "-" {
		text, err = shell.ReadAll(p.Stdin, shell.MaxValueBytes)
	} else {
		text, err = p.FS.ReadFile(p.Path(source))
	}
	if err != nil {
		return exitCode(p, err)
	}
	if _, err := cron.ParseTable(string(text), user); err != nil {
		fmt.Fprintf(p.Stderr, "%q:%v\nerrors in crontab file, can't install.\n", source, err)
		return 1
	}
	p.Notice(cronEnvironment)
	return exitCode(p, cmp.Or(p.FS.MkdirAll(crontabDir, 0o755), p.FS.WriteFile(file, text, 0o600)))
}

// exitCode prints an error, if there is one, and returns the matching exit code.
func exitCode(p *shell.Process, err error) int {
	if err != nil {
		return p.Fail("%v", err)
	}
	return 0
}
