package member

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/internal/raftnet"
	"quorumlab/lab/secure"
)

// transport is raftnet's with two habits of etcd's: an idle leader
// sends heartbeats only (see pipeline), and a stream to a
// peer that is gone is dialed anew every 100 ms (rafthttp's streamReader),
// instead of ever more rarely. raft doubles its wait with each failed append,
// up to ten seconds; so a failed append is reported only once the peer can be
// reached again, or it does not matter any more. Heartbeats have rules of their
// own (heartbeat.go).
type transport struct {
	*raftnet.Transport
	m       *Member
	streams beatStreams
}

// AppendEntries implements raft.Transport.
func (t *transport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if raftnet.IsHeartbeat(args) {
		return t.beat(id, target, args, resp)
	}
	t.m.pulse.leads(args)
	if t.m.forgotten(args.PrevLogEntry) {
		return raft.ErrLogNotFound
	}
	err := t.Transport.AppendEntries(id, target, args, resp)
	switch {
	case err != nil:
		t.awaitPeer(id, target)
	case resp.Success:
		t.m.pulse.matched(id, args.Term, args.PrevLogEntry+uint64(len(args.Entries)))
	}
	return err
}

// forgotten tells whether a peer that has the log up to an index missed more than
// is kept for it. raft's log only becomes shorter by a snapshot, which is taken now,
// and raft sends the peer that: etcd 3.6 makes them when one is needed, too.
func (m *Member) forgotten(has uint64) bool {
	if has+m.cfg.CatchUpEntries >= m.raft.LastIndex() {
		return false
	}
	_ = m.raft.Snapshot().Error() // without one, the log still has what the peer needs
	first, err := m.handle.FirstIndex()
	return err == nil && first > has+1
}

// awaitPeer returns when a connection to the peer could be made, when `member update`
// has given it another address, or when this member does not lead any more.
func (t *transport) awaitPeer(id raft.ServerID, target raft.ServerAddress) {
	moved := func(s raft.Server) bool { return s.ID == id && s.Address != target }
	for t.m.ctx.Err() == nil && t.m.raft.State() == raft.Leader {
		if slices.ContainsFunc(t.m.raft.GetConfiguration().Configuration().Servers, moved) {
			return
		}
		if c, err := t.m.dialPeer(t.m.whereIs(target), peerTimeout); err == nil {
			c.Close()
			return
		}
		time.Sleep(redial)
	}
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, target raft.ServerAddress) (raft.AppendPipeline, error) {
	p := &pipeline{
		m:       t.m,
		lost:    func() uint64 { return t.m.lost.count(string(target)) },
		matched: func(term, index uint64) { t.m.pulse.matched(id, term, index) },
		answers: make(chan raft.AppendFuture, 1),
		done:    make(chan struct{}),
		sending: make(chan struct{}, 1),
		changed: make(chan struct{}, 1),
	}
	var err error
	if p.stream, err = t.OpenStream(target, raft.DefaultMaxRPCsInFlight, p.deliver); err != nil {
		return nil, err
	}
	t.m.announcer.add(p)
	return p, nil
}

// lost counts, for each peer's address, the connections from here to it that
// broke: there may be another process by now, which does not know what the one
// before it was sent. An idle connection tells nobody that it broke.
type lost struct {
	sync.Mutex
	times map[string]uint64
	conns map[string][]secure.Wire // that were in order when last looked at
}

func (l *lost) add(address string, c secure.Wire) {
	l.Lock()
	defer l.Unlock()
	if l.conns == nil {
		l.times, l.conns = map[string]uint64{}, map[string][]secure.Wire{}
	}
	l.look(address)
	l.conns[address] = append(l.conns[address], c)
}

func (l *lost) count(address string) uint64 {
	l.Lock()
	defer l.Unlock()
	l.look(address)
	return l.times[address]
}

// look takes note of connections that broke since; l is locked.
func (l *lost) look(address string) {
	if len(l.conns[address]) == 0 {
		return
	}
	l.conns[address] = slices.DeleteFunc(l.conns[address], func(c secure.Wire) bool {
		if c.Gone() {
			l.times[address]++
			return true
		}
		return false
	})
}

