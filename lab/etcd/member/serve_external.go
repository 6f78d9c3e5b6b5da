package member

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network"
	"quorumlab/lab/network/grpcwire"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
)

// This file serves real clients, whose connections lab/etcd/tunnel carries into the simulation.

type interceptorKey struct{}

// serveExternal answers gRPC and HTTP on one connection, as etcd's client port does.
func (m *Member) serveExternal(wire *network.Conn, config *tls.Config, client *grpcwire.Client) {
	if config != nil {
		config = config.Clone()
		config.NextProtos = []string{"h2", "http/1.1"}
	}
	secured, ok := m.secured(wire, config, "client")
	if !ok {
		return
	}
	conn := grpcwire.NewConn(secured, grpcwire.Keepalive(m.cfg.Settings.Keepalive), client)
	if conn.IsHTTP2() {
		defer m.serving.track(conn)()
	}
	ctx := context.WithValue(m.withCommonName(secured), interceptorKey{}, client.Intercept)
	http1.ServeWithHTTP2(ctx, conn, m.serveHTTP, func(out http.ResponseWriter, r *http.Request) bool {
		switch {
		case conn.Takes(r):
			if call := conn.Accept(out, r, m.maxRequestBytes()+grpcOverhead); call != nil {
				m.serveCall(call, r.RemoteAddr)
			}
		case !isLoopback("//"+r.Host) || r.Header.Get("Origin") != "" && !isLoopback(r.Header.Get("Origin")):
			// Otherwise any web page that the user opens could read and change the cluster.
			http.Error(out, "quorumlab up accepts only requests whose Host and Origin are loopback addresses",
				http.StatusForbidden)
		default:
			return false
		}
		return true
	})
}

func isLoopback(address string) bool {
	parsed, err := url.Parse(address)
	return err == nil && (parsed.Hostname() == "localhost" || net.ParseIP(parsed.Hostname()).IsLoopback())
}

// intercepted adds the interceptor of an external client's connection to a handler.
func intercepted(ctx context.Context, handle rpc.Handler) rpc.Handler {
	if intercept, ok := ctx.Value(interceptorKey{}).(grpcwire.Interceptor); ok {
		return intercept(handle)
	}
	return handle
}

func (m *Member) serveCall(call *grpcwire.Call, remote string) {
	ctx, method := call.Context(), call.Method()
	if err := m.checkMethod(method); err != nil {
		call.Finish(nil, network.Label{}, err)
		return
	}
	handle := intercepted(ctx, m.counted(remote))
	requireLeader := call.Metadata("Hasleader") == "true"
	if requireLeader && m.leaderless() {
		refuse := func(context.Context, string, []byte, sender) ([]byte, network.Label, error) {
			return nil, network.Label{Msg: "reply", Method: shortMethod(method)}, errNoLeader
		}
		call.Finish(intercepted(ctx, refuse)(ctx, method, nil, nil))
		return
	}
	if callType(shortMethod(method)) == "bidi_stream" {
		call.Finish(nil, network.Label{}, m.serveStream(ctx, call, handle, requireLeader))
		return
	}
	request, err := call.Receive()
	if err != nil {
		call.Finish(nil, network.Label{}, err)
		return
	}
	call.Finish(handle(ctx, method, request, call.Send))
}

// checkMethod returns gRPC's error for a method that etcd does not have.
func (m *Member) checkMethod(method string) error {
	if method == api.RangeStreamMethod && m.hasRangeStream() {
		return nil
	}
	if api.RouteOf(method) != nil || method == "/grpc.health.v1.Health/Check" || method == "/grpc.health.v1.Health/Watch" {
		return nil
	}
	name := shortMethod(method)
	service := strings.Trim(strings.TrimSuffix(method, name), "/")
	text := "unknown service " + service
	switch service {
	case "":
		text = fmt.Sprintf("malformed method name: %q", method)
	case "etcdserverpb.KV", "etcdserverpb.Watch", "etcdserverpb.Lease", "etcdserverpb.Cluster", "etcdserverpb.Auth",
		"etcdserverpb.Maintenance", "v3lockpb.Lock", "v3electionpb.Election", "grpc.health.v1.Health":
		text = "unknown method " + name + " for service " + service
	}
	return &rpc.Failure{Code: "Unimplemented", Text: text}
}

type incomingKey struct{}

// serveStream serves Watch or LeaseKeepAlive, on which the client sends any number of requests.
func (m *Member) serveStream(ctx context.Context, call *grpcwire.Call, handle rpc.Handler, requireLeader bool) error {
	m.serving.streams.Add(1)
	defer m.serving.streams.Add(-1)
	ctx, stop := context.WithCancelCause(ctx)
	var sending sync.Mutex
	send := func(message []byte, label network.Label) error {
		sending.Lock()
		defer sending.Unlock()
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return call.Send(message, label)
	}
	defer func() { // net/http panics if a watch's goroutine writes after the handler has returned
		stop(nil)
		sending.Lock()
		defer sending.Unlock()
	}()
	if requireLeader {
		go m.stopWithoutLeader(ctx, stop)
	}
	incoming := make(chan []byte)
	go receiveAll(ctx, call, incoming, stop)

	var err error
	if shortMethod(call.Method()) == "Watch" {
		_, _, err = handle(context.WithValue(ctx, incomingKey{}, incoming), call.Method(), nil, send)
	} else {
		err = answerEach(ctx, call.Method(), incoming, handle, send)
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return err
}

// receiveAll forwards the client's messages, and closes the channel after the last one.
func receiveAll(ctx context.Context, call *grpcwire.Call, incoming chan<- []byte, stop context.CancelCauseFunc) {
	for {
		message, err := call.Receive()
		if errors.Is(err, io.EOF) {
			close(incoming)
			return
		} else if err != nil {
			stop(err)
			return
		}
		select {
		case incoming <- message:
		case <-ctx.Done():
			return
		}
	}
}

// answerEach treats each message of a stream as a unary call.
func answerEach(ctx context.Context, method string, incoming <-chan []byte, handle rpc.Handler, send sender) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case request, open := <-incoming:
			if !open {
				return nil
			}
			response, label, err := handle(ctx, method, request, send)
			if err == nil {
				err = send(response, label)
			}
			if err != nil {
				return err
			}
		}
	}
}

// healthResponse is grpc.health.v1.HealthCheckResponse.
type healthResponse struct {
	Status int32 `pb:"1"`
}

// healthServing is what etcd reports whether or not it has a leader.
const healthServing = 1
