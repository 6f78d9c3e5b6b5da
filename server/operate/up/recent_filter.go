package up

import (
	"bytes"
	"slices"

	"quorumlab/lab/event"
)

// maxRequests bounds the requests that wait for a reply.
const maxRequests = 20_000

// A quota admits one event per interval, in microseconds, after a first burst.
type quota struct{ interval, burst int64 }

var (
	messageQuota = quota{80_000, 10} // for each sender, receiver and kind; a little more than the heartbeats need
	noteQuota    = quota{50_000, 200}
	failureQuota = quota{20_000, 200} // for each member and cause
)

// filter passes on events at a rate that does not depend on the clients' load. It samples messages, log lines, watches
// and leases, merges the progress of logs and keys, and drops successful requests. It counts every failed request. All
// other events pass unchanged: faults, elections, the terminals.
type filter struct {
	keep func(line []byte) // takes ownership
	now  int64
	keys *keys

	due      map[string]int64 // for each kind of event, when its quota is full again
	kind     []byte           // a buffer for the keys of due and held
	sent     [8191]uint64     // the IDs of sampled messages, by their remainder
	requests map[uint64][]byte
	lost     map[uint64]bool // held requests that have failed for their clients, and have yet to get their reply events
	held     []*held
}

// held is the latest of several events that become one.
type held struct {
	kind    string
	line    []byte
	first   uint64 // of all the appends
	count   int
	request []byte // of a failure
}

func newFilter(keep func([]byte)) *filter {
	return &filter{
		keep: keep, keys: newKeys(), due: map[string]int64{}, requests: map[uint64][]byte{}, lost: map[uint64]bool{},
	}
}

func (f *filter) see(line []byte) {
	f.now = max(f.now, timeOf(line))
	switch string(field(line, `"type":"`)) {
	case string(event.Answer), string(event.Credential), string(event.Import):
	case string(event.Send):
		f.send(line)
	case string(event.Deliver), string(event.Drop), string(event.Resend), string(event.Delay):
		if id := number(line, `"id":`); f.sent[id%uint64(len(f.sent))] == id {
			f.keep(bytes.Clone(line))
		}
	case string(event.Request):
		f.request(line)
	case string(event.Reply):
		f.reply(line)
	case string(event.Held):
		f.caught(decode(line))
	case string(event.KV):
		f.keys.see(line, f.keep)
	case string(event.Append):
		f.append(line)
	case string(event.Commit), string(event.Apply), string(event.DB):
		f.hold(line, `"member":"`, `"what":"`)
	case string(event.Log), string(event.Watch), string(event.Lease):
		if f.admits(noteQuota, line, `"member":"`, `"state":"`, `"what":"`) {
			f.keep(withShortKey(line))
		}
	case string(event.Member), string(event.Role):
		f.keys.seeMember(decode(line))
		fallthrough
	default:
		f.flush() // a restart or a truncation must follow the progress that it undoes
		f.keep(bytes.Clone(line))
	}
}

// kindOf joins a line's type and some of its fields. The result is valid until the next call.
func (f *filter) kindOf(line []byte, prefixes []string) []byte {
	f.kind = append(f.kind[:0], field(line, `"type":"`)...)
	for _, prefix := range prefixes {
		f.kind = append(append(f.kind, ' '), field(line, prefix)...)
	}
	return f.kind
}

// admits charges a line to the quota of its kind. The fields must have few possible values.
func (f *filter) admits(q quota, line []byte, prefixes ...string) bool {
	kind := f.kindOf(line, prefixes)
	due := max(f.due[string(kind)], f.now) + q.interval
	if due-f.now > q.burst*q.interval {
		return false
	}
	f.due[string(kind)] = due
	return true
}

func (f *filter) send(line []byte) {
	votes := bytes.Contains(field(line, `"msg":"`), []byte("vote"))
	if votes || f.admits(messageQuota, line, `"from":"`, `"to":"`, `"msg":"`) {
		id := number(line, `"id":`)
		f.sent[id%uint64(len(f.sent))] = id
		f.keep(withShortKey(line))
	}
}

// request remembers a request up to its key, in case it fails.
func (f *filter) request(line []byte) {
	if len(f.requests) == maxRequests {
		clear(f.requests)
	}
	if head, _, found := bytes.Cut(line, []byte(`,"client":"`)); found {
		line = append(slices.Clip(head), '}')
	}
	f.requests[number(line, `"id":`)] = withShortKey(line)
}

func (f *filter) reply(line []byte) {
	id := number(line, `"id":`)
	request := f.requests[id]
	delete(f.requests, id)
	switch {
	case f.lost[id]:
		delete(f.lost, id)
	case bytes.Contains(line, []byte(`"ok":true`)):
	case f.admits(failureQuota, line, `"member":"`, `"why":"`):
		f.keep(failure(line, request, 1))
	default:
		f.hold(line, `"member":"`, `"why":"`).request = request
	}
}

// caught follows a call of `lab clients hold` as its client sees it, which its own reply event does not.
func (f *filter) caught(e *event.Event) {
	switch {
	case e.State == "waiting":
		f.request(encodeAt(e.At, event.RequestEvent{ID: e.ID, Member: e.Member, Method: e.Method, Key: e.Key}.Flat()))
	case e.State == "lost":
		f.reply(encodeAt(e.T, event.ReplyEvent{
			ID: e.ID, Member: e.Member, Method: e.Method, Error: e.Error, Cause: e.Why, Unknown: true,
		}.Flat()))
		if len(f.lost) == maxRequests {
			clear(f.lost)
		}
		if e.What == "request" {
			f.lost[e.ID] = true
		}
	case e.What == "response":
		delete(f.requests, e.ID)
	}
}

// failure adds to a reply the key and time of its request, and the number of failures that it stands for.
func failure(reply, request []byte, count int) []byte {
	e, asked := decode(reply), decode(request)
	e.Key, e.At, e.N, e.Error = asked.Key, asked.T, count, shorten(e.Error, maxKeyBytes)
	return encode(e)
}

func (f *filter) append(line []byte) {
	first := number(line, `"first":`)
	h := f.find(f.kindOf(line, []string{`"member":"`, `"term":`}))
	if h != nil && number(h.line, `"index":`)+1 != first {
		f.flush()
	}
	if h = f.hold(line, `"member":"`, `"term":`); h.count == 1 {
		h.first = first
	}
}

func (f *filter) find(kind []byte) *held {
	for _, h := range f.held {
		if h.kind == string(kind) {
			return h
		}
	}
	return nil
}

// hold replaces the held event of the same kind.
func (f *filter) hold(line []byte, prefixes ...string) *held {
	kind := f.kindOf(line, prefixes)
	h := f.find(kind)
	if h == nil {
		h = &held{kind: string(kind)}
		f.held = append(f.held, h)
	}
	h.line = append(h.line[:0], line...)
	h.count++
	return h
}

// flush passes the held events on. They get the present time, because the page needs times in order.
func (f *filter) flush() {
	slices.SortStableFunc(f.held, func(a, b *held) int { return int(timeOf(a.line) - timeOf(b.line)) })
	for _, h := range f.held {
		line := retimed(h.line, f.now)
		switch typeOf(line) {
		case event.Reply:
			line = failure(line, h.request, h.count)
		case event.Append:
			line = extended(decode(line), h.first)
		}
		f.keep(line)
	}
	f.held = nil
}

// extended encodes an append event that starts at an earlier index.
func extended(e *event.Event, first uint64) []byte {
	e.First, e.Entries = first, int(e.Index-first+1)
	return encode(e)
}
