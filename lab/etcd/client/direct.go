package client

import (
	"context"
	"errors"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network/rpc"
)

// Unconnected is the [Dialer] for check scripts. Its clients open no connections, and work only with a check's context.
func Unconnected(config Config) Client {
	c := &client{config: config}
	c.ctx, c.stop = context.WithCancel(context.Background())
	for _, address := range config.Endpoints {
		e := &endpoint{c: c}
		if e.ip, e.port, e.bad = parseEndpoint(address); config.TLS != nil {
			e.tls = config.secure(address, e.ip)
		}
		c.endpoints = append(c.endpoints, e)
	}
	return c
}

// callDirect tries each endpoint once. A client that has connections, such as the API server's, uses only the
// endpoints that it is connected to, so a check observes its real connectivity.
func (c *client) callDirect(call DirectCall, method string, request []byte, response any) error {
	failure := &Error{Code: Unavailable, Desc: "no etcd endpoint is available", Definite: true}
	for _, e := range c.endpoints {
		to := DirectTarget{Host: e.ip, Port: e.port, User: c.config.User, Password: c.config.Password}
		if !e.started {
			to.TLS = e.tls
		} else if conn, _ := e.state(); conn == nil {
			continue
		}
		body, err := call(to, method, request)
		if err == nil {
			return api.Unmarshal(body, response)
		}
		failure.Desc = err.Error()
		if refusal, ok := errors.AsType[*rpc.Failure](err); ok {
			failure.Code, failure.Desc = Code(refusal.Code), refusal.Text
		}
	}
	return failure
}
