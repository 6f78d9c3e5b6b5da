package client

import (
	"cmp"
	"context"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// The defaults of Config.PingEvery and Config.PingPatience. etcdctl asks for 2 seconds, which gRPC raises to 10.
const (
	pingEvery    = 10 * time.Second
	pingPatience = 6 * time.Second
)

// closeIfSilent pings a connection on which nothing has arrived for a while, and closes it if still nothing arrives.
// It runs for as long as the stream that ctx belongs to, and follows http2Client.keepalive in gRPC.
func (c *client) closeIfSilent(ctx context.Context, conn *rpc.Conn) {
	every, patience := cmp.Or(c.config.PingEvery, pingEvery), cmp.Or(c.config.PingPatience, pingPatience)
	for every > 0 && conn.Err() == nil && lab.Sleep(ctx, every-conn.Silence()) {
		if conn.Silence() < every {
			continue
		}
		limited, cancel := context.WithTimeout(ctx, patience)
		_, _ = conn.Call(limited, rpc.Ping, nil, network.Label{}) // any other message serves as an answer too
		cancel()
		if ctx.Err() != nil {
			return
		}
		if conn.Silence() > patience {
			conn.Close()
			return
		}
	}
}
