package raftnet

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// Result is a completed append. It implements raft.AppendFuture, and none of its methods block.
type Result struct {
	request  *raft.AppendEntriesRequest
	response raft.AppendEntriesResponse
	start    time.Time
	err      error
}

// Error is non-nil if the peer did not respond or responded with an error.
func (r *Result) Error() error { return r.err }

// Start is when the request was sent.
func (r *Result) Start() time.Time { return r.start }

// Request is the request that was sent.
func (r *Result) Request() *raft.AppendEntriesRequest { return r.request }

// Response is the peer's response, or the zero value if there was none.
func (r *Result) Response() *raft.AppendEntriesResponse { return &r.response }

// Stream pipelines appends to one peer over one connection.
type Stream struct {
	conn    *framedConn
	timeout time.Duration
	window  int

	mu      sync.Mutex
	changed sync.Cond
	pending []*Result // sent and not yet handled, oldest first
	closed  bool
}

// OpenStream opens a stream with at most window (2 or more) requests in flight. The stream's own goroutine calls handle
// with the result of each request, in order. Requests that are pending at Close may get no result.
func (t *Transport) OpenStream(to raft.ServerAddress, window int, handle func(*Result)) (*Stream, error) {
	c, err := t.acquire(to)
	if err != nil {
		return nil, err
	}
	s := &Stream{conn: c, timeout: t.timeout, window: window}
	s.changed.L = &s.mu
	go s.readResponses(handle)
	return s, nil
}

// Send writes a request and then waits until the window has room for another. Waiting afterwards lets the caller
// batch everything that accumulates in the meantime. Calls must not overlap.
func (s *Stream) Send(request *raft.AppendEntriesRequest) error {
	result := &Result{request: request, start: time.Now()}
	s.conn.SetWriteDeadline(result.start.Add(s.timeout))
	if err := s.conn.writeRequest(appendKind(request), request); err != nil {
		s.conn.Close()
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending = append(s.pending, result)
	s.changed.Broadcast()
	for len(s.pending) >= s.window && !s.closed {
		s.changed.Wait()
	}
	if s.closed {
		return raft.ErrPipelineShutdown
	}
	return nil
}

// Close closes the connection and unblocks Send. It may be called from the handler.
func (s *Stream) Close() error {
	s.mu.Lock()
	s.closed = true
	s.changed.Broadcast()
	s.mu.Unlock()
	return s.conn.Close()
}

func (s *Stream) readResponses(handle func(*Result)) {
	s.mu.Lock()
	for !s.closed {
		if len(s.pending) == 0 {
			s.changed.Wait()
			continue
		}
		result := s.pending[0]
		s.mu.Unlock()
		s.conn.SetReadDeadline(time.Now().Add(s.timeout))
		result.err = s.conn.readResponse(&result.response)
		handle(result)
		s.mu.Lock()
		s.pending = slices.Delete(s.pending, 0, 1)
		s.changed.Broadcast()
	}
	s.mu.Unlock()
}
