package lab

import (
	"encoding/binary"
	"sync"
)

// This file remembers the results of parsing files that programs read again and again, such as certificates.

// maxBytes limits the inputs that one cache remembers. The files of the largest cluster take a fraction of it.
const maxBytes = 512 << 10

// Memo holds the results of one pure function. Callers share a result, so they must not change it. The zero value is
// ready, and safe for concurrent use.
type Memo[V any] struct {
	mu      sync.Mutex
	results map[string]result[V]
	bytes   int
	key     []byte // reused, so that a hit allocates nothing
}

type result[V any] struct {
	value V
	err   error
}

// Get returns what compute returned for equal inputs, or else calls it. compute must not use the cache.
func (c *Memo[V]) Get(compute func() (V, error), inputs ...[]byte) (V, error) {
	size := 0
	for _, input := range inputs {
		size += len(input)
	}
	if size > maxBytes {
		return compute()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.key = c.key[:0]
	for _, input := range inputs {
		c.key = append(binary.AppendUvarint(c.key, uint64(len(input))), input...)
	}
	r, ok := c.results[string(c.key)]
	if !ok {
		if c.bytes += len(c.key); c.results == nil || c.bytes > maxBytes {
			c.results, c.bytes = map[string]result[V]{}, len(c.key)
		}
		r.value, r.err = compute()
		c.results[string(c.key)] = r
	}
	return r.value, r.err
}
