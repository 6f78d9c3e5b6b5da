package bolt

import (
	"bytes"
	"errors"
	"fmt"
)

// Why a file does not open, in bbolt's words.
var (
	ErrInvalid  = errors.New("invalid database")
	ErrVersion  = errors.New("version mismatch")
	ErrChecksum = errors.New("checksum error")
	ErrFault    = errors.New("unexpected fault address") // bbolt would read outside the file, and die of SIGBUS
)

// Panic is damage at which bbolt panics with this text.
type Panic string

func (p Panic) Error() string { return string(p) }

func unreachable(format string, args ...any) error {
	return Panic("freepages: failed to get all reachable pages (" + fmt.Sprintf(format, args...) + ")")
}

const maxDepth = 40

// DB is an open database. It refers to the bytes that it was opened from.
type DB struct {
	file, meta []byte
	pageBytes  uint64
	// load, if set, supplies the pages of a file that is not in memory. It is a function so that the simulation does
	// not link it.
	load func(t *tree, id uint64, depth int) ([]byte, error)
}

// Open finds the newer valid meta page.
func Open(file []byte) (*DB, error) {
	db := &DB{file: file}
	err := checkMeta(file)
	if err == nil {
		db.meta, db.pageBytes = file, uint64(le.Uint32(file[pageSizeAt:]))
	}
	for size := uint64(1024); size <= 16<<20 && size < uint64(len(file)); size *= 2 {
		second := file[size:]
		if checkMeta(second) != nil || uint64(le.Uint32(second[pageSizeAt:])) != size {
			continue
		}
		if db.meta == nil || size == db.pageBytes && le.Uint64(second[txAt:]) > le.Uint64(file[txAt:]) {
			db.meta, db.pageBytes = second, size
		}
		break
	}
	switch {
	case db.meta == nil:
		return nil, err
	case db.pageBytes < 1024:
		return nil, ErrInvalid
	case uint64(len(file)) < 2*db.pageBytes, db.pages() > 1<<30:
		return nil, ErrFault
	}
	return db, nil
}

func checkMeta(page []byte) error {
	switch {
	case len(page) < metaEnd || le.Uint32(page[magicAt:]) != magic:
		return ErrInvalid
	case le.Uint32(page[versionAt:]) != version:
		return ErrVersion
	case le.Uint64(page[sumAt:]) != metaSum(page):
		return ErrChecksum
	}
	return nil
}

func (db *DB) pages() uint64 { return le.Uint64(db.meta[pagesAt:]) }

// Size is the size of the pages in use or free. The file may be longer.
func (db *DB) Size() int64 { return int64(db.pages() * db.pageBytes) }

// CheckMetaPages returns what bbolt's integrity check finds in the meta pages, although the file opens.
func (db *DB) CheckMetaPages() error {
	if err := checkHeader(db.file, 0); err != nil {
		return err
	}
	return checkHeader(db.file[db.pageBytes:], 1)
}

func checkHeader(page []byte, id uint64) error {
	if is := le.Uint64(page); is != id {
		return Panic(fmt.Sprintf("assertion failed: Page expected to be: %d, but self identifies as %d", id, is))
	}
	switch flags := le.Uint16(page[8:]); flags {
	case branchPage, leafPage, metaPage, freelistPage:
		return nil
	default:
		return Panic(fmt.Sprintf("assertion failed: page %d: has unexpected type/flags: %x", id, flags))
	}
}

// Touch commits an empty transaction, which changes the file.
func (db *DB) Touch() {
	le.PutUint64(db.meta[txAt:], le.Uint64(db.meta[txAt:])+2)
	le.PutUint64(db.meta[sumAt:], metaSum(db.meta))
}

// Visit receives a pair, which refers to the file. An error ends the walk.
type Visit func(key, value []byte) error

// Walk calls bucket for each bucket in order, and its result, unless that is nil, for each of the bucket's pairs. No
// byte of the file is visited twice, so the work is bounded by its size.
func (db *DB) Walk(bucket func(name []byte) Visit) error {
	return db.walk(bucket, make([]bool, uint64(len(db.file))/db.pageBytes))
}

