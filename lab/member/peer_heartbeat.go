package member

import (
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A leader's heartbeats, as etcd sends them: one after the other, whatever is on
// its way. raft itself waits for the answer to one before it sends the next, and
// gives the lead up if a quorum has not answered for leaderLease; that is false
// between places far apart. So a heartbeat of raft's is sent here without
// waiting, and counts as answered as long as etcd's leader takes the follower
// for active (lastWord). Whoever must know that this member still leads asks
// verify, never raft's VerifyLeader.

// Bounds of what is on its way to one follower.
const (
	beatsUnderWay  = 16 // while it answers
	beatsToSilence = 1  // while it does not
)

// pulse is what a leader knows of its heartbeats. It is safe for concurrent use.
type pulse struct {
	mu      sync.Mutex
	beat    raft.AppendEntriesRequest // of the term that this member led last
	since   time.Time                 // when that term began
	sent    uint64                    // heartbeats, each with its number
	peers   map[raft.ServerID]*rhythm
	changed chan struct{} // closed at the next answer; nil while nobody waits
}

// rhythm is the heartbeats to one follower in one term.
type rhythm struct {
	heard    time.Time // when the latest answer came
	answered uint64    // the latest heartbeat that was answered
	underWay int
	at       time.Time // when the latest was sent
	match    uint64    // the follower has the log up to here
}

// leads takes note of an append of raft's, and tells whether it is of the latest
// term.
func (p *pulse) leads(a *raft.AppendEntriesRequest) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a.Term > p.beat.Term {
		//lint:ignore SA1019 followers of raft v1.8 still read it
		p.beat = raft.AppendEntriesRequest{RPCHeader: a.RPCHeader, Term: a.Term, Leader: a.Leader}
		p.since, p.peers = time.Now(), map[raft.ServerID]*rhythm{}
	}
	return a.Term == p.beat.Term
}

// peer finds or makes a rhythm; mu is held.
func (p *pulse) peer(id raft.ServerID) *rhythm {
	r := p.peers[id]
	if r == nil {
		r = &rhythm{heard: time.Now()}
		p.peers[id] = r
	}
	return r
}

// begin numbers a heartbeat that will be sent, if one should be: of a regular one
// none was sent for the interval, and not too many are under way.
func (p *pulse) begin(id raft.ServerID, interval time.Duration) (n uint64, args raft.AppendEntriesRequest, late time.Duration, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.peers == nil {
		return 0, args, 0, false
	}
	r, now := p.peer(id), time.Now()
	most := beatsUnderWay
	if now.Sub(r.heard) > ElectionTimeout {
		most = beatsToSilence
	}
	if interval > 0 && now.Sub(r.at) < interval || r.underWay >= most {
		return 0, args, 0, false
	}
	if !r.at.IsZero() {
		late = now.Sub(r.at)
	}
	r.at = now
	r.underWay++
	p.sent++
	return p.sent, p.beat, late, true
}

// end notes what came of a heartbeat.
func (p *pulse) end(id raft.ServerID, n, term uint64, answered bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if term != p.beat.Term {
		return
	}
	r := p.peer(id)
	r.underWay--
	if answered {
		r.heard, r.answered = time.Now(), max(r.answered, n)
		if p.changed != nil {
			close(p.changed)
			p.changed = nil
		}
	}
}

// lastWord is when etcd's leader gives a follower up that does not answer any
// more: it looks once every election timeout who has answered since it looked
// last.
func (p *pulse) lastWord(id raft.ServerID, timeout time.Duration) time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	looks := p.peer(id).heard.Sub(p.since) / timeout
	return p.since.Add((looks + 2) * timeout)
}

// answers counts the voters that have answered a heartbeat behind the n-th, and
// gives a channel that is closed at the next answer.
func (p *pulse) answers(voters []raft.Server, n uint64) (count int, changed <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range voters {
		if p.peer(s.ID).answered > n {
			count++
		}
	}
	if p.changed == nil {
		p.changed = make(chan struct{})
	}
	return count, p.changed
}

// matched notes that a follower has the log up to an index.
func (p *pulse) matched(id raft.ServerID, term, index uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if term == p.beat.Term && p.peers != nil {
		r := p.peer(id)
		r.match = max(r.match, index)
	}
}

