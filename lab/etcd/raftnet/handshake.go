package raftnet

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"time"
)

// Magic is the first byte that a transport writes on a connection. It is followed by what etcd puts in the path and the
// headers of a request: the purpose, and the IDs of the caller, the receiver and the cluster.
const Magic = 'M'

// purpose says what a connection is for.
type purpose byte

const (
	messageStream purpose = iota
	appendStream
	pipeline
	snapshotConn
)

func (u purpose) String() string {
	return [...]string{"stream Message", "stream MsgApp v2", "pipeline", "sendMsgSnap"}[u]
}

// The receiver responds with one of these bytes.
const (
	accepted byte = iota
	otherCluster
	otherMember
	removed
)

var refusals = [...]error{
	otherCluster: errors.New("cluster ID mismatch"),
	otherMember:  errors.New(`unhandled error "to field mismatch\n" when precondition failed`),
	removed:      errors.New("the member has been permanently removed from the cluster"),
}

func newFramedConn(c Conn) *framedConn {
	c.TCP.SetUserTimeout(retransmitTimeout)
	c.TCP.SetKeepAlive(keepAliveTimeout)
	return &framedConn{Conn: c}
}

// dial opens a connection, and records the result in the peer's status. It follows streamReader.dial.
func (p *peer) dial(use purpose) (*framedConn, error) {
	t := p.t
	time.Sleep(time.Until(t.started))
	t.mu.Lock()
	urls, picked := p.URLs, p.picked
	t.mu.Unlock()
	if urls == nil || p.ctx.Err() != nil {
		return nil, net.ErrClosed
	}
	c, err := t.connect(urls[picked%len(urls)], use, p.ID)
	switch err {
	case refusals[removed]:
		t.cfg.Removed()
	case refusals[otherCluster]:
		t.cfg.Log("warn", "", "request sent was ignored by remote peer due to cluster ID mismatch",
			"remote-peer-id", hex(p.ID), "local-member-id", hex(t.cfg.ID),
			"local-member-cluster-id", hex(t.cfg.Cluster), "error", err.Error())
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if use == messageStream {
		p.DialError = err
	}
	if err != nil {
		p.picked = picked + 1
		if use != appendStream { // etcd would have opened that one long ago
			p.deactivate("dial", use, err)
		}
		return nil, err
	}
	p.Machine = c.RemoteHost()
	p.activate()
	return c, nil
}

func (t *Transport) connect(url string, use purpose, to uint64) (*framedConn, error) {
	conn, err := t.cfg.Dial(url)
	if err != nil {
		return nil, err
	}
	c := newFramedConn(conn)
	request := []byte{Magic, byte(use)}
	for _, id := range []uint64{t.cfg.ID, to, t.cfg.Cluster} {
		request = binary.BigEndian.AppendUint64(request, id)
	}
	var response [1]byte
	if _, err = c.Write(request); err == nil {
		_, err = io.ReadFull(c.Wire, response[:])
	}
	if err == nil && int(response[0]) >= len(refusals) {
		err = errMalformed
	} else if err == nil {
		err = refusals[response[0]]
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// Serve takes over an incoming connection whose Magic has been read. It follows streamHandler.ServeHTTP.
func (t *Transport) Serve(conn Conn) {
	time.Sleep(time.Until(t.started))
	c := newFramedConn(conn)
	var request [25]byte
	if _, err := io.ReadFull(c.Wire, request[:]); err != nil || purpose(request[0]) > snapshotConn {
		c.Close()
		return
	}
	use, from := purpose(request[0]), binary.BigEndian.Uint64(request[1:])
	response := t.admit(from, binary.BigEndian.Uint64(request[9:]), binary.BigEndian.Uint64(request[17:]))
	if _, err := c.Write([]byte{response}); err != nil || response != accepted {
		c.Close()
		return
	}
	t.mu.Lock()
	t.wasCalled = true
	p := t.ensure(from)
	p.Machine = c.RemoteHost()
	if use < pipeline {
		p.attach(use, c)
		p.activate()
		p.retryNow()
	}
	t.mu.Unlock()
	if use >= pipeline {
		_ = p.receive(c, use) // the sender dials again if it has more
	}
}

// admit accepts an unknown member of the cluster, which a member that has fallen behind may have to follow.
func (t *Transport) admit(from, to, cluster uint64) byte {
	local := hex(t.cfg.ID)
	switch {
	case cluster != t.cfg.Cluster:
		t.cfg.Log("warn", "", "request cluster ID mismatch", "local-member-id", local,
			"local-member-cluster-id", hex(t.cfg.Cluster),
			"remote-peer-server-from", hex(from), "remote-peer-cluster-id", hex(cluster))
		return otherCluster
	case t.cfg.IsRemoved(from):
		t.cfg.Log("warn", "", "rejected stream from remote peer because it was removed",
			"local-member-id", local, "remote-peer-id-from", hex(from))
		return removed
	case to != t.cfg.ID || from == t.cfg.ID:
		t.cfg.Log("warn", "", "ignored streaming request; ID mismatch",
			"local-member-id", local, "remote-peer-id-header", hex(to), "remote-peer-id-from", hex(from))
		return otherMember
	}
	return accepted
}
