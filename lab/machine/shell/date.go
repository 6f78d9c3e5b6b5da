package shell

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
)

// dateUtility shows the virtual wall clock, or another time: date [-u] [-d TEXT | -s TEXT | -r FILE] [-I[WHAT]] [+FORMAT].
func dateUtility(p *Process) int {
	format, args := "%a %b %e %H:%M:%S UTC %Y", []string{}
	iso := map[string]string{"": "%F", "date": "%F", "hours": "%FT%H+00:00", "minutes": "%FT%H:%M+00:00", "seconds": "%FT%T+00:00", "ns": "%FT%T,%N+00:00"}
	for _, arg := range p.Args[1:] {
		what, found := strings.CutPrefix(arg, "--iso-8601")
		if !found {
			what, found = strings.CutPrefix(arg, "-I")
		}
		rfc, is3339 := strings.CutPrefix(arg, "--rfc-3339=")
		switch {
		case found && iso[strings.TrimPrefix(what, "=")] != "":
			format = iso[strings.TrimPrefix(what, "=")]
		case is3339 && iso[rfc] != "":
			format = strings.ReplaceAll(strings.ReplaceAll(iso[rfc], "T", " "), " ,", ",")
			format = strings.ReplaceAll(format, "% ", "%T")
		default:
			args = append(args, arg)
		}
	}
	o, args, err := parseOptions(args, "uR", "dsr", "d=date", "u=utc", "u=universal", "R=rfc-email", "s=set", "r=reference")
	if err != nil {
		return p.Fail("%v", err)
	}
	when := p.Now().UTC()
	if text, ok := o.value('d'); ok {
		if when, err = parseDate(text, when); err != nil {
			return p.Fail("invalid date ‘%s’", text)
		}
	}
	if name, ok := o.value('r'); ok {
		entry, err := p.FS.Stat(p.Path(name))
		if err != nil {
			return p.Fail("%s: %s", name, files.Reason(err))
		}
		when = entry.Time.UTC()
	}
	if text, ok := o.value('s'); ok {
		set := p.runner.shell.config.SetClock
		if set == nil || p.User() != root {
			return p.Fail("cannot set date: Operation not permitted (use lab wait to advance simulated time)")
		}
		if when, err = parseDate(text, when); err != nil {
			return p.Fail("invalid date ‘%s’", text)
		}
		if err := set(p.Host, when); err != nil {
			return p.Fail("cannot set date: %s", files.Reason(err))
		}
		p.Changed(event.ChangedClock, "")
		p.Notice("Kubernetes objects keep the true time: the lab does not simulate a wrong clock in their timestamps")
	}
	if o.has('R') {
		format = "%a, %d %b %Y %T +0000"
	}
	if len(args) > 0 {
		if !strings.HasPrefix(args[0], "+") {
			return p.Fail("invalid date ‘%s’", args[0])
		}
		format = args[0][1:]
	}
	fmt.Fprintln(p.Stdout, strftime(when, format))
	return 0
}

// parseDate reads what date -d reads: times of many forms, and spans before or after them.
func parseDate(text string, now time.Time) (time.Time, error) {
	if s, ok := strings.CutPrefix(text, "@"); ok {
		n, err := strconv.ParseFloat(s, 64)
		return time.UnixMilli(int64(n * 1000)).UTC(), err
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05", "2006-01-02T15:04", "2006-01-02T15:04:05-0700", time.RFC1123, time.RFC1123Z} {
		if t, err := time.Parse(layout, text); err == nil {
			return t.UTC(), nil
		}
	}
	d := &dateReader{at: now, words: strings.Fields(strings.ToLower(strings.ReplaceAll(text, ",", " ")))}
	for len(d.words) > 0 {
		if !d.next() {
			return now, fmt.Errorf("invalid date")
		}
	}
	t := d.at
	if d.dated && !d.timed {
		t = time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC)
	}
	return t.AddDate(d.years, d.months, d.days).Add(d.more - d.zone), nil
}

