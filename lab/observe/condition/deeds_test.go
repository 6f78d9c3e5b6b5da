package condition

import (
	"testing"

	"quorumlab/lab/event"
)

// ask is a request and its answer, a second later.
func (h *history) ask(id uint64, request event.Event, reply event.Event) {
	request.Type, request.ID = event.Request, id
	h.emit(request)
	h.now += 1_000_000
	reply.Type, reply.ID, reply.Method, reply.Member = event.Reply, id, request.Method, request.Member
	h.emit(reply)
}

func (h *history) expectAll(t *testing.T, conditions map[string]bool) {
	t.Helper()
	for source, want := range conditions {
		c, err := Compile(source, Position{})
		if err != nil {
			t.Fatal(err)
		}
		if got, seen, err := c.Eval(&h.model); err != nil || got != want {
			t.Errorf("%s: got %v, %v; expected %v; seen: %s", source, got, err, want, seen)
		}
	}
}

// TestDeeds: what counts is what a client did, whatever the form.
func TestDeeds(t *testing.T) {
	h := newHistory(3)
	h.ask(1, event.Event{Method: "Put", Key: "a", Member: "m2"}, event.Event{Error: "no answer", Unknown: true})
	h.ask(2, event.Event{Method: "Txn", Member: "m1", Ops: []event.Op{
		{Op: "compare", Key: "a"}, {Op: "put", Key: "a", Value: "yes"}, {Op: "put", Key: "b", Value: "no", Else: true},
	}}, event.Event{OK: true, Granted: true})
	h.ask(3, event.Event{Method: "Range", Key: "a", End: "c", Member: "m3"},
		event.Event{OK: true, Ops: []event.Op{{Op: "get", Key: "a", End: "b"}}})
	h.ask(4, event.Event{Method: "Range", Key: "health", Member: "m3"}, event.Event{OK: true})
	h.expectAll(t, map[string]bool{
		`failed("put", "a") == 1 and failed("put", "a", m2) == 1 and not failed("put", "a", m1)`: true,
		`succeeded("put", "a") == 1 and succeeded("put", "a", m1) == 1`:                          true,
		`succeeded("put") == 1 and succeeded("put", m1) == 1 and not succeeded("put", m2)`:       true,
		`succeeded("put", "b")`: false,
		`any([r.guarded for r in asked("put", "a")]) and not any([r.guarded for r in asked("put", "b")])`:        true,
		`any([r.value == "no" and r.compares and not r.done for r in asked("put", "b")])`:                        true,
		`succeeded("get", "a") and succeeded("get", "b", m3) and not succeeded("get", "c")`:                      true,
		`all([succeeded("health", m) for m in members])`:                                                         false,
		`succeeded("health", m3) == 1`:                                                                           true,
		`retried("a") > 0`:                                                                                       false, // it compared
		`acked("a") == "yes" and outcome("a") == "acknowledged" and acked("b") == None and outcome("b") == None`: true,
	})
	h.model.Since(h.now)
	h.expectAll(t, map[string]bool{`succeeded("put", "a") or succeeded("get", "a")`: false, `retried("a") > 0`: false})
	h.model.Since(0)
	h.ask(5, event.Event{Method: "Put", Key: "c"}, event.Event{Unknown: true})
	h.ask(6, event.Event{Method: "Put", Key: "c"}, event.Event{OK: true})
	h.expectAll(t, map[string]bool{`retried("c") == 1`: true})
}

