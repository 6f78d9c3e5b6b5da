package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
	"quorumlab/lab/network/secure"
)

// Timings of the real client (client/v3: options.go, client.go) and of gRPC.
const (
	roundPause    = 25 * time.Millisecond // after a round over the endpoints
	maxAttempts   = 100
	dialPatience  = 20 * time.Second // one attempt to connect
	redialPause   = 1 * time.Second  // gRPC's first backoff
	redialPauseMx = 5 * time.Second
)

// Origin is where a client runs and how the world hears of its requests.
type Origin struct {
	Host *network.Host
	// MemberAt names the member that serves at ip:port, for events.
	MemberAt func(ip string) string
	Emit     func(event.Event)
	NextID   func() uint64 // numbers requests in the whole world
	// StreamFailed, if set, learns of a watch or a snapshot that failed without a reply event. reply is what that event
	// would be, with the revision at which a watch wanted to start.
	StreamFailed func(reply event.Event)
	// Renewed, if set, is called when a lease has been renewed, which emits no event either.
	Renewed func()
}

// NewDialer makes clients on a host of the simulated network.
func NewDialer(o Origin) Dialer {
	return func(c Config) Client { return newClient(o, c) }
}

type client struct {
	origin    Origin
	config    Config
	endpoints []*endpoint
	first     int // random start of the round robin, as in gRPC
	turn      int // position of the round robin, relative to first; guarded by mu
	ctx       context.Context
	stop      context.CancelFunc
	mu        sync.Mutex
	changed   chan struct{} // closed when a connection comes or goes; guarded by mu
	token     token
}

// endpoint keeps one connection alive, as a gRPC subconnection does.
type endpoint struct {
	c    *client
	ip   string
	port int
	bad  error       // what a dial says of an address that is none
	tls  *tls.Config // nil: plain text

	mu      sync.Mutex
	conn    *rpc.Conn // ready to call
	lastErr error     // of the last attempt to connect
	started bool
}

func newClient(o Origin, config Config) *client {
	c := &client{origin: o, config: config, changed: make(chan struct{})}
	c.ctx, c.stop = context.WithCancel(context.Background())
	for _, e := range config.Endpoints {
		ip, port, err := parseEndpoint(e)
		c.endpoints = append(c.endpoints, &endpoint{c: c, ip: ip, port: port, bad: err, tls: config.secure(e, ip)})
	}
	c.first = rand.IntN(max(1, len(c.endpoints)))
	for _, e := range c.endpoints {
		e.start()
	}
	return c
}

// parseEndpoint takes "host:port" or "http://host:port".
func parseEndpoint(s string) (host string, port int, err error) {
	if scheme, rest, found := strings.Cut(s, "://"); found && strings.HasPrefix(scheme, "http") {
		s = strings.TrimSuffix(rest, "/")
	}
	if s == "" {
		return "", 0, errors.New("dial tcp: missing address")
	}
	host, digits, err := net.SplitHostPort(s)
	if err != nil {
		return host, 0, fmt.Errorf("dial tcp: %w", err)
	}
	if port, err = strconv.Atoi(digits); err != nil {
		return host, 0, fmt.Errorf("dial tcp: lookup tcp/%s: unknown port", digits)
	}
	return cmp.Or(host, "localhost"), port, nil
}

// target is what the real client's warnings name: the first endpoint.
func (c *client) target() string {
	if len(c.config.Endpoints) == 0 {
		return ""
	}
	_, rest, found := strings.Cut(c.config.Endpoints[0], "://")
	if !found {
		return c.config.Endpoints[0]
	}
	return rest
}

func (c *client) Close() {
	c.stop()
	for _, e := range c.endpoints {
		e.mu.Lock()
		if e.conn != nil {
			e.conn.Close()
		}
		e.mu.Unlock()
	}
}

// Connected returns the endpoints to which a client of NewDialer believes that it has a connection.
func Connected(to Client) (endpoints []string) {
	if c, ok := to.(*client); ok {
		for i, e := range c.endpoints {
			if conn, _ := e.state(); conn != nil {
				endpoints = append(endpoints, c.config.Endpoints[i])
			}
		}
	}
	return endpoints
}

// pulse wakes all who wait for a connection.
func (c *client) pulse() {
	c.mu.Lock()
	defer c.mu.Unlock()
	close(c.changed)
	c.changed = make(chan struct{})
}

// change is closed at the next one of the connections.
func (c *client) change() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.changed
}

func (e *endpoint) start() {
	if !e.started {
		e.started = true
		go e.keepConnected()
	}
}

