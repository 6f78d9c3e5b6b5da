package cluster

import (
	"cmp"
	"testing"
	"time"

	"quorumlab/lab/event"
)

// A distant follower's first read is confirmed before a write, but learns so only after it. The reads that arrive in
// between must not use that confirmation, and all of them share the next one.
func TestReadsShareTheNextConfirmation(t *testing.T) {
	const oneWay, laterReads = 210 * time.Millisecond, 20
	tell(t, 3, func(s *story) {
		leader, far := s.leaderName(), s.names()[0]
		if far == leader {
			far = s.names()[1]
		}
		if err := cmp.Or(s.put("k", "old"), s.SetLatency(leader, far, oneWay, 0)); err != nil {
			t.Fatal(err)
		}
		s.ticks(2 * time.Second)
		s.keepMessages = true
		since := len(s.events)
		read := func(values chan<- string) {
			value, err := s.get("k", false, far)
			if err != nil {
				t.Error(err)
			}
			values <- value
		}
		first, later := make(chan string, 1), make(chan string, laterReads)
		go read(first)
		s.ticks(oneWay + oneWay/3)
		if err := s.put("k", "new", leader); err != nil {
			t.Fatal(err)
		}
		for range laterReads {
			go read(later)
		}
		s.until("all reads return", func() bool { return len(later) == laterReads })
		if value := <-first; value != "old" {
			t.Errorf("the first read returned %q, so its confirmation did not precede the write", value)
		}
		for range laterReads {
			if value := <-later; value != "new" {
				t.Fatalf("a read that began after the write returned %q", value)
			}
		}
		asked := 0
		for _, e := range s.events[since:] {
			if e.Type == event.Send && e.Msg == "read-index" {
				asked++
			}
		}
		if asked != 2 {
			t.Errorf("the follower asked the leader %d times, want 2", asked)
		}
	})
}
