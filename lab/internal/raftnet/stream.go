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
	c.SetReadDeadline(time.Time{})
	go s.readResponses(handle)
	return s, nil
}

// Send writes a request and then waits until the window has room for another. Waiting afterwards lets the caller
// batch everything that accumulates in the meantime. Calls must not overlap.
func (s *Stream) Send(request *raft.AppendEntriesRequest) error {
	result := &Result{request: request, start: time.Now()}
	deadline := result.start.Add(s.timeout)
	s.conn.SetWriteDeadline(deadline)
	if err := s.conn.writeRequest(appendKind(request), request); err != nil {
		s.conn.Close()
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.pending = append(s.pending, result); len(s.pending) == 1 {
		s.conn.SetReadDeadline(deadline)
	}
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

// readResponses waits on the connection even while nothing is pending, so that Send need not wake it. The connection
// has a read deadline only while a request is pending.
func (s *Stream) readResponses(handle func(*Result)) {
	for {
		_, frame, err := s.conn.readFrame()
		result := s.oldest()
		if result == nil {
			return
		}
		result.err = s.conn.decodeResponse(frame, err, &result.response)
		handle(result)
		if !s.finishOldest() {
			return
		}
	}
}

// oldest waits for a pending request. It returns nil if the stream is closed and none is pending.
func (s *Stream) oldest() *Result {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(s.pending) == 0 {
		if s.closed {
			return nil
		}
		s.changed.Wait()
	}
	return s.pending[0]
}

// finishOldest starts the timeout of the next pending request, and reports whether the stream is still open.
func (s *Stream) finishOldest() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	var deadline time.Time
	if s.pending = slices.Delete(s.pending, 0, 1); len(s.pending) > 0 {
		deadline = time.Now().Add(s.timeout)
	}
	s.conn.SetReadDeadline(deadline)
	s.changed.Broadcast()
	return !s.closed
}
