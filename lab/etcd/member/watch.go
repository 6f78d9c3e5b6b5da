package member

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/mvcc"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// progressInterval is the default of --watch-progress-notify-interval.
const progressInterval = 10 * time.Minute

// historyAfter is when a watch that begins in the past is served. etcd looks for
// such watches every 100 ms (server/storage/mvcc/watchable_store.go), so this is the
// mean. By then a follower has applied a compaction that its client just heard of.
const historyAfter = 50 * time.Millisecond

// A watch that requires a leader ends when none was known at so many looks, an
// election timeout apart (server/etcdserver/api/v3rpc/interceptor.go).
const leaderLooks = 3

// watcher is one watch that this member serves from what it has applied, on a
// goroutine of its own.
type watcher struct {
	m      *Member
	send   sender
	id     int64
	in     mvcc.Interval
	next   int64 // revision to go on from
	prev   bool
	noPut  bool
	noDel  bool
	synced bool // it has what there is: from now on each transaction is told by itself

	onSynced func() // called when that is so

	start    int64 // the requested revision, or 0
	fragment bool  // the client accepts a large response in pieces

	reading *sync.Mutex // the stream's; guards next, synced and ended
	ended   error       // what the client has been told is the end: errUnwatched or mvcc.ErrCompacted
}

func (m *Member) newWatcher(r *api.WatchCreateRequest, send sender) *watcher {
	w := &watcher{m: m, send: send, in: mvcc.Interval{Key: r.Key, End: r.RangeEnd}, next: r.StartRevision, prev: r.PrevKv}
	w.start, w.fragment = r.StartRevision, r.Fragment
	if len(w.in.Key) == 0 {
		w.in.Key = []byte{0} // the smallest key
	}
	if now := m.machine.store.Rev(); w.next == 0 {
		w.next = now + 1
	}
	for _, f := range r.Filters {
		w.noPut = w.noPut || f == api.FilterNoPut
		w.noDel = w.noDel || f == api.FilterNoDelete
	}
	return w
}