func (e *endpoint) keepConnected() {
	pause, limit := redialPause, cmp.Or(e.c.config.RedialMost, redialPauseMx)
	for e.c.ctx.Err() == nil {
		if e.connect() {
			pause = redialPause
			continue
		}
		wait := pause
		// gRPC varies all but the first pause by 20%. A long backoff stays at its mean, because scripts that wait for
		// kube-apiserver would otherwise pass on some seeds only.
		if pause > redialPause && limit <= redialPauseMx {
			wait = min(pause*4/5+rand.N(pause*2/5), limit)
		}
		select {
		case <-time.After(wait):
		case <-e.c.ctx.Done():
			return
		}
		pause = min(pause*8/5, limit)
	}
}

// connect dials, waits for the greeting and then for the end of the
// connection. It tells whether the connection was ever ready.
func (e *endpoint) connect() bool {
	if e.bad != nil {
		e.fail(fmt.Errorf("transport: Error while dialing: %w", e.bad))
		return false
	}
	if e.c.config.OwnLoopback && (e.ip == "localhost" || strings.HasPrefix(e.ip, "127.")) {
		e.fail(fmt.Errorf("transport: Error while dialing: dial tcp 127.0.0.1:%d: connect: connection refused", e.port))
		return false
	}
	wire, err := e.c.origin.Host.Dial(e.ip, e.port, dialPatience)
	if e.c.ctx.Err() != nil {
		if wire != nil {
			wire.Close()
		}
		return false
	}
	if err != nil {
		e.fail(fmt.Errorf("transport: Error while dialing: %w", dialText(err)))
		return false
	}
	if patience := e.c.config.PingPatience; patience > 0 {
		wire.SetUserTimeout(patience) // as gRPC does if keep-alive is on
		wire.SetKeepAlive(e.c.config.PingEvery + patience)
	}
	var carrier net.Conn = wire
	if e.tls != nil {
		safe, err := e.handshake(wire)
		if err != nil {
			e.fail(fmt.Errorf("transport: authentication handshake failed: %w", handshakeError{err}))
			return false
		}
		carrier = safe
	}
	conn := rpc.NewConn(carrier)
	select {
	case <-conn.Ready():
	case <-conn.Done():
		e.fail(fmt.Errorf("error reading server preface: %w", handshakeError{conn.Err()}))
		return false
	case <-e.c.ctx.Done():
		conn.Close()
		return false
	}
	e.mu.Lock()
	e.conn, e.lastErr = conn, nil
	e.mu.Unlock()
	e.c.pulse()
	select {
	case <-conn.Done():
	case <-e.c.ctx.Done():
		conn.Close()
	}
	e.mu.Lock()
	e.conn = nil
	e.mu.Unlock()
	e.c.pulse()
	return true
}

// secure is the TLS of an endpoint: the scheme decides, and without one whether
// there is a configuration.
func (c *Config) secure(endpoint, host string) *tls.Config {
	scheme, _, found := strings.Cut(endpoint, "://")
	if found && scheme != "https" || !found && c.TLS == nil {
		return nil
	}
	config := secure.Stranger()
	if c.TLS != nil {
		config = c.TLS.Clone()
	}
	config.ServerName = host
	return config
}

func (e *endpoint) handshake(wire *network.Conn) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(e.c.ctx, dialPatience)
	defer cancel()
	return secure.Client(ctx, wire, e.tls)
}

// dialText is Go's own text for a failed dial.
func dialText(err error) error {
	var op *net.OpError
	if errors.As(err, &op) && errors.Is(op.Err, os.ErrDeadlineExceeded) {
		return fmt.Errorf("dial tcp %v: i/o timeout", op.Addr)
	}
	return err
}

func (e *endpoint) fail(err error) {
	e.mu.Lock()
	e.lastErr = err
	e.mu.Unlock()
	if lost := e.c.config.Lost; lost != nil {
		lost(net.JoinHostPort(e.ip, strconv.Itoa(e.port)), err)
	}
	e.c.pulse()
}

func (e *endpoint) state() (*rpc.Conn, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.conn != nil && e.conn.Err() != nil {
		return nil, e.lastErr
	}
	return e.conn, e.lastErr
}

// settle is how long a client waits for an endpoint earlier in its list than
// one that is ready already, so that endpoints are tried in turn.
const settle = 50 * time.Millisecond

