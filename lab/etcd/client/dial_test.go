package client

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// Released solutions wait a fixed time for kube-apiserver to find etcd again.
func TestALongBackoffDoesNotVary(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, attempts := time.Now(), make(chan int64)
		c := newClient(Origin{}, Config{
			Endpoints: []string{"no-port"}, RedialMost: 2 * time.Minute,
			Lost: func(string, error) { attempts <- time.Since(began).Milliseconds() },
		})
		defer c.Close()
		want := []int64{0, 1000, 2600, 5160, 9256, 15809}
		var got []int64
		for range want {
			got = append(got, <-attempts)
		}
		if !slices.Equal(got, want) {
			t.Errorf("dialed at %v ms, want %v", got, want)
		}
	})
}
