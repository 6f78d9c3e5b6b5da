package explain

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/lab"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/recording"
)

// This file ends an explanation with the learner's changes that a command depends on. They are facts: nothing here
// knows whether one of them caused the failure.

const (
	// maxListed bounds the commands in a list of changes.
	maxListed = 5
	// maxDetails bounds the changes that are described for one of them.
	maxDetails = 3
	// kindChange is the Why of a sentence in such a list.
	kindChange = "change"
)

// deed is what one of the learner's commands changed.
type deed struct {
	origin
	closeness closeness
	entries   []changes.Entry // those that matter, the closest first
	others    []changes.Entry
	earlier   bool // it precedes the command's latest success
}

// listChanges sets the list of changes of a command's explanation. If its causes name their commands already, the
// list has only the changes that complete them.
func (x *Explainer) listChanges(c *chain, cmd *command) {
	c.changes = nil
	list := &chain{}
	for _, name := range cmd.Empty {
		list.say(roleFact, "", evidence{what: "terminal"}, "The variable %s had no value.", code(name))
	}
	d := dependenciesOf(cmd, c)
	completes := func(e changes.Entry) bool { return d.completes(c, &e) }
	deeds := slices.DeleteFunc(x.deedsBehind(d), func(one *deed) bool {
		quoted := slices.ContainsFunc(c.mentioned, func(told cause) bool { return told.by == one.by })
		return quoted || c.namesCommands() && !slices.ContainsFunc(one.entries, completes)
	})
	lab.SortStable(deeds, func(a, b *deed) int { return b.rank() - a.rank() })
	deeds = deeds[:min(len(deeds), maxListed)]
	lab.SortStable(deeds, func(a, b *deed) int { return int(b.at - a.at) })
	for i, one := range deeds {
		heading := x.heading(cmd, deeds)
		if one.earlier && !deeds[0].earlier {
			heading = "Before that, you changed:"
		}
		if i == 0 || one.earlier != deeds[i-1].earlier {
			list.sentences = append(list.sentences, event.WhyEvent{Role: roleFact, Text: heading, Panel: "terminal"})
		}
		list.sentences = append(list.sentences, one.sentence())
	}
	c.changes = list.sentences
}

// namesCommands reports whether the rules have traced the causes to commands. An alarm only follows from another cause.
func (c *chain) namesCommands() bool {
	named := func(one cause) bool { return one.by.Line != "" }
	open := func(one cause) bool { return !named(one) && one.kind != "alarm" }
	return slices.ContainsFunc(c.causes, named) && !slices.ContainsFunc(c.causes, open)
}

func (d *deed) rank() int {
	if d.earlier {
		return int(d.closeness)*2 - 3
	}
	return int(d.closeness) * 2
}

// heading introduces a list of changes. It says that the command has worked only if it has, or if it would have on the
// healthy cluster that the learner got.
func (x *Explainer) heading(cmd *command, deeds []*deed) string {
	isNew := func(one *deed) bool {
		return slices.ContainsFunc(one.entries, func(e changes.Entry) bool {
			isData := !slices.Contains([]changes.Kind{changes.Variable, changes.Network, changes.Auth, changes.File}, e.Kind)
			return !e.Old.Exists && e.New.Exists && (isData || e.Kind == changes.File && one.closeness == direct)
		})
	}
	tookAway := func(one *deed) bool { return one.closeness == direct && one.entries[0].Old.Exists }
	onTheWay := cmd.use != nil && cmd.use.failedOnTheWay() || localTools[cmd.name()] != 0
	last := cmd.lastCall()
	lacksCredentials := last != nil && last.config != nil && last.config.TLS != nil // the lab presets none
	// The address that the learner typed may be what is wrong.
	choosesServer := slices.ContainsFunc(cmd.Args, func(arg string) bool {
		name, _, _ := strings.Cut(arg, "=")
		return name == "--endpoints" || name == "--server" || name == "--kubeconfig"
	})
	explained := cmd.use != nil && cmd.use.explained != nil
	switch {
	case cmd.Status == 0 && !explained && !cmd.foundNothing():
		return "Your last command reported no error. Before it, you changed:"
	case deeds[0].earlier:
		return "Before this last worked, you changed:"
	case cmd.worked != 0:
	case x.bare || x.brokenAtStart || cmd.Status != 0 && cmd.isUsageError() || lacksCredentials, choosesServer,
		slices.ContainsFunc(deeds, isNew), !onTheWay && !slices.ContainsFunc(deeds, tookAway):
		return "Before this, you changed:"
	}
	return "Since this last worked, you changed:"
}

