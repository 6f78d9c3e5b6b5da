package explain

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/internal/readable"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/shellparse"
)

// This file explains the learner's services and cron jobs, whose failures no terminal shows.

// failedJob is the latest failure of a client in a service or cron job.
type failedJob struct {
	by     shell.Author
	at     int64
	causes []cause
}

// jobEnded explains a job's failed requests now, and forgets that when a later run succeeds.
func (x *Explainer) jobEnded(u *Use, suspects []*call, exit int) {
	switch last := x.failedJob; {
	case last.at != 0 && x.Micros()-last.at < retryGap: // the same run
	case exit == 0 && last.by == u.by:
		x.failedJob = failedJob{}
	case exit != 0 && len(suspects) > 0:
		c := x.survey().etcdOutcome(u, suspects)
		if c == nil || len(c.causes) == 0 {
			return
		}
		why := c.causes[0]
		x.failedJob = failedJob{u.by, x.Micros(), []cause{{
			lesson: why.lesson, evidence: evidence{member: u.host, at: x.Micros()},
			clause: fmt.Sprintf("At %s, %s failed in %s on %s. %s", readable.Clock(x.Micros()), u.name, code(u.by.Unit), u.host,
				strings.NewReplacer("{is}", "was", "{are}", "were", "{,}", "", "{that}", "an").Replace(why.clause)),
		}}}
	}
}

// unitMistakes reports the learner's timers that do not elapse, and services that fail. whyDown covers etcd's own.
func (s *survey) unitMistakes(m *machine.Machine) (all []cause) {
	if !m.Powered() {
		return nil
	}
	for _, file := range m.Files().Glob(unitDir + "*") {
		unit, state := path.Base(file), ""
		switch isTimer := path.Ext(unit) == ".timer"; {
		case unit == "etcd.service" || !isTimer && path.Ext(unit) != ".service":
		case s.originOfFile(m.Name(), file).by.Line == "":
		case m.Systemd.StartProblem(unit) != "":
			state = "could not run at its latest start: " + code(m.Systemd.StartProblem(unit))
		case isTimer && !isEnabled(m, unit) && m.Systemd.Active(unit):
			state = "is not enabled, so it will not start after a reboot"
		case isTimer && !isEnabled(m, unit):
			state = "is neither running nor enabled, so it starts nothing, now or after a reboot"
		case isTimer && !m.Systemd.Active(unit):
			state = "is enabled but not running, so it starts nothing yet"
		case m.Systemd.Failed(unit) && s.failedJob.by.Unit != unit:
			state = "failed at its latest run. Its journal has the output"
		}
		if state != "" {
			all = append(all, cause{
				lesson: onTimers, evidence: evidence{member: m.Name()}, clause: code(unit) + " on " + m.Name() + " " + state,
			})
		}
	}
	return all
}

// cronMistakes reports the learner's crontabs that cron ignores, and the commands that it cuts short.
func (s *survey) cronMistakes(m *machine.Machine) (all []cause) {
	report := func(file, mistake, lead, clause string) {
		if edit := s.known(s.Fleet.Record.OfText(m.Name(), file, mistake)); edit.by.Line != "" {
			all = append(all, cause{
				lesson: onCron, evidence: evidence{member: m.Name(), at: edit.at}, origin: origin{by: edit.by}, delayed: true,
				lead: lead, clause: "On " + m.Name() + ", " + clause,
			})
		}
	}
	tables := m.Crontabs()
	for _, file := range m.Files().Glob("/etc/cron.d/*") {
		if !slices.Contains(tables, file) {
			report(file, "", "The name of a file in `/etc/cron.d` may have only letters, digits, hyphens and underscores.",
				"cron ignores "+code(file))
		}
	}
	for _, file := range tables {
		text, _ := m.Files().ReadFile(file) // a missing file has no jobs
		_, fileErr := m.CronJobs(file, text)
		for line := range strings.Lines(string(text)) {
			switch jobs, err := m.CronJobs(file, []byte(line)); {
			case err != nil:
				report(file, line, "Each cron job needs five time fields, a user if its file is under `/etc`, a command "+
					"and a newline.", "cron ignores "+code(file)+" because of the line "+code(line))
			case fileErr == nil && jobs != nil && jobs[0].Input != "" && !endsInComment(jobs[0].Command):
				report(file, line,
					"In a crontab, `%` ends the command, and the rest is its input. Write `\\%` for a percent sign.",
					"a job in "+code(file)+" is cut off after "+code(jobs[0].Command))
			}
		}
	}
	return all
}

// endsInComment reports whether a line of shell is complete and has a comment, so that cutting it loses nothing.
func endsInComment(line string) (found bool) {
	file, err := shellparse.Parse(line, syntax.KeepComments(true))
	if err != nil {
		return false
	}
	syntax.Walk(file, func(node syntax.Node) bool {
		_, isComment := node.(*syntax.Comment)
		found = found || isComment
		return !found
	})
	return found
}