func TestAReadCountsOnlyIfItReturnsTheValue(t *testing.T) {
	returned := func(first, last string) []event.Op { return []event.Op{{Op: "get", Key: first, End: last}} }
	for _, test := range []struct {
		name    string
		request event.Event
		reply   []event.Op
		want    bool
	}{
		{"the key", event.Event{Key: "k2"}, returned("k2", "k2"), true},
		{"a prefix", event.Event{Key: "k", End: "l"}, returned("k1", "k3"), true},
		{"an absent key", event.Event{Key: "k2"}, nil, false},
		{"only keys", event.Event{Key: "k2", What: "keys-only"}, returned("k2", "k2"), false},
		{"a limit that ends before it", event.Event{Key: "k", End: "l"}, returned("k1", "k1"), false},
		{"a revision before it existed", event.Event{Key: "k", End: "l", Rev: 4}, returned("k1", "k3"), false},
	} {
		t.Run(test.name, func(t *testing.T) {
			h := newHistory(3)
			h.emit(event.Event{Type: event.KV, Rev: 5, Ops: []event.Op{{Op: "put", Key: "k2", Value: "v", Create: 5, Version: 1}}})
			test.request.Method = "Range"
			h.ask(1, test.request, event.Event{OK: true, Ops: test.reply})
			h.expectAll(t, map[string]bool{
				`succeeded("get", "k2") > 0`:                 test.want,
				`any([r.found for r in asked("get", "k2")])`: test.want,
				`any([r.done for r in asked("get", "k2")])`:  true,
			})
		})
	}
}

// TestStates: what is the case, however it came to be.
func TestStates(t *testing.T) {
	h := newHistory(3)
	h.put(1, "old/1", "x", 2)
	h.emit(event.Event{Type: event.Ready, Leader: "m1"})
	h.expectAll(t, map[string]bool{`missing("old/")`: false, `was("old/1") == "x"`: true, `fallen`: false, `previous`: false})
	h.put(2, "old/1", "y", 3)
	h.emit(event.Event{Type: event.DB, Member: "m1", What: "defragmented"})
	h.expectAll(t, map[string]bool{`missing("old/") == ["old/1"]`: true, `compacted`: false, `m1.defragmented == 1`: true})
	h.emit(event.Event{Type: event.DB, Member: "m1", What: "compacted", Rev: 3})
	h.expectAll(t, map[string]bool{`compacted == 3 and not m1.defragmented`: true})
	h.lead("m2", 3)
	h.down("m2", "killed")
	h.expectAll(t, map[string]bool{`fallen == m2 and not up(fallen)`: true, `previous == m1`: true})
}

func TestSurvivors(t *testing.T) {
	h := newHistory(3)
	h.emit(event.Event{Type: event.Ready, Leader: "m1"})
	h.expectAll(t, map[string]bool{`survivors`: false})
	for _, step := range []struct{ member, state, want string }{
		{"m1", "paused", "[m2, m3]"},
		{"m2", "paused", "[m3]"},
		{"m2", "up", "[m3]"},
		{"m1", "down", "[m3]"},
		{"m1", "up", "[]"},
		{"m1", "down", "[]"},
	} {
		h.now += 1_000_000
		h.emit(event.Event{Type: event.Member, Member: step.member, State: step.state})
		h.expectAll(t, map[string]bool{"survivors == " + step.want: true})
	}
}

// TestWatches: one that goes on at another member is the same watch.
func TestWatches(t *testing.T) {
	h := newHistory(3)
	h.emit(event.Event{Type: event.Watch, What: "created", Member: "m1", Key: "j/", End: "j0", Rev: 2})
	h.put(1, "j/1", "x", 2)
	h.now += 1_000_000
	h.emit(event.Event{Type: event.Watch, What: "event", Member: "m1", Key: "j/", Rev: 2, Entries: 1})
	h.down("m1", "killed")
	h.now += 1_000_000
	h.emit(event.Event{Type: event.Watch, What: "created", Member: "m2", Key: "j/", End: "j0", Rev: 3, Index: 3})
	h.emit(event.Event{Type: event.Watch, What: "event", Member: "m2", Key: "j/", Rev: 3, Entries: 1})
	h.expectAll(t, map[string]bool{
		`[w.survived and w.told == 3 and not w.past for w in watches_on("j/")] == [True]`: true,
	})
	h.emit(event.Event{Type: event.Watch, What: "created", Member: "m2", Key: "j/", End: "j0", Rev: 1, Index: 1})
	h.emit(event.Event{Type: event.Watch, What: "event", Member: "m2", Key: "j/", Rev: 3, Entries: 2})
	h.expectAll(t, map[string]bool{`[w.past for w in watches_on("j/")] == [False, True]`: true})
}

