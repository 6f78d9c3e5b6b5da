package member

import (
	"errors"
	"testing"
	"time"

	"quorumlab/lab/etcd/api"
)

// While a slow disk takes in the database, nobody reads it, and a write that waits for
// longer than RequestTimeout is given up, though it happens.
func TestSlowCommit(t *testing.T) {
	alone(t, 0, func(m *Member) {
		put := func(key string) error {
			return m.call("KV/Put", &api.PutRequest{Key: []byte(key)}, &api.PutResponse{})
		}
		read := func() (int64, time.Duration) {
			began := time.Now()
			var resp api.RangeResponse
			if err := m.call("KV/Range", &api.RangeRequest{Key: []byte("b"), Serializable: true}, &resp); err != nil {
				t.Fatal(err)
			}
			return resp.Count, time.Since(began)
		}
		time.Sleep(time.Second)
		m.cfg.Disk.SetFsync(5 * time.Second)
		if err := put("a"); err != nil {
			t.Fatal(err)
		}
		if _, took := read(); took != 0 {
			t.Errorf("a read before the commit took %s", took)
		}
		time.Sleep(2 * backendInterval)
		if err := put("b"); !errors.Is(err, errTimeout) {
			t.Errorf("a write during the commit: %v", err)
		}
		if _, took := read(); took < 2*time.Second || took > 3*time.Second {
			t.Errorf("a read during the commit took %s", took)
		}
		time.Sleep(time.Millisecond) // the write waited for the same instant
		if n, _ := read(); n != 1 {
			t.Error("the write that was given up has not happened")
		}
	})
}
