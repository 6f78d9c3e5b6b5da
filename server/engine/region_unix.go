//go:build unix

package engine

import "syscall"

// region is a range of addresses, of which the first bytes are memory.
type region struct {
	all  []byte
	used uint64
}

// grow makes memory of the first bytes of a range that is as long as limit.
func (r *region) grow(size, limit uint64) ([]byte, bool) {
	if r.all == nil {
		all, err := syscall.Mmap(-1, 0, int(limit), syscall.PROT_NONE, syscall.MAP_PRIVATE|syscall.MAP_ANON)
		if err != nil {
			return nil, false
		}
		r.all = all
	}
	if size > r.used {
		if syscall.Mprotect(r.all[r.used:size], syscall.PROT_READ|syscall.PROT_WRITE) != nil {
			return nil, false
		}
		r.used = size
	}
	return r.all[:size:size], true
}

func (r *region) free() {
	if r.all != nil {
		_ = syscall.Munmap(r.all) // it is a range that Mmap gave
		r.all, r.used = nil, 0
	}
}