// TestMembersAreInOrder: by name, whoever was started first.
func TestMembersAreInOrder(t *testing.T) {
	h := newHistory(1)
	h.emit(event.Event{Type: event.Membership, Members: []string{"m3", "m1", "m2"}})
	h.expectAll(t, map[string]bool{`voters == [m1, m2, m3] and machines == voters`: true})
}

// TestFlags: what counts is with what a member runs, not that it was started.
func TestFlags(t *testing.T) {
	h := newHistory(1)
	for _, flags := range []string{"", "--quota-backend-bytes=1", ""} {
		h.down("m1", "stopped")
		h.emit(event.Event{Type: event.Member, Member: "m1", State: "starting", Why: "started", What: flags})
		h.expectAll(t, map[string]bool{`m1.reconfigured`: flags != ""})
	}
}

func TestUnservedCountsOnlyFailuresOfTheCluster(t *testing.T) {
	for _, test := range []struct {
		why, member string
		port        int
		want        string
	}{
		{"timeout", "m1", 2379, `unserved("put") and r.cause == "timeout"`},
		{"refused", "m1", 2379, `unserved("put", "k", m1)`},
		{"canceled", "m1", 2379, `unserved("put")`},
		{"refused", "m1", 2397, `not unserved("put") and r.cause == "address"`},
		{"no-answer", "", 2379, `not unserved("put") and r.cause == "address"`},
		{"peer-port", "m1", 2380, `not unserved("put")`},
		{"tls", "m1", 2379, `not unserved("put")`},
		{"auth", "m1", 2379, `not unserved("put")`},
	} {
		h := newHistory(3)
		h.ask(1, event.Event{Method: "Put", Key: "k", Member: test.member}, event.Event{Why: test.why, Port: test.port})
		h.all(t, `failed("put")`, "any(["+test.want+` for r in asked("put")])`)
	}
}

func TestRepeatingAnActionDoesNotRepairTheOrder(t *testing.T) {
	h := newHistory(3)
	restart := func() {
		h.now += 10_000_000
		h.down("m2", "killed")
		h.emit(event.Event{Type: event.Member, Member: "m2", State: "up", Why: "started"})
	}
	restart()
	h.now += 60_000_000
	h.emit(event.Event{Type: event.File, What: "saved", Path: "a.db"})
	restart()
	h.all(t, `before(m2.changed_at, m3.changed_at)`, `not before(m3.changed_at, m1.changed_at)`)
	h.expectSeen(t, map[string]string{
		`snapshots and before(saved("a.db").at, m2.changed_at)`: "the order is wrong; m2 was started at 0:13; " +
			"a.db was saved at 1:13",
	})
}

// A step's condition is evaluated again after each request, so its cost for each earlier one must be small.
func TestAskedAllocatesLittleForEachRequest(t *testing.T) {
	h := newHistory(3)
	for id := range uint64(deedsMost) {
		h.ask(id+1, event.Event{Method: "Range", Key: "a", Member: "m1"}, event.Event{OK: true})
	}
	c, err := Compile(`len([r for r in asked("get", "a") if r.done and not r.found]) == 256`, Position{})
	if err != nil {
		t.Fatal(err)
	}
	allocations := testing.AllocsPerRun(1, func() {
		if holds, err := c.Holds(&h.model); !holds {
			t.Errorf("the condition is false: %v", err)
		}
	})
	if each := allocations / deedsMost; each > 3 {
		t.Errorf("%.1f allocations for each request", each)
	}
}
