package member

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/txn"
	"quorumlab/lab/network"
	"quorumlab/lab/network/grpcwire"
	"quorumlab/lab/network/http1"
	"quorumlab/lab/network/rpc"
)

func (m *Member) maxRequestBytes() int {
	return int(min(m.cfg.Settings.MaxRequestBytes, math.MaxInt32))
}

// grpcOverhead is how many bytes gRPC accepts beyond --max-request-bytes.
const grpcOverhead = 512 << 10

// serveClient serves a connection to the client port. A member that has not
// joined yet accepts, but does not greet: to a client it is not ready.
func (m *Member) serveClient(wire *network.Conn, config *tls.Config) {
	select {
	case <-m.joined:
	case <-m.ctx.Done():
		wire.Close()
		return
	}
	if client, external := wire.Attached().(*grpcwire.Client); external {
		m.serveExternal(wire, config, client)
		return
	}
	c, ok := m.secured(wire, config, "client")
	if !ok {
		return
	}
	var first [1]byte
	n, err := c.Read(first[:])
	switch {
	case n == 0 || err != nil:
		c.Close()
	case first[0] == rpc.Magic:
		m.serveCalls(c)
	case looksLikeHTTP(first[0]):
		http1.Serve(m.withCommonName(c), c, first[:], m.serveHTTP)
	default:
		m.limited("warn", "", "embed/config_logging.go:194", "rejected connection on client endpoint",
			field("remote-addr", c.RemoteAddr().String()), field("server-name", ""), field("error", "the connection speaks neither HTTP nor rpc"))
		c.Close()
	}
}

// sender answers with one message of a stream.
type sender = func(body []byte, label network.Label) error

// answer carries out one client request.
func (m *Member) answer(ctx context.Context, method string, body []byte, send sender) ([]byte, network.Label, error) {
	m.cfg.Host.WaitWhilePaused()
	inProgress := &m.serving.calls
	if callType(shortMethod(method)) != "unary" {
		inProgress = &m.serving.streams
	}
	inProgress.Add(1)
	defer inProgress.Add(-1)
	resp, err := m.dispatchUnblocked(ctx, method, body, send)
	label := network.Label{Msg: "reply", Method: shortMethod(method), OK: err == nil}
	if err != nil {
		if errors.Is(err, context.DeadlineExceeded) && ctx.Err() != context.DeadlineExceeded { // not the caller's deadline
			err = errTimeout
		}
		return nil, label, failure(err)
	}
	if resp == nil {
		return nil, label, nil
	}
	if encoded := api.Marshal(resp); encoded != nil {
		return encoded, label, nil
	}
	return []byte{}, label, nil // an empty message, whereas nil is none
}

// shortMethod is "Put" for "/etcdserverpb.KV/Put".
func shortMethod(method string) string {
	for i := len(method) - 1; i >= 0; i-- {
		if method[i] == '/' {
			return method[i+1:]
		}
	}
	return method
}

func (m *Member) dispatch(ctx context.Context, method string, body []byte, send sender) (any, error) {
	if n, limit := len(body), m.maxRequestBytes()+grpcOverhead; n > limit {
		return nil, &rpc.Failure{Code: "ResourceExhausted", Text: fmt.Sprintf("grpc: received message larger than max (%d vs. %d)", n, limit)}
	}
	if method == api.RangeStreamMethod && !m.hasRangeStream() {
		return nil, errNoRangeStream
	}
	if m.isLearner() && !learnerMay(method, body) {
		return nil, errLearner
	}
	if err := m.guard(ctx, method); err != nil {
		return nil, err
	}
	switch method {
	case "/etcdserverpb.KV/Range":
		return serve(body, func(r *api.RangeRequest) (any, error) { return m.rangeKeys(ctx, r) })
	case api.RangeStreamMethod:
		return serve(body, func(r *api.RangeRequest) (any, error) { return nil, m.rangeStream(ctx, r, send) })
	case "/etcdserverpb.KV/Put":
		return serve(body, func(r *api.PutRequest) (any, error) { return m.put(ctx, r) })
	case "/etcdserverpb.KV/DeleteRange":
		return serve(body, func(r *api.DeleteRangeRequest) (any, error) { return m.deleteRange(ctx, r) })
	case "/etcdserverpb.KV/Compact":
		return serve(body, func(r *api.CompactionRequest) (any, error) {
			return m.write(ctx, &Command{Compaction: r})
		})
	case "/grpc.health.v1.Health/Check":
		return &healthResponse{Status: healthServing}, nil
	case "/grpc.health.v1.Health/Watch":
		if err := send(api.Marshal(&healthResponse{Status: healthServing}), network.Label{}); err != nil {
			return nil, err
		}
		<-ctx.Done()
		return nil, ctx.Err()
	case "/etcdserverpb.Maintenance/Status":
		return m.status(), nil
	case "/etcdserverpb.Maintenance/HashKV":
		return serve(body, func(r *api.HashKVRequest) (any, error) { return m.hashKV(r) })
	case "/etcdserverpb.Maintenance/Hash":
		return m.hash()
	case "/etcdserverpb.Maintenance/Snapshot":
		return nil, m.snapshot(send)
	case "/etcdserverpb.Maintenance/Defragment":
		return m.defragment()
	case "/etcdserverpb.Maintenance/Downgrade":
		return serve(body, func(r *api.DowngradeRequest) (any, error) { return m.downgrade(ctx, r) })
	}
	if strings.HasPrefix(method, authService) {
		return m.serveAuth(ctx, method, body)
	}
	for _, all := range []map[string]service{services(), recipes()} {
		if one := all[method]; one != nil {
			return one(m, ctx, body, send)
		}
	}
	return nil, errUnknownService
}

