package etcdproc

import (
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/machine/shell"
)

// dialerOf returns the dialer of a process, which may be in a container with its own network.
func dialerOf(p *shell.Process, dial client.Dialer) client.Dialer {
	return func(config client.Config) client.Client {
		config.OwnLoopback = p.Container() != nil && p.Container().PodNetwork
		return dial(config)
	}
}
