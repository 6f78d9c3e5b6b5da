package http1

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"runtime/debug"

	"quorumlab/lab/network"
)

// Handler answers one request. ctx ends with the connection: a client that goes
// away ends what it waits for.
type Handler func(ctx context.Context, w *Response, r *Request)

// Serve answers the requests of a connection until it ends or ctx does. first
// are bytes that were read from it already.
func Serve(ctx context.Context, conn net.Conn, first []byte, handle Handler) {
	serveConn(ctx, conn, first, handle, nil)
}

// Filter sees a request before its body is read, and reports whether it has answered.
type Filter func(http.ResponseWriter, *http.Request) bool

// ServeWithHTTP2 is like Serve, but also accepts a client that begins with HTTP/2's preface, as gRPC does.
func ServeWithHTTP2(ctx context.Context, conn net.Conn, handle Handler, filter Filter) {
	serveConn(ctx, conn, nil, handle, filter)
}

// http2Limits let the largest request arrive without waiting for a window update, each of which takes a tick.
var http2Limits = http.HTTP2Config{
	MaxConcurrentStreams: 100_000, MaxReceiveBufferPerConnection: 4<<20 - 1, MaxReceiveBufferPerStream: 4<<20 - 1,
}

func serveConn(ctx context.Context, conn net.Conn, first []byte, handle Handler, filter Filter) {
	defer conn.Close()
	stop := context.AfterFunc(ctx, func() { conn.Close() })
	defer stop()
	single := &singleConn{Conn: conn, reader: io.MultiReader(bytes.NewReader(first), conn), done: make(chan struct{})}
	server := &http.Server{
		MaxHeaderBytes: MaxHead - headSlack,
		BaseContext:    func(net.Listener) context.Context { return ctx },
		ConnState: func(_ net.Conn, state http.ConnState) {
			if state == http.StateClosed {
				close(single.done)
			}
		},
		Handler: http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			defer escalatePanic()
			if filter != nil && filter(out, r) {
				return
			}
			w := &Response{conn: single, out: out, status: http.StatusOK}
			var refusal *Refusal
			if request, err := requestOf(r); err == nil {
				handle(r.Context(), w, request)
			} else if errors.As(err, &refusal) {
				w.Header.Set("Connection", "close")
				w.Fail(refusal.Status, refusal.Error())
			}
			w.send()
		}),
	}
	if filter != nil {
		server.Protocols, server.HTTP2 = new(http.Protocols), &http2Limits
		server.Protocols.SetHTTP1(true)
		server.Protocols.SetUnencryptedHTTP2(true) // conn has already removed any TLS
	}
	_ = server.Serve(single) // it ends with the connection
}

// headSlack is how far net/http reads beyond MaxHeaderBytes.
const headSlack = 4096

// escalatePanic keeps net/http from hiding a bug in the lab, which must end the simulation with a crash report.
func escalatePanic() {
	if cause := recover(); cause != nil {
		go panic(fmt.Sprintf("%v\n%s", cause, debug.Stack()))
		runtime.Goexit()
	}
}

// singleConn is a connection, and a net.Listener that accepts only that connection.
type singleConn struct {
	net.Conn
	reader   io.Reader
	accepted bool
	done     chan struct{} // closed when the server has finished with the connection
	label    network.Label // of the next write
}

func (c *singleConn) Addr() net.Addr { return c.LocalAddr() }

func (c *singleConn) Accept() (net.Conn, error) {
	if c.accepted {
		<-c.done
		return nil, net.ErrClosed
	}
	c.accepted = true
	return c, nil
}

func (c *singleConn) Read(p []byte) (int, error) { return c.reader.Read(p) }

func (c *singleConn) Write(p []byte) (int, error) {
	if wire, ok := c.Conn.(interface{ Label(network.Label) }); ok && c.label.Msg != "" {
		wire.Label(c.label)
		c.label = network.Label{}
	}
	return c.Conn.Write(p)
}

// Response is the answer to one request. What is written is held until Flush or
// the end, so the status can still change. It is for one goroutine.
type Response struct {
	Header Header

	conn   *singleConn
	out    http.ResponseWriter
	status int
	body   []byte
	begun  bool
	err    error
	label  network.Label
}

// Status sets the status, before the first Flush.
func (w *Response) Status(status int) { w.status = status }

// Label tells the network what the answer is.
func (w *Response) Label(l network.Label) { w.label = l }

// Write adds to the body.
func (w *Response) Write(p []byte) (int, error) {
	w.body = append(w.body, p...)
	return len(p), w.err
}

// WriteString adds to the body.
func (w *Response) WriteString(s string) { w.body = append(w.body, s...) }

// Fail makes the whole answer an error in plain text, as net/http's Error does.
func (w *Response) Fail(status int, text string) {
	w.Header.Set("Content-Type", "text/plain; charset=utf-8")
	w.Header.Set("X-Content-Type-Options", "nosniff")
	w.status, w.body = status, append([]byte(text), '\n')
}

// Begun tells whether the header has been sent.
func (w *Response) Begun() bool { return w.begun }

// Flush sends what was written as one chunk. Its error is the connection's.
func (w *Response) Flush() error {
	if w.send(); w.err == nil {
		w.err = http.NewResponseController(w.out).Flush()
	}
	return w.err
}

// send passes what is held to net/http.
func (w *Response) send() {
	if !w.begun {
		w.begun = true
		header := w.out.Header()
		for _, f := range w.Header {
			header[f.Name] = append(header[f.Name], f.Value)
		}
		w.out.WriteHeader(w.status)
	}
	w.conn.label = w.label
	_, w.err = w.out.Write(w.body)
	w.body = w.body[:0]
}
