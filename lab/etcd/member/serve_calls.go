package member

import (
	"context"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// counted is answer with what is counted and logged about every call; remote
// is the client's address.
func (m *Member) counted(remote string) rpc.Handler {
	return func(ctx context.Context, method string, body []byte, send sender) ([]byte, network.Label, error) {
		began := time.Now()
		m.metrics.callStarted(method)
		sent := 0
		counting := func(b []byte, label network.Label) error {
			sent += len(b)
			return send(b, label)
		}
		last, label, err := m.answer(ctx, method, body, counting)
		took := time.Since(began)
		m.metrics.call(method, err, len(body), sent+len(last))
		if m.cfg.Settings.Metrics == "extensive" {
			m.metrics.callTook(method, took)
		}
		if took > m.cfg.Settings.SlowRequest {
			m.tellSlow(method, remote, body, began, took)
		}
		return last, label, err
	}
}

// tellSlow logs a unary call that took long, as etcd does.
func (m *Member) tellSlow(method, remote string, body []byte, began time.Time, took time.Duration) {
	if callType(shortMethod(method)) != "unary" {
		return
	}
	m.limited("warn", "", "v3rpc/interceptor.go:202", "request stats",
		field("start time", began.UTC().Format("2006-01-02T15:04:05.000000Z")), field("time spent", took), field("remote", remote),
		field("response type", method), field("request count", requestCount(method)), field("request size", len(body)),
		field("response count", 0), field("response size", 0), field("request content", describe(method, body)))
}

func requestCount(method string) int {
	if method == "/etcdserverpb.KV/Put" {
		return 1
	}
	return 0
}

// describe shows a request in protobuf's text, keys but no values.
func describe(method string, body []byte) string {
	var b strings.Builder
	add := func(name string, v []byte) {
		if len(v) > 0 {
			b.WriteString(name + ":" + strconv.Quote(string(v)) + " ")
		}
	}
	switch method {
	case "/etcdserverpb.KV/Range":
		var r api.RangeRequest
		_ = api.Unmarshal(body, &r) // it was answered: it can be read
		add("key", r.Key)
		add("range_end", r.RangeEnd)
		if r.Limit != 0 {
			b.WriteString("limit:" + strconv.FormatInt(r.Limit, 10) + " ")
		}
		if r.Serializable {
			b.WriteString("serializable:true ")
		}
	case "/etcdserverpb.KV/Put":
		var r api.PutRequest
		_ = api.Unmarshal(body, &r)
		add("key", r.Key)
		b.WriteString("value_size:" + strconv.Itoa(len(r.Value)) + " ")
	case "/etcdserverpb.KV/DeleteRange":
		var r api.DeleteRangeRequest
		_ = api.Unmarshal(body, &r)
		add("key", r.Key)
		add("range_end", r.RangeEnd)
	}
	return b.String()
}
