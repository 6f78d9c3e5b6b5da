package inspect

import (
	"fmt"
	"time"

	"quorumlab/lab/machine/cron"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/systemd"
)

// The instants from which `longest_wait` looks for the next run. They cover a year, and vary the day, hour and minute.
const (
	probes   = 200
	probeGap = 43*time.Hour + 7*time.Minute
	// never is what it prints for a schedule that has no next run.
	never = 366 * 24 * time.Hour
)

// longestWait is `longest_wait [--calendar] SCHEDULE...`. It prints the longest time, in seconds, until one of some cron
// schedules or systemd calendar expressions is due.
func (r *run) longestWait(p *shell.Process) int {
	parse, texts := cron.ParseKubernetes, p.Args[1:]
	if len(texts) > 0 && texts[0] == "--calendar" {
		parse, texts = systemd.ParseCalendar, texts[1:]
	}
	var schedules []func(time.Time) time.Time
	for _, text := range texts {
		if next, err := parse(text); err == nil { // an invalid schedule is never due
			schedules = append(schedules, next)
		}
	}
	var longest time.Duration
	for i := range probes {
		from := p.Now().Truncate(time.Minute).Add(time.Duration(i) * probeGap)
		wait := never
		for _, next := range schedules {
			if due := next(from); !due.IsZero() {
				wait = min(wait, due.Sub(from))
			}
		}
		longest = max(longest, wait)
	}
	fmt.Fprintln(p.Stdout, int64(longest.Seconds()))
	return 0
}

// nextRunsCount weekly runs cover more than a year, so a schedule that skips a month or a day of the month differs.
const nextRunsCount = 60

// nextRuns is `next_runs SCHEDULE`. It prints when a cron schedule is next due, so that a check can compare two
// schedules however they are written.
func (r *run) nextRuns(p *shell.Process) int {
	if len(p.Args) != 2 {
		return p.Misuse("usage: next_runs SCHEDULE")
	}
	next, err := cron.ParseKubernetes(p.Args[1])
	if err != nil {
		return p.Fail("%v", err)
	}
	due := p.Now().UTC().Truncate(time.Minute)
	for range nextRunsCount {
		if due = next(due); due.IsZero() {
			break
		}
		fmt.Fprintln(p.Stdout, due.Format(time.DateTime))
	}
	return 0
}

// writtenBy is `written_by FILE`. It prints the service or timer job that changed a file last, and nothing if a
// terminal did.
func (r *run) writtenBy(p *shell.Process) int {
	if len(p.Args) != 2 {
		return p.Misuse("usage: written_by FILE")
	}
	if unit := r.cluster.Writer(p.Host, p.Path(p.Args[1])); unit != "" {
		fmt.Fprintln(p.Stdout, unit)
	}
	return 0
}
