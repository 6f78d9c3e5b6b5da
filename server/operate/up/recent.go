package up

import (
	"cmp"
	"encoding/json"
	"slices"
	"sync"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// The code in recent*.go keeps what a session of any length needs once its recording is full: its latest events, and enough
// of the earlier ones to rebuild the present state and to explain a failure.
//
// Events pass through three stages, each of bounded size. The filter thins those whose number grows with the clients'
// load. The window holds the latest of what remains. The summary takes what leaves the window.

const (
	windowBytes = 4 << 20
	// readerBytes is how much a reader gets before it must start again, which bounds the memory of a page.
	readerBytes = 16 << 20
	// flushTicks is how long the filter holds the events that it merges.
	flushTicks = 10
)

// recentLog takes all events of a run. Its methods are safe for concurrent use.
type recentLog struct {
	mu      sync.Mutex
	filter  *filter
	window  queue
	limit   int // of the window, in bytes
	summary *summary
	added   int   // the number of the last entry
	ticked  int   // that of the last entry of a finished tick; readers get no later one
	horizon int64 // the time of the last event that has left the window
	ticks   int
}

// entry is an event with its place in the run, counted from 1.
type entry struct {
	number int
	line   json.RawMessage
}

// size leaves out downloads, so that a file cannot push its own beginning out of the window. The lab limits their total.
func (e entry) size() int {
	if typeOf(e.line) == event.Download {
		return 0
	}
	return len(e.line)
}

// queue holds entries in the order of their numbers.
type queue struct {
	entries []entry
	bytes   int
}

func (q *queue) push(e entry) {
	q.entries = append(q.entries, e)
	q.bytes += e.size()
}

func (q *queue) pop() entry {
	oldest := q.entries[0]
	q.entries[0], q.entries = entry{}, q.entries[1:]
	q.bytes -= oldest.size()
	return oldest
}

// newRecentLog returns an empty log.
func newRecentLog() *recentLog {
	l := &recentLog{limit: windowBytes, summary: newSummary()}
	l.filter = newFilter(func(line []byte) {
		l.added++
		l.window.push(entry{l.added, line})
	})
	return l
}

// See takes the next event. It does not retain line.
func (l *recentLog) See(line []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.filter.see(line)
}

// Tick follows the events of each tick.
func (l *recentLog) Tick() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ticks++
	l.filter.now = max(l.filter.now, int64(l.ticks)*recording.TickMicros)
	if l.ticks%flushTicks == 0 {
		l.filter.flush()
		l.filter.keys.flush(l.filter.now, l.filter.keep)
	}
	for l.window.bytes > l.limit {
		oldest := l.window.pop()
		l.horizon = timeOf(oldest.line)
		l.summary.add(oldest)
	}
	l.ticked = l.added
}

// recentCursor is a reader's position. The zero value is that of a new reader.
type recentCursor struct {
	Event int `json:"event,omitempty"` // the number of the last one that it got
	Bytes int `json:"bytes,omitempty"` // how much it got since it last started
}

// recentUpdate is what a reader has not seen. Times are in microseconds.
type recentUpdate struct {
	Events []json.RawMessage `json:"events"`
	Now    int64             `json:"now"`
	// Restart tells the reader to forget all earlier events. Events then give the state at any time from Horizon on.
	Restart bool  `json:"restart,omitempty"`
	Horizon int64 `json:"horizon,omitempty"`
}

// Since returns the events after a cursor, and the next cursor. A reader that is new, or too far behind, starts again.
// The log keeps nothing for a reader, so a slow one costs no memory.
func (l *recentLog) Since(at recentCursor) (*recentUpdate, recentCursor) {
	l.mu.Lock()
	left := l.added - len(l.window.entries)
	u := &recentUpdate{Events: []json.RawMessage{}, Now: l.filter.now}
	var entries []entry
	if at.Event < max(left, 1) || at.Event > l.ticked || at.Bytes > readerBytes {
		u.Restart, u.Horizon = true, l.horizon
		entries, at = l.summary.entries(), recentCursor{Event: left}
	}
	entries = append(entries, l.window.entries[at.Event-left:l.ticked-left]...)
	at.Event = l.ticked
	l.mu.Unlock()

	for _, e := range inOrder(entries) {
		if !u.Restart || typeOf(e.line) != event.Download { // a reload must not save a file again
			u.Events = append(u.Events, e.line)
			at.Bytes += e.size()
		}
	}
	return u, at
}

// Lines returns all retained events in the order of their times, one per line. It adds a request event for each
// request that has no reply yet.
func (l *recentLog) Lines() []byte {
	l.mu.Lock()
	l.filter.flush()
	entries := append(l.summary.entries(), l.window.entries...)
	for id, line := range l.filter.requests {
		entries = append(entries, entry{l.added + 1 + int(id), line})
	}
	l.mu.Unlock()

	entries = inOrder(entries)
	slices.SortStableFunc(entries, func(a, b entry) int { return cmp.Compare(timeOf(a.line), timeOf(b.line)) })
	var text []byte
	for _, e := range entries {
		if typeOf(e.line) != event.Download {
			text = append(append(text, e.line...), '\n')
		}
	}
	return text
}

// inOrder sorts entries, and removes those that the summary has for two reasons.
func inOrder(entries []entry) []entry {
	slices.SortFunc(entries, func(a, b entry) int { return cmp.Compare(a.number, b.number) })
	return slices.CompactFunc(entries, func(a, b entry) bool { return a.number == b.number })
}
