package jq

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// broken gives seconds as "broken down time": year, month from 0, day, hours,
// minutes, seconds, day of the week, day of the year.
func broken(v value) (value, error) {
	f, ok := number(v)
	if !ok {
		return nil, fail("gmtime() requires a number")
	}
	list := brokenDown(time.Unix(int64(math.Floor(f)), 0).UTC())
	list[5] = list[5].(float64) + f - math.Floor(f)
	return list, nil
}

func brokenDown(t time.Time) []any {
	return []any{float64(t.Year()), float64(t.Month() - 1), float64(t.Day()), float64(t.Hour()), float64(t.Minute()), float64(t.Second()),
		float64(t.Weekday()), float64(t.YearDay() - 1)}
}

// whenOf reads a number of seconds or a broken down time.
func whenOf(v value, who string) (time.Time, error) {
	if f, ok := number(v); ok && who != "mktime" {
		return time.Unix(int64(math.Floor(f)), 0).UTC(), nil
	}
	list, _ := v.([]any)
	if len(list) < 6 {
		if who == "mktime" {
			return time.Time{}, fail("mktime requires array of 6 numbers")
		}
		return time.Time{}, fail("%s requires parsed datetime inputs", who)
	}
	var n [6]int
	for i := range n {
		f, ok := number(list[i])
		if !ok {
			return time.Time{}, fail("%s requires parsed datetime inputs", who)
		}
		n[i] = whole(f)
	}
	return time.Date(n[0], time.Month(n[1]+1), n[2], n[3], n[4], n[5], 0, time.UTC), nil
}

// timeLayout makes Go's layout of strftime's.
func timeLayout(format string) string {
	return strings.NewReplacer("%Y", "2006", "%m", "01", "%d", "02", "%H", "15", "%M", "04", "%S", "05", "%Z", "MST", "%z", "-0700",
		"%b", "Jan", "%B", "January", "%a", "Mon", "%A", "Monday", "%y", "06", "%I", "03", "%p", "PM", "%e", "_2", "%j", "002",
		"%T", "15:04:05", "%F", "2006-01-02", "%R", "15:04", "%D", "01/02/06", "%c", "Mon Jan _2 15:04:05 2006").Replace(format)
}

func formatTime(t time.Time, format string) string {
	var b strings.Builder
	for i := 0; i < len(format); i++ {
		if format[i] != '%' || i+1 == len(format) {
			b.WriteByte(format[i])
			continue
		}
		i++
		switch piece := "%" + format[i:i+1]; piece {
		case "%s":
			b.WriteString(strconv.FormatInt(t.Unix(), 10))
		case "%%":
			b.WriteByte('%')
		default:
			b.WriteString(t.Format(timeLayout(piece)))
		}
	}
	return b.String()
}