// pick waits for a connection: the first endpoint that is ready, in order and
// from places behind the one that is asked first. If none gets ready before ctx
// ends, the error is the last one that a connection met.
func (c *client) pick(ctx context.Context, from int) (*endpoint, *rpc.Conn, error) {
	if e, conn, certain := c.firstReady(from); conn != nil && certain {
		return e, conn, nil
	}
	patience := time.NewTimer(settle)
	defer patience.Stop()
	impatient := false
	for {
		changed := c.change()
		e, conn, certain := c.firstReady(from)
		if conn != nil && (certain || impatient) {
			return e, conn, nil
		}
		select {
		case <-changed:
		case <-patience.C:
			impatient = true
		case <-ctx.Done():
			if conn != nil {
				return e, conn, nil
			}
			return nil, nil, c.notReady(ctx)
		}
	}
}

// takeTurn advances the round robin to the next connected endpoint and returns its position for pick. Each unary call
// takes a turn; a stream stays on its endpoint.
func (c *client) takeTurn() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	for range c.endpoints {
		if conn, _ := c.endpoints[(c.first+c.turn)%len(c.endpoints)].state(); conn != nil {
			break
		}
		c.turn++
	}
	c.turn++
	return c.turn - 1
}

// after returns the position, for pick, of the endpoint that follows e.
func (c *client) after(e *endpoint) int {
	return len(c.endpoints) + slices.Index(c.endpoints, e) + 1 - c.first
}

// firstReady is certain if no endpoint before it is still connecting.
func (c *client) firstReady(from int) (e *endpoint, conn *rpc.Conn, certain bool) {
	certain = true
	for i := range c.endpoints {
		e := c.endpoints[(c.first+from+i)%len(c.endpoints)]
		conn, failed := e.state()
		if conn != nil {
			return e, conn, certain
		}
		if failed == nil {
			certain = false
		}
	}
	return nil, nil, false
}

func (c *client) notReady(ctx context.Context) error {
	if errors.Is(ctx.Err(), context.Canceled) {
		return &Error{Code: Canceled, Desc: context.Canceled.Error(), Definite: true}
	}
	var last error
	for _, e := range c.endpoints {
		if _, err := e.state(); err != nil {
			last = err
		}
	}
	if last == nil {
		return &Error{Code: DeadlineExceeded, Desc: "context deadline exceeded while waiting for connections to become ready", Definite: true}
	}
	return &Error{Code: DeadlineExceeded, Desc: fmt.Sprintf("latest balancer error: connection error: desc = %q", last), Definite: true}
}

// what describes a request for events.
type what struct {
	key, value   []byte
	serializable bool
	request      any // the message, for Describe
}

// policy says which failures of a call may be tried again.
type policy int

const (
	retryReads  policy = iota // anything Unavailable: a read can be repeated
	retryWrites               // only what certainly was not sent
	retryNever                // nothing that a server has answered
)

// call makes a unary call with the real client's retries.
func (c *client) call(ctx context.Context, method string, req any, resp any, p policy, w what) error {
	body := api.Marshal(req)
	if call := DirectFrom(ctx); call != nil {
		return c.callDirect(call, method, body, resp)
	}
	id := c.origin.NextID()
	w.request = req
	turn := c.takeTurn()
	var err error
	reached, late := false, ctx.Err() == context.DeadlineExceeded
	for attempt := 0; attempt < maxAttempts; attempt++ {
		var e *endpoint
		var conn *rpc.Conn
		from := turn + attempt
		if p == retryWrites {
			from = turn
		}
		e, conn, err = c.pick(ctx, from)
		if err == nil {
			reached = true
			c.asked(id, e, method, w)
			err = c.once(c.as(ctx, method), conn, method, body, resp, w)
			c.told(id, e, method, resp, err, w)
		}
		if err == nil {
			return nil
		}
		if late && conn == nil {
			err = &Error{Code: DeadlineExceeded, Desc: context.DeadlineExceeded.Error(), Definite: true}
		}
		c.warn(conn, method, attempt, err)
		if ctx.Err() == nil && c.stale(err, method) {
			if err := c.Authenticate(ctx); err != nil {
				return err
			}
			continue
		}
		learner := len(c.endpoints) > 1 && strings.HasSuffix(err.Error(), "rpc not supported for learner")
		if learner && p == retryWrites {
			turn = c.after(e)
		}
		if ctx.Err() != nil || !learner && !again(err, p) {
			if !reached {
				c.unsent(id, method, err, w)
			}
			return err
		}
		if (attempt+1)%len(c.endpoints) == 0 {
			select {
			case <-time.After(roundPause):
			case <-ctx.Done():
			}
		}
	}
	return err
}

// again tells whether a failed call is made again while its own time is not
// over: also after a server's DeadlineExceeded, which says that its time was
// over and nothing was done.
func again(err error, p policy) bool {
	var e *Error
	if !errors.As(err, &e) || e.Code != Unavailable && e.Code != DeadlineExceeded {
		return false
	}
	return p == retryReads || p == retryWrites && e.Definite
}

