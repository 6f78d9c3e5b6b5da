package mvcc

import (
	"bytes"
	"fmt"
	"slices"
	"unicode"

	"quorumlab/lab/etcd/api"
)

// FlipBit simulates silent corruption: it flips one bit in the current value of a key without creating a revision.
// It prefers the last letter or digit, so that structured values remain readable. It returns the damaged entry.
func (s *Store) FlipBit(key []byte) (api.KeyValue, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var intact *Revision
	if h, ok := s.keys.Get(&history{key: key}); ok {
		intact = h.at(s.rev)
	}
	if intact == nil || len(intact.KV.Value) == 0 {
		return api.KeyValue{}, fmt.Errorf("the key %q does not exist or has an empty value", key)
	}
	// Other stores and snapshots share the revision and the log, so both are copied.
	damaged := &Revision{Main: intact.Main, Sub: intact.Sub, KV: intact.KV}
	damaged.KV.Value = bytes.Clone(intact.KV.Value)
	last := bytes.LastIndexFunc(damaged.KV.Value, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	damaged.KV.Value[max(last, 0)] ^= 1
	s.log = slices.Clone(s.log)
	s.log[slices.Index(s.log, intact)] = damaged
	s.rebuild()
	return damaged.KV, nil
}

// Has reports whether the store still has a value at its revision, as the current one or in its history.
func (s *Store) Has(kv api.KeyValue) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.ContainsFunc(s.log, func(r *Revision) bool {
		return r.Main == kv.ModRevision && bytes.Equal(r.KV.Key, kv.Key) && bytes.Equal(r.KV.Value, kv.Value)
	})
}
