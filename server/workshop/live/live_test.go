package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// log is a presenter and its database. Each input is its own tick.
type log struct {
	stored atomic.Pointer[Snapshot]
	reads  atomic.Int64
	tick   int
}

func newLog() *log {
	l := &log{}
	l.stored.Store(&Snapshot{Revision: 1, Run: "run", Begun: []byte("{}")})
	return l
}

func (l *log) advance(hub *Hub, input bool) {
	l.tick++
	s := *l.stored.Load()
	if input {
		s.Revision, s.Tick, s.Inputs = s.Revision+1, l.tick, append(s.Inputs, fmt.Append(nil, l.tick))
		l.stored.Store(&s)
	}
	hub.Publish(Horizon{Topic: "t", Revision: s.Revision, Sequence: int64(l.tick), Tick: l.tick})
}

func (l *log) follow(t *testing.T, hub *Hub, person string, from Cursor) *Follower {
	t.Helper()
	f, err := hub.Follow(Source{"t", func(context.Context, *Snapshot) (*Snapshot, error) {
		l.reads.Add(1)
		s := *l.stored.Load()
		time.Sleep(30 * time.Millisecond)
		return &s, nil
	}, time.Second}, person, from)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// Followers move between servers, one of which misses horizons and one of which has just restarted.
func TestFollowersNeverMissOrPassAnInput(t *testing.T) {
	for seed := range uint64(20) {
		synctest.Test(t, func(t *testing.T) {
			random, l, other := rand.New(rand.NewPCG(seed, 0)), newLog(), &Hub{}
			hub := &Hub{Relay: func(h Horizon) {
				if random.IntN(3) > 0 {
					other.Receive(h)
				}
			}}
			var cursor Cursor
			var inputs []json.RawMessage
			for range 200 {
				for range random.IntN(3) {
					l.advance(hub, random.IntN(3) == 0)
				}
				f := l.follow(t, []*Hub{hub, other, {}}[random.IntN(3)], "a", cursor)
				text, err := f.Next(t.Context(), 50*time.Millisecond)
				if f.Close(); err != nil {
					t.Fatal(err)
				}
				var frame Frame
				if json.Unmarshal(text, &frame) == nil && frame.Begun != nil {
					inputs = nil
				}
				cursor, inputs = f.cursor, append(inputs, frame.Inputs...)
				var want []json.RawMessage
				for _, input := range l.stored.Load().Inputs {
					if tick, _ := json.Number(input).Int64(); int(tick) <= cursor.Tick {
						want = append(want, input)
					}
				}
				if fmt.Sprintf("%s", inputs) != fmt.Sprintf("%s", want) {
					t.Fatalf("seed %d, tick %d: got %s, want %s", seed, cursor.Tick, inputs, want)
				}
			}
			if cursor.Tick < l.tick-20 {
				t.Errorf("seed %d: the follower is at tick %d of %d", seed, cursor.Tick, l.tick)
			}
			time.Sleep(time.Second)
		})
	}
}

type blockedWriter struct{ *httptest.ResponseRecorder }

func (blockedWriter) Write([]byte) (int, error) {
	time.Sleep(writeTimeout)
	return 0, errors.New("timeout")
}

// sharedRecorder can be read while a stream is still open.
type sharedRecorder struct {
	*httptest.ResponseRecorder
	mu sync.Mutex
}

func (w *sharedRecorder) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ResponseRecorder.Write(p)
}

func (w *sharedRecorder) String() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.Body.String()
}

func TestSlowFollowerDelaysNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hub, l, request := &Hub{}, newLog(), httptest.NewRequest("GET", "/", nil)
		go l.follow(t, hub, "slow", Cursor{}).Stream(blockedWriter{httptest.NewRecorder()}, request, Lifetime)
		var streams []*sharedRecorder
		for i := range 50 {
			streams = append(streams, &sharedRecorder{ResponseRecorder: httptest.NewRecorder()})
			go l.follow(t, hub, fmt.Sprint(i), Cursor{}).Stream(streams[i], request, Lifetime)
		}
		for _, input := range []bool{false, true, false} {
			time.Sleep(100 * time.Millisecond)
			l.advance(hub, input)
		}
		synctest.Wait()
		for _, w := range streams {
			if !strings.HasSuffix(w.String(), `"inputs":[2]}`+"\n\ndata:[3,0]\n\n") {
				t.Fatalf("got %s", w)
			}
		}
		if reads := l.reads.Load(); reads > 3 {
			t.Errorf("%d database reads", reads)
		}
		time.Sleep(2 * Lifetime)
		synctest.Wait()
		if !strings.Contains(streams[0].String(), `"stalled":true`) {
			t.Error("the presenter's silence was not reported")
		}
	})
}

func TestStreamLimitAndCleanup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hub, l := &Hub{}, newLog()
		var all []*Follower
		for range MaxStreamsPerPerson {
			all = append(all, l.follow(t, hub, "a", Cursor{}))
		}
		if _, err := hub.Follow(Source{Topic: "t"}, "a", Cursor{}); !errors.Is(err, ErrBusy) {
			t.Errorf("got %v", err)
		}
		for _, f := range append(all, l.follow(t, hub, "b", Cursor{})) {
			f.Close()
		}
		time.Sleep(3 * linger)
		if hub.Streams()+len(hub.topics)+len(hub.byPerson) > 0 {
			t.Errorf("left behind: %v, %v", hub.topics, hub.byPerson)
		}
	})
}
