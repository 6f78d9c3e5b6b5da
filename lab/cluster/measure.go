package cluster

import (
	"context"
	"errors"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
)

// clientAt returns a client that runs on a member's machine and has only that member as its endpoint.
func (w *World) clientAt(name string) client.Client {
	secured, _ := w.etcd.OwnTLS() // without certificates, the requests fail
	return w.dialer(name)(client.Config{Endpoints: []string{w.etcd.Node(name).ClientURL()}, TLS: secured})
}

// WriterAt is [World.Writer] for a client on a member's machine that writes through that member.
func (w *World) WriterAt(member string) (put func(ctx context.Context, key, value string) error, done func()) {
	c := w.clientAt(member)
	return func(ctx context.Context, key, value string) error {
		_, err := c.Put(ctx, &api.PutRequest{Key: []byte(key), Value: []byte(value)})
		return err
	}, c.Close
}

// MoveLeader asks the leader, from, to transfer leadership, as `etcdctl move-leader` does.
func (w *World) MoveLeader(ctx context.Context, from, to string) error {
	if w.etcd.Node(from) == nil {
		return errors.New("there is no leader")
	}
	c := w.clientAt(from)
	defer c.Close()
	_, err := c.MoveLeader(ctx, &api.MoveLeaderRequest{TargetID: w.etcd.State(w.etcd.Node(to)).ID})
	return err
}
