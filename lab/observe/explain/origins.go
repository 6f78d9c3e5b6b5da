package explain

import (
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/changes"
)

// This file reads the record of changes, to say since when a cause has held and who made it.

// manifestDelay is how long the kubelet can take to end a container whose manifest has changed, in microseconds.
const manifestDelay = 55_000_000

// known drops an origin from before the cluster had booted.
func (x *Explainer) known(o changes.Origin) origin {
	if o.At < x.startedAt {
		return origin{}
	}
	return origin{o.At, maker{o.By}}
}

func (x *Explainer) originOf(host string, what event.Changed, key ...string) origin {
	return x.known(x.Fleet.Record.Latest(host, what, strings.Join(key, " ")))
}

func (x *Explainer) originOfFile(host, file string) origin {
	return x.known(x.Fleet.Record.OfFile(host, file))
}

// originOfText returns the latest edit that put a text into a program's configuration.
func (x *Explainer) originOfText(m *machine.Machine, program, text string) (latest origin) {
	for _, line := range x.configLines(m, program) {
		if strings.Contains(line.text, text) {
			latest = later(latest, x.known(x.Fleet.Record.OfText(m.Name(), line.file, line.text)))
		}
	}
	return latest
}

// originOfFlag returns the origin of the line in a program's configuration whose flag or value a text mentions.
func (x *Explainer) originOfFlag(m *machine.Machine, program, text string) (latest origin) {
	for _, line := range x.configLines(m, program) {
		if line.flag != "" && (strings.Contains(text, line.flag) || line.isIn(text)) {
			latest = later(latest, x.known(x.Fleet.Record.OfText(m.Name(), line.file, line.text)))
		}
	}
	return latest
}

func later(a, b origin) origin {
	if b.at > a.at {
		return b
	}
	return a
}

// signaled returns the origin of the exit of a process that did not end by itself. If the kubelet ended it because of a
// changed manifest, that goes into the record, because no command is running any longer.
func (x *Explainer) signaled(process change, at int64) origin {
	host, since := process.machine, x.running[process]
	told := x.originOf(host, event.ChangedStop, process.what)
	if off := x.originOf(host, event.ChangedPower); off.at <= at { // the exit may be examined after a later loss of power
		told = later(told, off)
	}
	if told.at > since {
		return origin{at, told.by}
	}
	edit := x.originOfFile(host, manifestOf(process.what))
	if !x.hadManifest[process] || edit.at <= since || at-edit.at > manifestDelay {
		return origin{at: at}
	}
	x.Fleet.Record.Add(edit.by.Author, host, event.ChangedStop, process.what)
	return origin{at, edit.by}
}

var staticPods = []string{"etcd", "kube-apiserver"}

const manifestDir = "/etc/kubernetes/manifests/"

func manifestOf(program string) string { return manifestDir + program + ".yaml" }

func exists(m *machine.Machine, file string) bool {
	_, err := m.Files().Stat(file)
	return err == nil
}

// configLine is a line of a program's configuration, with its line break.
type configLine struct {
	file, text string
	flag       string // the one that it starts with, if any, without hyphens in front
}

func (l configLine) value() string {
	_, value, _ := strings.Cut(l.text, "=")
	return strings.Trim(value, "\"' \\\n")
}

// isIn reports whether a text has the path or the address that the line sets.
func (l configLine) isIn(text string) bool {
	value := l.value()
	if _, address, isURL := strings.Cut(value, "://"); isURL {
		return strings.Contains(text, address)
	}
	return strings.HasPrefix(value, "/") && strings.Contains(text, value+":")
}

// configLines returns the lines of the files in which a program's flags usually are, except comments.
func (x *Explainer) configLines(m *machine.Machine, program string) (lines []configLine) {
	files := []string{manifestOf(program)}
	if program == "etcd" {
		files = x.EtcdConfigFiles(m)
	}
	for _, file := range files {
		content, _ := m.Files().ReadFile(file) // it need not exist
		for text := range strings.Lines(string(content)) {
			line, start := configLine{file: file, text: text}, strings.TrimPrefix(strings.TrimSpace(text), "- ")
			if strings.HasPrefix(start, "--") || strings.HasPrefix(start, "ETCD_") {
				name := strings.TrimPrefix(start[:strings.IndexAny(start+" ", "= ")], "ETCD_")
				line.flag = strings.TrimLeft(strings.ReplaceAll(strings.ToLower(name), "_", "-"), "-")
			}
			if !strings.HasPrefix(start, "#") {
				lines = append(lines, line)
			}
		}
	}
	return lines
}
