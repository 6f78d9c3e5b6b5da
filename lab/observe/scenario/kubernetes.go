package scenario

import (
	"regexp"
	"slices"
	"strings"
)

var (
	ofEtcd            = regexp.MustCompile(`\betcd(ctl|utl)\b`)
	componentStatuses = regexp.MustCompile(`\bget (cs|componentstatus)`)
	watches           = regexp.MustCompile(` (-w|--watch\S*)\b`)
	evictions         = regexp.MustCompile(`^evicting pod | evicted$`)
	randomly          = regexp.MustCompile(`^.*?<(rand|token)>`)
)

// kubernetesNormal is Normal for a recording of Kubernetes: what varies there, and for etcd's own
// tools what does in theirs. `kubectl get cs` prints its rows in any order, and what has random
// names stands in the order of these.
func (r *Rules) kubernetesNormal(cmd string, env map[string]string, o Output, captured *Captured) (normal Output, hits []string) {
	if ofEtcd.MatchString(cmd) {
		o, hits = r.Normal(cmd, env, o, captured)
	}
	stream := func(name, text string) string {
		text = captured.hide(text)
		for i := range r.kubernetes {
			if x := &r.kubernetes[i]; x.applies(name, cmd, false) && x.pattern.MatchString(text) {
				text = x.pattern.ReplaceAllString(text, x.Replace)
				hits = append(hits, x.ID)
			}
		}
		if componentStatuses.MatchString(cmd) && name == "stdout" {
			text = sortedLines(text)
		}
		if !watches.MatchString(cmd) {
			text = sortedByChance(text)
		}
		return text
	}
	normal = Output{Stdout: stream("stdout", o.Stdout), Stderr: stream("stderr", o.Stderr), Exit: o.Exit}
	slices.Sort(hits)
	return normal, slices.Compact(hits)
}

// sortedByChance sorts neighbouring lines about things that are called the same but for what is random
// in their names, and about pods that are evicted at once.
func sortedByChance(text string) string {
	about := func(line string) string {
		if word := evictions.FindString(line); word != "" {
			return word
		}
		return randomly.FindString(line)
	}
	lines := strings.Split(text, "\n")
	for from := 0; from < len(lines); {
		name, to := about(lines[from]), from+1
		for name != "" && to < len(lines) && about(lines[to]) == name {
			to++
		}
		slices.Sort(lines[from:to])
		from = to
	}
	return strings.Join(lines, "\n")
}
