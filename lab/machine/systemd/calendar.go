package systemd

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// calendar is a parsed OnCalendar= expression, in UTC. Each field lists its values in ascending order.
type calendar struct {
	weekdays, years, months, days, hours, minutes, seconds []int
}

var calendarShorthands = map[string]string{
	"minutely": "*:*", "hourly": "*:0", "daily": "0:0", "weekly": "mon", "monthly": "*-1", "yearly": "1-1",
	"annually": "1-1", "quarterly": "1,4,7,10-1", "semiannually": "1,7-1",
}

// parseCalendar parses "[WEEKDAYS] [[YEAR-]MONTH-DAY] [HOUR:MINUTE[:SECOND]]". It returns nil if the text is invalid.
func parseCalendar(text string) *calendar {
	text = strings.TrimSuffix(strings.ToLower(text), " utc")
	weekdays, date, clock := "*", []string{"*", "*"}, []string{"0", "0"}
	words := strings.Fields(cmp.Or(calendarShorthands[text], text))
	for i, word := range words {
		switch {
		case i == 0 && word[0] >= 'a':
			weekdays = strings.ReplaceAll(strings.TrimSuffix(word, ","), "-", "..")
		case i == len(words)-1 && strings.Contains(word, ":"):
			clock = strings.Split(word, ":")
		case i < 2 && strings.Contains(word, "-"):
			date = strings.Split(word, "-")
		default:
			return nil
		}
	}
	for n := 1; n <= 7; n++ {
		name := strings.ToLower(time.Weekday(n % 7).String())
		weekdays = strings.ReplaceAll(strings.ReplaceAll(weekdays, name, name[:3]), name[:3], strconv.Itoa(n))
	}
	valid := len(words) > 0 && len(date) <= 3 && len(clock) <= 3
	field := func(text string, low, high int) []int {
		values := parseCalendarField(text, low, high)
		valid = valid && values != nil
		return values
	}
	date, clock = append([]string{"*"}, date...)[len(date)-2:], append(clock, "0")
	c := &calendar{
		weekdays: field(weekdays, 1, 7),
		years:    field(date[0], 1970, 2199), months: field(date[1], 1, 12), days: field(date[2], 1, 31),
		hours: field(clock[0], 0, 23), minutes: field(clock[1], 0, 59), seconds: field(clock[2], 0, 59),
	}
	if !valid {
		return nil
	}
	return c
}

// parseCalendarField parses "*" or a list of FIRST[..LAST][/STEP]. Unlike cron, systemd does not accept */STEP.
func parseCalendarField(text string, low, high int) (values []int) {
	if text == "*" {
		text = strconv.Itoa(low) + "/1"
	}
	for item := range strings.SplitSeq(text, ",") {
		item, every, repeats := strings.Cut(item, "/")
		from, to, _ := strings.Cut(item, "..")
		if repeats {
			to = cmp.Or(to, strconv.Itoa(high))
		}
		first, firstErr := strconv.Atoi(from)
		last, lastErr := strconv.Atoi(cmp.Or(to, from))
		step, stepErr := strconv.Atoi(cmp.Or(every, "1"))
		if cmp.Or(firstErr, lastErr, stepErr) != nil || first < low || last < first || last > high || step < 1 || step > high {
			return nil
		}
		for ; first <= last; first += step {
			values = append(values, first)
		}
	}
	slices.Sort(values)
	return slices.Compact(values)
}

// next returns the first matching time after t, or the zero time if there is none.
func (c *calendar) next(t time.Time) time.Time {
	t = t.UTC().Truncate(time.Second).Add(time.Second)
	for t.Year() <= c.years[len(c.years)-1] {
		step := time.Second
		switch {
		case !slices.Contains(c.months, int(t.Month())) || !slices.Contains(c.years, t.Year()):
			t = time.Date(t.Year(), t.Month()+1, 1, 0, 0, 0, 0, time.UTC)
			continue
		case !slices.Contains(c.days, t.Day()) || !slices.Contains(c.weekdays, cmp.Or(int(t.Weekday()), 7)):
			step = day
		case !slices.Contains(c.hours, t.Hour()):
			step = time.Hour
		case !slices.Contains(c.minutes, t.Minute()):
			step = time.Minute
		case slices.Contains(c.seconds, t.Second()):
			return t
		}
		t = t.Truncate(step).Add(step)
	}
	return time.Time{}
}