type dateReader struct {
	words               []string
	at                  time.Time
	dated, timed        bool
	years, months, days int
	more, zone          time.Duration
}

// next reads one item: a date, a time, a zone or a span.
func (d *dateReader) next() bool {
	word := d.words[0]
	d.words = d.words[1:]
	switch word {
	case "now", "today", "utc", "gmt", "z", "and", "of":
		return true
	case "yesterday":
		d.days--
		return true
	case "tomorrow":
		d.days++
		return true
	case "midnight":
		d.dated = true
		return true
	case "noon":
		d.clock(12, 0, 0)
		return true
	case "next", "last", "a", "an":
		return len(d.words) > 0 && d.span(map[string]int{"last": -1}[word]|1, "")
	}
	for _, layout := range []string{"2006-01-02", "01/02/2006", "2006/01/02", "20060102"} {
		if t, err := time.Parse(layout, word); err == nil {
			d.day(t.Year(), t.Month(), t.Day())
			return true
		}
	}
	for _, layout := range []string{"15:04:05", "15:04", "3pm", "3:04pm", "15:04:05.999999999"} {
		if t, err := time.Parse(layout, word); err == nil {
			d.clock(t.Hour(), t.Minute(), t.Second())
			return true
		}
	}
	if t, err := time.Parse("-0700", word); err == nil && len(word) == 5 && d.timed {
		_, offset := t.Zone()
		d.zone = time.Duration(offset) * time.Second
		return true
	}
	if month := monthOf(word); month > 0 {
		return d.month(month)
	}
	if weekday := strings.Index("sunmontuewedthufrisat", word[:min(3, len(word))]); weekday >= 0 && weekday%3 == 0 && len(word) > 2 {
		if d.dated || len(d.words) > 1 && monthOf(d.words[0]) > 0 {
			return true // Thu Dec 17 …
		}
		d.days += (weekday/3 - int(d.at.Weekday()) + 7) % 7
		d.dated = true
		return true
	}
	if d.timed && len(word) < 4 && (word[0] == '+' || word[0] == '-') && d.zone == 0 { // 22:00 +3 is a zone
		if n, err := strconv.Atoi(word); err == nil {
			d.zone = time.Duration(n) * time.Hour
			return true
		}
	}
	digits := strings.TrimRight(word, "abcdefghijklmnopqrstuvwxyz")
	n, err := strconv.Atoi(strings.TrimPrefix(digits, "+"))
	if digits == "" {
		n, err = 1, nil // 22:00 +3 hours: an hour more
	}
	if err != nil {
		return false
	}
	unit := word[len(digits):]
	if unit == "" && len(d.words) > 0 {
		if month := monthOf(d.words[0]); month > 0 { // 17 Dec 2026
			d.words[0] = strconv.Itoa(n)
			return d.month(month)
		}
	}
	return d.span(n, unit)
}

func monthOf(word string) time.Month {
	if len(word) < 3 {
		return 0
	}
	at := strings.Index("janfebmaraprmayjunjulaugsepoctnovdec", word[:3])
	if at < 0 || at%3 != 0 {
		return 0
	}
	return time.Month(at/3 + 1)
}

func (d *dateReader) day(year int, month time.Month, day int) {
	d.at = time.Date(year, month, day, d.at.Hour(), d.at.Minute(), d.at.Second(), 0, time.UTC)
	d.dated = true
}

func (d *dateReader) clock(hour, minute, second int) {
	d.at = time.Date(d.at.Year(), d.at.Month(), d.at.Day(), hour, minute, second, 0, time.UTC)
	d.timed = true
}

// month reads the day behind a month, and a year if one follows at once or after the time.
func (d *dateReader) month(month time.Month) bool {
	if len(d.words) == 0 {
		return false
	}
	day, err := strconv.Atoi(d.words[0])
	if err != nil || day < 1 || day > 31 {
		return false
	}
	d.words = d.words[1:]
	year := d.at.Year()
	for i := 0; i < min(3, len(d.words)); i++ {
		if n, err := strconv.Atoi(d.words[i]); err == nil && len(d.words[i]) == 4 {
			year = n
			d.words = append(append([]string{}, d.words[:i]...), d.words[i+1:]...)
			break
		}
	}
	d.day(year, month, day)
	return true
}