// run tells what happens. The error says why it cannot go on: mvcc.ErrCompacted,
// errUnwatched, errNoLeader, or that of the connection or the context.
func (w *watcher) run(ctx context.Context, r *api.WatchCreateRequest) error {
	if w.next <= w.m.machine.store.Rev() {
		select {
		case <-time.After(historyAfter):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	leaderless := make(chan error, 1)
	if r.RequireLeader {
		go w.m.stopWithoutLeader(ctx, func(err error) { leaderless <- err })
	}
	interval := max(cmp.Or(w.m.cfg.Settings.ProgressNotifyInterval, progressInterval), shortestPeriod)
	idle := ticks(r.ProgressNotify, interval)
	defer idle.Stop()
	for {
		_, changed := w.m.machine.applied()
		told, err := w.catchUp()
		if err != nil {
			return err
		}
		if told && r.ProgressNotify {
			idle.Reset(interval)
		}
		select {
		case <-changed:
		case err = <-leaderless:
		case <-idle.C:
			err = w.notifyProgress()
		case <-ctx.Done():
			return ctx.Err()
		}
		if err != nil {
			return err
		}
	}
}

// ticks is a ticker, or one that never ticks.
func ticks(on bool, every time.Duration) *time.Ticker {
	t := time.NewTicker(every)
	if !on {
		t.Stop()
	}
	return t
}

func (m *Member) leaderless() bool { return m.leaderID() == 0 }

// stopWithoutLeader ends a stream or watch that requires a leader once the member has had none for a while.
func (m *Member) stopWithoutLeader(ctx context.Context, stop context.CancelCauseFunc) {
	looks := time.NewTicker(m.electionTimeout())
	defer looks.Stop()
	for missed := 0; missed < leaderLooks; {
		select {
		case <-ctx.Done():
			return
		case <-looks.C:
		}
		m.cfg.Host.WaitWhilePaused()
		if missed++; !m.leaderless() {
			missed = 0
		}
	}
	stop(errNoLeader)
}

// catchUp tells what was applied since.
func (w *watcher) catchUp() (told bool, err error) {
	w.reading.Lock()
	defer w.reading.Unlock()
	return w.catchUpLocked()
}

// notifyProgress tells an idle client the revision up to which it has all events.
func (w *watcher) notifyProgress() error {
	w.reading.Lock()
	defer w.reading.Unlock()
	if told, err := w.catchUpLocked(); told || err != nil {
		return err
	}
	header := w.m.header()
	if header.Revision = min(header.Revision, w.next-1); header.Revision < w.start {
		return nil
	}
	return w.tell(&api.WatchResponse{Header: header})
}

func (w *watcher) catchUpLocked() (told bool, err error) {
	if w.ended != nil {
		return false, w.ended
	}
	for {
		w.m.cfg.Host.WaitWhilePaused()
		events, next, err := w.m.machine.store.Since(w.next, w.in, w.prev)
		if err != nil {
			return told, w.compacted()
		}
		if events = w.filter(events); len(events) > 0 {
			told = true
			if err := w.events(events); err != nil {
				return told, err
			}
		}
		w.next = next
		if next > w.m.machine.store.Rev() {
			if !w.synced {
				w.synced = true
				w.onSynced()
			}
			return told, nil
		}
	}
}

func (w *watcher) filter(events []*api.Event) []*api.Event {
	if !w.noPut && !w.noDel {
		return events
	}
	kept := events[:0]
	for _, e := range events {
		if e.Type == api.EventPut && !w.noPut || e.Type == api.EventDelete && !w.noDel {
			kept = append(kept, e)
		}
	}
	return kept
}

// events tells events: history all at once, what is new by transaction.
func (w *watcher) events(events []*api.Event) error {
	for len(events) > 0 {
		n, rev := len(events), w.m.machine.store.Rev()
		if w.synced {
			rev = events[0].Kv.ModRevision
			for n = 1; n < len(events) && events[n].Kv.ModRevision == rev; n++ {
			}
		}
		h := w.m.header()
		h.Revision = rev
		if err := w.tellEvents(h, events[:n]); err != nil {
			return err
		}
		events = events[n:]
	}
	return nil
}

// tellEvents sends one response, in fragments below --max-request-bytes if the client has asked for that.
func (w *watcher) tellEvents(header api.Header, events []*api.Event) error {
	for len(events) > 0 {
		n := len(events)
		for i, size := 0, 0; w.fragment && i < n; i++ {
			if size += len(api.Marshal(events[i])); size >= w.m.maxRequestBytes() {
				n = max(i, 1)
			}
		}
		if err := w.tell(&api.WatchResponse{Header: header, Events: events[:n], Fragment: n < len(events)}); err != nil {
			return err
		}
		events = events[n:]
	}
	return nil
}

// compacted tells that what comes next is not kept any more.
func (w *watcher) compacted() error {
	h := w.m.header()
	h.Revision, w.ended = 0, mvcc.ErrCompacted
	resp := &api.WatchResponse{Header: h, Canceled: true, CompactRevision: w.m.machine.store.CompactRev()}
	if err := w.tell(resp); err != nil {
		return err
	}
	return mvcc.ErrCompacted
}

// keyShown bounds what an event shows of a key, in bytes.
const keyShown = 256

func (w *watcher) shown() string { return string(w.in.Key[:min(len(w.in.Key), keyShown)]) }

func (w *watcher) tell(resp *api.WatchResponse) error {
	resp.WatchID = w.id
	if len(resp.Events) > 0 {
		w.m.emit(event.WatchEvent{
			Member: w.m.cfg.Name, Action: "event", Key: w.shown(), Rev: resp.Header.Revision, Events: len(resp.Events),
		}.Flat())
	}
	return w.send(api.Marshal(resp), network.Label{Msg: "reply", Method: "Watch", Key: w.shown(), OK: !resp.Canceled})
}

// progress answers how far this member's watches are: as far as it has applied.
func (m *Member) progress(ctx context.Context, send sender) error {
	m.cfg.Host.WaitWhilePaused()
	if err := ctx.Err(); err != nil {
		return err
	}
	return send(api.Marshal(&api.WatchResponse{Header: m.header(), WatchID: noWatch}), network.Label{Msg: "reply", Method: "Watch", OK: true})
}

// statusText is an error as gRPC prints it.
func statusText(err error) string {
	var f *rpc.Failure
	if errors.As(failure(err), &f) {
		return "rpc error: code = " + f.Code + " desc = " + f.Text
	}
	return err.Error()
}
