package changes

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
)

const (
	// maxEntries bounds the journal, which drops its oldest entries.
	maxEntries = 512
	// maxEntriesPerCommand keeps a loop from pushing everything else out.
	maxEntriesPerCommand = 48
)

// Kind says what the Name of a Subject is.
type Kind string

// The kinds of subject. Those of etcd and Kubernetes have no host.
const (
	Variable  Kind = "variable" // of a terminal's shell; PWD is its working directory
	File      Kind = "file"     // a path
	Network   Kind = "network"  // an address, a route, a rule or a qdisc, described in words
	Flags     Kind = "flags"    // a member that `lab start` starts, with one flag per line
	Key       Kind = "key"
	Lease     Kind = "lease" // its ID in hexadecimal
	User      Kind = "user"
	Role      Kind = "role"
	Auth      Kind = "auth"      // has no name; it is set while authentication is enabled
	Member    Kind = "member"    // its ID in hexadecimal
	Alarm     Kind = "alarm"     // NOSPACE or CORRUPT; it is set while the alarm is active
	Downgrade Kind = "downgrade" // has no name; its value is the target version
	Object    Kind = "object"    // such as nodes/node01, with one field per line

	// These are actions, which have no values and are never undone.
	Started  Kind = "started"  // a program or service
	Stopped  Kind = "stopped"  // a program or service
	Powered  Kind = "powered"  // has no name; the machine was switched off or rebooted
	Clock    Kind = "clock"    // has no name
	Wiped    Kind = "wiped"    // has no name; a member's data directory
	Restored Kind = "restored" // a data directory
)

// Subject is something that has one value at a time.
type Subject struct {
	Kind       Kind
	Host, Name string
	Session    int    // of a Variable
	Namespace  string // of an Object
}

// Value is the state of a subject. It is zero if the subject does not exist.
type Value struct {
	Exists     bool
	Text       string
	Attributes string // such as the owner of a file, in words
	Digest     string // stands for content that must not, or cannot, be shown
}

// Text returns the value of a subject that has no attributes.
func Text(text string) Value { return Value{Exists: true, Text: text} }

// Entry is a change that a learner made.
type Entry struct {
	Origin
	Subject
	Old, New Value
	// Transient is set by Since on the removal of something that was created after the instant.
	Transient bool

	disk *files.FS // set until New is known: a command writes a file after it has opened it
}

// IsAction reports whether the entry has no values.
func (e *Entry) IsAction() bool { return e.disk == nil && e.Old == e.New }

// isData reports whether the subject is stored in etcd. A change to it matters even if it restores an earlier state,
// because a client may have relied on the state in between.
func (e *Entry) isData() bool { return slices.Contains([]Kind{Key, Lease, User, Role, Member}, e.Kind) }

// Set adds a change of a value to the journal.
func (r *Record) Set(entry Entry) {
	if r != nil && entry.Old != entry.New {
		r.journalize(entry)
	}
}

// journalize keeps an entry if a typed or clicked command made it. Its time is filled in unless it has one.
func (r *Record) journalize(entry Entry) {
	if entry.By.Line == "" || entry.By.Unit != "" {
		return
	}
	r.Affected(entry.By)
	entry.At = cmp.Or(entry.At, r.Micros())
	r.mu.Lock()
	defer r.mu.Unlock()
	sameCommand := 0
	for i := len(r.journal) - 1; i >= 0 && r.journal[i].By == entry.By && entry.By.N != 0; i-- {
		if earlier := &r.journal[i]; earlier.Subject == entry.Subject {
			earlier.At = entry.At
			earlier.New = entry.New
			earlier.disk = entry.disk
			if earlier.IsAction() && !entry.IsAction() { // the command has undone its own change
				r.journal = slices.Delete(r.journal, i, i+1)
			}
			return
		}
		sameCommand++
	}
	if sameCommand >= maxEntriesPerCommand {
		return
	}
	if len(r.journal) == maxEntries {
		r.journal = slices.Delete(r.journal, 0, 1)
	}
	r.journal = append(r.journal, entry)
}

// Since returns the learner's changes after an instant, oldest first. It leaves out settings that were undone, a
// stop that a start has followed, and all but the latest of an action that was repeated.
func (r *Record) Since(micros int64) []Entry {
	r.mu.Lock()
	all := slices.DeleteFunc(slices.Clone(r.journal), func(e Entry) bool { return e.At <= micros })
	r.mu.Unlock()
	var kept []Entry
	for _, entry := range all {
		if entry.disk != nil {
			entry.New = fileValue(entry.disk, entry.Name)
			entry.disk = nil
			if entry.Old == entry.New {
				continue
			}
		}
		kept = appendNet(kept, entry)
	}
	first, last := map[Subject]Value{}, map[Subject]Value{}
	for _, entry := range kept {
		if _, seen := first[entry.Subject]; !seen {
			first[entry.Subject] = entry.Old
		}
		last[entry.Subject] = entry.New
	}
	return slices.DeleteFunc(kept, func(e Entry) bool { return e.leavesNoLine(first[e.Subject], last[e.Subject]) })
}

// leavesNoLine reports whether an entry changed only lines that are the same in its subject's first and last values. A
// cordon is such an entry after an uncordon, even if the node has got a label in between.
func (e *Entry) leavesNoLine(first, last Value) bool {
	others := func(v Value) Value { return Value{Exists: v.Exists, Attributes: v.Attributes, Digest: v.Digest} }
	removed, added := Difference(e.Old.Text, e.New.Text)
	if e.isData() || others(e.Old) != others(e.New) || len(removed)+len(added) == 0 || !first.Exists || !last.Exists {
		return false
	}
	gone, come := Difference(first.Text, last.Text)
	return !slices.ContainsFunc(slices.Concat(removed, added), func(line string) bool {
		return slices.Contains(gone, line) || slices.Contains(come, line)
	})
}

// Lines returns the lines of a text that are not blank.
func Lines(text string) []string {
	return slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return strings.TrimSpace(line) == "" })
}

// Difference returns the lines that only one of two texts has, or has more often.
func Difference(before, after string) (removed, added []string) {
	added = Lines(after)
	for _, line := range Lines(before) {
		if i := slices.Index(added, line); i >= 0 {
			added = slices.Delete(added, i, i+1)
		} else {
			removed = append(removed, line)
		}
	}
	return removed, added
}

// appendNet adds an entry to a list, unless it undoes some that are on it. Then it removes those instead. A deletion
// stays in any case, because somebody may still ask for what it deleted.
func appendNet(kept []Entry, entry Entry) []Entry {
	if entry.IsAction() {
		ended := entry.Subject
		if entry.Kind == Started {
			ended.Kind = Stopped
		}
		superseded := func(e Entry) bool { return e.Subject == entry.Subject || e.Subject == ended }
		return append(slices.DeleteFunc(kept, superseded), entry)
	}
	same := func(e Entry) bool { return e.Subject == entry.Subject }
	undone := slices.IndexFunc(kept, func(e Entry) bool { return same(e) && e.Old == entry.New })
	if undone < 0 || entry.isData() {
		return append(kept, entry)
	}
	kept = append(kept[:undone], slices.DeleteFunc(kept[undone:], same)...)
	if (entry.Kind == File || entry.Kind == Object) && !entry.New.Exists {
		entry.Transient = true
		return append(kept, entry)
	}
	return kept
}
