package member

import (
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/internal/raftnet"
)

// beatStreams are the connections that carry heartbeats, one to each follower: as
// on etcd's streams the next is sent while answers to others are under way. They
// are streams of a transport of their own, which takes more at once than
// the one that raft has. Safe for concurrent use.
type beatStreams struct {
	trans *raftnet.Transport
	mu    sync.Mutex
	open  map[raft.ServerAddress]*beatStream
	over  bool
}

// beatStream is one of them. Answers come in the order of the heartbeats.
type beatStream struct {
	ready   chan struct{} // closed when it is dialed
	failed  error         // what came of that
	sending chan struct{} // full while something is sent

	mu   sync.Mutex
	pipe *raftnet.Stream
	sent []sentBeat // without an answer yet
	over bool
}

type sentBeat struct {
	*heartbeat
	at time.Time
}

// to finds or opens the stream to a follower; fresh tells which.
func (b *beatStreams) to(target raft.ServerAddress) (_ *beatStream, fresh bool, err error) {
	b.mu.Lock()
	if b.over {
		b.mu.Unlock()
		return nil, true, net.ErrClosed
	}
	if s := b.open[target]; s != nil {
		b.mu.Unlock()
		<-s.ready
		return s, false, s.failed
	}
	s := &beatStream{ready: make(chan struct{}), sending: make(chan struct{}, 1)}
	if b.open == nil {
		b.open = map[raft.ServerAddress]*beatStream{}
	}
	b.open[target] = s
	b.mu.Unlock()
	defer close(s.ready)
	pipe, err := b.trans.OpenStream(target, beatsUnderWay+2, func(result *raftnet.Result) {
		if err := result.Error(); err != nil {
			b.drop(target, s, err)
		} else if beat, ok := s.oldest(); ok {
			beat.done(time.Since(beat.at), result.Response().Success, nil)
		}
	})
	if err != nil {
		s.failed = err
		b.drop(target, s, err)
		return nil, true, err
	}
	s.mu.Lock()
	s.pipe = pipe
	over := s.over
	s.mu.Unlock()
	if over {
		pipe.Close()
		return nil, true, net.ErrClosed
	}
	return s, true, nil
}

// drop ends a stream: the next heartbeat opens another.
func (b *beatStreams) drop(target raft.ServerAddress, s *beatStream, err error) {
	b.mu.Lock()
	if b.open[target] == s {
		delete(b.open, target)
	}
	b.mu.Unlock()
	s.close(err)
}

// close ends all streams for good.
func (b *beatStreams) close() {
	b.mu.Lock()
	open := b.open
	b.open, b.over = nil, true
	b.mu.Unlock()
	for _, s := range open {
		s.close(net.ErrClosed)
	}
	b.trans.Close()
}

// send sends a heartbeat, and dials its stream if necessary.
func (b *beatStreams) send(h *heartbeat) {
	s, fresh, err := b.to(h.target)
	if err != nil {
		h.lost(err)
		return
	}
	h.fresh = fresh
	s.sending <- struct{}{}
	b.write(s, h)
}

// trySend sends a heartbeat if its stream is open and has room for it.
func (b *beatStreams) trySend(h *heartbeat) bool {
	b.mu.Lock()
	s := b.open[h.target]
	b.mu.Unlock()
	if s == nil || !s.hasRoom() {
		return false
	}
	select {
	case s.sending <- struct{}{}:
		b.write(s, h)
		return true
	default:
		return false
	}
}

func (s *beatStream) hasRoom() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.pipe != nil && len(s.sent) < beatsUnderWay
}

// write releases s.sending, which the caller has taken. The heartbeat is told its outcome even if the stream is over.
func (b *beatStreams) write(s *beatStream, h *heartbeat) {
	defer func() { <-s.sending }()
	s.mu.Lock()
	if s.over {
		s.mu.Unlock()
		h.done(0, false, net.ErrClosed)
		return
	}
	s.sent = append(s.sent, sentBeat{h, time.Now()})
	s.mu.Unlock()
	if err := s.pipe.Send(&h.args); err != nil {
		b.drop(h.target, s, err)
	}
}

func (s *beatStream) oldest() (b sentBeat, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.sent) == 0 {
		return b, false
	}
	b = s.sent[0]
	s.sent = slices.Delete(s.sent, 0, 1)
	return b, true
}

// close tells all that wait for an answer that there is none.
func (s *beatStream) close(err error) {
	s.mu.Lock()
	if s.over {
		s.mu.Unlock()
		return
	}
	rest, pipe := s.sent, s.pipe
	s.sent, s.over = nil, true
	s.mu.Unlock()
	if pipe != nil {
		pipe.Close()
	}
	for _, b := range rest {
		b.done(time.Since(b.at), false, err)
	}
}
