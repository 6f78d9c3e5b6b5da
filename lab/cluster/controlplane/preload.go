package controlplane

import (
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/registry"
)

// PreloadPods starts the Pods among the objects that the simulation begins with.
func (rt *Runtime) PreloadPods(objects []registry.Object) error {
	var pods []object.Object
	for _, stored := range objects {
		if kind, _ := kindOf(stored.Key); kind == "pods" {
			pod, err := object.Parse([]byte(stored.Value))
			if err != nil {
				return err
			}
			pods = append(pods, pod)
		}
	}
	for _, n := range rt.nodes {
		n.kubelet.Preload(pods)
	}
	return nil
}
