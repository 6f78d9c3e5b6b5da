package snapfile

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"quorumlab/internal/backup/bolt"
)

// legacy is a file without its checksum, in the format that Write had up to release 20261225.1225:
//
//	two meta pages   their number, and legacyMagic at offset 16
//	two free pages
//	records          'B' name | 'K' key value | 'E', where a string is a uvarint length and bytes
//	trailer          ends the last page; its last 8 bytes count how often the file was opened for writing
type legacy struct {
	file []byte
	end  int // of the records
}

const (
	legacyMagic        = "quorumlab snap 2"
	legacyRecordsAt    = 4 * PageBytes
	legacyTrailerBytes = 24
)

func isLegacy(b []byte) bool {
	magicAt := func(at int) bool { return len(b) > at && bytes.HasPrefix(b[at:], []byte(legacyMagic)) }
	return magicAt(16) || magicAt(PageBytes+16)
}

func openLegacy(b []byte) (*legacy, error) {
	if HasSum(len(b)) {
		b = b[:len(b)-SumBytes]
	}
	db := &legacy{file: b}
	var err error
	db.end, err = db.records(func([]byte) bolt.Visit { return nil })
	return db, err
}

func (db *legacy) Walk(bucket func(name []byte) bolt.Visit) error {
	_, err := db.records(bucket)
	return err
}

func (db *legacy) records(bucket func(name []byte) bolt.Visit) (end int, err error) {
	rest := db.file[min(legacyRecordsAt, len(db.file)):]
	cut := func() (s []byte) {
		n, size := binary.Uvarint(rest)
		if size <= 0 || n > uint64(len(rest)-size) {
			err = ErrDamaged
			return nil
		}
		s, rest = rest[size:size+int(n)], rest[size+int(n):]
		return s
	}
	var visit bolt.Visit
	for err == nil {
		if len(rest) == 0 {
			return 0, ErrDamaged
		}
		kind := rest[0]
		switch rest = rest[1:]; kind {
		case 'B':
			visit = bucket(cut())
		case 'K':
			if key, value := cut(), cut(); err == nil && visit != nil {
				err = visit(key, value)
			}
		case 'E':
			return len(db.file) - len(rest), nil
		default:
			err = ErrDamaged
		}
	}
	return 0, err
}

func (db *legacy) Size() int64 {
	return int64(db.end+legacyTrailerBytes+PageBytes-1) / PageBytes * PageBytes
}

func (db *legacy) CheckMetaPages() error {
	for page := range uint64(2) {
		if is := binary.LittleEndian.Uint64(db.file[page*PageBytes:]); is != page {
			return fmt.Errorf("assertion failed: Page expected to be: %d, but self identifies as %d", page, is)
		}
	}
	return nil
}

func (db *legacy) Touch() {
	if opened := len(db.file) - 8; opened >= db.end {
		binary.BigEndian.PutUint64(db.file[opened:], binary.BigEndian.Uint64(db.file[opened:])+1)
	}
}
