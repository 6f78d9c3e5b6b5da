package client

import (
	"context"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network/rpc"
)

// How the real client keeps leases alive (client/v3/lease.go).
const (
	keepAliveCheck = 500 * time.Millisecond // between checks for due renewals, and before a new stream
	keepAliveFirst = time.Second            // added to the dial timeout, the wait for the first response
)

// leaseKeeper is the state of one KeepAlive call, which outlasts its streams.
type leaseKeeper struct {
	client *client
	id     int64
	each   func(*api.LeaseKeepAliveResponse)
	began  time.Time
	due    time.Time   // of the next renewal
	expiry *time.Timer // ends the call
}

func (c *client) KeepAlive(ctx context.Context, id int64, each func(*api.LeaseKeepAliveResponse)) error {
	held, expire := context.WithCancel(ctx)
	defer expire()
	k := &leaseKeeper{client: c, id: id, each: each, began: time.Now(), due: time.Now()}
	k.expiry = time.AfterFunc(c.config.DialTimeout+keepAliveFirst, expire)
	defer k.expiry.Stop()
	for from := 0; ; {
		e, conn, err := c.pick(held, from)
		if err != nil || k.stream(held, conn) == nil || !lab.Sleep(held, keepAliveCheck) {
			return ctx.Err()
		}
		from = c.after(e)
	}
}

// stream renews the lease on one connection. It returns nil if the lease is gone, and otherwise the first error. Like
// the real client's stream, it requires a leader, so that the client leaves a member that is cut off from its peers.
func (k *leaseKeeper) stream(ctx context.Context, conn *rpc.Conn) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	go k.client.closeIfSilent(ctx, conn)
	for {
		select {
		case <-time.After(time.Until(k.due)):
		case <-conn.Done():
			return rpc.ErrClosed
		case <-ctx.Done():
			return ctx.Err()
		}
		resp, err := k.client.renew(ctx, conn, api.LeaseKeepAliveRequest{ID: k.id, RequireLeader: true})
		if err != nil || resp.TTL <= 0 {
			return err
		}
		ttl, elapsed := time.Duration(resp.TTL)*time.Second, time.Since(k.began)
		// The real client looks for expired leases once a second.
		k.expiry.Reset((elapsed + ttl).Truncate(time.Second) + time.Second - elapsed)
		k.due = time.Now().Add((ttl/3 + keepAliveCheck).Truncate(keepAliveCheck))
		k.each(resp)
	}
}
