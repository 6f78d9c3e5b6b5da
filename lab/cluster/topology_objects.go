package cluster

import (
	"context"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/machine"
	"quorumlab/lab/recording"
)

// putsAtOnce is how many operations etcd takes in a transaction (--max-txn-ops).
const putsAtOnce = 128

// writeObjects writes the objects of a topology's cluster, many at once: nobody was there
// when they came about.
func writeObjects(ctx context.Context, etcd client.Client, objects []registry.Object, mirrorPods []object.Object) error {
	lease, err := etcd.LeaseGrant(ctx, &api.LeaseGrantRequest{TTL: int64(registry.EventsLeft / time.Second)})
	if err != nil {
		return err
	}
	var puts []*api.RequestOp
	for _, o := range objects {
		put := &api.PutRequest{Key: []byte(o.Key), Value: []byte(o.Value)}
		if o.Event {
			put.Lease = lease.ID
		}
		puts = append(puts, &api.RequestOp{Put: put})
	}
	for _, o := range mirrorPods {
		key := resource.Of("", "pods").Key(o.Namespace(), o.Name())
		puts = append(puts, &api.RequestOp{Put: &api.PutRequest{Key: []byte(key), Value: o.Encode()}})
	}
	for len(puts) > 0 {
		n := min(len(puts), putsAtOnce)
		if _, err := etcd.Txn(ctx, &api.TxnRequest{Success: puts[:n]}); err != nil {
			return err
		}
		puts = puts[n:]
	}
	return nil
}

// topologyCluster describes the Kubernetes cluster that was installed on the fleet at the given time.
func topologyCluster(fleet *machine.Fleet, installed time.Time) registry.Machines {
	var first *machine.Machine
	m := registry.Machines{Etcd: "  local:\n    dataDir: /var/lib/etcd\n", Now: installed}
	etcd := "  external:\n    caFile: /etc/kubernetes/pki/etcd/ca.crt\n    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt\n    endpoints:\n"
	for _, c := range fleet.All() {
		node := registry.Node{Name: c.Name(), IP: c.Address()}
		switch c.Role {
		case recording.ControlPlane:
			m.ControlPlanes = append(m.ControlPlanes, node)
			if first == nil {
				first, m.Server = c, c.Address()+":6443"
			}
		case recording.Worker:
			m.Workers = append(m.Workers, node)
		case recording.Balancer:
			m.Server = c.Address() + ":6443"
		case recording.EtcdOnly:
			etcd += "    - https://" + c.Address() + ":2379\n"
			m.Etcd = etcd + "    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key\n"
		}
	}
	if first == nil { // a bare topology: API servers only take their default objects from the result
		first = fleet.All()[0]
		m.ControlPlanes, m.Server = []registry.Node{{Name: first.Name(), IP: first.Address()}}, first.Address()+":6443"
		m.Workers = m.ControlPlanes
	}
	m.CA, _ = first.Files().ReadFile("/etc/kubernetes/pki/ca.crt") // missing on a bare machine
	var err error
	if m.FrontProxyCA, err = first.Files().ReadFile("/etc/kubernetes/pki/front-proxy-ca.crt"); err != nil {
		m.FrontProxyCA = m.CA
	}
	return m
}
