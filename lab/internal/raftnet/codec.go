package raftnet

import (
	"encoding/binary"
	"errors"
	"fmt"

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
func integer[T ~int | ~int64 | ~uint8](c *codec, v *T) {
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

func (c *codec) header(h *raft.RPCHeader) {
	integer(c, &h.ProtocolVersion)
	c.bytes(&h.ID)
	c.bytes(&h.Addr)
}

// entries omits AppendedAt, which raft reads only for a gauge.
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
		c.bytes(&entry.Extensions)
	}
}

// message handles a pointer to any of raft's requests and responses.
func (c *codec) message(message any) {
	switch m := message.(type) {
	case *raft.AppendEntriesRequest:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		//lint:ignore SA1019 raft still fills in this field
		c.bytes(&m.Leader)
		c.uint(&m.PrevLogEntry)
		c.uint(&m.PrevLogTerm)
		c.uint(&m.LeaderCommitIndex)
		c.entries(&m.Entries)
	case *raft.AppendEntriesResponse:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		c.uint(&m.LastLog)
		c.bool(&m.Success)
		c.bool(&m.NoRetryBackoff)
	case *raft.RequestVoteRequest:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		//lint:ignore SA1019 raft still fills in this field
		c.bytes(&m.Candidate)
		c.uint(&m.LastLogIndex)
		c.uint(&m.LastLogTerm)
		c.bool(&m.LeadershipTransfer)
	case *raft.RequestVoteResponse:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		c.bytes(&m.Peers)
		c.bool(&m.Granted)
	case *raft.RequestPreVoteRequest:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		c.uint(&m.LastLogIndex)
		c.uint(&m.LastLogTerm)
	case *raft.RequestPreVoteResponse:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		c.bool(&m.Granted)
	case *raft.InstallSnapshotRequest:
		c.header(&m.RPCHeader)
		integer(c, &m.SnapshotVersion)
		c.uint(&m.Term)
		c.bytes(&m.Leader)
		c.uint(&m.LastLogIndex)
		c.uint(&m.LastLogTerm)
		c.bytes(&m.Peers)
		c.bytes(&m.Configuration)
		c.uint(&m.ConfigurationIndex)
		integer(c, &m.Size)
	case *raft.InstallSnapshotResponse:
		c.header(&m.RPCHeader)
		c.uint(&m.Term)
		c.bool(&m.Success)
	case *raft.TimeoutNowRequest:
		c.header(&m.RPCHeader)
	case *raft.TimeoutNowResponse:
		c.header(&m.RPCHeader)
	default:
		c.err = fmt.Errorf("%T is not a raft message", message)
	}
}
