// Package cron parses cron schedules and crontab files.
package cron

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Schedule is a five-field cron expression, evaluated in UTC.
type Schedule struct {
	minutes, hours, days, months, weekdays uint64 // bit sets
	// eitherDay is set if both day fields are restricted. A day then needs to match only one of them.
	eitherDay bool
}

var macros = map[string]string{
	"@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
	"@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
}

type field struct {
	name      string
	low, high int
	names     string // of the values, starting at low
}

var fields = [...]field{
	{"minute", 0, 59, ""},
	{"hour", 0, 23, ""},
	{"day-of-month", 1, 31, ""},
	{"month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"},
	{"day-of-week", 0, 7, "sun mon tue wed thu fri sat"},
}

// ParseSchedule parses five fields, or a macro such as @daily.
func ParseSchedule(text string) (*Schedule, error) {
	words := strings.Fields(cmp.Or(macros[text], text))
	if len(words) != len(fields) {
		return nil, fmt.Errorf("expected exactly 5 fields, found %d: %v", len(words), words)
	}
	s := &Schedule{eitherDay: words[2][0] != '*' && words[4][0] != '*'}
	for i, set := range []*uint64{&s.minutes, &s.hours, &s.days, &s.months, &s.weekdays} {
		for item := range strings.SplitSeq(words[i], ",") {
			bits := fields[i].parse(item)
			if bits == 0 {
				return nil, errors.New("bad " + fields[i].name)
			}
			*set |= bits
		}
	}
	s.weekdays |= s.weekdays >> 7 // both 0 and 7 are Sunday
	return s, nil
}

// parse returns the values of one list item, or 0 if the item is invalid.
func (f field) parse(item string) (bits uint64) {
	span, stepText, stepped := strings.Cut(item, "/")
	step := 1
	if stepped {
		step, _ = strconv.Atoi(stepText)
	}
	from, to, isRange := strings.Cut(span, "-")
	first, last := f.value(from), f.high
	switch {
	case span == "*":
		first = f.low
	case isRange:
		last = f.value(to)
	case !stepped:
		last = first
	}
	if step < 1 || first < f.low || last > f.high {
		return 0
	}
	for v := first; v <= last; v += min(step, f.high+1) {
		bits |= 1 << v
	}
	return bits
}

// value parses a number or a name. The result is below f.low if it is neither.
func (f field) value(text string) int {
	if n, err := strconv.Atoi(text); err == nil {
		return n
	}
	return f.low + slices.Index(strings.Fields(f.names), strings.ToLower(text))
}

// Matches reports whether the schedule includes the minute that contains t.
func (s *Schedule) Matches(t time.Time) bool {
	t = t.UTC()
	return s.minutes>>t.Minute()&1 != 0 && s.hours>>t.Hour()&1 != 0 && s.matchesDay(t)
}

func (s *Schedule) matchesDay(t time.Time) bool {
	day, weekday := s.days>>t.Day()&1 != 0, s.weekdays>>t.Weekday()&1 != 0
	return s.months>>t.Month()&1 != 0 && (day && weekday || s.eitherDay && (day || weekday))
}

// Next returns the first scheduled time after t, or the zero time if there is none within five years.
func (s *Schedule) Next(t time.Time) time.Time {
	t = t.UTC().Truncate(time.Minute).Add(time.Minute)
	for limit := t.AddDate(5, 0, 0); t.Before(limit); {
		switch {
		case !s.matchesDay(t):
			t = t.Truncate(24*time.Hour).AddDate(0, 0, 1)
		case s.Matches(t):
			return t
		default:
			t = t.Add(time.Minute)
		}
	}
	return time.Time{}
}
