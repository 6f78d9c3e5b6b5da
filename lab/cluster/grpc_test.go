package cluster

import (
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// These tests check times, which the comparison with real etcd in internal/test/conformance cannot do precisely.

const (
	frameHeaders, frameReset, frameSettings, framePing, frameGoAway = 1, 3, 4, 6, 7

	tooManyPings = `GOAWAY 1 11 "too_many_pings"`
)

// rawClient sends HTTP/2 frames to m1 through the tunnel.
type rawClient struct {
	*story
	lag int // of its feeds, in milliseconds
}

func connectRaw(s *story) *rawClient {
	c := &rawClient{story: s}
	c.input(map[string]any{"type": "expose", "port": 23790, "held": true})
	c.input(map[string]any{"type": "connect", "id": 1, "host": "m1"})
	c.input(map[string]any{"type": "feed", "id": 1, "body": []byte("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")})
	c.frame(frameSettings, 0, 0, "")
	s.ticks(100 * time.Millisecond)
	return c
}

func (c *rawClient) input(fields map[string]any) {
	raw, _ := json.Marshal(fields)
	if err := c.Input(raw); err != nil {
		c.t.Fatal(err)
	}
}

// frame sends one byte per input, so that every frame arrives in pieces.
func (c *rawClient) frame(kind, flags, stream byte, payload string) {
	for _, b := range append([]byte{0, 0, byte(len(payload)), kind, flags, 0, 0, 0, stream}, payload...) {
		c.input(map[string]any{"type": "feed", "id": 1, "body": []byte{b}, "lag": c.lag})
	}
}

// openStream opens stream 1, on which the member sends nothing. The pairs are further headers.
func (c *rawClient) openStream(pairs ...string) { c.open("/etcdserverpb.Watch/Watch", pairs...) }

func (c *rawClient) open(method string, pairs ...string) {
	block := "\x83\x86" // POST, http
	pairs = append([]string{":path", method, ":authority", "127.0.0.1", "content-type", "application/grpc"}, pairs...)
	for pair := range slices.Chunk(pairs, 2) {
		block += fmt.Sprintf("\x00%c%s%c%s", len(pair[0]), pair[0], len(pair[1]), pair[1])
	}
	c.frame(frameHeaders, 4, 1, block)
}

func (c *rawClient) pingEvery(interval time.Duration, count int) {
	for range count {
		c.frame(framePing, 0, 0, "12345678")
		c.ticks(interval)
	}
}

// received describes the server's pings, resets and GOAWAY frames, and the end of the connection.
func (c *rawClient) received() string {
	var data []byte
	var lines []string
	for _, e := range c.events {
		if e.Type != event.Answer {
			continue
		}
		data, _ = base64.StdEncoding.AppendDecode(data, []byte(e.Body))
		for len(data) > 0 {
			end := 9 + binary.BigEndian.Uint32(data)>>8
			switch payload := data[9:end]; {
			case data[3] == frameGoAway:
				lines = append(lines, fmt.Sprintf("GOAWAY %d %d %q", binary.BigEndian.Uint32(payload), payload[7], payload[8:]))
			case data[3] == frameReset:
				lines = append(lines, fmt.Sprint("RST_STREAM ", payload[3]))
			case data[3] == framePing && data[4] == 0:
				lines = append(lines, "PING")
			}
			data = data[end:]
		}
		if e.State == "closed" {
			lines = append(lines, "closed")
		}
	}
	return strings.Join(lines, ", ")
}

// expectAfter requires that the next thing to be received is want, and that it takes the given time.
func (c *rawClient) expectAfter(delay time.Duration, want string) {
	c.t.Helper()
	const precision = 3 * recording.TickMicros * time.Microsecond
	before := c.received()
	if c.ticks(delay - precision); c.received() != before {
		c.t.Fatalf("too early: %s", c.received())
	}
	c.ticks(2 * precision)
	if got := strings.TrimPrefix(c.received()[len(before):], ", "); got != want {
		c.t.Fatalf("after %v, received %q, want %q", delay, got, want)
	}
}

// keepaliveEffects shows what each flag changes for a real client, which no script can. See TestEtcdFlagsHaveAnEffect_slow.
var keepaliveEffects = map[string]func(*rawClient){
	"grpc-keepalive-min-time=0": func(c *rawClient) { // gRPC's default of 5 minutes applies
		c.openStream()
		c.pingEvery(6*time.Second, 3)
		c.pingEvery(100*time.Millisecond, 1)
		if got := c.received(); got != tooManyPings {
			c.t.Errorf("received %q", got)
		}
	},
	"grpc-keepalive-interval=1ms": func(c *rawClient) { // gRPC raises it to a second
		c.expectAfter(900*time.Millisecond, "PING")
		c.frame(frameSettings, 1, 0, "") // any frame counts as a response
		c.expectAfter(time.Second, "PING")
		c.expectAfter(20*time.Second-30*time.Millisecond, "closed")
	},
	"grpc-keepalive-timeout=3s --grpc-keepalive-interval=2s": func(c *rawClient) {
		c.expectAfter(1900*time.Millisecond, "PING")
		c.expectAfter(3*time.Second-30*time.Millisecond, "closed")
	},
}

func TestGRPCKeepaliveFlags(t *testing.T) {
	for flags, check := range keepaliveEffects {
		t.Run(flags, func(t *testing.T) {
			tell(t, 1, func(s *story) {
				s.runLong("lab kill m1; lab start m1 --" + flags + "; lab until leader; sleep 1")
				check(connectRaw(s))
			})
		})
	}
}

func TestGRPCPingIntervals(t *testing.T) {
	for name, test := range map[string]struct {
		interval time.Duration
		lagStep  int // how much further the simulation falls behind between two pings
		want     string
	}{
		"too often":                {interval: 4900 * time.Millisecond, want: tooManyPings + ", closed"},
		"at the limit":             {interval: 5 * time.Second},
		"at the limit, under load": {interval: 4800 * time.Millisecond, lagStep: 200},
	} {
		t.Run(name, func(t *testing.T) {
			tell(t, 1, func(s *story) {
				c := connectRaw(s)
				c.openStream()
				for range 4 {
					c.pingEvery(test.interval, 1)
					c.lag += test.lagStep
				}
				if got := c.received(); got != test.want {
					t.Errorf("received %q, want %q", got, test.want)
				}
			})
		})
	}
}

func TestGRPCDeadlineNeverPrecedesTheClients(t *testing.T) {
	for lag, want := range map[int]time.Duration{0: 1060 * time.Millisecond, 500: 1560 * time.Millisecond} {
		tell(t, 1, func(s *story) {
			c := connectRaw(s)
			c.lag = lag
			c.openStream("grpc-timeout", "1S")
			c.expectAfter(want, "RST_STREAM 8")
		})
	}
}

func TestGRPCGracefulStop(t *testing.T) {
	const warning = `GOAWAY 2147483647 0 "graceful_stop", PING`
	stop := func(c *rawClient) {
		c.openStream()
		c.input(map[string]any{"type": "lab", "text": "stop m1"})
		c.until("the first GOAWAY", func() bool { return c.received() == warning })
	}
	t.Run("a stream delays it until the request timeout", func(t *testing.T) {
		tell(t, 1, func(s *story) {
			c := connectRaw(s)
			stop(c)
			c.expectAfter(5*time.Second, `GOAWAY 1 0 "graceful_stop"`)
			c.expectAfter(2*time.Second-30*time.Millisecond, "closed")
		})
	})
	t.Run("the connection closes a second after its last stream", func(t *testing.T) {
		tell(t, 1, func(s *story) {
			c := connectRaw(s)
			stop(c)
			c.frame(framePing, 1, 0, "\x01\x06\x01\x08\x00\x03\x03\x09")
			s.ticks(time.Second)
			c.frame(frameReset, 0, 1, "\x00\x00\x00\x08")
			c.expectAfter(time.Second, "closed")
		})
	})
}
