// Package kube is the root of the simulated Kubernetes: the API server, the controllers, the scheduler, the kubelet,
// and the commands kubectl and kubeadm. The package itself only confines their panics. lab/cluster/controlplane starts
// them as processes, and has their flags.
//
// May import: lab/etcd.
package kube
