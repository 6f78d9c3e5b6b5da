package explain

import (
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/recording"
)

// This file describes one entry of the journal, with its old and new values.

// maxLines bounds the removed lines, and the added lines, that are shown of one change.
const maxLines = 3

// describeChange returns a predicate for the command that made a change. together has that command's other changes.
func describeChange(e *changes.Entry, together []changes.Entry) string {
	where := ""
	if e.Host != "" && e.Host != recording.Workstation {
		where = " on " + e.Host
	}
	switch e.Kind {
	case changes.Started:
		return "requested a start of " + code(e.Name) + where
	case changes.Stopped:
		return "stopped " + code(e.Name) + where
	case changes.Powered:
		return "rebooted or powered off " + e.Host
	case changes.Clock:
		return "set the clock of " + e.Host
	case changes.Wiped:
		return "deleted the data of " + e.Host
	case changes.Restored:
		return "restored a snapshot to " + code(e.Name) + where
	case changes.Auth:
		return either(e.New.Exists, "enabled", "disabled") + " authentication"
	case changes.Alarm:
		return either(e.New.Exists, "raised", "disarmed") + " the " + e.Name + " alarm"
	case changes.Downgrade:
		return either(e.New.Exists, "enabled", "canceled") + " the downgrade to " + e.Old.Text + e.New.Text
	case changes.Network:
		return either(e.New.Exists, "added ", "removed ") + e.Name + where
	case changes.Flags:
		return "changed the flags of " + e.Host + ": " + lineDifference(e.Old.Text, e.New.Text)
	case changes.Variable:
		if e.Name == "HOSTNAME" && e.Old.Exists && e.New.Exists && !strings.Contains(e.By.Command, "HOSTNAME") {
			return "moved this terminal from " + code(e.Old.Text) + " to " + code(e.New.Text)
		}
		return describeSingleValue(e, either(e.Name == "PWD", "the working directory", code(e.Name)), "set", "unset")
	case changes.Key:
		return describeSingleValue(e, "the key "+code(e.Name), "created", "deleted")
	case changes.Lease:
		return describeSingleValue(e, "the lease "+code(e.Name), "granted", "revoked")
	case changes.Member:
		return describeSingleValue(e, "the member "+code(e.Name), "added", "removed")
	case changes.Object:
		name := code(e.Name)
		if e.Namespace != "" {
			name += " in the namespace " + code(e.Namespace)
		}
		return describeLines(e, name)
	case changes.File:
		if from, to := moveOf(e, together); from != "" {
			return "moved " + code(from) + " to " + code(to) + where
		}
		if e.Transient { // the other half of a move may have undone an earlier change
			return "moved or deleted " + code(e.Name) + where
		}
		return describeLines(e, code(e.Name)+where)
	}
	return describeLines(e, "the "+string(e.Kind)+" "+code(e.Name))
}

func either(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

// moveOf returns both paths if a change is one half of a move.
func moveOf(e *changes.Entry, together []changes.Entry) (from, to string) {
	moves := func(source, target *changes.Entry) bool {
		return source.Kind == target.Kind && source.Host == target.Host && source.At == target.At &&
			!source.New.Exists && !target.Old.Exists && source.Old == target.New
	}
	for i := range together {
		if other := &together[i]; moves(e, other) {
			return e.Name, other.Name
		} else if moves(other, e) {
			return other.Name, e.Name
		}
	}
	return "", ""
}

// shown is code for a value that may be empty, or have spaces at its ends.
func shown(value string) string {
	if strings.TrimSpace(value) != value || value == "" {
		return code("'" + value + "'")
	}
	return code(value)
}

func describeSingleValue(e *changes.Entry, subject, create, remove string) string {
	describe := func(v changes.Value, other changes.Value) string {
		text := either(v.Digest != "", "a value that is not shown", shown(trimCommonStart(v.Text, other.Text)))
		if v.Attributes != "" {
			text += " (" + v.Attributes + ")"
		}
		return text
	}
	switch {
	case !e.Old.Exists:
		return create + " " + subject + either(e.Kind == changes.Variable, " to ", " with ") + describe(e.New, e.Old)
	case !e.New.Exists && e.Old.Digest != "":
		return remove + " " + subject
	case !e.New.Exists:
		return remove + " " + subject + ", which had " + describe(e.Old, e.New)
	}
	return "changed " + subject + " from " + describe(e.Old, e.New) + " to " + describe(e.New, e.Old)
}

func describeLines(e *changes.Entry, subject string) string {
	switch lines := changes.Lines(e.New.Text); {
	case !e.New.Exists:
		return "deleted " + subject
	case !e.Old.Exists && e.Kind != changes.Object && len(lines) > 0 && len(lines) <= maxLines:
		return "created " + subject + " with " + someLines(lines)
	case !e.Old.Exists:
		return "created " + subject
	case e.Old.Digest != e.New.Digest && e.Kind == changes.User:
		return "changed the password of " + subject
	case e.Old.Digest != e.New.Digest:
		return "changed the content of " + subject
	case e.Old.Text == e.New.Text:
		return "changed " + subject + " from " + e.Old.Attributes + " to " + e.New.Attributes
	}
	return "changed " + subject + ": " + lineDifference(e.Old.Text, e.New.Text)
}

// lineDifference describes the lines that only one of two texts has.
func lineDifference(before, after string) string {
	removed, added := changes.Difference(before, after)
	switch {
	case len(removed)+len(added) == 0:
		return "only the order of its lines, or its empty lines"
	case len(removed) == 0:
		return "added " + someLines(added)
	case len(added) == 0:
		return "removed " + someLines(removed)
	case len(removed) != len(added):
		return "removed " + someLines(removed) + ", and added " + someLines(added)
	}
	var pairs []string
	for i := range min(len(added), maxLines) {
		if strings.TrimSpace(removed[i]) == strings.TrimSpace(added[i]) {
			pairs = append(pairs, "the spaces around "+code(added[i])+" changed")
		} else if name, _, _ := strings.Cut(added[i], "-data: "); strings.HasPrefix(removed[i], name+"-data: ") {
			pairs = append(pairs, code(name+"-data")+" got another value") // a certificate or a key in a kubeconfig
		} else {
			from, to := trimCommonStart(removed[i], added[i]), trimCommonStart(added[i], removed[i])
			pairs = append(pairs, code(from)+" became "+code(to))
		}
	}
	if len(added) > maxLines {
		pairs = append(pairs, readable.Count(len(added)-maxLines, "more line")+" changed")
	}
	return readable.List(pairs)
}

func someLines(lines []string) string {
	var quoted []string
	for _, line := range lines[:min(len(lines), maxLines)] {
		quoted = append(quoted, code(line))
	}
	if len(lines) > maxLines {
		quoted = append(quoted, readable.Count(len(lines)-maxLines, "more line"))
	}
	return readable.List(quoted)
}

// trimCommonStart shortens what a long text shares with another, so that code does not cut out their difference.
func trimCommonStart(text, other string) string {
	const context = 40
	own, others := []rune(text), []rune(other)
	common := 0
	for common < min(len(own), len(others)) && own[common] == others[common] {
		common++
	}
	if common <= 2*context+1 {
		return text
	}
	return string(own[:context]) + "…" + string(own[common-context/2:])
}
