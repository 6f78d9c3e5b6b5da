// Package direct marks a request as coming from an exercise's check script. Such a request reaches etcd through a
// function call instead of the network, so it takes no virtual time and leaves no events, logs or metrics.
package direct

import (
	"context"
	"crypto/tls"
)

// Target is an etcd endpoint and the credentials to present to it.
type Target struct {
	Host string
	Port int
	// TLS, if set, must complete a handshake with the member.
	TLS *tls.Config
	// User and Password authenticate the request. Without a user, it has the permissions of root.
	User, Password string
}

// Call performs one read-only etcd RPC.
type Call func(to Target, method string, request []byte) (response []byte, err error)

type key struct{}

// With returns a context whose etcd requests go through call.
func With(ctx context.Context, call Call) context.Context { return context.WithValue(ctx, key{}, call) }

// From returns the context's Call, or nil for an ordinary request.
func From(ctx context.Context) Call {
	call, _ := ctx.Value(key{}).(Call)
	return call
}