// span adds so many of a unit; "ago" turns it round.
func (d *dateReader) span(n int, unit string) bool {
	if unit == "" {
		if len(d.words) == 0 {
			return false
		}
		unit, d.words = d.words[0], d.words[1:]
	}
	if len(d.words) > 0 && d.words[0] == "ago" {
		n, d.words = -n, d.words[1:]
	}
	switch strings.TrimSuffix(unit, "s") {
	case "sec", "second":
		d.more += time.Duration(n) * time.Second
	case "min", "minute":
		d.more += time.Duration(n) * time.Minute
	case "hour":
		d.more += time.Duration(n) * time.Hour
	case "day":
		d.days += n
	case "week":
		d.days += 7 * n
	case "fortnight":
		d.days += 14 * n
	case "month":
		d.months += n
	case "year":
		d.years += n
	default:
		return false
	}
	return true
}

// strftime formats a time by date's % sequences.
func strftime(t time.Time, format string) string {
	var out strings.Builder
	for i := 0; i < len(format); i++ {
		if format[i] != '%' || i+1 == len(format) {
			out.WriteByte(format[i])
			continue
		}
		i++
		digits := ""
		for strings.IndexByte("123456789-_0^:", format[i]) >= 0 && i+1 < len(format) {
			digits += string(format[i])
			i++
		}
		text := strftimeOne(t, format[i], digits)
		switch {
		case strings.HasPrefix(digits, "-"):
			if text = strings.TrimLeft(text, "0 "); text == "" {
				text = "0"
			}
		case digits == "^":
			text = strings.ToUpper(text)
		case digits == ":":
			text = strings.Replace(text, "+0000", "+00:00", 1)
		}
		out.WriteString(text)
	}
	return out.String()
}

func strftimeOne(t time.Time, letter byte, digits string) string {
	layouts := map[byte]string{
		'a': "Mon", 'A': "Monday", 'b': "Jan", 'h': "Jan", 'B': "January", 'c': "Mon Jan _2 15:04:05 2006", 'd': "02", 'D': "01/02/06", 'x': "01/02/06",
		'e': "_2", 'F': "2006-01-02", 'H': "15", 'I': "03", 'j': "002", 'm': "01", 'M': "04", 'p': "PM", 'R': "15:04", 'r': "03:04:05 PM",
		'S': "05", 'T': "15:04:05", 'X': "15:04:05", 'y': "06", 'Y': "2006", 'z': "-0700", 'Z': "MST",
	}
	switch letter {
	case 's':
		return strconv.FormatInt(t.Unix(), 10)
	case 'N':
		n := 9
		if d, err := strconv.Atoi(digits); err == nil && d > 0 {
			n = min(9, d)
		}
		return fmt.Sprintf("%09d", t.Nanosecond())[:n]
	case 'u':
		return strconv.Itoa((int(t.Weekday())+6)%7 + 1)
	case 'w':
		return strconv.Itoa(int(t.Weekday()))
	case 'C':
		return strconv.Itoa(t.Year() / 100)
	case 'V', 'G', 'U':
		year, week := t.ISOWeek()
		if letter == 'G' {
			return strconv.Itoa(year)
		}
		return fmt.Sprintf("%02d", week)
	case 'k', 'l':
		hour := t.Hour()
		if letter == 'l' {
			hour = (hour+11)%12 + 1
		}
		return fmt.Sprintf("%2d", hour)
	case 'n':
		return "\n"
	case 't':
		return "\t"
	case '%':
		return "%"
	}
	if layout, ok := layouts[letter]; ok {
		return t.Format(layout)
	}
	return "%" + string(letter)
}
