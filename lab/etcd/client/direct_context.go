package client

import (
	"context"
	"crypto/tls"
)

// This file marks a request as coming from an exercise's check script. Such a request reaches etcd through a
// function call instead of the network, so it takes no virtual time and leaves no events, logs or metrics.

// DirectTarget is an etcd endpoint and the credentials to present to it.
type DirectTarget struct {
	Host string
	Port int
	// TLS, if set, must complete a handshake with the member.
	TLS *tls.Config
	// User and Password authenticate the request. Without a user, it has the permissions of root.
	User, Password string
}

// DirectCall performs one read-only etcd RPC.
type DirectCall func(to DirectTarget, method string, request []byte) (response []byte, err error)

type key struct{}

// WithDirect returns a context whose etcd requests go through call.
func WithDirect(ctx context.Context, call DirectCall) context.Context {
	return context.WithValue(ctx, key{}, call)
}

// DirectFrom returns the context's Call, or nil for an ordinary request.
func DirectFrom(ctx context.Context) DirectCall {
	call, _ := ctx.Value(key{}).(DirectCall)
	return call
}
