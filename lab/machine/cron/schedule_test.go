package cron

import (
	"fmt"
	"testing"
	"time"
)

func TestNext(t *testing.T) {
	monday := time.Date(2026, 11, 23, 12, 0, 0, 0, time.UTC)
	for text, want := range map[string]string{
		"0 */6 * * *":         "2026-11-23 18:00:00",
		"10-50/20 9,12 * * *": "2026-11-23 12:10:00",
		"0 3 * * 7":           "2026-11-29 03:00:00",
		"0 0 1 * WED":         "2026-11-25 00:00:00", // either day field
		"@yearly":             "2027-01-01 00:00:00",
		"0 0 30 feb *":        "0001-01-01 00:00:00",
		"*/0 * * * *":         "bad minute",
		"0 24 * * *":          "bad hour",
		"0 0 * * someday":     "bad day-of-week",
	} {
		t.Run(text, func(t *testing.T) {
			s, err := ParseSchedule(text)
			got := fmt.Sprint(err)
			if err == nil {
				got = s.Next(monday).Format(time.DateTime)
			}
			if got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}
