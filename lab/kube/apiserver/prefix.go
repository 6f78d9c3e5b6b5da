package apiserver

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
)

// prefixed implements --etcd-prefix: the server uses keys under /registry/, and etcd stores them under prefix.
// It modifies requests in place.
type prefixed struct {
	client.Client
	prefix string
}

func (p prefixed) toEtcd(key *[]byte) {
	if rest, ok := bytes.CutPrefix(*key, []byte(registry)); ok {
		*key = append([]byte(p.prefix), rest...)
	}
}

// fromEtcd returns a copy of kv with the server's key, which is empty if kv is outside the prefix.
func (p prefixed) fromEtcd(kv *api.KeyValue) *api.KeyValue {
	mapped := *kv
	mapped.Key = nil
	if rest, ok := bytes.CutPrefix(kv.Key, []byte(p.prefix)); ok {
		mapped.Key = append([]byte(registry), rest...)
	}
	return &mapped
}

func (p prefixed) mapRange(r *api.RangeResponse) {
	if r != nil {
		for i, kv := range r.Kvs {
			r.Kvs[i] = p.fromEtcd(kv)
		}
	}
}

// Range supports single keys and the whole registry.
func (p prefixed) Range(ctx context.Context, r *api.RangeRequest) (*api.RangeResponse, error) {
	if p.toEtcd(&r.Key); r.RangeEnd != nil {
		r.RangeEnd = []byte(strings.TrimSuffix(p.prefix, "/") + "0")
	}
	resp, err := p.Client.Range(ctx, r)
	p.mapRange(resp)
	return resp, err
}

func (p prefixed) Put(ctx context.Context, r *api.PutRequest) (*api.PutResponse, error) {
	p.toEtcd(&r.Key)
	return p.Client.Put(ctx, r)
}

func (p prefixed) Txn(ctx context.Context, r *api.TxnRequest) (*api.TxnResponse, error) {
	for _, c := range r.Compare {
		p.toEtcd(&c.Key)
	}
	for _, op := range slices.Concat(r.Success, r.Failure) {
		switch {
		case op.Put != nil:
			p.toEtcd(&op.Put.Key)
		case op.Range != nil:
			p.toEtcd(&op.Range.Key)
		case op.DeleteRange != nil:
			p.toEtcd(&op.DeleteRange.Key)
		}
	}
	resp, err := p.Client.Txn(ctx, r)
	if err == nil {
		for _, op := range resp.Responses {
			p.mapRange(op.Range)
		}
	}
	return resp, err
}

// Watch supports only a watch of all keys.
func (p prefixed) Watch(ctx context.Context, r *api.WatchCreateRequest, each func(*api.WatchResponse) error) error {
	return p.Client.Watch(ctx, r, func(resp *api.WatchResponse) error {
		for _, e := range resp.Events {
			e.Kv = p.fromEtcd(e.Kv)
		}
		return each(resp)
	})
}
