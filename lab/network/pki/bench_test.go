package pki

import (
	"testing"
	"time"
)

// BenchmarkKubeadm is what the certificates of three stacked control planes cost at boot.
func BenchmarkKubeadm(b *testing.B) {
	nodes := []Node{{Name: "lb", IP: "10.0.0.30", Balancer: true}, {Name: "node01", IP: "10.0.0.31", Kubelet: true}, {Name: "node02", IP: "10.0.0.32", Kubelet: true}}
	for _, name := range []string{"controlplane-1", "controlplane-2", "controlplane-3"} {
		nodes = append(nodes, Node{Name: name, IP: "10.0.0.1" + name[13:], Etcd: true, ControlPlane: true, Kubelet: true})
	}
	for b.Loop() {
		if _, err := Kubeadm(time.Now(), nodes); err != nil {
			b.Fatal(err)
		}
	}
}
