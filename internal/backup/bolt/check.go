package bolt

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
)

// Checker reads a database of any size through a few buffers, and applies all the rules of bbolt 1.4's Tx.Check. It is
// stricter in one respect: the data of a page must be packed as bbolt writes it, which reveals a wrong count or size.
type Checker struct {
	db      *DB // whose file is only the meta pages
	file    io.ReaderAt
	seen    []bool
	current uint64 // page
	inexact bool   // see HasExactIndex
}

// PageError is damage that was noticed at a page. Unlike a Panic, it quotes nothing from the file.
type PageError struct {
	Page   uint64
	Reason string // follows "the page"
}

func (e *PageError) Error() string { return fmt.Sprintf("page %d %s", e.Page, e.Reason) }

const (
	maxPageBytes = 64 << 10
	// maxNodeBytes bounds a buffer. A leaf has at most four large values, and etcd's default limit for one is 1.5 MiB.
	maxNodeBytes = 256 << 20
	noFreelist   = 1<<64 - 1
)

// ErrNodeTooLarge is not damage, but a limit of Checker.
var ErrNodeTooLarge = fmt.Errorf("the database has a page of more than %d MiB", maxNodeBytes>>20)

// NewChecker reads the meta pages. Its errors are those of Open and of the file.
func NewChecker(file io.ReaderAt, size int64) (*Checker, error) {
	c, head := &Checker{file: file}, make([]byte, min(size, 2*maxPageBytes))
	err := c.readAt(head, 0)
	if err == nil {
		c.db, err = Open(head)
	}
	if err != nil {
		return nil, err
	}
	c.db.load = c.load
	return c, nil
}

// Size is the size of the pages in use or free. The file must be at least as long for Buckets and Check.
func (c *Checker) Size() int64 { return c.db.Size() }

// PageBytes is the database's page size.
func (c *Checker) PageBytes() int64 { return int64(c.db.pageBytes) }

// HasBothMetaPages reports false if one meta page is invalid. bbolt then uses the other, which may be the older one.
func (c *Checker) HasBothMetaPages() bool {
	return checkMeta(c.db.file) == nil && checkMeta(c.db.file[c.db.pageBytes:]) == nil
}

// HasExactIndex reports, after Check, whether each branch has the first key of each child. With a lower key, reads work
// and Tx.Check passes, but a write to that child adds it to the branch a second time, and a later one panics.
func (c *Checker) HasExactIndex() bool { return !c.inexact }

// Buckets calls visit with the name of each bucket, and reads none of them.
func (c *Checker) Buckets(visit func(name []byte)) error {
	return c.walk(func(name []byte) Visit {
		visit(name)
		return nil
	})
}

// Check is DB.Walk, except that a name or a pair is valid only during the call, and that damage is a *PageError.
func (c *Checker) Check(bucket func(name []byte) Visit) error {
	for id := range uint64(2) {
		if checkHeader(c.db.file[id*c.db.pageBytes:], id) != nil {
			return &PageError{id, "has an invalid header"}
		}
	}
	if err := c.walk(bucket); err != nil {
		return err
	}
	return c.checkFreelist()
}

// Free yields the offset and the size of each run of free pages, after Check has succeeded.
func (c *Checker) Free() iter.Seq2[int64, int64] {
	return func(yield func(at, size int64) bool) {
		for id := 0; id < len(c.seen); id++ {
			first := id
			for id < len(c.seen) && !c.seen[id] {
				id++
			}
			if id > first && !yield(int64(first)*c.PageBytes(), int64(id-first)*c.PageBytes()) {
				return
			}
		}
	}
}

func (c *Checker) walk(bucket func(name []byte) Visit) error {
	c.seen, c.current = make([]bool, max(2, c.db.pages())), 0
	c.seen[0], c.seen[1] = true, true
	err := c.db.walk(bucket, c.seen)
	var panicked Panic
	switch {
	case err == ErrFault:
		return c.damage("refers to data that does not exist")
	case errors.As(err, &panicked):
		return c.damage("is used twice, or has keys in the wrong order")
	}
	return err
}

func (c *Checker) damage(reason string) error { return &PageError{c.current, reason} }

func (c *Checker) readAt(b []byte, at uint64) error {
	n, err := c.file.ReadAt(b, int64(at))
	if n == len(b) {
		return nil
	}
	return err
}

// step is a page on the path from the root of a tree to the current page.
type step struct {
	page  []byte
	child uint64 // the next element to visit, in a branch
}

// load reads a page of a tree, and checks what tree does not, because lookups by key depend on it and a walk does not.
func (c *Checker) load(t *tree, id uint64, depth int) ([]byte, error) {
	t.last = bytes.Clone(t.last) // it refers to a buffer that is about to be reused
	if depth == len(t.path) {
		t.path = append(t.path, step{})
	}
	page, err := c.readNode(t.path[depth].page[:0], id)
	if err != nil {
		return nil, err
	}
	t.path[depth] = step{page: page}
	if !isSound(page, t.root) {
		return nil, c.damage("has an invalid list of keys")
	}
	if depth == 0 {
		return page, nil
	}
	// The parent's key for this page must follow all earlier keys, and must not follow this page's first key.
	parent := &t.path[depth-1]
	separator := keyOf(parent.page, parent.child)
	if t.last != nil && bytes.Compare(separator, t.last) <= 0 ||
		parent.child > 0 && bytes.Compare(separator, keyOf(parent.page, parent.child-1)) <= 0 ||
		countOf(page) > 0 && bytes.Compare(separator, keyOf(page, 0)) > 0 {
		return nil, c.damage("has keys that do not match the index above it")
	}
	if countOf(page) > 0 && !bytes.Equal(separator, keyOf(page, 0)) {
		c.inexact = true
	}
	parent.child++
	return page, nil
}

