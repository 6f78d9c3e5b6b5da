package raftnet

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"

	"github.com/hashicorp/raft"

	"quorumlab/lab/network"
)

// Conn is a connection whose writes can be labelled, so that the network reports them as messages.
type Conn interface {
	net.Conn
	Label(network.Label)
}

const (
	headerBytes = 5 // the kind and a 32-bit length
	// maxFrameBytes exceeds a full batch of entries of etcd's maximum request size.
	maxFrameBytes = 512 << 20
	// maxRetainedBytes bounds the write buffer that a connection retains between frames.
	maxRetainedBytes = 256 << 10
)

// remoteError is an error that the peer's raft returned. The connection remains usable.
type remoteError string

func (e remoteError) Error() string { return string(e) }

// framedConn sends each message in one write. It supports one reader and one writer at a time.
type framedConn struct {
	Conn
	in  *bufio.Reader
	out []byte
}

func newFramedConn(c Conn) *framedConn { return &framedConn{Conn: c, in: bufio.NewReader(c)} }

func (f *framedConn) beginFrame(k kind) codec {
	return codec{buf: append(f.out[:0], byte(k), 0, 0, 0, 0)}
}

func (f *framedConn) writeFrame(c *codec, label network.Label) error {
	if c.err != nil {
		return c.err
	}
	binary.BigEndian.PutUint32(c.buf[1:], uint32(len(c.buf)-headerBytes))
	if cap(c.buf) <= maxRetainedBytes {
		f.out = c.buf
	}
	f.Label(label)
	_, err := f.Write(c.buf)
	return err
}

// readFrame allocates a new buffer for each frame, because raft retains parts of the decoded message.
func (f *framedConn) readFrame() (kind, codec, error) {
	header, err := f.in.Peek(headerBytes)
	if err != nil {
		return 0, codec{}, err
	}
	k, size := kind(header[0]), binary.BigEndian.Uint32(header[1:])
	if int(k) >= len(kinds) || size > maxFrameBytes {
		return 0, codec{}, errMalformed
	}
	frame := make([]byte, headerBytes+size)
	_, err = io.ReadFull(f.in, frame)
	return k, codec{buf: frame[headerBytes:], decoding: true}, err
}

func (f *framedConn) writeRequest(k kind, request any) error {
	c := f.beginFrame(k)
	c.message(request)
	return f.writeFrame(&c, requestLabel(k, request))
}

func (f *framedConn) readRequest() (kind, any, error) {
	k, c, err := f.readFrame()
	if err != nil {
		return 0, nil, err
	}
	request := kinds[k].newRequest()
	c.message(request)
	return k, request, c.err
}

// writeResponse sends the error text, which is empty on success, followed by the message if there is one.
func (f *framedConn) writeResponse(k kind, response raft.RPCResponse) error {
	var failure []byte
	if response.Error != nil {
		failure = []byte(response.Error.Error())
	}
	c := f.beginFrame(k)
	c.bytes(&failure)
	if response.Response != nil {
		c.message(response.Response)
	}
	return f.writeFrame(&c, responseLabel(k, response))
}

func (f *framedConn) readResponse(response any) error {
	_, c, err := f.readFrame()
	return f.decodeResponse(c, err, response)
}

// decodeResponse takes the results of readFrame. It closes the connection on any error other than a remoteError.
func (f *framedConn) decodeResponse(c codec, err error, response any) error {
	var failure []byte
	if err == nil {
		if c.bytes(&failure); len(c.buf) > 0 {
			c.message(response)
		}
		err = c.err
	}
	if err != nil {
		f.Close()
		return err
	}
	if failure != nil {
		return remoteError(failure)
	}
	return nil
}
