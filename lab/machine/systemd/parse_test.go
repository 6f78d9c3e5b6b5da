package systemd

import (
	"strings"
	"testing"
	"time"
)

func TestCalendar(t *testing.T) {
	monday := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	for expression, want := range map[string]string{
		"hourly":               "Mon 2026-11-23 13:00:00 UTC",
		"quarterly":            "Fri 2027-01-01 00:00:00 UTC",
		"*:0/15":               "Mon 2026-11-23 12:15:00 UTC",
		"*-*-* 00/6:00:00 UTC": "Mon 2026-11-23 18:00:00 UTC",
		"Sat..Sunday 3:30":     "Sat 2026-11-28 03:30:00 UTC",
		"Sun *-*-1..7 02:00":   "Sun 2026-12-06 02:00:00 UTC",
		"*-02-29":              "Tue 2028-02-29 00:00:00 UTC",
		"*-02-30":              "",
		"*:*/5":                "invalid",
		"0 2 * * *":            "invalid",
		"24:00":                "invalid",
		"nightly":              "invalid",
		"-":                    "invalid",
	} {
		t.Run(expression, func(t *testing.T) {
			got := "invalid"
			if c := parseCalendar(expression); c != nil {
				got = timestamp(c.next(monday))
			}
			if got != want {
				t.Errorf("next elapse is %q, want %q", got, want)
			}
		})
	}
}

func TestSpans(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"5": 5 * time.Second, "1h 30min": 90 * time.Minute, "1.5 d": 36 * time.Hour, "9999y": forever,
		"soon": 0, "5 parsecs": 0, "-1": 0,
	} {
		if got, ok := parseSpan(text); got != want || ok != (want != 0) {
			t.Errorf("parseSpan(%q) = %v, %t; want %v", text, got, ok, want)
		}
	}
}

func TestDropIns(t *testing.T) {
	for name, c := range map[string]struct {
		dropIn, warning string
		invalid         bool
	}{
		"replaced command": {"[Service]\nExecStart=\nExecStart=/bin/b", "", false},
		"second command":   {"[Service]\nExecStart=/bin/b", "more than one ExecStart=", true},
		"no command":       {"[Service]\nExecStart=", "has no ExecStart=", true},
		"wrong section":    {"[Unit]\nRestart=always", "Unknown key name 'Restart'", false},
		"bad value":        {"[Service]\nRestart=yes", "Failed to parse Restart=", false},
		"lost backslash":   {"[Service]\n--name a", "Missing '='", false},
	} {
		t.Run(name, func(t *testing.T) {
			got := parseConfig("a.service", "host", []source{{text: "[Service]\nExecStart=/bin/a"}, {text: c.dropIn}})
			warnings := strings.Join(got.warnings, "\n")
			if got.invalid != c.invalid || !strings.Contains(warnings, c.warning) || c.warning == "" && warnings != "" {
				t.Errorf("invalid is %t with warnings %q, want %t with %q", got.invalid, warnings, c.invalid, c.warning)
			}
		})
	}
}
