// Package changes records what changed in a simulation, when, and which command started it. The code that makes a
// change adds it, so nobody has to guess from the names of commands.
//
// Each entry has a shell.Author, which scripts, ssh and services inherit from the typed line. The learner's entries are
// also change events, which debriefs read, and a journal has their old and new values. The first change of a typed line
// is also an effect event, from which a lesson knows that the line changed something.
package changes

import (
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const (
	// maxSubjects bounds the record for each kind of change. Further subjects have an unknown origin.
	maxSubjects = 4096
	// maxQuotedBytes bounds the command line in an event.
	maxQuotedBytes = 1024
)

// Origin is when a change was made, and by whom. It is zero if that is unknown.
type Origin struct {
	At int64 // microseconds since boot
	By shell.Author
}

// Later returns the most recent of some origins.
func Later(origins ...Origin) (latest Origin) {
	for _, o := range origins {
		if o.At > latest.At {
			latest = o
		}
	}
	return latest
}

type subject struct{ host, key string }

// line identifies a typed line.
type line struct{ session, n int }

// Record has the origin of the latest change of each subject, and a journal of the learner's changes with their values.
// It is safe for concurrent use. A nil Record records nothing.
type Record struct {
	Micros func() int64
	// Emit receives an event for each of the learner's changes. Those of an exercise's scripts stay hidden.
	Emit func(event.Event)
	// Added is called after each change, except those of ordinary files. It must not block.
	Added func()

	mu       sync.Mutex
	latest   map[event.Changed]map[subject]Origin
	versions map[subject][]version
	failures map[event.Changed]Failure
	journal  []Entry
	affected map[line]bool
}

// Affected emits an effect event for a click that has changed something, and for the first change of a typed line.
func (r *Record) Affected(by shell.Author) {
	if r == nil || by.Line == "" || by.Unit != "" {
		return
	}
	typed := line{by.Session, by.N}
	r.mu.Lock()
	if r.affected == nil {
		r.affected = map[line]bool{}
	}
	told := r.affected[typed]
	r.affected[typed] = by.N != 0
	r.mu.Unlock()
	if !told {
		r.Emit(event.EffectEvent{Session: by.Session, Command: by.N}.Flat())
	}
}

// actions are the changes that Add puts into the journal. Other changes have values, or a rule explains all they do.
var actions = map[event.Changed]Kind{
	event.ChangedStart: Started, event.ChangedStop: Stopped, event.ChangedPower: Powered, event.ChangedClock: Clock,
	event.ChangedRestore: Restored,
}

// Add records a change on a machine.
func (r *Record) Add(by shell.Author, host string, what event.Changed, key string) {
	if r == nil {
		return
	}
	now, s := Origin{r.Micros(), by}, subject{host, key}
	r.Affected(by)
	if kind := actions[what]; kind != "" {
		r.journalize(Entry{Origin: now, Subject: Subject{Kind: kind, Host: host, Name: key}})
	} else if what == event.ChangedData && key == "deleted" {
		r.journalize(Entry{Origin: now, Subject: Subject{Kind: Wiped, Host: host}})
	}
	r.mu.Lock()
	if r.latest == nil {
		r.latest = map[event.Changed]map[subject]Origin{}
	}
	if r.latest[what] == nil {
		r.latest[what] = map[subject]Origin{}
	}
	delete(r.failures, what)
	before, known := r.latest[what][s]
	if known || len(r.latest[what]) < maxSubjects {
		r.latest[what][s] = now
	}
	r.mu.Unlock()
	if before == now || what == event.ChangedFile && !isConfiguration(key) {
		return
	}
	r.Added()
	if by.Line != "" {
		r.Emit(event.ChangeEvent{
			Kind: string(what), Machine: host, Subject: key, Session: by.Session, Command: by.N,
			Line: strings.ToValidUTF8(by.Line[:min(len(by.Line), maxQuotedBytes)], ""),
		}.Flat())
	}
}

// Latest returns the origin of a subject's latest change.
func (r *Record) Latest(host string, what event.Changed, key string) Origin {
	if r == nil {
		return Origin{}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.latest[what][subject{host, key}]
}

// Keys returns the sorted keys of a machine's changes of one kind.
func (r *Record) Keys(host string, what event.Changed) (keys []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for s := range r.latest[what] {
		if s.host == host {
			keys = append(keys, s.key)
		}
	}
	slices.Sort(keys)
	return keys
}

// Failure is an attempt at a change that ended with an error.
type Failure struct {
	Origin
	Host, Key string
	Err       error
}

// Fail records a failed attempt. Nothing has changed, so it emits no event.
func (r *Record) Fail(by shell.Author, host string, what event.Changed, key string, err error) {
	if r == nil {
		return
	}
	failure := Failure{Origin{r.Micros(), by}, host, key, err}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.failures == nil {
		r.failures = map[event.Changed]Failure{}
	}
	r.failures[what] = failure
}

// LatestFailure returns the latest failed attempt at a kind of change. It is zero if such a change was made since.
func (r *Record) LatestFailure(what event.Changed) Failure {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.failures[what]
}