// HasFreePages reports whether a valid file has data in pages that no bucket refers to.
func (db *DB) HasFreePages() bool {
	seen := make([]bool, min(db.pages(), uint64(len(db.file))/db.pageBytes))
	err := db.walk(func([]byte) Visit { return func(_, _ []byte) error { return nil } }, seen)
	for id := uint64(2); err == nil && id < uint64(len(seen)); id++ {
		if !seen[id] && len(bytes.Trim(db.file[id*db.pageBytes+headerBytes:(id+1)*db.pageBytes], "\x00")) > 0 {
			return true
		}
	}
	return false
}

func (db *DB) walk(bucket func(name []byte) Visit, seen []bool) error {
	root := tree{db: db, seen: seen, root: true, visit: func(name, value []byte) error {
		t := tree{db: db, seen: seen, visit: bucket(name)}
		switch {
		case len(value) < bucketBytes:
			return ErrFault
		case t.visit == nil:
			return nil
		case le.Uint64(value) != 0:
			return t.page(le.Uint64(value), nil)
		case len(value) < bucketBytes+headerBytes || le.Uint16(value[bucketBytes+8:]) != leafPage:
			return ErrFault
		}
		return t.elements(value[bucketBytes:], 0, nil)
	}}
	return root.page(le.Uint64(db.meta[rootAt:]), nil)
}

// tree walks one B+tree.
type tree struct {
	db    *DB
	seen  []bool // by page, in all trees
	visit Visit
	last  []byte // key
	root  bool   // its pairs are the buckets
	path  []step // for DB.load
}

// page walks a page below its ancestors, which bbolt's errors list as a stack.
func (t *tree) page(id uint64, ancestors []uint64) error {
	if id >= uint64(len(t.seen)) || len(ancestors) > maxDepth {
		return ErrFault
	}
	stack := append(ancestors, id)
	page, err := t.read(id, len(ancestors))
	if err != nil {
		return err
	}
	if err := checkHeader(page, id); err != nil {
		return err
	}
	pages := uint64(le.Uint32(page[12:])) + 1
	switch flags := le.Uint16(page[8:]); {
	case id+pages > uint64(len(t.seen)):
		return ErrFault
	case id+pages > t.db.pages():
		return unreachable("page %d: out of bounds: %d (stack: %v)", id, t.db.pages(), stack)
	case flags == metaPage:
		return unreachable("page %d: invalid type: meta (stack: %v)", id, stack)
	case flags == freelistPage:
		return unreachable("page %d: invalid type: freelist (stack: %v)", id, stack)
	}
	for i := id; i < id+pages; i++ {
		if t.seen[i] {
			return unreachable("page %d: multiple references (stack: %v)", i, stack)
		}
		t.seen[i] = true
	}
	return t.elements(page[:min(uint64(len(page)), pages*t.db.pageBytes)], id, stack)
}

// read returns bytes that start with a page, and are valid until the next page of the same depth is read.
func (t *tree) read(id uint64, depth int) ([]byte, error) {
	if t.db.load != nil {
		return t.db.load(t, id, depth)
	}
	return t.db.file[id*t.db.pageBytes:], nil
}

func (t *tree) elements(page []byte, id uint64, stack []uint64) error {
	count, branch := uint64(le.Uint16(page[10:])), le.Uint16(page[8:]) == branchPage
	end := headerBytes + count*elementBytes // of what has been read
	if end > uint64(len(page)) {
		return ErrFault
	}
	for i := range count {
		at := headerBytes + i*elementBytes
		e := page[at:]
		if branch {
			if err := t.page(le.Uint64(e[8:]), stack); err != nil {
				return err
			}
			continue
		}
		keyAt := at + uint64(le.Uint32(e[4:]))
		valueAt := keyAt + uint64(le.Uint32(e[8:]))
		overlaps := keyAt < end
		if end = valueAt + uint64(le.Uint32(e[12:])); overlaps || end > uint64(len(page)) {
			return ErrFault
		}
		key := page[keyAt:valueAt:valueAt]
		if order := bytes.Compare(key, t.last); t.last != nil && order <= 0 {
			return unreachable("key[%d]=(hex)%.64x on leaf page(%d) needs to be > (found %c) than previous element "+
				"(hex)%.64x. Stack: %v", i, key, id, "<="[order+1], t.last, stack)
		}
		t.last = key
		if err := t.visit(key, page[valueAt:end:end]); err != nil {
			return err
		}
	}
	return nil
}