// readNode reads a branch or a leaf only as far as its elements reach, so that a damaged header costs no memory.
func (c *Checker) readNode(page []byte, id uint64) ([]byte, error) {
	page, err := c.readFirst(page, id)
	if err != nil {
		return nil, err
	}
	if flags := le.Uint16(page[8:]); flags != branchPage && flags != leafPage {
		return nil, c.damage("has the wrong type")
	}
	count := countOf(page)
	if page, err = c.extend(page, headerBytes+count*elementBytes); err != nil || count == 0 {
		return page, err
	}
	_, _, end := element(page, count-1)
	return c.extend(page, end)
}

// readFirst reads a page without its overflow pages, and checks its header.
func (c *Checker) readFirst(buffer []byte, id uint64) ([]byte, error) {
	c.current = id
	page := slices.Grow(buffer, int(c.db.pageBytes))[:c.db.pageBytes]
	err := c.readAt(page, id*c.db.pageBytes)
	switch {
	case err != nil:
		return nil, err
	case le.Uint64(page) == 0 && len(bytes.TrimLeft(page, "\x00")) == 0:
		return nil, c.damage("contains only zeros")
	case checkHeader(page, id) != nil || id+overflowOf(page) >= c.db.pages():
		return nil, c.damage("has an invalid header")
	}
	return page, nil
}

// extend continues to read the current page until it has the given size.
func (c *Checker) extend(page []byte, size uint64) ([]byte, error) {
	have := uint64(len(page))
	switch {
	case size <= have:
		return page, nil
	case size > (overflowOf(page)+1)*c.db.pageBytes:
		return nil, c.damage("has an invalid list of keys")
	case size > maxNodeBytes:
		return nil, ErrNodeTooLarge
	}
	page = slices.Grow(page, int(size-have))[:size]
	return page, c.readAt(page[have:], c.current*c.db.pageBytes+have)
}

func countOf(page []byte) uint64    { return uint64(le.Uint16(page[10:])) }
func overflowOf(page []byte) uint64 { return uint64(le.Uint32(page[12:])) }
func isBranch(page []byte) bool     { return le.Uint16(page[8:]) == branchPage }

// element returns the offsets of an element's key, of its value, and of its end. A branch has no values.
func element(page []byte, i uint64) (key, value, end uint64) {
	at := headerBytes + i*elementBytes
	field := func(n uint64) uint64 { return uint64(le.Uint32(page[at+4*n:])) }
	if isBranch(page) {
		key = at + field(0)
		return key, key + field(1), key + field(1)
	}
	key = at + field(1)
	return key, key + field(2), key + field(2) + field(3)
}

func keyOf(page []byte, i uint64) []byte {
	key, value, _ := element(page, i)
	return page[key:value]
}

// isSound reports whether the elements of a page have keys, follow each other without gaps, and are buckets exactly if
// they are in the root tree.
func isSound(page []byte, root bool) bool {
	next := headerBytes + countOf(page)*elementBytes
	if next > uint64(len(page)) {
		return false
	}
	for i := range countOf(page) {
		key, value, end := element(page, i)
		if key != next || value == key || end > uint64(len(page)) {
			return false
		}
		next = end
		if isBranch(page) {
			continue
		}
		isBucket := le.Uint32(page[headerBytes+i*elementBytes:])&bucketElement != 0
		if isBucket != root || isBucket && !isSoundBucket(page[value:end]) {
			return false
		}
	}
	return countOf(page) > 0 || !isBranch(page)
}

func isSoundBucket(value []byte) bool {
	if len(value) == bucketBytes {
		return le.Uint64(value) != 0
	}
	return len(value) >= bucketBytes+headerBytes && le.Uint64(value) == 0 && isSound(value[bucketBytes:], false)
}

// checkFreelist checks that a stored list has exactly the pages that are not in use. etcd stores none on Linux, but
// other systems and bbolt's own tools do.
func (c *Checker) checkFreelist() error {
	id := le.Uint64(c.db.meta[freelistAt:])
	if id == noFreelist {
		return nil
	}
	wrong := &PageError{id, "is not a correct list of the free pages"}
	if id >= c.db.pages() {
		return wrong
	}
	page, err := c.readFirst(nil, id)
	if err != nil {
		return err
	}
	own := c.seen[id : id+overflowOf(page)+1]
	first, count := uint64(headerBytes), countOf(page)
	if count == 0xffff { // the count is the first item
		first, count = first+8, le.Uint64(page[first:])
	}
	if le.Uint16(page[8:]) != freelistPage || slices.Contains(own, true) || count > c.db.pages() {
		return wrong
	}
	for i := range own {
		own[i] = true
	}
	if page, err = c.extend(page, first+8*count); err != nil {
		return err
	}
	accounted := slices.Clone(c.seen)
	for i := range count {
		free := le.Uint64(page[first+8*i:])
		if free >= c.db.pages() || accounted[free] {
			return wrong
		}
		accounted[free] = true
	}
	if slices.Contains(accounted, false) {
		return wrong
	}
	return nil
}
