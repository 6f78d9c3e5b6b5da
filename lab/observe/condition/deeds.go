package condition

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/lab/event"
)

// deed is one thing that a client asked for: to put, get or delete keys, in
// whatever form, or a call that is about no key, by its method.
type deed struct {
	kind, key, end, value string
	*asked
	otherwise bool // what a transaction does if its comparisons do not hold
}

// asked is the request that a deed is a part of, and its answer.
type asked struct {
	member       string
	rev          int64 // that it asks for
	serializable bool
	compares     bool
	comparisons  []string  // sorted
	repeats      bool      // the same comparisons held in an earlier transaction
	traits       string    // the event's what
	down         []*member // the members that were down or paused at the time
	outcome      string
	cause        event.Cause // of a failure
	held         bool        // its comparisons
	parts        []*deed     // of a transaction
	returned     []event.Op  // the first and the last key of each read that found any
	atMicros     int64
	doneMicros   int64 // 0: not answered yet
}

// deeds are kept by their kind and key; those about a range of keys together.
type deeds struct {
	open map[uint64]*asked
	by   map[[2]string][]*deed
}

// deedsMost is how many are kept of one kind and key.
const deedsMost = 256

// carriedOut tells whether it was acknowledged, and not a branch of a transaction
// that was passed over.
func (d *deed) carriedOut() bool {
	return d.outcome == acknowledged && (!d.compares || d.held != d.otherwise)
}

// found reports whether a read returned the value of a key. A key that begins the range that was read stands for any
// key in it, as a prefix does, and so does "".
func (d *deed) found(m *Model, key string) bool {
	if d.kind != "get" || !d.carriedOut() || strings.Contains(d.traits, "keys-only") {
		return false
	}
	v, exists := m.keys.values[key]
	isPrefix := key == "" || key == d.key && d.end != "" && !exists
	tooEarly := exists && d.rev > 0 && d.rev < v.create
	return slices.ContainsFunc(d.returned, func(span event.Op) bool {
		within := span.Key < key && (key < span.End || span.End == "\x00") && !tooEarly
		return key == span.Key || key == span.End || within || isPrefix && covers(d.key, d.end, span.Key)
	})
}

// succeeded is carriedOut, except that a read must also have returned the value.
func (d *deed) succeeded(m *Model, key string) bool {
	if d.kind == "get" {
		return d.found(m, key)
	}
	return d.carriedOut()
}

// isGuarded reports whether the deed's transaction compares the deed's own key.
func (d *deed) isGuarded() bool {
	return slices.ContainsFunc(d.comparisons, func(c string) bool { return strings.HasPrefix(c, d.key+": ") })
}

func (d *deed) failed() bool { return d.outcome == failed || d.outcome == unknown }

// covers tells whether a deed is about a key: itself, or in a range.
func covers(from, end, key string) bool {
	return from == key || end != "" && from <= key && (end == "\x00" || key < end)
}

func (m *Model) noteAsked(e *event.Event) {
	d := &m.deeds
	if d.open == nil {
		d.open, d.by = map[uint64]*asked{}, map[[2]string][]*deed{}
	}
	a := d.open[e.ID]
	if a != nil { // a client asks again by itself
		a.member = e.Member
		return
	}
	a = &asked{member: e.Member, rev: e.Rev, serializable: e.Serializable, outcome: pending, atMicros: e.T, traits: e.What}
	a.down = m.which(func(mb *member) bool { return mb.belongs() && (mb.state == "down" || mb.state == "paused") })
	d.open[e.ID] = a
	note := func(kind, key, end, value string, otherwise bool) {
		at := [2]string{kind, key}
		if end != "" {
			at[1] = "\x00" // ranges
		}
		one := &deed{kind, key, end, value, a, otherwise}
		if e.Method == "Txn" && kind != e.Method {
			a.parts = append(a.parts, one)
		}
		list := append(d.by[at], one)
		d.by[at] = list[max(0, len(list)-deedsMost):]
	}
	switch e.Method {
	case "Put":
		note("put", e.Key, "", e.Value, false)
	case "DeleteRange":
		note("delete", e.Key, e.End, "", false)
	case "Range":
		note("get", e.Key, e.End, "", false)
	}
	for _, op := range e.Ops {
		if op.Op == "compare" {
			a.compares = true
			a.comparisons = append(a.comparisons, op.Key+": "+op.Value)
		} else {
			note(op.Op, op.Key, op.End, op.Value, op.Else)
		}
	}
	slices.Sort(a.comparisons)
	a.repeats = a.compares && slices.ContainsFunc(d.by[[2]string{"Txn", ""}], func(earlier *deed) bool {
		return earlier.held && slices.Equal(earlier.comparisons, a.comparisons)
	})
	if e.Method == "Status" || e.Method == "Health" || e.Method == "Range" && e.Key == "health" {
		note("health", "", "", "", false)
	}
	note(e.Method, "", "", "", false)
}

