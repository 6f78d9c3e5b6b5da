package member

import (
	"context"
	"fmt"
	"hash/crc32"
	"time"

	"quorumlab/lab/etcd/api"
)

// The steps of a read that can take time in the lab, with etcd's names.
const (
	stepAgreement = "agreement among raft nodes before linearized reading"
	stepIndex     = "range keys from in-memory index tree"
	stepDatabase  = "range keys from bolt db"
)

const (
	// traceThreshold is etcd's. Unlike the threshold of the warning, no flag changes it.
	traceThreshold = 100 * time.Millisecond
	// stepThreshold hides short steps. etcd divides traceThreshold by one more than the number of steps, of which a
	// linearizable read has six.
	stepThreshold = traceThreshold / 7

	// The time to collect a response. It is an order of magnitude, because etcd's depends on the CPU.
	readTimePerKey  = time.Microsecond
	readTimePerByte = time.Nanosecond
	// minReadTime spares ordinary reads a timer.
	minReadTime = time.Millisecond
)

// readTrace records the slow steps of one read. It follows traceutil.Trace of etcd 3.6.
type readTrace struct {
	began, stepBegan time.Time
	steps            []string
}

func newReadTrace() readTrace {
	now := time.Now()
	return readTrace{began: now, stepBegan: now}
}

// endStep attributes the time since the previous step to the named one.
func (t *readTrace) endStep(name string) {
	now := time.Now()
	if took := now.Sub(t.stepBegan); took > stepThreshold {
		t.steps = append(t.steps, fmt.Sprintf("'%s'  (duration: %v)", name, took))
	}
	t.stepBegan = now
}

// awaitCollected waits as long as etcd would need to collect a large response. A grader's read takes no time.
func awaitCollected(ctx context.Context, resp *api.RangeResponse) error {
	var cost time.Duration
	for _, kv := range resp.Kvs {
		cost += readTimePerKey + time.Duration(len(kv.Key)+len(kv.Value))*readTimePerByte
	}
	if cost < minReadTime || inspectedFrom(ctx) != nil {
		return nil
	}
	select {
	case <-time.After(cost):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// logSlowRead writes the warning and the trace of a read, each if the read exceeded its threshold. resp is nil if the
// read failed. It follows the deferred function of EtcdServer.Range.
func (m *Member) logSlowRead(trace *readTrace, r *api.RangeRequest, resp *api.RangeResponse, err error) {
	took := time.Since(trace.began)
	if took > m.cfg.Settings.SlowApply {
		m.warnOfSlowRead(took, r, resp, err)
	}
	if took > traceThreshold && m.throttle.allow("trace") {
		m.logTrace(trace, took, r, resp)
	}
}

func (m *Member) warnOfSlowRead(took time.Duration, r *api.RangeRequest, resp *api.RangeResponse, err error) {
	m.metrics.slowApplies.Add(1)
	response := ""
	if resp != nil {
		response = fmt.Sprintf("range_response_count:%d size:%d", len(resp.Kvs), len(api.Marshal(resp)))
	}
	fields := []attr{
		field("took", took), field("expected-duration", m.cfg.Settings.SlowApply), field("prefix", "read-only range "),
		field("request", describe("/etcdserverpb.KV/Range", api.Marshal(r))), field("response", response),
	}
	if err != nil {
		fields = append(fields, field("error", err.Error()))
	}
	m.limited("warn", "", "txn/util.go:93", "apply request took too long", fields...)
}

func (m *Member) logTrace(trace *readTrace, took time.Duration, r *api.RangeRequest, resp *api.RangeResponse) {
	const layout = "2006-01-02T15:04:05.000000Z"
	end := m.cfg.Clock(m.cfg.Name).UTC()
	start := end.Add(-took).Format(layout)
	// etcd's number is random. A hash leaves the simulation's random sequence alone.
	id := int(crc32.ChecksumIEEE(append([]byte(start), r.Key...)) >> 1)
	detail := fmt.Sprintf("range_begin:%s; range_end:%s; ", r.Key, r.RangeEnd)
	if resp != nil {
		detail += fmt.Sprintf("response_count:%d; response_revision:%d; ", len(resp.Kvs), resp.Header.Revision)
	}
	// etcd 3.7 moved the number and the operation from the message and its steps to fields.
	caller, message, prefix := "traceutil/trace.go:195", "trace", ""
	fields := []attr{field("trace_id", id), field("operation", "range")}
	if m.version().Minor < 7 {
		prefix = fmt.Sprintf("trace[%d] ", id)
		caller = "traceutil/trace.go:172"
		message = prefix + "range"
		fields = nil
	}
	steps := make([]string, len(trace.steps))
	for i, step := range trace.steps {
		steps[i] = prefix + step
	}
	fields = append(fields, field("detail", "{"+detail+"}"), field("duration", took), field("start", start),
		field("end", end.Format(layout)), field("steps", steps), field("step_count", len(steps)))
	m.line("info", "", caller, message, fields...)
}
