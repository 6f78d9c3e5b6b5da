// Package bolt reads and writes the file format of bbolt, whose own code needs mmap. A file is two meta pages and a
// B+tree of buckets, each of which is a B+tree of pairs. Like etcd, it uses no nested buckets and no free list.
package bolt

import (
	"encoding/binary"
	"hash/fnv"
	"io"
	"iter"
	"slices"
)

// PageBytes is the page size of written files.
const PageBytes = 4096

const (
	headerBytes  = 16 // of a page: its number, flags, count of elements, and count of overflow pages
	elementBytes = 16
	bucketBytes  = 16 // of a bucket's value: its root page, or 0 if the page follows inline, and a sequence
	inlineBytes  = PageBytes / 4
	minPages     = 5 // of the file of an empty etcd

	branchPage, leafPage, metaPage, freelistPage = 1, 2, 4, 16
	bucketElement                                = 1

	magic, version = 0xED0CDAED, 2
	// Offsets in a meta page.
	magicAt, versionAt, pageSizeAt, rootAt, freelistAt, pagesAt, txAt, sumAt, metaEnd = 16, 20, 24, 32, 48, 56, 64, 72, 80
)

var le = binary.LittleEndian

// Bucket is a named set of pairs. Pairs must ascend by key, and may reuse their memory.
type Bucket struct {
	Name  string
	Pairs iter.Seq2[[]byte, []byte]
}

// Write streams a database whose buckets ascend by name, and returns its size. It iterates over them twice, because
// the first pages say where the last one is. free is the content of pages that nothing refers to.
func Write(w io.Writer, buckets []Bucket, free []byte) (int64, error) {
	counted := writer{out: io.Discard, next: 2}
	root := counted.database(buckets, free)
	f := writer{out: w}
	f.meta(root, counted.next)
	f.meta(root, counted.next)
	f.database(buckets, free)
	return int64(f.next) * PageBytes, f.err
}

type writer struct {
	out  io.Writer
	next uint64 // page number
	page []byte
	err  error
}

// flush writes f.page, padded to whole pages, and returns its number.
func (f *writer) flush() uint64 {
	id, pages := f.next, pagesFor(len(f.page))
	f.page = append(f.page, make([]byte, pages*PageBytes-len(f.page))...)
	le.PutUint64(f.page, id)
	le.PutUint32(f.page[12:], uint32(pages-1))
	if f.err == nil {
		_, f.err = f.out.Write(f.page)
	}
	f.next += uint64(pages)
	return id
}

func pagesFor(bytes int) int { return (bytes + PageBytes - 1) / PageBytes }

func (f *writer) meta(root, pages uint64) {
	p := make([]byte, metaEnd)
	le.PutUint16(p[8:], metaPage)
	le.PutUint32(p[magicAt:], magic)
	le.PutUint32(p[versionAt:], version)
	le.PutUint32(p[pageSizeAt:], PageBytes)
	le.PutUint64(p[rootAt:], root)
	le.PutUint64(p[freelistAt:], 1<<64-1) // none: every unreachable page is free
	le.PutUint64(p[pagesAt:], pages)
	le.PutUint64(p[txAt:], 2-f.next) // transaction N is on page N mod 2
	le.PutUint64(p[sumAt:], metaSum(p))
	f.page = p
	f.flush()
}

func metaSum(page []byte) uint64 {
	h := fnv.New64a()
	_, _ = h.Write(page[magicAt:sumAt])
	return h.Sum64()
}

// database writes everything after the meta pages, and returns the root page.
func (f *writer) database(buckets []Bucket, free []byte) uint64 {
	if len(free) > 0 {
		f.page = append(appendHeader(f.page[:0], leafPage, 0), free...)
		f.flush()
	}
	var root node
	for _, b := range buckets {
		root.add([]byte(b.Name), f.bucket(b.Pairs))
	}
	for f.next < minPages-1 {
		f.page = append(f.page[:0], make([]byte, headerBytes)...)
		f.flush()
	}
	f.page = root.appendLeaf(f.page[:0], bucketElement)
	return f.flush()
}

// child is an element of a branch page.
type child struct {
	key  []byte
	page uint64
}

// bucket writes the pages of a bucket, and returns its value in the root.
func (f *writer) bucket(pairs iter.Seq2[[]byte, []byte]) []byte {
	var leaf node
	var level []child
	flush := func() {
		f.page = leaf.appendLeaf(f.page[:0], 0)
		level = append(level, child{slices.Clone(leaf.data[:leaf.sizes[0][0]]), f.flush()})
		leaf.data, leaf.sizes = leaf.data[:0], leaf.sizes[:0]
	}
	for key, value := range pairs {
		if leaf.fullFor(len(key) + len(value)) {
			flush()
		}
		leaf.add(key, value)
	}
	value := make([]byte, bucketBytes)
	if level == nil && leaf.bytes() <= inlineBytes {
		return leaf.appendLeaf(value, 0)
	}
	flush()
	for len(level) > 1 {
		level = f.branches(level)
	}
	le.PutUint64(value, level[0].page)
	return value
}

// branches writes the level above some pages. Each branch gets at least two children, or bbolt panics on a delete.
func (f *writer) branches(below []child) (level []child) {
	const fanout = 100 // revision keys that fit in a page
	for left := (len(below) + fanout - 1) / fanout; left > 0; left-- {
		children := below[:len(below)/left]
		below = below[len(children):]
		f.page = appendHeader(f.page[:0], branchPage, len(children))
		offset := len(children) * elementBytes
		for _, c := range children {
			f.page = le.AppendUint64(le.AppendUint32(le.AppendUint32(f.page, uint32(offset)), uint32(len(c.key))), c.page)
			offset += len(c.key) - elementBytes
		}
		for _, c := range children {
			f.page = append(f.page, c.key...)
		}
		level = append(level, child{children[0].key, f.flush()})
	}
	return level
}

// node collects the pairs of a leaf.
type node struct {
	data  []byte
	sizes [][2]int // of each key and value
}

func (n *node) add(key, value []byte) {
	n.data, n.sizes = append(append(n.data, key...), value...), append(n.sizes, [2]int{len(key), len(value)})
}

func (n *node) bytes() int { return headerBytes + len(n.sizes)*elementBytes + len(n.data) }

// fullFor reports whether a pair should begin a new leaf. A leaf overflows rather than waste over an eighth of itself.
func (n *node) fullFor(pair int) bool {
	room := pagesFor(n.bytes()) * PageBytes
	return n.bytes()+elementBytes+pair > room && room-n.bytes() <= room/8
}

func (n *node) appendLeaf(dst []byte, flags uint32) []byte {
	dst = appendHeader(dst, leafPage, len(n.sizes))
	offset := len(n.sizes) * elementBytes // from an element to its key
	for _, size := range n.sizes {
		for _, field := range [...]uint32{flags, uint32(offset), uint32(size[0]), uint32(size[1])} {
			dst = le.AppendUint32(dst, field)
		}
		offset += size[0] + size[1] - elementBytes
	}
	return append(dst, n.data...)
}

func appendHeader(dst []byte, flags uint16, count int) []byte {
	return le.AppendUint32(le.AppendUint16(le.AppendUint16(le.AppendUint64(dst, 0), flags), uint16(count)), 0)
}
