package apiserver

import (
	"context"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/object"
)

// backends holds one cache, with its client, for each etcd cluster. The first is that of --etcd-servers, and the rest
// are overrides. Each has its own revisions.
type backends []*cache

func newBackends(etcd client.Client, c Config) (s backends) {
	for _, one := range append([]Override{{Client: etcd}}, c.Options.Overrides...) {
		if c.Options.prefix != registry {
			one.Client = prefixed{one.Client, c.Options.prefix}
		}
		backend := newCache(one.Client, c.Encryption)
		backend.prefix = one.prefix
		s = append(s, backend)
	}
	return s
}

// of returns the cache that is responsible for a key or a key prefix.
func (s backends) of(key string) *cache {
	for _, c := range s[1:] {
		if strings.HasPrefix(key, c.prefix) {
			return c
		}
	}
	return s[0]
}

func (s backends) latest(key string) *stored { return s.of(key).latest(key) }

// object returns the cached object at a key, or nil if it is missing or unreadable.
func (s backends) object(key string) (o object.Object) {
	if one := s.latest(key); one != nil {
		o, _ = one.object()
	}
	return o
}

func (s backends) below(prefix string) ([]*stored, int64) { return s.of(prefix).below(prefix) }

// rulesVersion changes whenever a role or a binding does.
func (s backends) rulesVersion() (version int) {
	for _, c := range s {
		c.mu.Lock()
		version += c.rules
		c.mu.Unlock()
	}
	return version
}

// compactPeriodically discards the history that is older than one interval. API servers compete for a key, so that
// only one of them compacts in each interval.
func (s *Server) compactPeriodically(ctx context.Context, etcd client.Client) {
	key := []byte("compact_rev_key")
	var version, revision int64
	for s.Options.compactionInterval > 0 {
		if lab.Sleep(ctx, max(s.Options.compactionInterval, time.Second)); ctx.Err() != nil {
			return
		}
		r, err := etcd.Txn(ctx, &api.TxnRequest{
			Compare: []*api.Compare{{Key: key, Version: &version}},
			Success: []*api.RequestOp{{Put: &api.PutRequest{Key: key, Value: strconv.AppendInt(nil, revision, 10)}}},
			Failure: []*api.RequestOp{{Range: &api.RangeRequest{Key: key}}},
		})
		switch {
		case err != nil:
		case r.Succeeded:
			if revision > 0 {
				_, err = etcd.Compact(ctx, &api.CompactionRequest{Revision: revision})
			}
			version, revision = version+1, r.Header.Revision
		default:
			version, revision = 0, r.Header.Revision
			for _, kv := range r.Responses[0].Range.Kvs {
				version = kv.Version
			}
		}
		if err != nil && ctx.Err() == nil {
			s.Log("E", "compact.go:124", "etcd: compact failed: "+err.Error())
		}
	}
}
