package live

import (
	"maps"
	"slices"
	"time"
)

// A follower is reported again at its next frame after reportEvery, which comes within a [Heartbeat], and reaches the
// other servers within relayAfter. presentFor is longer than all three, so that a reconnection does not show.
const (
	reportEvery = 2 * time.Second
	relayAfter  = time.Second
	presentFor  = 12 * time.Second
	// maxReported keeps a message below the 8,000 bytes of a PostgreSQL notification.
	maxReported = 200
)

// Count makes [Hub.Present] include the follower's person for as long as it asks for frames.
func (f *Follower) Count() { f.counted = true }

// Present returns the number of people who follow a topic, on all servers. Each counts once.
func (h *Hub) Present(name string) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	t := h.topic(name)
	maps.DeleteFunc(t.present, func(_ string, seen time.Time) bool { return time.Since(seen) > presentFor })
	return len(t.present)
}

// report notes that the follower is still there.
func (f *Follower) report() {
	h, t := f.hub, f.topic
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(t.present[f.person]) < reportEvery {
		return
	}
	t.present[f.person] = time.Now()
	if h.Relay == nil {
		return
	}
	if t.unreported = append(t.unreported, f.person); len(t.unreported) == 1 {
		time.AfterFunc(relayAfter, func() { h.relayPresence(f.source.Topic, t) })
	}
}

func (h *Hub) relayPresence(name string, t *topic) {
	h.mu.Lock()
	people := t.unreported
	t.unreported = nil
	h.mu.Unlock()
	for some := range slices.Chunk(people, maxReported) {
		h.Relay(Horizon{Topic: name, Present: some})
	}
}
