package cluster

import (
	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/etcd/etcdproc"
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

func (s startup) RehearseEtcd(machine string) error {
	return s.etcd.Rehearse(s.etcd.Node(machine), func() (shell.ProgramStart, error) { return s.NextStart(machine, "etcd") })
}
