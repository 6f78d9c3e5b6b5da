package cron

import (
	"strings"
	"time"
)

// ParseKubernetes reads the schedule of a CronJob, which can also use "?" and "@every DURATION".
// It returns the equivalent of Schedule.Next.
func ParseKubernetes(text string) (next func(time.Time) time.Time, err error) {
	if period, ok := strings.CutPrefix(text, "@every "); ok {
		d, err := time.ParseDuration(period)
		return func(t time.Time) time.Time { return t.Add(max(d.Truncate(time.Second), time.Second)) }, err
	}
	schedule, err := ParseSchedule(strings.ReplaceAll(text, "?", "*"))
	if err != nil {
		return nil, err
	}
	return schedule.Next, nil
}