func (c *client) warn(conn *rpc.Conn, method string, attempt int, err error) {
	if c.config.Retry == nil || method == api.RangeStreamMethod { // the warning is from the interceptor of unary calls
		return
	}
	a := Attempt{Target: c.target(), Method: method, N: attempt, Err: err}
	if conn != nil {
		a.Peer, a.Local, a.Secure = conn.RemoteAddr().String(), conn.LocalAddr().String(), conn.Secure()
	}
	c.config.Retry(a)
}

// once makes one attempt over one connection.
func (c *client) once(ctx context.Context, conn *rpc.Conn, method string, body []byte, resp any, w what) error {
	if err := fits("trying to send", len(body), cmp.Or(c.config.SendBytesMax, sendBytesMax), false); err != nil {
		return err
	}
	if method == api.RangeStreamMethod {
		return c.receiveRange(ctx, conn, body, resp.(*api.RangeResponse), w)
	}
	got, err := conn.Call(ctx, method, body, network.Label{Msg: "request", Method: short(method), Key: shown(w.key, keyShown)})
	if errors.Is(err, rpc.ErrClosed) {
		return disconnected(conn.Err())
	} else if err != nil {
		return asError(err)
	}
	if err := fits("grpc: received", len(got), cmp.Or(c.config.ReceiveBytesMax, math.MaxInt32), true); err != nil {
		return err
	}
	if err := api.Unmarshal(got, resp); err != nil {
		return &Error{Code: Unknown, Desc: err.Error()}
	}
	return nil
}

// asError says how a call failed and whether its outcome is known.
func asError(err error) error {
	var f *rpc.Failure
	switch {
	case errors.As(err, &f):
		definite := !strings.HasPrefix(f.Text, "etcdserver: request timed out") && f.Text != "etcdserver: server stopped"
		return &Error{Code: Code(f.Code), Desc: f.Text, Definite: definite}
	case errors.Is(err, context.DeadlineExceeded):
		return &Error{Code: DeadlineExceeded, Desc: "context deadline exceeded"}
	case errors.Is(err, context.Canceled):
		return &Error{Code: Canceled, Desc: "context canceled"}
	}
	return disconnected(err)
}

// disconnected is the error of a call whose connection has ended. It gives the reason if the network caused that.
func disconnected(reason error) error {
	text := "EOF"
	var reset interface{ ByFirewall() }
	if errors.Is(reason, syscall.ETIMEDOUT) || errors.Is(reason, syscall.ECONNREFUSED) || errors.As(reason, &reset) {
		text = reason.Error()
	}
	return &Error{Code: Unavailable, Desc: "error reading from server: " + text, cause: event.CauseDisconnected}
}

func short(method string) string {
	method = ReportedMethod(method)
	return method[strings.LastIndexByte(method, '/')+1:]
}

// What events show of a key and a value, in bytes.
const (
	keyShown   = 256
	valueShown = 256
)

func shown(b []byte, most int) string {
	if len(b) > most {
		b = b[:most]
	}
	return string(b)
}

func (c *client) asked(id uint64, e *endpoint, method string, w what) {
	ev := event.RequestEvent{
		ID: id, Client: c.origin.Host.Name(), Member: c.origin.MemberAt(e.ip), Method: short(method),
		Key: shown(w.key, keyShown), Value: shown(w.value, valueShown), Serializable: w.serializable,
	}
	Describe(&ev, w.request)
	if e.tls != nil {
		DescribeTLS(&ev, e.tls.GetClientCertificate != nil, e.tls.InsecureSkipVerify)
	}
	c.origin.Emit(ev.Flat())
}

// unsent tells of a call that reached nobody: it was meant for the first
// endpoint, and failed there.
func (c *client) unsent(id uint64, method string, err error, w what) {
	if failed, ok := errors.AsType[*Error](err); ok && failed.Code != Canceled {
		failed.cause = c.endpoints[0].cause()
	}
	c.asked(id, c.endpoints[0], method, w)
	c.told(id, c.endpoints[0], method, nil, err, w)
}

func (c *client) told(id uint64, e *endpoint, method string, resp any, err error, w what) {
	ev := event.ReplyEvent{ID: id, Client: c.origin.Host.Name(), Member: c.origin.MemberAt(e.ip), Method: short(method),
		OK: err == nil, Serializable: w.serializable}
	var failed *Error
	if errors.As(err, &failed) {
		ev.Error, ev.Unknown, ev.Cause, ev.Port = failed.Desc, !failed.Definite, string(failed.Cause()), e.port
		if failed.tooLarge {
			ev.Unsent = "too-large"
		}
	}
	if err == nil {
		ev.Rev = revision(resp)
		found(&ev, resp, w)
	}
	c.origin.Emit(ev.Flat())
}

