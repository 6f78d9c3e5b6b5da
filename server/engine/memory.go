package engine

import (
	"errors"
	"sync/atomic"

	"github.com/tetratelabs/wazero/experimental"
)

// ErrMemory says that this computer had no memory left for the world, which is
// not the recording's fault.
var ErrMemory = errors.New("not enough memory is available for the run")

// Budget is what the memories of several runs may take together. Safe for
// concurrent use.
type Budget struct{ left atomic.Int64 }

// NewBudget makes a budget of so many bytes.
func NewBudget(bytes int64) *Budget {
	b := new(Budget)
	b.left.Store(bytes)
	return b
}

// Take takes bytes out of the budget, or says that there are not so many.
func (b *Budget) Take(bytes int64) bool {
	if b == nil {
		return true
	}
	if b.left.Add(-bytes) < 0 {
		b.left.Add(bytes)
		return false
	}
	return true
}

// Give returns bytes to the budget.
func (b *Budget) Give(bytes int64) {
	if b != nil {
		b.left.Add(bytes)
	}
}

// linear is the memory of one world. It grows up to its limit; beyond, growing
// fails, and the Go program inside dies of it with a stack. It lies outside of Go's
// heap where the system allows it, so it is never copied, and is given back at
// once.
type linear struct {
	limit  uint64
	budget *Budget
	bytes  []byte // as long as the memory is
	region region
	short  bool // growing failed for want of memory here
}

// Allocate implements experimental.MemoryAllocator: a world has one memory.
func (m *linear) Allocate(_, _ uint64) experimental.LinearMemory { return m }

// Reallocate implements experimental.LinearMemory.
func (m *linear) Reallocate(size uint64) []byte {
	if size > m.limit {
		return nil
	}
	more := int64(size) - int64(len(m.bytes))
	if !m.budget.Take(more) {
		m.short = true
		return nil
	}
	bytes, ok := m.region.grow(size, m.limit)
	if !ok {
		m.budget.Give(more)
		m.short = true
		return nil
	}
	m.bytes = bytes
	return bytes
}

// Free implements experimental.LinearMemory.
func (m *linear) Free() {
	m.budget.Give(int64(len(m.bytes)))
	m.bytes = nil
	m.region.free()
}