// deedsBehind returns the learner's commands that changed what another one depends on, newest first.
func (x *Explainer) deedsBehind(d *dependencies) (deeds []*deed) {
	whole := x.Fleet.Record.Since(x.startedAt)
	for _, entry := range whole {
		if d.foundNothing() && entry.Kind == changes.Key && !entry.New.Exists && d.on(&entry) == direct {
			d.worked = max(d.worked, entry.At-1) // until then, the read would have found that key
		}
	}
	since := max(d.worked, x.startedAt)
	if d.Status == 0 && !d.foundNothing() { // it may never have done what the learner expects
		since = x.startedAt
	}
	for _, entry := range slices.Backward(x.Fleet.Record.Since(since)) {
		if m := x.Fleet.Named(entry.Host); entry.Kind != changes.Stopped || m == nil || !m.Runs(entry.Name) {
			deeds = addToDeeds(deeds, entry, d.on(&entry), false)
		}
	}
	for _, entry := range slices.Backward(whole) {
		// The success may have used another member, or have needed no quorum.
		how := d.on(&entry)
		onTheWay := how >= near && entry.Host != "" && entry.Host != recording.Workstation && !entry.IsAction()
		narrowing := d.narrow && entry.Name == "ETCDCTL_ENDPOINTS"
		if entry.At <= since && (onTheWay || narrowing || mayActLater(&entry, since, whole)) {
			deeds = addToDeeds(deeds, entry, how, true)
		}
	}
	return slices.DeleteFunc(deeds, func(one *deed) bool { return one.closeness == unrelated })
}

// mayActLater reports whether a change can have taken effect only after an instant: a lease ends, the kubelet notices a
// manifest, or a process reads its configuration when it starts.
func mayActLater(e *changes.Entry, instant int64, journal []changes.Entry) bool {
	switch {
	case e.Kind == changes.Key:
		return e.New.Attributes != ""
	case e.Kind == changes.Lease:
		return true
	case e.Kind == changes.Object, e.Kind == changes.Network:
		return instant-e.At < manifestDelay
	case e.Kind != changes.File:
		return false
	case isWithin(e.Name+"/", strings.TrimSuffix(manifestDir, "/")) && instant-e.At < manifestDelay:
		return true
	}
	return slices.ContainsFunc(journal, func(start changes.Entry) bool {
		return start.At > instant && start.Host == e.Host && (start.Kind == changes.Started || start.Kind == changes.Powered)
	})
}

func addToDeeds(deeds []*deed, entry changes.Entry, how closeness, earlier bool) []*deed {
	one := find(deeds, func(d *deed) bool { return d.by.Author == entry.By && d.earlier == earlier })
	if one == nil {
		one = &deed{origin: origin{entry.At, maker{entry.By}}, earlier: earlier}
		deeds = append(deeds, one)
	}
	switch {
	case how == unrelated:
		one.others = append(one.others, entry)
	case how >= one.closeness:
		one.entries = slices.Insert(one.entries, 0, entry)
	default:
		one.entries = append(one.entries, entry)
	}
	one.closeness = max(one.closeness, how)
	return deeds
}

func (d *deed) sentence() event.WhyEvent {
	var details []string
	all := slices.Concat(d.entries, d.others)
	for _, entry := range d.entries {
		if slices.ContainsFunc(d.entries, func(other changes.Entry) bool { return implies(&other, &entry) }) {
			continue
		}
		if detail := describeChange(&entry, all); !slices.Contains(details, detail) {
			details = append(details, detail)
		}
	}
	if more := len(details) - maxDetails; more > 0 {
		details = append(details[:maxDetails], "made "+readable.Count(more, "more change"))
	}
	sentence := event.WhyEvent{
		Role: roleFact, Kind: kindChange, CausedBy: d.by.Line, Panel: "terminal", At: d.at,
		Text: fmt.Sprintf("At %s, %s %s.", readable.Clock(d.at), d.by.quoted(), strings.Join(details, "; ")),
	}
	if host := d.entries[0].Host; host != recording.Workstation {
		sentence.Member = host
	}
	return sentence
}

// implies reports whether one of a command's changes makes another not worth mentioning.
func implies(a, b *changes.Entry) bool {
	if b.Kind == changes.Started || b.Kind == changes.Stopped {
		return !a.IsAction()
	}
	isInside := a.Kind == changes.File && b.Kind == changes.File && a.Host == b.Host && strings.HasPrefix(b.Name, a.Name+"/")
	return isInside && a.Old.Exists != a.New.Exists
}