func (m *Model) noteAnswered(e *event.Event) {
	a := m.deeds.open[e.ID]
	if a == nil {
		return
	}
	a.outcome, a.held, a.doneMicros = outcomeOf(e), e.Granted, e.T
	a.cause, a.returned = m.causeOf(e), e.Ops
	if e.Member != "" {
		a.member = e.Member
	}
}

// parts are what a request that is a transaction consists of.
func (d *deeds) parts(id uint64) []*deed {
	if a := d.open[id]; a != nil {
		return a.parts
	}
	return nil
}

// Since says from when on answers count for deeds; 0 is the prompt. A grader
// sets it to when a step's turn came.
func (m *Model) Since(micros int64) { m.sinceMicros = micros }

// find gives the deeds of a kind that count and are about a key, oldest first.
func (m *Model) find(kind, key string, at *member) []*deed {
	var all []*deed
	since := max(m.sinceMicros, m.readyMicros)
	places := []string{key, "\x00"}
	any := key == "" && (kind == "put" || kind == "get" || kind == "delete")
	if any { // whatever the key
		places = nil
		for by := range m.deeds.by {
			if by[0] == kind {
				places = append(places, by[1])
			}
		}
		slices.Sort(places)
	}
	for _, place := range places {
		for _, d := range m.deeds.by[[2]string{kind, place}] {
			counts := d.outcome == pending || d.doneMicros > since
			if m.ready && counts && (any || covers(d.key, d.end, key)) && (at == nil || d.member == at.name) {
				all = append(all, d)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *deed) int { return int(a.atMicros - b.atMicros) })
	return all
}

// named are the arguments behind a kind: a key, a member, both or neither.
func (a arguments) named() (key string, mb *member) {
	for i := range a {
		if v, ok := a[i].(starlark.String); ok && i > 0 {
			key = string(v)
		}
		if at := a.member(i); at != nil {
			mb = at
		}
	}
	return key, mb
}

func deedsOf(m *Model, a arguments) []*deed {
	key, mb := a.named()
	return m.find(a.text(0), key, mb)
}

func countDeeds(is func(*deed) bool) func(*Model, arguments) starlark.Value {
	return func(m *Model, a arguments) starlark.Value {
		n := 0
		for _, d := range deedsOf(m, a) {
			if is(d) {
				n++
			}
		}
		return number(n)
	}
}

func succeededOf(m *Model, a arguments) starlark.Value {
	key, _ := a.named()
	return countDeeds(func(d *deed) bool { return d.succeeded(m, key) })(m, a)
}

func askedOf(m *Model, a arguments) starlark.Value {
	deeds := deedsOf(m, a)
	key, _ := a.named()
	subject := "the " + requestName(a) + through(a)
	all := make([]starlark.Value, len(deeds))
	for i, d := range deeds {
		all[i] = record{kind: "request", subject: subject, compute: func(name string) starlark.Value { return d.field(m, key, name) }}
	}
	return starlark.NewList(all)
}

// field returns a field of a request that asked() has selected by a key, or nil if there is no such field.
func (d *deed) field(m *Model, key, name string) starlark.Value {
	switch name {
	case "done":
		return starlark.Bool(d.carriedOut())
	case "outcome":
		return starlark.String(d.outcome)
	case "value":
		return starlark.String(d.value)
	case "member":
		return m.memberOrNone(m.byName[d.member])
	case "asked_rev":
		return number(d.rev)
	case "compares":
		return starlark.Bool(d.compares)
	case "serializable":
		return starlark.Bool(d.serializable)
	case "at":
		return seconds(d.atMicros)
	case "client_cert", "insecure", "keys_only":
		return starlark.Bool(strings.Contains(d.traits, strings.ReplaceAll(name, "_", "-")))
	case "repeats":
		return starlark.Bool(d.repeats)
	case "guarded":
		return starlark.Bool(d.isGuarded())
	case "found":
		return starlark.Bool(d.found(m, key))
	case "down":
		return m.memberList(d.down)
	case "cause":
		return stringOrNone(string(d.cause), d.cause != "")
	}
	return nil
}

// retriedOf counts writes that were repeated though nobody knew, or had looked,
// whether the one before had happened; one that compares first does no harm.
func retriedOf(m *Model, a arguments) starlark.Value {
	key, n, unsure := a.text(0), 0, int64(0)
	since := m.sinceMicros
	m.sinceMicros = 0
	puts, gets := m.find("put", key, nil), m.find("get", key, nil)
	m.sinceMicros = since
	for _, d := range puts {
		looked := slices.ContainsFunc(gets, func(g *deed) bool {
			return g.outcome == acknowledged && !g.serializable && g.doneMicros > unsure && g.doneMicros <= d.atMicros
		})
		if unsure > 0 && d.atMicros >= unsure && !looked && !d.isGuarded() {
			n++
		}
		if d.outcome == unknown {
			unsure = d.doneMicros
		} else if d.carriedOut() {
			unsure = 0
		}
	}
	return number(n)
}

// missing are the keys below a prefix that were there when the prompt appeared
// and are gone, or have another value.
func (m *Model) missing(prefix string) (keys []string) {
	for key, v := range m.first.values {
		if now, there := m.keys.values[key]; strings.HasPrefix(key, prefix) && (!there || now.text != v.text || now.bytes != v.bytes) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// watching is a watch: on which keys, and since when. One that goes on at another
// member after its own was lost is the same.
type watching struct {
	member, key, end string
	beganMicros      int64
	from, told       int64 // revisions: where it began, and the newest it told
	past             bool  // it began with what had happened before
	ended            bool
	firstTold        int64
	compacted        bool // it ended because its revision was compacted
}

func (m *Model) noteWatch(e *event.Event) {
	t := m.sinceReady()
	if e.What == "created" {
		w := &watching{member: e.Member, key: e.Key, end: e.End, beganMicros: e.T, from: e.Rev, past: m.changedIn(e)}
		for _, old := range t.watching {
			lost := old.ended || m.byName[old.member] == nil || !m.byName[old.member].up()
			if e.Index > 0 && lost && !old.compacted && old.key == e.Key && old.end == e.End && e.Rev == max(old.told+1, old.from) {
				w.beganMicros, w.from, w.past, w.told = old.beganMicros, old.from, old.past, old.told
				w.firstTold = old.firstTold
				old.key, old.end = "\x00", "" // it is this one now
				break
			}
		}
		t.watching = append(t.watching, w)
		return
	}
	for _, w := range slices.Backward(t.watching) {
		if w.member != e.Member || w.key != e.Key || w.ended {
			continue
		}
		if e.What == "canceled" {
			w.ended = true
			w.compacted = strings.Contains(e.Why, "compacted")
			return
		}
		if w.told < e.Rev && w.from <= e.Rev {
			w.told = e.Rev
			w.firstTold = cmp.Or(w.firstTold, e.Rev)
			return
		}
	}
}

// changedIn tells whether a new watch has something of the past to tell.
func (m *Model) changedIn(e *event.Event) bool {
	for key, v := range m.keys.values {
		if v.mod >= e.Rev && covers(e.Key, e.End, key) {
			return true
		}
	}
	return false
}

func watchesOn(m *Model, a arguments) starlark.Value {
	return m.watchList(func(w *watching) bool {
		return w.told > 0 && (covers(w.key, w.end, a.text(0)) || w.key != "\x00" && strings.HasPrefix(w.key, a.text(0)))
	})
}

func compactedWatchesOn(m *Model, a arguments) starlark.Value {
	return m.watchList(func(w *watching) bool { return w.compacted && covers(w.key, w.end, a.text(0)) })
}

func (m *Model) watchList(matches func(*watching) bool) starlark.Value {
	var all []starlark.Value
	for _, w := range m.sinceReady().watching {
		if matches(w) {
			all = append(all, record{kind: "watch", subject: "the watch on " + strconv.Quote(w.key), fields: starlark.StringDict{
				"began": seconds(w.beganMicros), "from_rev": number(w.from), "told": number(w.told), "past": starlark.Bool(w.past),
				"survived": starlark.Bool(m.fallen != nil && w.beganMicros < m.fallenMicros), "first_told": number(w.firstTold),
				"member": m.memberOrNone(m.byName[w.member]),
			}})
		}
	}
	return starlark.NewList(all)
}

func wasOf(m *Model, a arguments) starlark.Value {
	v, there := m.first.values[a.text(0)]
	return stringOrNone(v.text, there)
}

func leasedAt(m *Model, a arguments) starlark.Value {
	return seconds(m.grantedMicros[m.keys.values[a.text(0)].lease])
}
