package author

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
)

// seeEdit turns an editor session into the editor's input. It keeps only the changed lines, because the rest of a file
// may depend on the seed. That also works for `kubectl edit`, which has no file to overwrite.
func (c *command) seeEdit(e *event.Event) {
	switch {
	case e.What != "" && c.editing == nil:
		c.editing, c.lost = e, "your changes, because the editor was still open"
	case e.What != "":
	case c.editing == nil:
		c.input, c.lost = c.input+"q\n", "your changes, because the file is too large"
	default:
		switch {
		case e.Key == "":
			c.input += "q\n"
		case e.Key == c.editing.Path:
			c.input += edits(c.editing.Text, e.Value) + "wq\n"
		default:
			c.input += edits(c.editing.Text, e.Value) + "wq " + e.Key + "\n"
		}
		c.editing, c.lost, c.stopped = nil, "", false
	}
}

// plainText needs no escaping in a substitution, except for dots.
var plainText = regexp.MustCompile(`^[\w /:=,."'-]+$`)

// edits returns the ex commands that turn one text into another. They go upward, so that line numbers stay valid.
func edits(before, after string) string {
	var out strings.Builder
	hunks(slices.Collect(strings.Lines(before)), slices.Collect(strings.Lines(after)), 0, func(at int, old, now []string) {
		if len(old) == 1 && len(now) == 1 {
			from, to := strings.TrimSpace(old[0]), strings.TrimSpace(now[0])
			if plainText.MatchString(from) && plainText.MatchString(to) && strings.Replace(old[0], from, to, 1) == now[0] &&
				strings.Count(before, from) == 1 && strings.Count(after, from) == strings.Count(to, from) {
				fmt.Fprintf(&out, "%%s#%s#%s#\n", strings.ReplaceAll(from, ".", `\.`), to)
				return
			}
		}
		switch {
		case len(now) == 0:
			fmt.Fprintf(&out, "%d,%dd\n", at+1, at+len(old))
			return
		case len(old) == 0:
			fmt.Fprintf(&out, "%da\n", at)
		default:
			fmt.Fprintf(&out, "%d,%dc\n", at+1, at+len(old))
		}
		unescape := ""
		for i, line := range now {
			if line == ".\n" { // it would end the input
				line, unescape = "_.\n", unescape+fmt.Sprintf("%ds/_//\n", at+i+1)
			}
			out.WriteString(line)
		}
		out.WriteString(".\n" + unescape)
	})
	return out.String()
}

// hunks reports the differences from the last to the first. at is the number of lines before old.
func hunks(old, now []string, at int, report func(at int, old, now []string)) {
	for len(old) > 0 && len(now) > 0 && old[0] == now[0] {
		old, now, at = old[1:], now[1:], at+1
	}
	for len(old) > 0 && len(now) > 0 && old[len(old)-1] == now[len(now)-1] {
		old, now = old[:len(old)-1], now[:len(now)-1]
	}
	for i, line := range old {
		if j := slices.Index(now, line); j >= 0 && !slices.Contains(now[j+1:], line) && !slices.Contains(old[i+1:], line) {
			hunks(old[i:], now[j:], at+i, report)
			old, now = old[:i], now[:j]
			break
		}
	}
	if len(old)+len(now) > 0 {
		report(at, old, now)
	}
}
