package raftnet

import (
	"encoding/binary"
	"errors"

	"github.com/hashicorp/raft"
)

var errMalformed = errors.New("malformed raft message")

// codec encodes or decodes the fields of a message. One field list serves both directions, so they cannot disagree.
// Numbers are varints, and byte strings are prefixed with their length.
type codec struct {
	buf      []byte // the output so far, or the remaining input; decoded byte strings alias the input
	decoding bool
	err      error
}

func (c *codec) uint(v *uint64) {
	if !c.decoding {
		c.buf = binary.AppendUvarint(c.buf, *v)
		return
	}
	value, n := binary.Uvarint(c.buf)
	if n <= 0 {
		c.err = errMalformed
		return
	}
	*v, c.buf = value, c.buf[n:]
}

// integer handles the integer types other than uint64.
func integer[T ~uint8](c *codec, v *T) {
	wide := uint64(*v)
	if c.uint(&wide); c.decoding {
		*v = T(wide)
	}
}

func (c *codec) bool(v *bool) {
	var n uint64
	if *v {
		n = 1
	}
	if c.uint(&n); c.decoding {
		*v = n != 0
	}
}

// length encodes n, or decodes a length that is no greater than the remaining input.
func (c *codec) length(n int) int {
	wide := uint64(n)
	if c.uint(&wide); c.decoding && wide > uint64(len(c.buf)) {
		c.err = errMalformed
		return 0
	}
	return int(wide)
}

func (c *codec) bytes(v *[]byte) {
	switch n := c.length(len(*v)); {
	case !c.decoding:
		c.buf = append(c.buf, *v...)
	case n == 0:
		*v = nil
	default:
		*v, c.buf = c.buf[:n:n], c.buf[n:]
	}
}

// entries omits Extensions, which the lab does not use, and AppendedAt, which raft reads only for a gauge.
func (c *codec) entries(entries *[]*raft.Log) {
	if n := c.length(len(*entries)); c.decoding && n > 0 {
		logs := make([]raft.Log, n)
		*entries = make([]*raft.Log, n)
		for i := range logs {
			(*entries)[i] = &logs[i]
		}
	}
	for _, entry := range *entries {
		c.uint(&entry.Index)
		c.uint(&entry.Term)
		integer(c, &entry.Type)
		c.bytes(&entry.Data)
	}
}

// message omits To, which the connection implies, and State, which follows a snapshot's frame.
func (c *codec) message(m *Message) {
	integer(c, &m.Kind)
	for _, field := range [...]*uint64{&m.From, &m.Term, &m.Index, &m.LogTerm, &m.Commit, &m.Hint, &m.Context} {
		c.uint(field)
	}
	c.bool(&m.Reject)
	c.bool(&m.Transfer)
	c.entries(&m.Entries)
	c.bytes(&m.Data)
	if int(m.Kind) >= len(kindNames) {
		c.err = errMalformed
	}
}
