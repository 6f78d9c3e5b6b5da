package raftnet

import (
	"io"

	"github.com/hashicorp/raft"
)

// Consumer implements raft.Transport.
func (t *Transport) Consumer() <-chan raft.RPC { return t.requests }

// SetHeartbeatHandler implements raft.Transport. The handler runs on the connection's goroutine, so heartbeats do not
// wait for raft's main loop, which may be blocked on the disk.
func (t *Transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.onHeartbeat = handle
}

// Serve responds to the requests on a connection, in order. It closes the connection and returns when the connection
// fails, or at the first request that raft leaves unanswered after Close.
func (t *Transport) Serve(conn Conn) {
	defer conn.Close()
	t.mu.Lock()
	onHeartbeat := t.onHeartbeat
	t.mu.Unlock()
	c := newFramedConn(conn)
	responses := make(chan raft.RPCResponse, 1)
	for {
		k, request, err := c.readRequest()
		if err != nil {
			return
		}
		rpc := raft.RPC{Command: request, RespChan: responses}
		if snapshot, ok := request.(*raft.InstallSnapshotRequest); ok {
			rpc.Reader = io.LimitReader(c.in, snapshot.Size)
		}
		if k == kindHeartbeat && onHeartbeat != nil {
			onHeartbeat(rpc)
		} else if !send(t.requests, rpc, t.done) {
			return
		}
		response, ok := receive(responses, t.done)
		if !ok || c.writeResponse(k, response) != nil {
			return
		}
	}
}

// send reports whether the value was sent before done was closed. It tries without blocking first, because that
// usually succeeds and costs much less than a select on two channels.
func send[T any](to chan<- T, value T, done <-chan struct{}) bool {
	select {
	case to <- value:
		return true
	default:
	}
	select {
	case to <- value:
		return true
	case <-done:
		return false
	}
}

// receive is the counterpart of send.
func receive[T any](from <-chan T, done <-chan struct{}) (value T, ok bool) {
	select {
	case value = <-from:
		return value, true
	default:
	}
	select {
	case value = <-from:
		return value, true
	case <-done:
		return value, false
	}
}