func serve[R any](body []byte, handle func(*R) (any, error)) (any, error) {
	var r R
	if err := api.Unmarshal(body, &r); err != nil {
		return nil, &rpc.Failure{Code: "Internal", Text: err.Error()}
	}
	return handle(&r)
}

func (m *Member) header() api.Header {
	return api.Header{
		ClusterID: m.identity.ClusterID, MemberID: m.identity.MemberID,
		Revision: m.machine.store.Rev(), RaftTerm: m.term(),
	}
}

func (m *Member) rangeKeys(ctx context.Context, r *api.RangeRequest) (any, error) {
	if err := txn.CheckRange(r); err != nil {
		return nil, err
	}
	trace := newReadTrace()
	resp, err := m.tracedRange(ctx, r, &trace)
	m.logSlowRead(&trace, r, resp, err)
	if err != nil {
		return nil, err
	}
	rev := resp.Header.Revision
	resp.Header = m.header()
	resp.Header.Revision = rev
	return resp, nil
}

// tracedRange reads a range, and records where the time went. The response's header has only the revision.
func (m *Member) tracedRange(ctx context.Context, r *api.RangeRequest, trace *readTrace) (*api.RangeResponse, error) {
	if !r.Serializable {
		err := m.linearize(ctx)
		trace.endStep(stepAgreement)
		if err != nil {
			return nil, err
		}
	}
	// What remains is the wait of a serializable read, which etcd counts toward its search of the index.
	err := m.readable(ctx, true)
	trace.endStep(stepIndex)
	if err != nil {
		return nil, err
	}
	var resp *api.RangeResponse
	err = m.permitted(ctx, r.Key, r.RangeEnd, func() (err error) {
		resp, err = m.machine.store.Range(r)
		return err
	})
	if err != nil {
		return nil, err
	}
	m.dropLeases(r, resp)
	err = awaitCollected(ctx, resp)
	trace.endStep(stepDatabase)
	if err != nil {
		return nil, err
	}
	return resp, nil
}

func (m *Member) put(ctx context.Context, r *api.PutRequest) (any, error) {
	if err := txn.CheckPut(r); err != nil {
		return nil, err
	}
	return m.write(ctx, &Command{Put: r})
}

func (m *Member) deleteRange(ctx context.Context, r *api.DeleteRangeRequest) (any, error) {
	if err := txn.CheckDelete(r); err != nil {
		return nil, err
	}
	return m.write(ctx, &Command{DeleteRange: r})
}

// setHeader completes the header, which holds the revision already.
func (m *Member) setHeader(resp any) {
	var h *api.Header
	switch r := resp.(type) {
	case *api.PutResponse:
		h = &r.Header
	case *api.DeleteRangeResponse:
		h = &r.Header
	case *api.CompactionResponse:
		h = &r.Header
	case interface{ Head() *api.Header }:
		h = r.Head()
	default:
		return
	}
	h.ClusterID, h.MemberID, h.RaftTerm = m.identity.ClusterID, m.identity.MemberID, m.term()
}

func (m *Member) status() *api.StatusResponse {
	s := m.Status()
	if m.caughtUp(s.Commit) {
		s.Applied = s.Commit
	}
	size, used := m.machine.store.Size()
	version := m.machine.version.snapshot()
	resp := &api.StatusResponse{
		Header: m.header(), Version: m.version().String(), StorageVersion: version.cluster(),
		DbSize: size, DbSizeInUse: used, DbSizeQuota: m.quota(),
		Leader: m.leaderID(), RaftIndex: s.Commit, RaftTerm: m.term(), RaftAppliedIndex: min(s.Applied, s.Commit),
		DowngradeInfo: &api.Downgrade{Enabled: version.Enabled, TargetVersion: version.Target}, IsLearner: m.isLearner(),
	}
	if m.version().Minor == 5 { // these fields were added in 3.6
		resp.StorageVersion, resp.DbSizeQuota, resp.DowngradeInfo = "", 0, nil
	}
	if resp.Leader == 0 {
		resp.Errors = append(resp.Errors, errNoLeader.Text)
	}
	resp.Errors = append(resp.Errors, m.alarmTexts()...)
	return resp
}

func (m *Member) hashKV(r *api.HashKVRequest) (any, error) {
	resp, err := m.machine.hashByRevision(r.Revision)
	if err != nil {
		return nil, err
	}
	resp.Header = m.header()
	return resp, nil
}

func encode64(v uint64) []byte { return binary.BigEndian.AppendUint64(nil, v) }

func decode64(b []byte) uint64 {
	if len(b) != 8 {
		return 0
	}
	return binary.BigEndian.Uint64(b)
}
