//go:build !unix

package engine

// region is memory of Go's own heap.
type region struct{ all []byte }

// grow grows by halves, so that a growing world is seldom copied.
func (r *region) grow(size, limit uint64) ([]byte, bool) {
	if size > uint64(cap(r.all)) {
		grown := make([]byte, size, min(limit, max(size, size+size/2)))
		copy(grown, r.all)
		r.all = grown
	}
	r.all = r.all[:size]
	return r.all, true
}

func (r *region) free() { r.all = nil }
