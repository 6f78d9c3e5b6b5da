package live

import (
	"encoding/json"
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestFollowersCountOnceOnEveryServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, one, two := newLog(), &Hub{}, &Hub{}
		relayTo := func(other *Hub) func(Horizon) {
			return func(h Horizon) {
				if text, err := json.Marshal(h); err != nil || len(text) >= 8000 {
					t.Errorf("a notification has %d bytes: %v", len(text), err)
				}
				other.Receive(h)
			}
		}
		one.Relay, two.Relay = relayTo(two), relayTo(one)
		follow := func(hub *Hub, person int, lasts time.Duration) {
			f := l.follow(t, hub, fmt.Sprintf("%016d", person), Cursor{})
			defer f.Close()
			f.Count()
			for end := time.Now().Add(lasts); time.Now().Before(end); {
				if _, err := f.Next(t.Context(), Heartbeat); err != nil {
					t.Error(err)
				}
			}
		}
		expectFor := func(seconds, want int) {
			t.Helper()
			for range seconds {
				if a, b := one.Present("t"), two.Present("t"); a != want || b != want {
					t.Errorf("the servers count %d and %d, want %d", a, b, want)
				}
				time.Sleep(time.Second)
			}
		}
		for person := range 500 {
			go follow(one, person, 30*time.Second)
		}
		go follow(two, 0, time.Minute) // a second tab
		go follow(two, 500, time.Minute)
		time.Sleep(2 * relayAfter)
		expectFor(28, 501)
		time.Sleep(presentFor + Heartbeat)
		expectFor(10, 2)
		time.Sleep(presentFor + 2*Heartbeat)
		expectFor(1, 0)
		time.Sleep(2 * linger)
	})
}
