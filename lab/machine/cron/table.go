package cron

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
)

// Job is one entry of a crontab.
type Job struct {
	Schedule *Schedule // nil for @reboot
	// FixedTime is set if neither the minute nor the hour is a wildcard. Such a job runs once despite small clock changes.
	FixedTime bool
	User      string
	Command   string
	Input     string   // the text after the first unescaped %
	Environ   []string // the assignments that precede the entry
}

// ParseTable parses the crontab of a user. If user is empty, each entry names its user, as in /etc/cron.d.
// An error starts with its line number.
func ParseTable(text, user string) (jobs []Job, err error) {
	var environ []string
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		line = strings.TrimSpace(line)
		name, value, assigns := strings.Cut(line, "=")
		switch name = strings.TrimSpace(name); {
		case line == "" || line[0] == '#':
		case i == len(lines)-1:
			return nil, fmt.Errorf("%d: missing newline before EOF", i+1)
		case assigns && !strings.ContainsAny(name, " \t"):
			environ = append(environ, name+"="+strings.Trim(strings.TrimSpace(value), `"'`))
		default:
			job := Job{User: user, Environ: environ}
			if err := job.parse(line); err != nil {
				return nil, fmt.Errorf("%d: %w", i+1, err)
			}
			jobs = append(jobs, job)
		}
	}
	return jobs, nil
}

func (j *Job) parse(line string) (err error) {
	next := func() string {
		word := line[:strings.IndexAny(line+" ", " \t")]
		line = strings.TrimSpace(line[len(word):])
		return word
	}
	schedule := next()
	for i := 1; i < len(fields) && schedule[0] != '@'; i++ {
		schedule += " " + next()
	}
	if schedule != "@reboot" {
		if j.Schedule, err = ParseSchedule(schedule); err != nil {
			return err
		}
		words := strings.Fields(cmp.Or(macros[schedule], schedule))
		j.FixedTime = words[0][0] != '*' && words[1][0] != '*'
	}
	if j.User == "" {
		j.User = next()
	}
	if line == "" {
		return errors.New("bad command")
	}
	j.Command, j.Input, _ = strings.Cut(strings.NewReplacer(`\%`, "%", "%", "\n").Replace(line), "\n")
	return nil
}
