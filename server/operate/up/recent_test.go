package up

import (
	"bytes"
	"fmt"
	"maps"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// run feeds a log as a simulation does.
type run struct {
	*recentLog
	id, index uint64
}

func newRun(window int) *run {
	r := &run{recentLog: newRecentLog()}
	r.limit = window
	r.emit(event.Event{Type: event.World, Members: []string{"m1"}})
	return r
}

func (r *run) emit(events ...event.Event) {
	for _, e := range events {
		e.T = int64(r.ticks)*recording.TickMicros + 1
		r.See(e.Append(nil))
	}
}

func (r *run) wait(ticks int) {
	for range ticks {
		r.Tick()
	}
}

func (r *run) write(op event.Op) {
	r.id++
	r.index++
	r.emit(
		event.Event{Type: event.Request, ID: r.id, Member: "m1", Method: "Put", Key: op.Key, Client: "c", Value: op.Value},
		event.Event{Type: event.Send, ID: r.id, From: "m1", To: "m2", Msg: "append"},
		event.Event{Type: event.Deliver, ID: r.id},
		event.Event{Type: event.Append, Member: "m1", Term: 2, First: r.index, Index: r.index},
		event.Event{Type: event.Commit, Member: "m1", Index: r.index},
		event.Event{Type: event.KV, Rev: int64(r.index), Ops: []event.Op{op}},
		event.Event{Type: event.Reply, ID: r.id, Member: "m1", OK: true},
		event.Event{Type: event.Answer, ID: 1, Body: "cmF3"},
	)
}

func (r *run) fail(key string) {
	r.id++
	r.emit(
		event.Event{Type: event.Request, ID: r.id, Member: "m1", Method: "Put", Key: key, Client: "c"},
		event.Event{Type: event.Reply, ID: r.id, Member: "m1", Method: "Put", Why: "timeout", Error: "timed out"},
	)
}

// reader keeps what a page would show.
type reader struct {
	at       recentCursor
	restarts int
	rev      int64
	events   map[event.Type][]*event.Event
	keys     map[string]string
}

func (p *reader) read(t *testing.T, l *recentLog) {
	t.Helper()
	var u *recentUpdate
	if u, p.at = l.Since(p.at); u.Restart {
		p.restarts++
		p.events, p.keys = map[event.Type][]*event.Event{}, map[string]string{}
	}
	last := int64(0)
	for _, line := range u.Events {
		e := decode(line)
		if e.T < last || e.T > u.Now {
			t.Fatalf("%s is out of order", line)
		}
		last, p.events[e.Type] = e.T, append(p.events[e.Type], e)
		p.rev = max(p.rev, e.Rev)
		for _, op := range e.Ops {
			if p.keys[op.Key] = op.Value; op.Op == "delete" {
				delete(p.keys, op.Key)
			}
		}
	}
}

func (p *reader) last(kind event.Type) *event.Event { return p.events[kind][len(p.events[kind])-1] }

func TestEveryReaderGetsThePresentState(t *testing.T) {
	r := newRun(8 << 10)
	r.emit(
		event.Event{Type: event.Fault, Text: "partition m1"}, event.Event{Type: event.Link, From: "m1", To: "m2", State: "cut"},
		event.Event{Type: event.Credential, Text: "private key"}, event.Event{Type: event.Download, Text: "ZGI="},
	)
	var steady, hidden, late reader
	r.Tick()
	hidden.read(t, r.recentLog)
	keys := map[string]string{}
	for i := range 6000 {
		key := fmt.Sprint("k", i%101)
		if keys[key] = fmt.Sprint(i); i%7 == 0 {
			delete(keys, key)
			r.write(event.Op{Op: "delete", Key: key})
		} else {
			r.write(event.Op{Op: "put", Key: key, Value: keys[key]})
		}
		if i%20 == 0 {
			r.Tick()
			steady.read(t, r.recentLog)
		}
	}
	r.wait(100)
	for name, p := range map[string]*reader{"steady": &steady, "hidden": &hidden, "late": &late} {
		p.read(t, r.recentLog)
		if !maps.Equal(p.keys, keys) || p.rev != 6000 || p.last(event.Commit).Index != 6000 {
			t.Errorf("%s: keys %v at revision %d", name, p.keys, p.rev)
		}
		next := uint64(1)
		for _, e := range p.events[event.Append] {
			if e.First == next {
				next = e.Index + 1
			}
		}
		if next != 6001 {
			t.Errorf("%s: the log has a gap at %d", name, next)
		}
		for kind, want := range map[event.Type]int{
			event.World: 1, event.Fault: 1, event.Link: 1, event.Answer: 0, event.Credential: 0, event.Download: 0,
		} {
			if got := len(p.events[kind]); got != want {
				t.Errorf("%s: %d %s events, want %d", name, got, kind, want)
			}
		}
	}
	if sent := len(steady.events[event.Send]); sent < 20 || sent > 60 || len(steady.events[event.Deliver]) != sent {
		t.Errorf("%d messages were sent in 3 s, and %d delivered", sent, len(steady.events[event.Deliver]))
	}
	if steady.restarts != 1 || hidden.restarts != 2 {
		t.Errorf("the steady reader started %d times, and the hidden one %d", steady.restarts, hidden.restarts)
	}
}

func TestFloodsStayBoundedAndSpareTheFaults(t *testing.T) {
	r := newRun(1 << 20)
	r.emit(event.Event{Type: event.Fault, Text: "kill m1"})
	r.fail("early")
	var page reader
	output := event.Event{Type: event.Output, Session: 1, Text: strings.Repeat("x", 64<<10)}
	for range readerBytes/len(output.Text) + 2 {
		r.emit(output)
		for range 10 {
			r.write(event.Op{Op: "put", Key: fmt.Sprint(r.id), Value: strings.Repeat("v", 2*maxValueBytes)})
		}
		r.Tick()
		_, page.at = r.Since(page.at)
	}
	if page.at.Bytes > 3<<20 {
		t.Errorf("the page did not start again, and has %d bytes", page.at.Bytes)
	}
	if keys := len(r.filter.keys.known); keys != maxKeys || len(r.filter.requests) > 0 {
		t.Errorf("%d keys and %d requests are retained", keys, len(r.filter.requests))
	}
	lines := r.Lines()
	if len(lines) > 3<<20 || !bytes.Contains(lines, []byte("kill m1")) || !bytes.Contains(lines, []byte(`"early"`)) {
		t.Errorf("the fault or the failure is missing from %d bytes", len(lines))
	}
}

func TestEveryFailureIsCounted(t *testing.T) {
	r := newRun(windowBytes)
	for i := range 3000 {
		if r.fail("/orders/1"); i%50 == 0 {
			r.Tick()
		}
	}
	r.emit(event.Event{Type: event.Request, ID: r.id + 1, Key: strings.Repeat("k", 1<<16), Client: "c", Value: "v"})
	var lines, failures int
	var last *event.Event
	for line := range bytes.Lines(r.Lines()) {
		if last = decode(line); last.Type == event.Reply && last.Key == "/orders/1" && last.At > 0 {
			lines, failures = lines+1, failures+last.N
		}
	}
	if failures != 3000 || lines > 300 {
		t.Errorf("%d lines stand for %d failures", lines, failures)
	}
	if last.Type != event.Request || last.Key != strings.Repeat("k", maxKeyBytes)+"…" {
		t.Errorf("the last event is not the unanswered request, but a %s with a key of %d bytes", last.Type, len(last.Key))
	}
}

func TestAHeldCallIsListedAsItsClientSawIt(t *testing.T) {
	held := func(what, state string) event.Event {
		return event.Event{Type: event.Held, ID: 1, What: what, State: state, Key: "/a", At: 1}
	}
	ok, late := event.Event{Type: event.Reply, ID: 1, OK: true}, event.Event{Type: event.Reply, ID: 1, Error: "late"}
	for _, c := range []struct {
		events []event.Event // one per tick
		want   string
	}{
		{[]event.Event{ok, held("response", "waiting")}, "request /a 0 false;"},
		{[]event.Event{ok, held("response", "waiting"), held("response", "released")}, ""},
		{[]event.Event{ok, held("response", "waiting"), held("response", "lost")}, "reply /a 3 true;"},
		{[]event.Event{held("request", "waiting"), held("request", "lost"), late}, "reply /a 2 true;"},
		{[]event.Event{held("request", "waiting"), held("request", "released"), late}, "reply /a 3 false;"},
	} {
		r, got := newRun(windowBytes), ""
		r.emit(event.Event{Type: event.Request, ID: 1, Key: "/a"})
		for _, e := range c.events {
			r.Tick()
			r.emit(e)
		}
		for line := range bytes.Lines(r.Lines()) {
			if e := decode(line); e.Type != event.World {
				got += fmt.Sprintf("%s %s %d %v;", e.Type, e.Key, e.T/recording.TickMicros, e.Unknown)
			}
		}
		if got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestADownloadLargerThanTheWindowArrives(t *testing.T) {
	r := newRun(1 << 10)
	var page reader
	r.Tick()
	page.read(t, r.recentLog)
	piece := event.Event{Type: event.Download, Text: strings.Repeat("A", 4<<10)}
	r.emit(piece)
	page.read(t, r.recentLog)
	if len(page.events[event.Download]) > 0 {
		t.Error("a piece arrived before its tick ended, so a restart could split the file")
	}
	r.emit(piece)
	r.Tick()
	if page.read(t, r.recentLog); len(page.events[event.Download]) != 2 {
		t.Errorf("%d of 2 pieces arrived", len(page.events[event.Download]))
	}
}

func BenchmarkPut(b *testing.B) {
	r := newRun(windowBytes)
	op := event.Op{Op: "put", Key: "/key", Value: strings.Repeat("v", 256)}
	for b.Loop() {
		if r.write(op); r.id%50 == 0 {
			r.Tick()
		}
	}
}
