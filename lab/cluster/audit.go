package cluster

import (
	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/observe/explain"
)

// NewAuditor returns the grader's means to find what is broken in the cluster.
func (w *World) NewAuditor() *explain.Auditor {
	return w.why.NewAuditor(startup{w.kube, w.etcd}, w.config.Shell)
}

// startup implements explain.Startup.
type startup struct {
	*controlplane.Runtime
	etcd *etcdproc.Runtime
}

func (s startup) Rehearse(machine, name string, next shell.ProgramStart) (*kubeconfig.Context, error) {
	if name == "etcd" {
		return nil, s.etcd.Rehearse(s.etcd.Node(machine), next)
	}
	return s.Runtime.Rehearse(machine, name, next)
}
