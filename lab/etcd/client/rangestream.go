package client

import (
	"cmp"
	"context"
	"errors"
	"math"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// RangeStream reads a range in chunks, and returns them merged. Members before etcd 3.7 refuse it. A client without a
// simulated connection has no streams, and makes a Range.
func RangeStream(cli Client, ctx context.Context, r *api.RangeRequest) (*api.RangeResponse, error) {
	c, connected := cli.(*client)
	if !connected || DirectFrom(ctx) != nil {
		return cli.Range(ctx, r)
	}
	resp := new(api.RangeResponse)
	return resp, c.call(ctx, api.RangeStreamMethod, r, resp, retryReads, what{key: r.Key, serializable: r.Serializable})
}

// ReportedMethod returns the gRPC method under which events report a call. A RangeStream counts as a Range, so that
// grading and explanations see every read.
func ReportedMethod(method string) string {
	if method == api.RangeStreamMethod {
		return "/etcdserverpb.KV/Range"
	}
	return method
}

// receiveRange makes one attempt at a RangeStream. The limit on the size of a response applies to each chunk.
func (c *client) receiveRange(ctx context.Context, conn *rpc.Conn, body []byte, resp *api.RangeResponse, w what) error {
	*resp = api.RangeResponse{}
	var refused error
	label := network.Label{Msg: "request", Method: short(api.RangeStreamMethod), Key: shown(w.key, keyShown)}
	err := conn.Stream(ctx, api.RangeStreamMethod, body, label, func(chunk []byte) error {
		refused = fits("grpc: received", len(chunk), cmp.Or(c.config.ReceiveBytesMax, math.MaxInt32), true)
		if refused == nil {
			refused = resp.Merge(chunk)
		}
		return refused
	})
	switch {
	case err == nil || refused != nil:
		return refused
	case errors.Is(err, rpc.ErrClosed):
		return disconnected(conn.Err())
	}
	return asError(err)
}