// pipeline leaves out what says nothing. raft repeats an empty append every
// commit timeout, in case the commit index has moved; this one passes on those
// that carry entries or a commit index that the follower was not sent yet, and
// all if it may have been started anew since. So
// followers learn of a commit as promptly as etcd's do, and an idle cluster
// exchanges heartbeats only, as etcd's does. raft ignores the future of an
// append in a pipeline and counts as contact only what comes out of Consumer,
// where nothing is put for an append that was left out.
type pipeline struct {
	stream  *raftnet.Stream
	answers chan raft.AppendFuture
	m       *Member
	lost    func() uint64 // how many connections to the follower broke
	matched func(term, index uint64)
	done    chan struct{} // closed with it
	changed chan struct{} // see wake
	idle    time.Time     // when an append was last left out

	sending chan struct{}              // full while something is sent: by raft, or by announcer
	last    *raft.AppendEntriesRequest // that was sent; nil: none yet
	seen    uint64                     // of the lost, when it was last sent something
	at      time.Time                  // when that was
	prev    uint64                     // the last index the follower was sent
	commit  uint64                     // the last commit index it was sent
}

// Close implements raft.AppendPipeline.
func (p *pipeline) Close() error {
	p.m.announcer.remove(p)
	close(p.done)
	go over(p.answers)
	return p.stream.Close()
}

// Consumer implements raft.AppendPipeline.
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.answers }

// deliver records the follower's progress and passes a result to raft. raft stops reading
// after a failure, so the stream is closed then: a sender must not wait for its window.
func (p *pipeline) deliver(result *raftnet.Result) {
	if a := result.Request(); result.Response().Success {
		p.matched(a.Term, a.PrevLogEntry+uint64(len(a.Entries)))
	} else {
		defer p.stream.Close()
	}
	p.wake()
	select {
	case p.answers <- result:
	case <-p.done:
	}
}

// over ends who still waits for answers: raft's sender tells them, unless a dead disk has
// ended it in the middle.
func over(answers chan<- raft.AppendFuture) {
	select {
	case answers <- ended{}:
	case <-time.After(time.Second): // nobody does
	}
}

// ended is an append that failed, as the last answer of a pipeline.
type ended struct{}

func (ended) Error() error                          { return raft.ErrPipelineReplicationNotSupported }
func (ended) Start() time.Time                      { return time.Time{} }
func (ended) Request() *raft.AppendEntriesRequest   { return &raft.AppendEntriesRequest{} }
func (ended) Response() *raft.AppendEntriesResponse { return &raft.AppendEntriesResponse{} }

// rest delays raft's sender after an append that was left out.
//
// If the follower was sent the whole log and its commit index, every further append would be left out too, so the
// sender waits for wake. A second call at the same instant only sleeps: raft's leadershipTransfer asks for appends
// without a pause until it has seen the follower's acknowledgment.
func (p *pipeline) rest(args *raft.AppendEntriesRequest) {
	if time.Now().Equal(p.idle) {
		time.Sleep(time.Millisecond)
		return
	}
	last, _ := p.m.handle.LastIndex() // it never fails
	if args.PrevLogEntry == last && args.LeaderCommitIndex == last && p.m.leads() && p.m.raft.CurrentTerm() == args.Term {
		select {
		case <-p.changed:
		case <-p.m.ctx.Done():
		}
	}
	p.idle = time.Now()
}

// wake ends the current or next wait in rest. It must follow everything that raft's sender reacts to: a new entry, a
// response, a change of role and a broken connection. Otherwise the follower receives nothing until the next write.
func (p *pipeline) wake() {
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

// AppendEntries implements raft.AppendPipeline.
func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.sending <- struct{}{}
	if p.last != nil && len(args.Entries) == 0 && args.PrevLogEntry == p.prev && args.LeaderCommitIndex == p.commit && p.seen == p.lost() {
		p.sent()
		p.rest(args)
		return accepted{args, resp}, nil
	}
	defer p.sent()
	if len(args.Entries) == 0 {
		p.seen = p.lost()
	}
	return p.send(args, resp)
}

func (p *pipeline) sent() { <-p.sending }

// send notes what the follower is sent; the caller holds sending.
func (p *pipeline) send(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	p.at = time.Now()
	p.last, p.prev, p.commit = args, args.PrevLogEntry+uint64(len(args.Entries)), args.LeaderCommitIndex
	return accepted{args, resp}, p.stream.Send(args)
}

// accepted is the future that AppendEntries returns. raft ignores it and reads results from Consumer.
type accepted struct {
	request  *raft.AppendEntriesRequest
	response *raft.AppendEntriesResponse
}

func (accepted) Error() error                            { return nil }
func (accepted) Start() time.Time                        { return time.Now() }
func (f accepted) Request() *raft.AppendEntriesRequest   { return f.request }
func (f accepted) Response() *raft.AppendEntriesResponse { return f.response }
