package systemd

//lint:file-ignore ST1005 journalctl's own words

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/machine/shell"
)

// journalKept is how many lines a machine remembers.
const journalKept = 2000

// journal has a lock of its own: programs write to it with others held.
type journal struct {
	mu    sync.Mutex
	lines []entry
	past  int
	boot  int // how many times the machine has lost power
}

type entry struct {
	when                time.Time
	ident, unit, text   string
	pid, priority, boot int
}

// Syslog priorities. The output of a service is always priorityInfo.
const (
	priorityError   = 3
	priorityWarning = 4
	priorityInfo    = 6
)

var priorityNames = []string{"emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"}

// Log writes a line to the journal.
func (m *Manager) Log(ident string, pid int, unit, text string) { m.log(ident, pid, unit, text) }

func (m *Manager) log(ident string, pid int, unit, text string) {
	m.journal.add(entry{when: m.now(), ident: ident, unit: unit, text: text, pid: pid, priority: priorityInfo})
}

func (j *journal) nextBoot() {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.boot++
}

func (j *journal) add(e entry) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if len(j.lines) == journalKept {
		j.lines = j.lines[1:]
		j.past++
	}
	e.boot = j.boot
	j.lines = append(j.lines, e)
}

// from gives the lines since the n-th, and how many there have been.
func (j *journal) from(n int) ([]entry, int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clone(j.lines[min(max(n-j.past, 0), len(j.lines)):]), j.past + len(j.lines)
}

// Journalctl is the command.
func (m *Manager) Journalctl(p *shell.Process) int {
	given, rest, err := shell.ParseOptionLists(p.Args[1:], []string{"unit"},
		"disk-usage", "rotate", "vacuum-size=", "vacuum-time=",
		"unit,u=", "follow,f", "lines,n=", "no-pager", "pager-end,e", "catalog,x", "reverse,r", "since,S=", "until,U=",
		"boot,b", "output,o=", "priority,p=", "grep,g=", "identifier,t=", "dmesg,k",
		"no-hostname", "quiet,q", "all,a", "no-full", "full,l", "utc", "help,h")
	if err != nil {
		return p.Fail("%v", err)
	}
	if given.Has("help") {
		fmt.Fprintln(p.Stdout, "journalctl [-u UNIT] [-f] [-n LINES] [-r] [--since TIME] [--until TIME] [-o short|cat|json] [-g TEXT]   the logs of this machine's services")
		return 0
	}
	if given.Has("disk-usage") || given.Has("rotate") || given.Has("vacuum-size") || given.Has("vacuum-time") {
		fmt.Fprintln(p.Stderr, "journalctl: the lab does not simulate journal files; the journal takes no disk space")
		return 0
	}
	if form := cmp.Or(given["output"], "short"); !listed("short cat json", form) {
		fmt.Fprintln(p.Stderr, "journalctl: the lab does not simulate -o", form)
	}
	if len(rest) > 0 {
		return p.Fail("Failed to add match '%s': Invalid argument", rest[0])
	}
	wanted, err := m.journal.filter(given, p.Now())
	if err != nil {
		return p.Fail("%v", err)
	}
	all, seen := m.journal.from(0)
	all = slices.DeleteFunc(all, func(e entry) bool { return !wanted(e) })
	most := len(all)
	if given.Has("follow") {
		most = 10
	}
	if text, ok := given["lines"]; ok && text != "all" {
		if most, err = strconv.Atoi(strings.TrimPrefix(text, "+")); err != nil {
			return p.Fail("Failed to parse lines '%s'", text)
		}
	}
	all = all[max(0, len(all)-max(0, most)):]
	if given.Has("reverse") {
		slices.Reverse(all)
	}
	if len(all) == 0 && !given.Has("follow") && !given.Has("quiet") {
		fmt.Fprintln(p.Stdout, "-- No entries --")
		return 0
	}
	for {
		for _, e := range all {
			fmt.Fprintln(p.Stdout, e.format(given["output"], m.machine.Name()))
		}
		if !given.Has("follow") || p.Sleep(100*time.Millisecond) != nil {
			return 0
		}
		all, seen = m.journal.from(seen)
		all = slices.DeleteFunc(all, func(e entry) bool { return !wanted(e) })
	}
}

