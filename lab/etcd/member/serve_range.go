package member

import (
	"context"
	"slices"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/txn"
	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// firstChunkKeys is the size of a stream's first chunk, when nothing is known about the size of its values.
const firstChunkKeys = 10

var (
	errNoRangeStream = &rpc.Failure{Code: "Unimplemented", Text: "unknown method RangeStream for service etcdserverpb.KV"}
	errStreamOrder   = &rpc.Failure{Code: "Unimplemented", Text: "RangeStream does not support custom sort orders"}
	errStreamFilter  = &rpc.Failure{Code: "Unimplemented", Text: "RangeStream does not support revision filters"}
)

func (m *Member) hasRangeStream() bool { return m.version().Minor >= 7 }

// rangeStream follows EtcdServer.RangeStream of etcd 3.7.
func (m *Member) rangeStream(ctx context.Context, r *api.RangeRequest, send sender) error {
	if err := checkRangeStream(r); err != nil {
		return err
	}
	if err := m.readable(ctx, r.Serializable); err != nil {
		return err
	}
	return m.permitted(ctx, r.Key, r.RangeEnd, func() error { return m.sendRange(*r, send) })
}

func checkRangeStream(r *api.RangeRequest) error {
	if err := txn.CheckRange(r); err != nil {
		return err
	}
	byKey := r.SortTarget == api.SortByKey && r.SortOrder == api.SortAscend
	if r.SortOrder != api.SortNone && !byKey {
		return errStreamOrder
	}
	if r.MinModRevision|r.MaxModRevision|r.MinCreateRevision|r.MaxCreateRevision != 0 {
		return errStreamFilter
	}
	return nil
}

// sendRange reads every chunk at the revision of the first, so a compaction of that revision fails the stream.
func (m *Member) sendRange(r api.RangeRequest, send sender) error {
	total := r.Limit
	r.Limit = firstChunkKeys
	if r.SortTarget == api.SortByKey {
		r.SortOrder = api.SortNone // the store's own order, which needs no sorting
	}
	var sent, revision int64
	for {
		if total != 0 {
			r.Limit = min(r.Limit, total-sent)
		}
		page, err := m.machine.store.Range(&r)
		if err != nil {
			return err
		}
		if revision == 0 {
			revision = page.Header.Revision
		}
		if r.Revision == 0 {
			r.Revision = revision
		}
		m.dropLeases(&r, page)
		chunk := &api.RangeChunk{Kvs: page.Kvs}
		last := !page.More || sent+int64(len(page.Kvs)) == total
		if last {
			chunk.Header = new(m.header())
			chunk.Header.Revision = revision
			chunk.More = page.More
			chunk.Count = sent + page.Count
		}
		message := api.Marshal(&api.RangeStreamResponse{Range: chunk})
		if err := send(message, network.Label{}); err != nil || last {
			return err
		}
		sent += int64(len(page.Kvs))
		r.Key = append(slices.Clone(page.Kvs[len(page.Kvs)-1].Key), 0)
		r.Limit = nextChunkKeys(r.Limit, len(message), m.maxRequestBytes())
	}
}

// nextChunkKeys steers the size of chunks to between half and twice the target.
func nextChunkKeys(keys int64, bytes, target int) int64 {
	switch {
	case bytes < target/2:
		return keys * 2
	case bytes > target*2:
		return max(keys/2, 1)
	}
	return keys
}

// dropLeases removes what a keys-only read lacks since etcd 3.7. That version answers from its index, which does not
// know leases, unless it needs the values for sorting.
func (m *Member) dropLeases(r *api.RangeRequest, response *api.RangeResponse) {
	if m.version().Minor < 7 || !r.KeysOnly || r.SortTarget == api.SortByValue {
		return
	}
	for _, kv := range response.Kvs {
		kv.Lease = 0
	}
}

// dropLeasesInTxn applies dropLeases to each read that a transaction made.
func (m *Member) dropLeasesInTxn(r *api.TxnRequest, response *api.TxnResponse) {
	ops := r.Failure
	if response.Succeeded {
		ops = r.Success
	}
	for i, answer := range response.Responses {
		switch {
		case answer.Range != nil:
			m.dropLeases(ops[i].Range, answer.Range)
		case answer.Txn != nil:
			m.dropLeasesInTxn(ops[i].Txn, answer.Txn)
		}
	}
}
