package verify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"
)

// This file shares a machine's cores between clients whose work may take
// long. Everybody who asks gets a place in the queue; a client that has computed
// much goes after one that has computed little, and work that lasts gives its
// core away now and then while others wait.

// QueueLimits bound a queue.
type QueueLimits struct {
	Cores   int           // works that compute at once; zero is one
	Begun   int           // works that have had a turn and are not done, which hold memory; at least Cores
	Waiting int           // works that have a place in the queue; zero is any number
	Slice   time.Duration // how long one computes while others wait
	Long    time.Duration // what one may compute while others wait for the memory that it holds; zero is any time

	// Guaranteed is a prefix of client names; empty matches none. The work of these clients, who must have one at a
	// time, finishes even if short work never stops arriving. It goes first once it is overdue, and may hold half of
	// Begun for longer than Long. Beyond that half, it ends with ErrFull and should be tried again.
	Guaranteed string
}

// Guaranteed work is overdue after waiting this many slices for its first turn, or for a later one.
const (
	overdueFirst = 24
	overdueLater = 1
)

// Why there is no turn, or no further one.
var (
	ErrFull = errors.New("turns: the queue is full")
	ErrLong = errors.New("turns: the work has taken long, and others wait for its memory")
)

// Queue gives out turns. Safe for concurrent use.
type Queue struct {
	limits QueueLimits
	now    func() time.Time

	mu      sync.Mutex
	running int
	begun   int
	exempt  int     // works that Limits.Long no longer applies to
	waiting []*Turn // in the order in which they came
	clients map[string]*client
}

// client is somebody with work here, or who had some not long ago.
type client struct {
	name  string
	used  time.Duration // computed, or what it is taken to have computed when it came
	works int
	begun int // of its works, those that hold memory
	left  time.Time
}

// remembered is how long it counts against a client what it has computed.
const remembered = 10 * time.Minute

// NewQueue makes a queue; now is the clock it measures with, time.Now.
func NewQueue(limits QueueLimits, now func() time.Time) *Queue {
	limits.Cores = max(limits.Cores, 1)
	limits.Begun = max(limits.Begun, limits.Cores)
	return &Queue{limits: limits, now: now, clients: map[string]*client{}}
}

// Turn is a client's right to compute. It is for one goroutine.
type Turn struct {
	queue  *Queue
	client *client
	begun  bool
	gone   bool
	exempt bool          // from Limits.Long
	queued time.Time     // when it last joined the queue
	used   time.Duration // computed before this slice
	since  time.Time     // the beginning of its slice
	go_    chan struct{} // closed when it may compute
}

// Take waits for a first turn. The error is ErrFull, or the context's.
func (q *Queue) Take(ctx context.Context, name string) (*Turn, error) {
	q.mu.Lock()
	if q.limits.Waiting > 0 && len(q.waiting) >= q.limits.Waiting {
		q.mu.Unlock()
		return nil, ErrFull
	}
	t := &Turn{queue: q, client: q.enter(name)}
	q.line(t)
	q.mu.Unlock()
	if err := t.wait(ctx); err != nil {
		return nil, err
	}
	return t, nil
}

// Over tells whether this turn has lasted while somebody else waits. It costs little.
func (t *Turn) Over() bool {
	q := t.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.now().Sub(t.since) >= q.limits.Slice && (q.next() != nil || q.short())
}

// Wait gives the core to others and returns when it is this work's turn again.
// The error is ErrLong, ErrFull or the context's, and the turn is done then.
func (t *Turn) Wait(ctx context.Context) error {
	q := t.queue
	q.mu.Lock()
	t.stop()
	if q.limits.Long > 0 && t.used >= q.limits.Long && q.short() && !t.claimExemption() {
		t.leave()
		q.fill()
		q.mu.Unlock()
		if t.guaranteed() {
			return ErrFull
		}
		return ErrLong
	}
	q.line(t)
	q.mu.Unlock()
	return t.wait(ctx)
}

func (t *Turn) guaranteed() bool {
	prefix := t.queue.limits.Guaranteed
	return prefix != "" && strings.HasPrefix(t.client.name, prefix)
}