// filter returns a function that selects the entries that the options of journalctl ask for.
func (j *journal) filter(given shell.OptionSet, now time.Time) (func(entry) bool, error) {
	since, sinceErr := instant(given["since"], now)
	until, untilErr := instant(given["until"], now)
	level := cmp.Or(given["priority"], "debug")
	priority, err := strconv.Atoi(level)
	if err != nil {
		if priority = slices.Index(priorityNames, level); priority < 0 {
			return nil, fmt.Errorf("Unknown log level %s", level)
		}
	}
	expression := given["grep"]
	if expression == strings.ToLower(expression) {
		expression = "(?i)" + expression
	}
	pattern, patternErr := regexp.Compile(expression)
	units, ident := strings.Split(given["unit"], ","), given["identifier"]
	if given.Has("dmesg") {
		ident = "kernel"
	}
	j.mu.Lock()
	boot := j.boot
	j.mu.Unlock()
	return func(e entry) bool {
		return (given["unit"] == "" || matchesAny(units, e.unit, ".service")) && (ident == "" || e.ident == ident) &&
			!e.when.Before(since) && (until.IsZero() || !e.when.After(until)) &&
			e.priority <= priority && (!given.Has("boot") || e.boot == boot) && pattern.MatchString(e.text)
	}, cmp.Or(sinceErr, untilErr, patternErr)
}

func (e entry) format(form, host string) string {
	switch form {
	case "cat":
		return e.text
	case "json":
		b, _ := json.Marshal(map[string]string{ // strings cannot fail
			"__REALTIME_TIMESTAMP": fmt.Sprint(e.when.UnixMicro()), "_HOSTNAME": host, "SYSLOG_IDENTIFIER": e.ident, "_PID": fmt.Sprint(e.pid),
			"_SYSTEMD_UNIT": e.unit, "MESSAGE": e.text,
		})
		return string(b)
	}
	source := e.ident
	if source != "kernel" {
		source += fmt.Sprintf("[%d]", e.pid)
	}
	return fmt.Sprintf("%s %s %s: %s", e.when.UTC().Format("Jan 02 15:04:05"), host, source, e.text)
}

// instant reads a time as journalctl does: a date, a time of today, "10 min ago", -1h.
func instant(text string, now time.Time) (time.Time, error) {
	now = now.UTC()
	midnight := now.Truncate(24 * time.Hour)
	switch text {
	case "":
		return time.Time{}, nil
	case "now":
		return now, nil
	case "today":
		return midnight, nil
	case "yesterday":
		return midnight.AddDate(0, 0, -1), nil
	}
	for _, form := range []string{time.DateTime, "2006-01-02 15:04", time.DateOnly} {
		if t, err := time.Parse(form, text); err == nil {
			return t, nil
		}
	}
	for _, form := range []string{time.TimeOnly, "15:04"} {
		if t, err := time.Parse(form, text); err == nil {
			return midnight.Add(time.Duration(t.Hour())*time.Hour + time.Duration(t.Minute())*time.Minute + time.Duration(t.Second())*time.Second), nil
		}
	}
	back, ago := strings.CutSuffix(text, " ago")
	if minus, ok := strings.CutPrefix(back, "-"); ok {
		back, ago = minus, true
	}
	digits := strings.TrimRight(back, "abcdefghijklmnopqrstuvwxyz ")
	n, err := strconv.Atoi(digits)
	unit := strings.TrimSpace(back[len(digits):])
	for prefix, d := range map[string]time.Duration{"s": time.Second, "m": time.Minute, "h": time.Hour, "d": 24 * time.Hour} {
		if ago && err == nil && strings.HasPrefix(unit, prefix) {
			return now.Add(-time.Duration(n) * d), nil
		}
	}
	return time.Time{}, fmt.Errorf("Failed to parse timestamp: %s", text)
}
