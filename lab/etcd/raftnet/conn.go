package raftnet

import (
	"bufio"
	"encoding/binary"
	"io"
	"slices"

	"quorumlab/lab/network"
	"quorumlab/lab/network/secure"
)

const (
	// maxFrameBytes exceeds a full batch of entries of etcd's maximum request size, and the largest snapshot.
	maxFrameBytes = 1 << 30
	// chunkBytes is the size of one write of a snapshot, and bounds the buffer that a connection retains.
	chunkBytes = 256 << 10
)

// Conn is a connection between two members.
type Conn struct {
	secure.Wire               // carries the data
	TCP         *network.Conn // lies under Wire, or is Wire
}

// framedConn sends each message in one write. It supports one reader and one writer at a time.
type framedConn struct {
	Conn
	in    *bufio.Reader
	out   []byte
	idle  bool // nothing was written since the last link heartbeat was due
	stall stall
}

// Close never waits, whereas closing a TLS connection may.
func (f *framedConn) Close() {
	if f != nil {
		f.TCP.Close()
	}
}

// write sends a message, and returns its size.
func (f *framedConn) write(m *Message) (int, error) {
	c := codec{buf: append(f.out[:0], 0, 0, 0, 0)}
	c.message(m)
	binary.BigEndian.PutUint32(c.buf, uint32(len(c.buf)-4))
	if cap(c.buf) <= chunkBytes {
		f.out = c.buf
	}
	if m.Kind != linkHeartbeat {
		f.idle = false
		f.Label(m.Label())
	}
	if _, err := f.Write(c.buf); err != nil {
		return 0, err
	}
	for chunk := range slices.Chunk(m.State, chunkBytes) {
		if _, err := f.Write(chunk); err != nil {
			return 0, err
		}
	}
	return len(c.buf) + len(m.State), nil
}

// read receives a message, and returns its size. Each gets a new buffer, because raft retains its entries.
func (f *framedConn) read(m *Message) (int, error) {
	if f.in == nil {
		f.in = bufio.NewReader(f.Wire)
	}
	header, err := f.in.Peek(4)
	if err != nil {
		return 0, err
	}
	frame, err := f.readBytes(4 + uint64(binary.BigEndian.Uint32(header)))
	if err != nil {
		return 0, err
	}
	*m = Message{}
	c := codec{buf: frame[4:], decoding: true}
	c.message(m)
	if c.err == nil && m.Kind == Snapshot {
		m.State, c.err = f.readBytes(m.Context)
	}
	return len(frame) + len(m.State), c.err
}

func (f *framedConn) readBytes(n uint64) ([]byte, error) {
	if n > maxFrameBytes {
		return nil, errMalformed
	}
	b := make([]byte, n)
	_, err := io.ReadFull(f.in, b)
	return b, err
}