func (t *Turn) claimExemption() bool {
	if q := t.queue; !t.exempt && t.guaranteed() && q.exempt < q.limits.Begun/2 {
		t.exempt = true
		q.exempt++
	}
	return t.exempt
}

func (t *Turn) overdue() bool {
	allowed := time.Duration(overdueFirst)
	if t.begun {
		allowed = overdueLater
	}
	return t.guaranteed() && t.queue.now().Sub(t.queued) >= allowed*t.queue.limits.Slice
}

// Done ends the work; it has no effect after an error of Wait.
func (t *Turn) Done() {
	q := t.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if t.gone {
		return
	}
	t.stop()
	t.leave()
	q.fill()
}

func (t *Turn) wait(ctx context.Context) error {
	select {
	case <-t.go_:
		return nil
	case <-ctx.Done():
	}
	q := t.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case <-t.go_: // it came at the same moment
		t.stop()
	default:
		q.remove(t)
	}
	t.leave()
	q.fill()
	return context.Cause(ctx)
}

// enter gives a client by name. One that is new has not computed more or less
// than the least busy of those who are here, so nobody saves up turns by waiting.
func (q *Queue) enter(name string) *client {
	q.forget()
	c := q.clients[name]
	if c == nil {
		c = &client{name: name}
		q.clients[name] = c
	}
	if c.works == 0 {
		if least, somebody := q.least(); somebody {
			c.used = max(c.used, least)
		}
	}
	c.works++
	return c
}

func (q *Queue) least() (least time.Duration, somebody bool) {
	for _, c := range q.clients {
		if c.works > 0 && (!somebody || c.used < least) {
			least, somebody = c.used, true
		}
	}
	return least, somebody
}

// forget drops those who left long ago.
func (q *Queue) forget() {
	now := q.now()
	for name, c := range q.clients {
		if c.works == 0 && now.Sub(c.left) >= remembered {
			delete(q.clients, name)
		}
	}
}

// line puts a work at the end of the queue.
func (q *Queue) line(t *Turn) {
	t.go_, t.queued = make(chan struct{}), q.now()
	q.waiting = append(q.waiting, t)
	q.fill()
}

// fill gives free cores to those who wait.
func (q *Queue) fill() {
	for q.running < q.limits.Cores {
		t := q.next()
		if t == nil {
			return
		}
		q.remove(t)
		q.running++
		if !t.begun {
			t.begun = true
			t.client.begun++
			q.begun++
		}
		t.since = q.now()
		close(t.go_)
	}
}

// next is who computes next: overdue work, or else the first in the queue of the client that has
// computed least, among those for whom there is memory. Nil if there is none.
func (q *Queue) next() *Turn {
	var overdue, best *Turn
	for _, t := range q.waiting {
		switch {
		case !t.begun && !q.room(t.client):
		case t.overdue():
			if t.begun {
				return t
			}
			overdue = cmp.Or(overdue, t)
		case best == nil || t.client.used < best.client.used:
			best = t
		}
	}
	return cmp.Or(overdue, best)
}

// room tells whether another work of a client may begin. A client has at most as
// many as are left for all others.
func (q *Queue) room(c *client) bool {
	left := q.limits.Begun - q.begun
	return left > 0 && (c.begun == 0 || c.begun < left)
}

// short tells whether somebody waits for memory.
func (q *Queue) short() bool {
	return slices.ContainsFunc(q.waiting, func(t *Turn) bool { return !t.begun && !q.room(t.client) })
}

func (q *Queue) remove(t *Turn) {
	q.waiting = slices.DeleteFunc(q.waiting, func(other *Turn) bool { return other == t })
}

// stop ends a slice.
func (t *Turn) stop() {
	took := t.queue.now().Sub(t.since)
	t.used += took
	t.client.used += took
	t.queue.running--
}

func (t *Turn) leave() {
	t.gone = true
	if t.exempt {
		t.queue.exempt--
	}
	if t.begun {
		t.client.begun--
		t.queue.begun--
	}
	t.client.works--
	t.client.left = t.queue.now()
}
