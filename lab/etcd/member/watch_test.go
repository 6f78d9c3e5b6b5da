package member

import (
	"context"
	"errors"
	"testing"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network"
)

func TestCanceledWatchIsNotCompacted(t *testing.T) {
	alone(t, 0, func(m *Member) {
		s := &watchStream{m: m, send: func([]byte, network.Label) error { return nil }, watches: map[int64]*streamed{}}
		s.ctx, s.fail = context.WithCancelCause(context.Background())
		defer s.fail(nil)
		if err := s.create(&api.WatchCreateRequest{Key: []byte("k")}); err != nil {
			t.Fatal(err)
		}
		watch := s.watches[0]
		if err := s.cancel(0); err != nil {
			t.Fatal(err)
		}
		if _, err := watch.catchUp(); !errors.Is(err, errUnwatched) {
			t.Errorf("after a cancellation: %v", err)
		}
	})
}
