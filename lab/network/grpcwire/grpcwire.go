// Package grpcwire serves gRPC calls over HTTP/2, for clients outside the simulation. It moves only bytes: an
// [rpc.Handler] decodes the messages. The protocol is described at
// https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md.
package grpcwire

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/network"
	"quorumlab/lab/network/rpc"
)

// Codes maps the names of gRPC's status codes to their numbers, and to the HTTP status that a gateway returns.
var Codes = map[string]struct{ Number, Status int }{
	"OK": {0, 200}, "Canceled": {1, 499}, "Unknown": {2, 500}, "InvalidArgument": {3, 400}, "DeadlineExceeded": {4, 504},
	"NotFound": {5, 404}, "AlreadyExists": {6, 409}, "PermissionDenied": {7, 403}, "ResourceExhausted": {8, 429},
	"FailedPrecondition": {9, 400}, "Aborted": {10, 409}, "OutOfRange": {11, 400}, "Unimplemented": {12, 501},
	"Internal": {13, 500}, "Unavailable": {14, 503}, "DataLoss": {15, 500}, "Unauthenticated": {16, 401},
}

// Interceptor wraps the handler of every call on a connection.
type Interceptor func(rpc.Handler) rpc.Handler

// Client is attached to a [network.Conn], and marks its client as one outside the simulation.
type Client struct {
	Intercept Interceptor
	// Lag returns how far the simulation was behind real time when the client last sent something.
	Lag func() time.Duration
}

// prefixBytes precede each message: a compression flag and the length.
const prefixBytes = 5

// Call is the server's side of one call. One goroutine may receive while another sends.
type Call struct {
	conn     *Conn
	out      http.ResponseWriter
	request  *http.Request
	maxBytes int
	ctx      context.Context
	begun    bool // a message has been written

	// These are for a call with a deadline.
	cancel     context.CancelFunc
	stopExpiry func() bool
	expiry     sync.Once // keeps expire from using out after Finish
}

// Method returns the full method name, such as /etcdserverpb.KV/Put.
func (c *Call) Method() string { return c.request.URL.Path }

// Context carries the caller's token, and ends when the caller cancels or disconnects, or at its deadline.
func (c *Call) Context() context.Context { return c.ctx }

// Metadata returns the first value of a key, or "".
func (c *Call) Metadata(key string) string { return c.request.Header.Get(key) }

// Receive returns the next message, or io.EOF if the caller has finished sending.
func (c *Call) Receive() ([]byte, error) {
	var prefix [prefixBytes]byte
	if _, err := io.ReadFull(c.request.Body, prefix[:]); err != nil {
		return nil, err
	}
	size := int64(binary.BigEndian.Uint32(prefix[1:]))
	switch {
	case prefix[0] != 0 && c.Metadata("Grpc-Encoding") != "gzip":
		return nil, &rpc.Failure{Code: "Internal", Text: "grpc: compressed flag set with identity or empty encoding"}
	case size > int64(c.maxBytes):
		return nil, &rpc.Failure{Code: "ResourceExhausted", Text: fmt.Sprintf(
			"grpc: received message larger than max (%d vs. %d)", size, c.maxBytes)}
	}
	message := make([]byte, size)
	_, err := io.ReadFull(c.request.Body, message)
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	} else if err == nil && prefix[0] != 0 {
		return c.decompress(message)
	}
	return message, err
}

func (c *Call) decompress(message []byte) ([]byte, error) {
	reader, err := gzip.NewReader(bytes.NewReader(message))
	if err != nil {
		return nil, &rpc.Failure{Code: "Internal", Text: "grpc: failed to decompress the message: " + err.Error()}
	}
	if message, err = io.ReadAll(io.LimitReader(reader, int64(c.maxBytes)+1)); err != nil {
		return nil, &rpc.Failure{Code: "Internal", Text: "grpc: failed to read decompressed data: " + err.Error()}
	} else if len(message) > c.maxBytes {
		return nil, &rpc.Failure{Code: "ResourceExhausted", Text: fmt.Sprint(
			"grpc: received message after decompression larger than max ", c.maxBytes)}
	}
	return message, nil
}

// Send writes one message of a stream. It blocks while the caller's flow-control window is full.
func (c *Call) Send(message []byte, label network.Label) error {
	if err := c.write(message, label); err != nil {
		return err
	}
	return http.NewResponseController(c.out).Flush()
}

func (c *Call) write(message []byte, label network.Label) error {
	if label.Msg != "" {
		c.conn.Label(label)
	}
	c.begun = true
	_, err := c.out.Write(append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...))
	return err
}

// Finish ends the call with the result of an [rpc.Handler]. Nothing may be sent afterwards.
func (c *Call) Finish(last []byte, label network.Label, err error) {
	if c.cancel != nil {
		c.stopExpiry()
		c.expiry.Do(c.expire)
		defer c.cancel()
	}
	if err == nil && last != nil {
		err = c.write(last, label)
	} else if label.Msg != "" && c.request.Context().Err() == nil {
		c.conn.Label(label)
	}
	status := &rpc.Failure{Code: "OK"}
	switch {
	case err == nil || errors.As(err, &status):
	case c.ctx.Err() == context.DeadlineExceeded:
		status = errDeadline
	default:
		status = &rpc.Failure{Code: "Unknown", Text: err.Error()}
	}
	c.writeStatus(status)
}

// writeStatus sets the trailers. Without TLS, a call that has sent no message gets a single frame: "trailers-only".
func (c *Call) writeStatus(status *rpc.Failure) {
	code, message := http.TrailerPrefix+"Grpc-Status", http.TrailerPrefix+"Grpc-Message"
	if c.conn.native && !c.begun {
		code, message = "Grpc-Status", "Grpc-Message"
	}
	c.out.Header()[code] = []string{strconv.Itoa(Codes[status.Code].Number)}
	if c.conn.native || status.Text != "" {
		c.out.Header()[message] = []string{percentEncode(status.Text)}
	}
}

func percentEncode(text string) string {
	var out strings.Builder
	for _, b := range []byte(text) {
		if b < ' ' || b > '~' || b == '%' {
			fmt.Fprintf(&out, "%%%02X", b)
		} else {
			out.WriteByte(b)
		}
	}
	return out.String()
}
