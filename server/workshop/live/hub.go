package live

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"
)

// The limits on open streams and long polls, per server.
const (
	MaxStreams          = 5000
	MaxStreamsPerPerson = 8
)

const (
	// stallAfter is how long a presenter can be silent before followers are told.
	stallAfter = 15 * time.Second
	// linger keeps a topic between long polls, and between a presenter's heartbeats.
	linger      = 20 * time.Second
	loadTimeout = 10 * time.Second
)

// ErrBusy means that a limit on streams was reached.
var ErrBusy = errors.New("too many live views are open. Close some tabs and try again")

// Loader reads a topic from the database. It may return previous, which is nil at first, if nothing has changed.
type Loader func(ctx context.Context, previous *Snapshot) (*Snapshot, error)

// Source describes a topic. Every source with the same Topic must be equivalent.
type Source struct {
	Topic string
	Load  Loader
	// Every is how often the topic is read again. A horizon with a newer revision also causes a read.
	Every time.Duration
}

// Hub holds the topics that are in use. The zero value is ready, and safe for concurrent use.
type Hub struct {
	// Relay, if set, passes each published horizon to [Hub.Receive] on the other servers. It must not block, and may drop
	// all but the latest horizon with one [Horizon.Key].
	Relay func(Horizon)

	mu       sync.Mutex
	topics   map[string]*topic
	byPerson map[string]int
	streams  int
}

// topic is guarded by Hub.mu.
type topic struct {
	followers int
	used      time.Time
	changed   chan struct{} // closed and replaced at each change
	horizon   Horizon
	heard     time.Time // when the horizon arrived
	snapshot  *Snapshot
	err       error     // of the latest read
	loaded    time.Time // when that read ended
	wanted    int64     // the horizon's revision when it began
	loading   bool

	present    map[string]time.Time // when each person was last reported
	unreported []string             // people whom the other servers have yet to hear of
}

func (t *topic) notify() {
	close(t.changed)
	t.changed = make(chan struct{})
}

// topic returns a topic, which it creates if necessary. h.mu must be held.
func (h *Hub) topic(name string) *topic {
	if h.topics == nil {
		h.topics, h.byPerson = map[string]*topic{}, map[string]int{}
	}
	t := h.topics[name]
	if t == nil {
		t = &topic{changed: make(chan struct{}), heard: time.Now(), present: map[string]time.Time{}}
		h.topics[name] = t
		h.expire(name, t)
	}
	t.used = time.Now()
	return t
}

func (h *Hub) expire(name string, t *topic) {
	time.AfterFunc(linger, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if t.followers == 0 && time.Since(t.used) >= linger {
			delete(h.topics, name)
		} else {
			h.expire(name, t)
		}
	})
}

// Publish announces a horizon on all servers. The revision that it names must be committed.
func (h *Hub) Publish(horizon Horizon) {
	h.Receive(horizon)
	if h.Relay != nil {
		h.Relay(horizon)
	}
}

// Receive announces a horizon on this server. It ignores one that is outdated.
func (h *Hub) Receive(horizon Horizon) {
	h.mu.Lock()
	defer h.mu.Unlock()
	t := h.topic(horizon.Topic)
	for _, person := range horizon.Present {
		t.present[person] = time.Now()
	}
	if last := t.horizon; horizon.Revision > last.Revision || horizon.Revision == last.Revision && horizon.Sequence > last.Sequence {
		t.horizon, t.heard = horizon, time.Now()
		t.notify()
	}
}

// Streams returns the number of open streams and long polls.
func (h *Hub) Streams() int {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.streams
}

// Follower is one subscription. It is for one goroutine.
type Follower struct {
	hub    *Hub
	topic  *topic
	source Source
	person string
	cursor Cursor

	counted bool
}

// Follow subscribes a person to a topic. The caller must close the follower.
func (h *Hub) Follow(source Source, person string, from Cursor) (*Follower, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.streams >= MaxStreams || h.byPerson[person] >= MaxStreamsPerPerson {
		return nil, ErrBusy
	}
	t := h.topic(source.Topic)
	if s := t.snapshot; s != nil && from.Run != "" && (from.Run != s.Run || from.Inputs > len(s.Inputs)) {
		t.loaded = time.Time{} // the follower may come from a server that is ahead of this one
	}
	t.followers++
	h.streams++
	h.byPerson[person]++
	return &Follower{hub: h, topic: t, source: source, person: person, cursor: from}, nil
}

// Close ends the subscription.
func (f *Follower) Close() {
	h := f.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	f.topic.followers--
	f.topic.used = time.Now()
	h.streams--
	if h.byPerson[f.person]--; h.byPerson[f.person] == 0 {
		delete(h.byPerson, f.person)
	}
}

// Next returns the next frame as JSON. If nothing changes within wait, the frame repeats the follower's cursor.
func (f *Follower) Next(ctx context.Context, wait time.Duration) ([]byte, error) {
	if f.counted {
		f.report()
	}
	deadline := time.Now().Add(wait)
	for {
		frame, changed, err := f.check()
		if err != nil {
			return nil, err
		}
		pause := f.source.Every
		if frame != nil {
			if pause = min(pause, time.Until(deadline)); frame.Cursor != f.cursor || pause <= 0 {
				text, err := frame.encode(f.cursor)
				f.cursor = frame.Cursor
				return text, err
			}
		}
		select {
		case <-changed:
		case <-time.After(pause):
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// check returns the current frame, or nil while the topic is being read.
func (f *Follower) check() (frame *Frame, changed <-chan struct{}, err error) {
	f.hub.mu.Lock()
	defer f.hub.mu.Unlock()
	t := f.topic
	expired := time.Since(t.loaded) >= f.source.Every
	if !t.loading && (expired || t.horizon.Revision > t.wanted) {
		t.loading, t.wanted = true, t.horizon.Revision
		go f.hub.load(t, f.source.Load, t.snapshot)
	}
	if expired {
		return nil, t.changed, nil
	}
	if t.err != nil {
		return nil, nil, t.err
	}
	s, from := t.snapshot, f.cursor
	to := Cursor{Run: s.Run, Inputs: len(s.Inputs), Tick: s.Tick, Version: s.version, Stalled: time.Since(t.heard) > stallAfter}
	if from.Run == to.Run && from.Inputs <= to.Inputs {
		to.Tick, to.Look = max(to.Tick, from.Tick), from.Look // a restarted server has forgotten the horizon
	}
	if t.horizon.Revision == s.Revision {
		to.Tick, to.Look = max(to.Tick, t.horizon.Tick), t.horizon.Look
	}
	return s.frame(from, to), t.changed, nil
}

// load reads a topic once for all its followers. It does not depend on the request that started it.
func (h *Hub) load(t *topic, load Loader, previous *Snapshot) {
	ctx, cancel := context.WithTimeout(context.Background(), loadTimeout)
	defer cancel()
	s, err := load(ctx, previous)
	if err == nil && s != previous {
		s.state, err = json.Marshal(s.State)
		s.version = fmt.Sprintf("%.6x", sha256.Sum256(s.state))
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if t.err, t.loaded, t.loading = err, time.Now(), false; err == nil {
		t.snapshot = s
	}
	t.notify()
}
