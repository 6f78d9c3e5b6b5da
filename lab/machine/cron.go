package machine

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/machine/cron"
	"quorumlab/lab/machine/shell"
)

const (
	crontabDir = "/var/spool/cron/crontabs"
	// maxCatchUp is the largest clock change across which cron neither skips nor repeats jobs with a fixed time.
	maxCatchUp = 3 * time.Hour

	cronEnvironment = "real cron jobs run in /bin/sh, and their PATH may be only /usr/bin:/bin; the lab does not simulate that"
)

// cronDaemon is a running cron process.
type cronDaemon struct {
	*Machine
	log     func(line string)
	errors  map[string]string // the last one logged for each file
	noticed bool              // cronEnvironment has been logged
}

func (m *Machine) runCron(s shell.ProgramStart) shell.Program {
	return Go(s, nil, (&cronDaemon{Machine: m, log: s.Log, errors: map[string]string{}}).run)
}

func (d *cronDaemon) run(ctx context.Context) int {
	if boot := int64(d.bootCount()); d.cronBoot.Swap(boot) != boot {
		d.startJobs(func(job cron.Job) bool { return job.Schedule == nil })
	}
	latest := d.Now() // the latest time for which jobs have run
	for d.awaitNextMinute(ctx) {
		now := d.Now()
		if now.Sub(latest).Abs() > maxCatchUp {
			latest = now.Add(-time.Minute)
		}
		d.startJobs(func(job cron.Job) bool {
			if !job.FixedTime {
				return job.Schedule != nil && job.Schedule.Matches(now)
			}
			next := job.Schedule.Next(latest)
			return !next.IsZero() && !next.After(now)
		})
		if now.After(latest) {
			latest = now
		}
	}
	return 0
}

// awaitNextMinute waits until one second after the next full minute. It reports false if ctx is cancelled first.
func (m *Machine) awaitNextMinute(ctx context.Context) bool {
	for {
		m.mu.Lock()
		clockSet := m.clockSet
		m.mu.Unlock()
		now := m.Now()
		select {
		case <-ctx.Done():
			return false
		case <-clockSet:
		case <-time.After(now.Truncate(time.Minute).Add(time.Minute + time.Second).Sub(now)):
			return true
		}
	}
}

// Crontabs returns the files that cron reads.
func (m *Machine) Crontabs() []string {
	return slices.Concat([]string{"/etc/crontab"}, m.parts("/etc/cron.d"), m.parts(crontabDir))
}

// CronJobs returns the jobs in the text of one of the Crontabs, or why cron ignores the whole file.
func (m *Machine) CronJobs(file string, text []byte) ([]cron.Job, error) {
	user := ""
	if path.Dir(file) == crontabDir {
		user = path.Base(file)
	}
	jobs, err := cron.ParseTable(string(text), user)
	if slices.ContainsFunc(jobs, func(job cron.Job) bool { return !shell.HasUser(m.files, job.User) }) {
		return nil, errors.New(" bad username")
	}
	return jobs, err
}

func (d *cronDaemon) startJobs(due func(cron.Job) bool) {
	for _, file := range d.Crontabs() {
		text, _ := d.files.ReadFile(file) // a missing file has no jobs
		jobs, err := d.CronJobs(file, text)
		if err != nil && d.errors[file] != err.Error() {
			d.log(fmt.Sprintf("ERROR (Syntax error, this crontab file will be ignored): %s:%v", file, err))
		}
		d.errors[file] = fmt.Sprint(err)
		for _, job := range jobs {
			if !due(job) {
				continue
			}
			if path.Dir(file) == "/etc/cron.d" && !d.noticed { // no command installs these files, so none can tell
				d.noticed = true
				d.log(cronEnvironment)
			}
			d.startJob(job, d.Fleet.Record.OfText(d.Name(), file, job.Command).By)
		}
	}
}

func (d *cronDaemon) startJob(job cron.Job, by shell.Author) {
	pid := d.PID()
	log := func(text string) { d.Systemd.Log("CRON", pid, "cron.service", text) }
	log(fmt.Sprintf("(%s) CMD (%s)", job.User, job.Command))
	args := []string{"/bin/sh", "-c", job.Command}
	if job.Input != "" {
		args = []string{"/bin/sh", "-c", `printf '%s\n' "$1" | sh -c "$0"`, job.Command, job.Input}
	}
	var discard sync.Once
	d.Run(shell.ProgramStart{
		PID: pid, Args: args, User: job.User, Dir: "/root", Environ: job.Environ, Ended: func(int) {},
		By: by.Through("cron.service"),
		Log: func(line string) {
			if strings.Contains(line, shell.LostOutput) {
				log(line)
			}
			discard.Do(func() { log("(CRON) info (No MTA installed, discarding output)") })
		},
	})
}

// parts returns the files of a directory that cron and run-parts use. They skip names such as backup.sh.
func (m *Machine) parts(dir string) []string {
	return slices.DeleteFunc(m.files.Glob(dir+"/*"), func(file string) bool {
		return strings.Trim(strings.ToLower(path.Base(file)), "abcdefghijklmnopqrstuvwxyz0123456789_-") != ""
	})
}

// runParts is run-parts [--test] DIRECTORY.
func (m *Machine) runParts(p *shell.Process) (code int) {
	given, args, err := shell.ParseOptions(p.Args[1:], "test")
	if err != nil || len(args) != 1 {
		return p.Fail("usage: run-parts [--test] DIRECTORY")
	}
	for _, file := range m.parts(p.Path(args[0])) {
		switch {
		case !m.Knows(file):
		case given.Has("test"):
			fmt.Fprintln(p.Stdout, file)
		case runChild(p, file) != 0:
			code = p.Fail("%s exited with an error", file)
		}
	}
	return code
}
