package prove

import (
	"fmt"
	"testing"

	"quorumlab/lab/event"
)

// A history is told in events, as a world does.
func TestObserver(t *testing.T) {
	ask := func(at int64, id uint64, method, key, value string) event.Event {
		return event.Event{T: at, Type: event.Request, ID: id, Method: method, Key: key, Value: value}
	}
	ok := func(at int64, id uint64, value string) event.Event {
		return event.Event{T: at, Type: event.Reply, ID: id, OK: true, Value: value}
	}
	written := []event.Event{ask(1, 1, "Put", "/clients/a", "1"), ok(2, 1, "")}
	for name, c := range map[string]struct {
		then []event.Event
		want bool
	}{
		"read":                 {[]event.Event{ask(3, 2, "Range", "/clients/a", ""), ok(4, 2, "1")}, true},
		"lost":                 {[]event.Event{ask(3, 2, "Range", "/clients/a", ""), ok(4, 2, "")}, false},
		"elsewhere":            {[]event.Event{ask(3, 2, "Range", "/other/a", ""), ok(4, 2, "")}, true},
		"unknown, and seen":    {[]event.Event{ask(3, 2, "Put", "/clients/a", "2"), {T: 4, Type: event.Reply, ID: 2, Unknown: true}, ask(5, 3, "Range", "/clients/a", ""), ok(6, 3, "2")}, true},
		"refused, and seen":    {[]event.Event{ask(3, 2, "Put", "/clients/a", "2"), {T: 4, Type: event.Reply, ID: 2}, ask(5, 3, "Range", "/clients/a", ""), ok(6, 3, "2")}, false},
		"unanswered, and seen": {[]event.Event{ask(3, 2, "Put", "/clients/a", "2"), ask(5, 3, "Range", "/clients/a", ""), ok(6, 3, "2")}, true},
	} {
		o := &Observer{Prefix: "/clients/"}
		for _, e := range append(append([]event.Event{}, written...), c.then...) {
			o.Observe(&e)
		}
		if is, known := o.LinearizableWithin(100); is != c.want || !known {
			t.Errorf("%s, within 100 steps: linearizable %v, known %v", name, is, known)
		}
		if is, known := o.LinearizableWithin(0); !is || known {
			t.Errorf("%s, without a step: linearizable %v, known %v", name, is, known)
		}
	}
}

// During an outage, every write has an unknown outcome.
func TestLostWritesDoNotExhaustTheSearch(t *testing.T) {
	o := &Observer{Prefix: "/clients/"}
	for i := range int64(60) {
		id := uint64(i)
		o.Observe(&event.Event{T: 2 * i, Type: event.Request, ID: id, Method: "Put", Key: "/clients/a", Value: fmt.Sprint(i)})
		o.Observe(&event.Event{T: 2*i + 1, Type: event.Reply, ID: id, OK: i == 0, Unknown: i > 0})
	}
	o.Observe(&event.Event{T: 200, Type: event.Request, ID: 99, Method: "Range", Key: "/clients/a"})
	o.Observe(&event.Event{T: 201, Type: event.Reply, ID: 99, OK: true, Value: "0"})
	if is, known := o.LinearizableWithin(1000); !is || !known {
		t.Errorf("linearizable %v, known %v", is, known)
	}
}
