package apiserver

import (
	"context"

	"quorumlab/lab"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

const portsTaken = registry + "ranges/servicenodeports"

// bootstrap makes what every cluster has and this one lacks. Everything is there again after a
// restart on an empty etcd but the roles that kubeadm made: its admin is a stranger then.
func (s *Server) bootstrap(ctx context.Context) {
	if s.Defaults == nil {
		return
	}
	if s.cache.latest(portsTaken) == nil { // which are free is read from the services themselves
		all := object.Object{"kind": "RangeAllocation", "apiVersion": "v1", "metadata": object.Map{}, "range": s.Options.nodePortRange(), "data": ""}
		_, _, _ = s.write(ctx, portsTaken, 0, all, all.Encode(), 0) // another server may have been quicker
	}
	for _, o := range s.Defaults(func(key string) bool { return s.cache.latest(key) == nil }) {
		t := resource.OfKind(o.APIVersion(), o.Kind())
		switch first := s.Options.serviceRange.Addr().Next().String(); t.Kind {
		case "Service":
			o.Set(first, "spec", "clusterIP")
			o.Set(object.List{first}, "spec", "clusterIPs")
		case "ServiceCIDR":
			o.Set(object.List{s.Options.serviceRange.String()}, "spec", "cidrs")
		}
		for ctx.Err() == nil {
			_, err := s.create(ctx, target{Type: t, namespace: o.Namespace()}, o, false)
			if err == nil || object.IsReason(err, "AlreadyExists") || object.IsReason(err, "Invalid") {
				break
			}
			s.Log("E", "controller.go:163", `"Unhandled Error" err="unable to create `+o.Kind()+` `+o.Name()+`: `+err.Error()+`"`)
			lab.Sleep(ctx, relistPause)
		}
	}
}
