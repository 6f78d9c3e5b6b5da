package tunnel

import (
	"context"
	"fmt"
	"net/url"
	"path"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/network"
	"quorumlab/lab/network/grpcwire"
	"quorumlab/lab/network/rpc"
)

// observer returns the interceptor of a connection. It reports each call as the member decodes it, with the same
// events as a simulated client, replaces simulated addresses in responses, and lets traps catch writes.
func (t *Tunnel) observer(c *connection, wire *network.Conn, node *etcdproc.Node) grpcwire.Interceptor {
	return func(next rpc.Handler) rpc.Handler {
		return onLargeStack(func(
			ctx context.Context, method string, body []byte, send func([]byte, network.Label) error,
		) ([]byte, network.Label, error) {
			route := api.RouteOf(client.ReportedMethod(method))
			if route == nil {
				return next(ctx, method, body, send)
			}
			request, response := route.Request(), route.Response()
			_ = api.Unmarshal(body, request) // the member reports a malformed request
			asked := client.RequestEvent(request)
			asked.ID, asked.Client, asked.Member = t.env.NextID(), t.env.Host.Name(), node.Name()
			asked.Method = path.Base(route.Method)
			t.env.Emit(asked.Flat())
			wire.Announce(network.Label{Msg: "request", Method: asked.Method, Key: asked.Key})

			own := call{asked: &asked, at: t.env.Micros(), conn: c, node: node, process: t.env.Etcd.Process(node)}
			if t.spring(ctx, &own, request, nil) {
				if t.env.Etcd.Process(node) != own.process {
					t.env.Emit(client.ReplyEvent(&asked, nil, context.Canceled).Flat())
					return nil, network.Label{}, context.Canceled
				}
				ctx = context.WithoutCancel(ctx) // like a proposal that is already on its way to the leader
			}
			if method == api.RangeStreamMethod {
				send = summarizing(send, response.(*api.RangeResponse))
			}
			last, label, err := next(ctx, method, body, send)
			if err == nil && last != nil && api.Unmarshal(last, response) == nil && t.useLoopback(response) {
				last = api.Marshal(response)
			}
			t.env.Emit(client.ReplyEvent(&asked, response, err).Flat())
			if err == nil {
				t.spring(ctx, &own, request, response)
			}
			return last, label, err
		})
	}
}

// summarizing merges the chunks of a RangeStream as they are sent. It retains only the first key, which is all that an
// event shows.
func summarizing(send func([]byte, network.Label) error, summary *api.RangeResponse) func([]byte, network.Label) error {
	return func(chunk []byte, label network.Label) error {
		_ = summary.Merge(chunk) // the member encoded it
		summary.Kvs = summary.Kvs[:min(len(summary.Kvs), 1)]
		return send(chunk, label)
	}
}

// onLargeStack grows the stack of a call's new goroutine once, while it has few frames. Otherwise Go doubles it
// several times deep in the handler, which takes a tenth of the time of a put.
func onLargeStack(next rpc.Handler) rpc.Handler {
	return func(
		ctx context.Context, method string, body []byte, send func([]byte, network.Label) error,
	) ([]byte, network.Label, error) {
		growStack(0)
		return next(ctx, method, body, send)
	}
}

// growStack has a large frame. The index keeps the compiler from removing it.
//
//go:noinline
func growStack(index uint8) byte {
	var frame [10 << 10]byte
	return frame[index]
}

// useLoopback replaces the client URLs in a response, and reports whether it lists members. A client that syncs its
// endpoints would otherwise dial the simulated addresses on the real network.
func (t *Tunnel) useLoopback(response any) bool {
	var members []*api.Member
	switch r := response.(type) {
	case *api.MemberListResponse:
		members = r.Members
	case *api.MemberAddResponse:
		members = r.Members
	case *api.MemberRemoveResponse:
		members = r.Members
	case *api.MemberUpdateResponse:
		members = r.Members
	case *api.MemberPromoteResponse:
		members = r.Members
	}
	for _, member := range members {
		member.ClientURLs = t.loopbackURLs(member)
	}
	return members != nil
}

// loopbackURLs finds a member's machine by its peer URL, because it may advertise any client URL.
func (t *Tunnel) loopbackURLs(member *api.Member) []string {
	if len(member.ClientURLs) == 0 || len(member.PeerURLs) == 0 {
		return nil
	}
	peer, err := url.Parse(member.PeerURLs[0])
	if err != nil {
		return nil
	}
	scheme, _, _ := strings.Cut(member.ClientURLs[0], "://")
	for i, node := range t.env.Etcd.Nodes() {
		if host := peer.Hostname(); host == node.Machine.Address() || host == node.Name() {
			return []string{fmt.Sprintf("%s://127.0.0.1:%d", scheme, t.basePort+i+1)}
		}
	}
	return nil
}
