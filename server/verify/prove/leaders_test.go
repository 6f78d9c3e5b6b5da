package prove

import (
	"testing"

	"github.com/anishathalye/porcupine"

	"quorumlab/lab/event"
)

func TestOnlyARunningDeposedLeaderMarksOperations(t *testing.T) {
	role := func(at int64, member, role string, term uint64) event.Event {
		return event.Event{T: at, Type: event.Role, Member: member, Role: role, Term: term}
	}
	state := func(member, state string) event.Event {
		return event.Event{Type: event.Member, Member: member, State: state}
	}
	var l leaders
	for _, step := range []struct {
		name  string
		event event.Event
		want  int64
	}{
		{"one leader", role(10, "m1", "leader", 2), 0},
		{"it pauses", state("m1", "paused"), 0},
		{"it has a successor", role(20, "m2", "leader", 3), 0},
		{"it resumes", state("m1", "up"), 20},
		{"a third leader", role(30, "m3", "leader", 4), 20},
		{"the first steps down", role(40, "m1", "follower", 2), 30},
		{"the second is killed", state("m2", "down"), 0},
	} {
		l.see(&step.event)
		if got := l.deposedSince(); got != step.want {
			t.Errorf("%s: deposed since %d, want %d", step.name, got, step.want)
		}
	}
}

// Times are in seconds. The lease is granted for 3 s at 1, and the leader gets a successor at 2.
func TestLeaseAnswersOfADeposedLeader(t *testing.T) {
	op := func(at int64, kind kind, out output) porcupine.Operation {
		in := input{kind: kind, key: leasePrefix + "1", ttl: 3, begin: at * 1e6}
		out.end = in.begin
		return porcupine.Operation{ClientId: int(at), Call: in.begin, Return: out.end, Input: in, Output: out}
	}
	const deposed = 2e6
	gone := output{gone: true}
	unknownLease := output{gone: true, deposedSince: deposed}
	renewed := output{remaining: 3, deposedSince: deposed}
	type history = []porcupine.Operation
	for name, c := range map[string]struct {
		then history
		want bool
	}{
		"it does not know the lease":  {history{op(2, renew, unknownLease), op(3, renew, output{remaining: 3})}, true},
		"it has no TTL for the lease": {history{op(2, ask, unknownLease)}, true},
		"it renews a revoked lease":   {history{op(2, revoke, output{}), op(3, renew, renewed)}, true},
		"it lists an old key":         {history{op(2, ask, output{attached: true, deposedSince: deposed})}, true},
		"the extension has ended":     {history{op(4, renew, renewed), op(6, renew, gone)}, true},
		"the extension is missing":    {history{op(4, renew, renewed), op(5, renew, gone)}, false},
		"it renews for too long":      {history{op(2, renew, output{remaining: 9, deposedSince: deposed})}, false},
		"a write needs a quorum":      {history{op(2, put, unknownLease)}, false},
	} {
		all := append(history{op(1, grant, output{})}, c.then...)
		if got := porcupine.CheckOperations(leaseModel, all); got != c.want {
			t.Errorf("%s: linearizable is %v, want %v", name, got, c.want)
		}
	}
}

func TestAnOperationKeepsItsMarkAfterTheLeaderStepsDown(t *testing.T) {
	c := &client{number: 2}
	w := &world{clients: []*client{c}, operator: &client{number: 3}}
	w.see([]byte(`{"t":10,"type":"role","member":"m1","term":2,"role":"leader"}`))
	w.see([]byte(`{"t":20,"type":"role","member":"m2","term":3,"role":"leader"}`))
	c.open = &operation{input: input{kind: put}}
	w.see([]byte(`{"t":30,"type":"role","member":"m1","term":3,"role":"follower"}`))
	w.see([]byte(`{"t":40,"type":"exit","session":2,"code":1}`))
	c.open = &operation{input: input{kind: put}}
	w.see([]byte(`{"t":50,"type":"exit","session":2,"code":1}`))
	for i, want := range []int64{20, 0} {
		if got := w.ended[i].Output.(output).deposedSince; got != want {
			t.Errorf("operation %d: deposed since %d, want %d", i, got, want)
		}
	}
}
