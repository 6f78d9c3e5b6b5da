package curl

import (
	"errors"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// alertError means that the server ended the connection with a TLS alert.
type alertError struct{ error }

func (e alertError) Unwrap() error { return e.error }

// causeOf returns why a request got no complete response.
func (t *transfer) causeOf(err error, sent bool) event.Cause {
	exit := exitInterrupted
	if f, ok := errors.AsType[*failure](err); ok {
		exit = f.code
	}
	switch {
	case exit == exitInterrupted:
		return event.CauseCanceled
	case t.addr.port == recording.PeerPort:
		return event.CausePeerPort
	case exit == exitConnect:
		return event.CauseRefused
	case exit == exitTimeout && sent:
		return event.CauseTimeout
	case exit == exitTimeout:
		return event.CauseNoAnswer
	case !sent || errors.As(err, new(alertError)):
		return event.CauseTLS
	}
	return event.CauseDisconnected
}

// gatewayCodes reverse the gateway's mapping of gRPC codes to HTTP statuses.
var gatewayCodes = map[int]client.Code{
	401: "Unauthenticated", 403: "PermissionDenied", 503: client.Unavailable, 504: client.DeadlineExceeded,
}

// causeOfStatus returns why a member answered with an error. message is empty for a health check, and with --fail.
func (t *transfer) causeOfStatus(status int, message string) event.Cause {
	switch {
	case t.addr.port == recording.PeerPort:
		return event.CausePeerPort
	case status >= 500 && t.method == "GET":
		return event.CauseUnhealthy
	}
	return (&client.Error{Code: gatewayCodes[status], Desc: message}).Cause()
}
