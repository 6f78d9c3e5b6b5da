package raftnet

import (
	"bytes"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"quorumlab/lab/network"
)

// pair is a client transport that is connected to a server transport by in-memory pipes.
type pair struct {
	*Transport
	dials  int
	mu     sync.Mutex
	labels []network.Label
}

type labelledPipe struct {
	net.Conn
	pair *pair
}

func (c labelledPipe) Label(l network.Label) {
	c.pair.mu.Lock()
	defer c.pair.mu.Unlock()
	c.pair.labels = append(c.pair.labels, l)
}

func newPair(t *testing.T, handle func(raft.RPC)) *pair {
	p, server := &pair{}, New("server", nil, time.Second)
	p.Transport = New("client", func(raft.ServerAddress) (Conn, error) {
		p.dials++
		near, far := net.Pipe()
		go server.Serve(labelledPipe{far, p})
		return labelledPipe{near, p}, nil
	}, time.Second)
	go func() {
		for {
			rpc, ok := receive(server.Consumer(), server.done)
			if !ok {
				return
			}
			handle(rpc)
		}
	}()
	t.Cleanup(func() { p.Close(); server.Close() })
	return p
}

func TestMessagesAreLabelled(t *testing.T) {
	var next raft.RPCResponse
	p := newPair(t, func(rpc raft.RPC) { rpc.RespChan <- next })
	next.Response = &raft.AppendEntriesResponse{Term: 3, LastLog: 9, Success: true}
	p.AppendEntries("", "server", &raft.AppendEntriesRequest{
		Term: 3, PrevLogEntry: 7, PrevLogTerm: 2, LeaderCommitIndex: 6, Entries: []*raft.Log{{}, {}},
	}, &raft.AppendEntriesResponse{})
	next.Response = &raft.AppendEntriesResponse{Term: 4}
	p.AppendEntries("", "server", &raft.AppendEntriesRequest{Term: 3}, &raft.AppendEntriesResponse{})
	next.Response = &raft.RequestVoteResponse{Term: 5, Granted: true}
	p.RequestVote("", "server", &raft.RequestVoteRequest{Term: 5, LastLogIndex: 9, LastLogTerm: 3},
		&raft.RequestVoteResponse{})
	next = raft.RPCResponse{Error: errors.New("shut down")}
	err := p.RequestPreVote("", "server", &raft.RequestPreVoteRequest{Term: 6}, &raft.RequestPreVoteResponse{})
	if err == nil || err.Error() != "shut down" {
		t.Errorf("got %v, want the peer's error", err)
	}
	next = raft.RPCResponse{Response: &raft.TimeoutNowResponse{}}
	p.TimeoutNow("", "server", &raft.TimeoutNowRequest{}, &raft.TimeoutNowResponse{})

	want := []network.Label{
		{Msg: "append", Term: 3, Index: 7, LogTerm: 2, Commit: 6, Entries: 2},
		{Msg: "append-reply", Term: 3, Index: 9, OK: true},
		{Msg: "heartbeat", Term: 3}, {Msg: "heartbeat-reply", Term: 4},
		{Msg: "vote", Term: 5, Index: 9, LogTerm: 3}, {Msg: "vote-reply", Term: 5, Granted: true, OK: true},
		{Msg: "pre-vote", Term: 6}, {Msg: "pre-vote-reply"},
		{Msg: "timeout-now"}, {Msg: "timeout-now-reply", OK: true},
	}
	if !slices.Equal(p.labels, want) || p.dials != 1 {
		t.Errorf("%d connections with labels\n%+v\nwant one with\n%+v", p.dials, p.labels, want)
	}
}

func TestSnapshotArrivesIntact(t *testing.T) {
	data := bytes.Repeat([]byte("snapshot!"), snapshotChunkBytes/4)
	p := newPair(t, func(rpc raft.RPC) {
		got, err := io.ReadAll(rpc.Reader)
		rpc.Respond(&raft.InstallSnapshotResponse{Success: bytes.Equal(got, data)}, err)
	})
	var response raft.InstallSnapshotResponse
	request := &raft.InstallSnapshotRequest{Size: int64(len(data))}
	if err := p.InstallSnapshot("", "server", request, &response, bytes.NewReader(data)); err != nil || !response.Success {
		t.Fatalf("got %+v, %v", response, err)
	}
	want := []network.Label{{Msg: "snapshot", Bytes: request.Size}, {Msg: "snapshot-reply", OK: true}}
	if !slices.Equal(p.labels, want) {
		t.Errorf("labels are %+v, want %+v", p.labels, want)
	}
}

// A late response must not be taken for the response to the next request.
func TestTimedOutConnectionIsNotReused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t, func(raft.RPC) {})
		for range 2 {
			err := p.TimeoutNow("", "server", &raft.TimeoutNowRequest{}, &raft.TimeoutNowResponse{})
			if !errors.Is(err, os.ErrDeadlineExceeded) {
				t.Errorf("got %v, want a timeout", err)
			}
		}
		if p.dials != 2 {
			t.Errorf("dialed %d times, want 2", p.dials)
		}
	})
}

func TestStreamBoundsRequestsInFlight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPair(t, func(rpc raft.RPC) {
			rpc.Respond(&raft.AppendEntriesResponse{Term: rpc.Command.(*raft.AppendEntriesRequest).Term}, nil)
		})
		results := make(chan *Result)
		stream, err := p.OpenStream("server", 2, func(r *Result) { results <- r })
		if err != nil {
			t.Fatal(err)
		}
		defer stream.Close()
		var sent atomic.Int32
		go func() {
			for term := range uint64(5) {
				stream.Send(&raft.AppendEntriesRequest{Term: term})
				sent.Add(1)
			}
		}()
		if synctest.Wait(); sent.Load() != 1 {
			t.Errorf("%d sends returned before the first result was handled, want 1", sent.Load())
		}
		for term := range uint64(5) {
			if r := <-results; r.Error() != nil || r.Request().Term != term || r.Response().Term != term {
				t.Errorf("result %d is %+v", term, r)
			}
		}
	})
}

func TestServeClosesOnMalformedInput(t *testing.T) {
	for _, input := range []string{"GET / HTTP/1.1\r\n", "\x00\xff\xff\xff\xff", "\x00\x00\x00\x00\x01\xff"} {
		near, far := net.Pipe()
		go New("server", nil, time.Second).Serve(labelledPipe{far, &pair{}})
		io.WriteString(near, input)
		if response, err := io.ReadAll(near); len(response) > 0 || err != nil {
			t.Errorf("%q: got %q, %v", input, response, err)
		}
	}
}