// found tells whether a transaction's comparisons held, and what a read came to: how many keys there are, and the value if the
// first of them is the one that was asked for.
func found(ev *event.ReplyEvent, resp any, w what) {
	if txn, ok := resp.(*api.TxnResponse); ok {
		ev.Succeeded = txn.Succeeded
	}
	DescribeValues(ev, resp)
	r, ok := resp.(*api.RangeResponse)
	if !ok {
		return
	}
	ev.Count = r.Count
	if len(r.Kvs) > 0 && bytes.Equal(r.Kvs[0].Key, w.key) {
		ev.Value = shown(r.Kvs[0].Value, valueShown)
	}
}

func revision(resp any) int64 {
	switch r := resp.(type) {
	case *api.RangeResponse:
		return r.Header.Revision
	case *api.PutResponse:
		return r.Header.Revision
	case *api.DeleteRangeResponse:
		return r.Header.Revision
	case *api.CompactionResponse:
		return r.Header.Revision
	case interface{ Head() *api.Header }:
		return r.Head().Revision
	}
	return 0
}

func (c *client) Range(ctx context.Context, r *api.RangeRequest) (*api.RangeResponse, error) {
	resp := new(api.RangeResponse)
	return resp, c.call(ctx, "/etcdserverpb.KV/Range", r, resp, retryReads, what{key: r.Key, serializable: r.Serializable})
}

func (c *client) Put(ctx context.Context, r *api.PutRequest) (*api.PutResponse, error) {
	resp := new(api.PutResponse)
	return resp, c.call(ctx, "/etcdserverpb.KV/Put", r, resp, retryWrites, what{key: r.Key, value: r.Value})
}

func (c *client) DeleteRange(ctx context.Context, r *api.DeleteRangeRequest) (*api.DeleteRangeResponse, error) {
	resp := new(api.DeleteRangeResponse)
	return resp, c.call(ctx, "/etcdserverpb.KV/DeleteRange", r, resp, retryWrites, what{key: r.Key})
}

func (c *client) Compact(ctx context.Context, r *api.CompactionRequest) (*api.CompactionResponse, error) {
	resp := new(api.CompactionResponse)
	return resp, c.call(ctx, "/etcdserverpb.KV/Compact", r, resp, retryWrites, what{})
}

func (c *client) MemberList(ctx context.Context, r *api.MemberListRequest) (*api.MemberListResponse, error) {
	resp := new(api.MemberListResponse)
	return resp, c.call(ctx, "/etcdserverpb.Cluster/MemberList", r, resp, retryReads, what{serializable: !r.Linearizable})
}

func (c *client) Status(ctx context.Context, r *api.StatusRequest) (*api.StatusResponse, error) {
	resp := new(api.StatusResponse)
	return resp, c.call(ctx, "/etcdserverpb.Maintenance/Status", r, resp, retryReads, what{serializable: true})
}

func (c *client) HashKV(ctx context.Context, r *api.HashKVRequest) (*api.HashKVResponse, error) {
	resp := new(api.HashKVResponse)
	return resp, c.call(ctx, "/etcdserverpb.Maintenance/HashKV", r, resp, retryReads, what{serializable: true})
}

func (c *client) Alarm(ctx context.Context, r *api.AlarmRequest) (*api.AlarmResponse, error) {
	resp := new(api.AlarmResponse)
	return resp, c.call(ctx, "/etcdserverpb.Maintenance/Alarm", r, resp, retryReads, what{})
}

func (c *client) Snapshot(ctx context.Context, chunk func(*api.SnapshotResponse) error) error {
	if err := c.Authenticate(ctx); err != nil { // as the real one does before each stream
		return err
	}
	const method = "/etcdserverpb.Maintenance/Snapshot"
	e, conn, err := c.pick(ctx, 0)
	if err != nil {
		c.streamUnsent(method)
		return err
	}
	ctx = c.as(ctx, method)
	id := c.origin.NextID()
	c.asked(id, e, method, what{serializable: true})
	var refused error
	err = conn.Stream(ctx, method, api.Marshal(&api.SnapshotRequest{}), network.Label{Msg: "request", Method: short(method)}, func(b []byte) error {
		var resp api.SnapshotResponse
		if err := api.Unmarshal(b, &resp); err != nil {
			return err
		}
		refused = chunk(&resp)
		return refused
	})
	if err != nil && refused == nil {
		err = asError(err)
	}
	c.told(id, e, method, nil, err, what{serializable: true})
	return err
}
