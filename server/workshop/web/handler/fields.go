package handler

import (
	"cmp"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/workshop"
)

func ReadNumbers(form url.Values, settings ...workshop.NumberSetting) (problem error) {
	for _, n := range settings {
		if !form.Has(n.Field) {
			continue
		}
		value, err := strconv.Atoi(cmp.Or(strings.TrimSpace(form.Get(n.Field)), "0"))
		if *n.Value = value; err != nil || value < 0 || value > n.Max {
			problem = cmp.Or(problem, n.OutOfRange())
		}
	}
	return problem
}

func ReadDates(form url.Values, opens, due, closes *time.Time) error {
	read := func(field string, date *time.Time) error {
		value, err := ReadTime(form.Get(field))
		if err != nil {
			return workshop.InField(field, fmt.Errorf("%s: %w", field, err))
		}
		// The form has no seconds. Saving it unchanged must not move a deadline.
		if !value.Equal(date.Truncate(time.Minute)) {
			*date = value
		}
		return nil
	}
	return cmp.Or(read("opens", opens), read("due", due), read("closes", closes))
}

// ReadTime parses a form field. The page's script sends RFC 3339; without the script, times are in UTC.
func ReadTime(text string) (time.Time, error) {
	if text = strings.TrimSpace(text); text == "" {
		return time.Time{}, nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04"} {
		if t, err := time.Parse(layout, text); err == nil && t.Year() > 1970 {
			return t, nil
		}
	}
	return time.Time{}, workshop.Invalid("expected a date after 1970 and a time, not %q", text)
}
