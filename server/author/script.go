package author

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// maxStoppedSeconds bounds a command that the author interrupted or left running.
const maxStoppedSeconds = 30

// action is a command of a script, and the seconds to wait after it.
type action struct {
	*command
	wait int
}

// scriptWriter turns the commands of several terminals into consecutive scripts. Each script, and each visit to another
// machine, is a new shell, so it repeats the definitions that it needs.
type scriptWriter struct {
	home    place
	defined map[string][]definition // by host
}

// write returns a script. In a setup, a command that failed in the run may fail.
func (w *scriptWriter) write(actions []action, setup bool) string {
	inherited, dir, script := w.defined[w.home.host], w.home.dir, ""
	for len(actions) > 0 {
		host, n := cmp.Or(actions[0].at.host, w.home.host), 1
		for n < len(actions) && cmp.Or(actions[n].at.host, w.home.host) == host && actions[n-1].code != 255 {
			n++
		}
		if host == w.home.host {
			script += w.lines(actions[:n], host, &dir, setup)
		} else {
			earlier, remoteDir := w.defined[host], w.home.dir
			script += overSSH(host, withDefinitions(earlier, w.lines(actions[:n], host, &remoteDir, setup)))
		}
		script += sleep(actions[n-1].wait)
		actions = actions[n:]
	}
	return withDefinitions(inherited, script)
}

// lines returns commands for one shell, which is in dir, without the last wait.
func (w *scriptWriter) lines(actions []action, host string, dir *string, setup bool) (text string) {
	for i, a := range actions {
		if i > 0 {
			text += sleep(actions[i-1].wait)
		}
		if a.at.dir != "" && a.at.dir != *dir {
			text += "cd " + quote(a.at.dir) + "\n"
		}
		*dir = cmp.Or(a.after.dir, *dir)
		text += a.line(setup)
		w.defined[host] = append(w.defined[host], a.definitions()...)
	}
	return text
}

func (c *command) seconds() int {
	seconds := int(min((c.ended-c.began+second/2)/second, 1<<30))
	if c.stopped {
		return min(max(seconds, 1), maxStoppedSeconds)
	}
	return seconds
}

func (c *command) line(setup bool) string {
	text, tolerated := cmp.Or(c.simple(), "{ "+c.text+"\n}"), ""
	if c.stopped {
		text = fmt.Sprintf("timeout %d %s", c.seconds(), cmp.Or(c.simple(), "bash -c "+quote(c.text)))
	}
	if setup && (c.code != 0 || c.stopped) {
		tolerated = " || true"
	}
	switch {
	case c.input != "":
		return hereDocument(text, tolerated, c.input)
	case c.stopped || tolerated != "":
		return text + tolerated + "\n"
	}
	return c.text + "\n"
}

func withDefinitions(earlier []definition, script string) string {
	for _, d := range slices.Backward(earlier) {
		used := func(name string) bool {
			return regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `\b`).MatchString(script)
		}
		if script != "" && (d.names == nil || slices.ContainsFunc(d.names, used)) {
			script = d.text + "\n" + script
		}
	}
	return script
}

func overSSH(host, script string) string {
	if line := strings.TrimSuffix(script, "\n"); !strings.ContainsAny(line, "\n'") {
		return "ssh " + host + " '" + line + "'\n"
	}
	return hereDocument("ssh "+host, "", script)
}

func hereDocument(command, rest, body string) string {
	end := "END"
	for n := 2; strings.Contains(body, end); n++ {
		end = fmt.Sprint("END", n)
	}
	return fmt.Sprintf("%s <<'%s'%s\n%s%[2]s\n", command, end, rest, body)
}

func sleep(seconds int) string {
	if seconds == 0 {
		return ""
	}
	return fmt.Sprintf("sleep %d\n", seconds)
}

func quote(text string) string {
	quoted, _ := syntax.Quote(strings.ReplaceAll(text, "\x00", ""), syntax.LangBash) // fails only for that byte
	return quoted
}
