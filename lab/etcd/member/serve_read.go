package member

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// readIndex serves linearizable reads in rounds. Each asks the leader for its commit index, and waits until that is
// applied here. Reads that arrive during a round share the next one. It follows EtcdServer.linearizableReadLoop.
type readIndex struct {
	sync.Mutex
	current, next *readRound
	running       bool
	news          chan struct{} // current was updated
}

type readRound struct {
	done chan struct{}
	err  error

	ids    []uint64 // of its requests
	index  uint64   // 0 until a leader has responded
	resend bool
}

const (
	// poll is how often a wait looks again where raft announces nothing.
	poll = 5 * time.Millisecond
	// readRetry is etcd's readIndexRetryTime.
	readRetry = 500 * time.Millisecond
)

// update changes the round that is waiting for the leader, if there is one.
func (r *readIndex) update(change func(*readRound)) {
	r.Lock()
	defer r.Unlock()
	if r.current != nil {
		change(r.current)
		select {
		case r.news <- struct{}{}:
		default:
		}
	}
}

// linearize returns when a read from this member's own store is linearizable.
func (m *Member) linearize(ctx context.Context) error {
	if request := inspectedFrom(ctx); request != nil {
		return request.leaderErr
	}
	if !quorumCheck {
		return nil
	}
	r := &m.reads
	r.Lock()
	if r.next == nil {
		r.next = &readRound{done: make(chan struct{})}
	}
	round := r.next
	if !r.running {
		r.running = true
		go m.runReadRounds()
	}
	r.Unlock()
	select {
	case <-round.done:
		return round.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (m *Member) runReadRounds() {
	r := &m.reads
	r.Lock()
	for r.next != nil {
		round := r.next
		r.current, r.next = round, nil
		r.Unlock()
		index, err := m.requestIndex(round)
		if err == nil {
			err = m.awaitApplied(m.ctx, index)
		}
		r.Lock()
		r.current, round.err = nil, err
		close(round.done)
	}
	r.running = false
	r.Unlock()
}

// requestIndex repeats its request until it has a response, unlike a write. A new leader ends it with an error, which
// clients retry. It follows EtcdServer.requestCurrentIndex.
func (m *Member) requestIndex(round *readRound) (uint64, error) {
	r, began := &m.reads, time.Now()
	retry := time.NewTimer(readRetry)
	defer retry.Stop()
	send := func() (id uint64) {
		id = m.ids.Add(1)
		r.Lock()
		round.ids, round.resend = append(round.ids, id), false
		r.Unlock()
		m.node.ReadIndex(id)
		return id
	}
	for id := send(); ; {
		select {
		case <-m.ctx.Done():
			return 0, errServerStopped
		case <-r.news:
			r.Lock()
			state := *round
			r.Unlock()
			switch {
			case state.err != nil:
				m.metrics.failedReads.Add(1)
				return 0, state.err
			case state.index != 0:
				return state.index, nil
			case state.resend:
				id = send()
			}
		case <-retry.C:
			m.cfg.Host.WaitWhilePaused()
			m.metrics.slowReads.Add(1)
			if time.Since(began) >= m.requestTimeout() {
				m.line("warn", "", "", "timed out waiting for read index response (local node might have slow network)",
					field("timeout", m.requestTimeout()))
				return 0, errTimeout
			}
			m.line("warn", "", "etcdserver/v3_server.go:1016", "waiting for ReadIndex response took too long, retrying",
				field("sent-request-id", id), field("retry-timeout", readRetry))
			id = send()
			retry.Reset(readRetry)
		}
	}
}

// awaitCommitted waits a short time until what is known to be committed is applied. It follows
// EtcdServer.waitAppliedIndex.
func (m *Member) awaitCommitted(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if m.awaitApplied(ctx, m.node.Status().Commit) != nil {
		return errTimeoutApplying
	}
	return nil
}

// awaitApplied waits until this member has applied up to index.
func (m *Member) awaitApplied(ctx context.Context, index uint64) error {
	for {
		_, changed := m.machine.applied()
		if m.caughtUp(index) {
			return nil
		}
		select {
		case <-changed:
		case <-time.After(poll):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// caughtUp tells whether every command up to index is applied. raft does not
// show its own entries (a new leader's first, say) to the state machine.
func (m *Member) caughtUp(index uint64) bool {
	applied, _ := m.machine.applied()
	if applied >= index {
		return true
	}
	if m.node.Status().Commit < index || m.dead.Load() {
		return false
	}
	for i := applied + 1; i <= index; i++ {
		var l raft.Log
		if m.handle.GetLog(i, &l) == nil && l.Type == raft.LogCommand {
			return false
		}
	}
	return true
}
