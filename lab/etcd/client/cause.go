package client

import (
	"errors"
	"net"
	"syscall"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

const textCompacted = "etcdserver: mvcc: required revision has been compacted"

// The causes of a server's errors. etcd's protocol identifies an error by its whole message (see rpctypes.Error), and
// the code decides for the rest.
var (
	messageCauses = map[string]event.Cause{
		noLeader:                                    event.CauseNoLeader,
		"etcdserver: leader changed":                event.CauseNoLeader,
		"not a primary lessor":                      event.CauseNoLeader,
		"etcdserver: server stopped":                event.CauseDisconnected,
		"raft proposal dropped":                     event.CauseDropped,
		"etcdserver: mvcc: database space exceeded": event.CauseNoSpace,
		"etcdserver: rpc not supported for learner": event.CauseLearner,
		"etcdserver: unhealthy cluster":             event.CauseUnsafeChange,
		"etcdserver: corrupt cluster":               event.CauseCorrupt,
		"etcdserver: requested lease not found":     event.CauseNoLease,
		textUserEmpty:                               event.CauseAuth,
		textOldRevision:                             event.CauseAuth,

		textCompacted: event.CauseCompacted,
		"etcdserver: mvcc: required revision is a future revision":              event.CauseFuture,
		"etcdserver: request timed out, leader transfer took too long":          event.CauseTimeout,
		"etcdserver: re-configuration failed due to not enough started members": event.CauseUnsafeChange,
		"etcdserver: authentication failed, invalid user ID or password":        event.CauseAuth,
	}
	codeCauses = map[Code]event.Cause{
		Canceled: event.CauseCanceled, DeadlineExceeded: event.CauseTimeout, Unavailable: event.CauseTimeout,
		"PermissionDenied": event.CauseAuth, "Unauthenticated": event.CauseAuth,
	}
)

// Cause returns why the request failed.
func (e *Error) Cause() event.Cause {
	for _, cause := range []event.Cause{e.cause, messageCauses[e.Desc], codeCauses[e.Code]} {
		if cause != "" {
			return cause
		}
	}
	return event.CauseRejected
}

// cause returns why an endpoint has no connection.
func (e *endpoint) cause() event.Cause {
	_, err := e.state()
	_, unknownName := errors.AsType[*net.DNSError](err)
	_, hungUp := errors.AsType[handshakeError](err)
	switch {
	case e.bad != nil || unknownName:
		return event.CauseAddress
	case e.port == recording.PeerPort:
		return event.CausePeerPort
	case errors.Is(err, syscall.ECONNREFUSED):
		return event.CauseRefused
	case hungUp:
		return event.CauseTLS
	}
	return event.CauseNoAnswer
}

// handshakeError means that a connection opened, but ended before the server's greeting.
type handshakeError struct{ error }

func (e handshakeError) Unwrap() error { return e.error }

// streamUnsent reports a stream that was still waiting for a connection when its caller gave up.
func (c *client) streamUnsent(method string) {
	if len(c.endpoints) > 0 {
		c.streamFailed(c.endpoints[0], method, 0, &Error{Desc: "no connection", cause: c.endpoints[0].cause()})
	}
}

func (c *client) streamFailed(e *endpoint, method string, revision int64, err *Error) {
	if c.origin.StreamFailed != nil {
		c.origin.StreamFailed(event.ReplyEvent{
			Member: c.origin.MemberAt(e.ip), Port: e.port, Method: short(method), Rev: revision,
			Error: err.Desc, Cause: string(err.Cause()),
		}.Flat())
	}
}
