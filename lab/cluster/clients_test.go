package cluster

import (
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
)

// request sends the only message of stream 1.
func (c *rawClient) request(message string) {
	const frameData, endStream = 0, 1
	c.frame(frameData, endStream, 1, "\x00\x00\x00\x00"+string(rune(len(message)))+message)
}

func TestHeldEventsTellWhenAClientLosesItsCall(t *testing.T) {
	for _, row := range []struct{ hold, then, want string }{
		{"response", "lab clients resume", "waiting released"},
		{"response", "lab kill m1", "waiting lost disconnected"},
		{"response", "lab clients disconnect", "waiting lost disconnected"},
		{"response", "sleep 2; lab clients resume", "waiting lost timeout"},
		{"request", "lab kill m1", "waiting lost disconnected"},
	} {
		tell(t, 1, func(s *story) {
			c := connectRaw(s)
			c.input(map[string]any{"type": "line", "text": "lab clients hold " + row.hold + "; " + row.then})
			s.ticks(50 * time.Millisecond)
			c.open("/etcdserverpb.KV/Put", "grpc-timeout", "1S")
			c.request("\x0a\x02/a")
			s.ticks(3 * time.Second)
			var got []string
			var last event.Event
			for _, e := range s.events {
				if e.Type == event.Held {
					got, last = append(got, e.State), e
				}
			}
			if text := strings.TrimSpace(strings.Join(got, " ") + " " + last.Why); text != row.want || last.Key != "/a" ||
				last.T-last.At > 1_500_000 {
				t.Errorf("%v: got %q, %d µs after the request for %q", row, text, last.T-last.At, last.Key)
			}
			_ = s.tunnel.Resume() // a call that is still held would outlast the test
		})
	}
}

func TestAScriptCanWaitForAnyClient(t *testing.T) {
	tell(t, 1, func(s *story) {
		c := connectRaw(s)
		c.input(map[string]any{"type": "line", "text": "etcdctl put own request; lab clients wait"})
		if s.ticks(time.Second); s.seen(event.Exit) {
			t.Fatal("the wait ended before a real client's request")
		}
		c.openStream()
		c.request("\x0a\x03\x0a\x01a") // creates a watch
		s.until("the wait ends", func() bool { return s.seen(event.Exit) })

		c.input(map[string]any{"type": "strict"})
		for _, want := range []string{"", "lab clients: no client is connected\n"} {
			if got := s.session("lab clients disconnect"); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	})
}