// committedAt is how much of what is committed this member, if it leads, knows the
// follower at an address to have.
func (m *Member) committedAt(address raft.ServerAddress) uint64 {
	if !m.leads() {
		return 0
	}
	for _, s := range m.raft.GetConfiguration().Configuration().Servers {
		if s.Address != address {
			continue
		}
		m.pulse.mu.Lock()
		defer m.pulse.mu.Unlock()
		if r := m.pulse.peers[s.ID]; r != nil && m.pulse.beat.Term == m.raft.CurrentTerm() {
			return min(r.match, m.raft.CommitIndex())
		}
	}
	return 0
}

// mark is the term that this member led last, and the latest heartbeat.
func (p *pulse) mark() (term, n uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.beat.Term, p.sent
}

// errSilent is what raft hears of a follower that etcd's leader has given up.
var errSilent = errors.New("the follower does not answer")

// beat is raft's heartbeat: one is sent, and what raft hears is whether the
// follower is active. Its last good news comes just so long before the follower
// is given up as raft goes on without any.
func (t *transport) beat(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if !t.m.pulse.leads(args) {
		return raft.ErrNotLeader
	}
	t.sound(id, target, t.m.heartbeatInterval())
	c := t.m.raft.ReloadableConfig()
	left := time.Until(t.m.pulse.lastWord(id, c.ElectionTimeout)) - t.m.leaderLease()
	if left < 0 {
		return errSilent
	}
	if pause := c.HeartbeatTimeout / 5; left < pause { // raft's longest between two heartbeats
		time.Sleep(left)
	}
	resp.Term, resp.Success = args.Term, true
	return nil
}

// heartbeat is one that pulse.begin has numbered.
type heartbeat struct {
	t      *transport
	id     raft.ServerID
	target raft.ServerAddress
	n      uint64
	args   raft.AppendEntriesRequest
	fresh  bool // its stream was dialed for it
}

// sound sends a heartbeat and returns at once. interval is 0 for one that
// somebody waits for.
func (t *transport) sound(id raft.ServerID, target raft.ServerAddress, interval time.Duration) {
	n, args, since, ok := t.m.pulse.begin(id, interval)
	if !ok {
		return
	}
	h := &heartbeat{t: t, id: id, target: target, n: n, args: args}
	if h.current() && !t.m.handle.Syncing() && !t.m.cfg.Host.Paused() && t.streams.trySend(h) {
		return
	}
	go h.sendAfterSync(since)
}

// current reports whether the member still leads in the heartbeat's term.
func (h *heartbeat) current() bool { return h.t.m.leads() && h.t.m.raft.CurrentTerm() == h.args.Term }

// sendAfterSync waits for the disk, because etcd sends nothing while its log is being written. since is the time
// since the previous heartbeat.
func (h *heartbeat) sendAfterSync(since time.Duration) {
	m, began := h.t.m, time.Now()
	m.handle.AwaitSync(m.ctx)
	if since += time.Since(began); time.Since(began) > 0 && since > 2*m.heartbeatInterval() {
		m.tellLate(h.id, since)
	}
	if h.current() {
		h.t.streams.send(h)
	} else {
		h.end(false)
	}
}

// done takes the outcome. A stream that broke while nothing was sent fails immediately, and another one is dialed.
func (h *heartbeat) done(took time.Duration, followed bool, err error) {
	switch {
	case err == nil:
		h.t.m.heard(string(h.id), took)
		h.end(followed)
	case took == 0 && !h.fresh:
		again := *h
		go h.t.streams.send(&again)
	default:
		h.lost(err)
	}
}

func (h *heartbeat) lost(err error) {
	h.t.m.unheard(string(h.id), err)
	h.end(false)
}

func (h *heartbeat) end(followed bool) { h.t.m.pulse.end(h.id, h.n, h.args.Term, followed) }

// tellLate logs that the disk kept a heartbeat back.
func (m *Member) tellLate(id raft.ServerID, since time.Duration) {
	interval := m.heartbeatInterval()
	m.metrics.heartbeatFailures.Add(1)
	m.limited("warn", "", "etcdserver/raft.go:372", "leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk",
		field("to", string(id)), field("heartbeat-interval", interval), field("expected-duration", 2*interval), field("exceeded-duration", since-2*interval))
}
